# shellcheck shell=bash
# The demo's reviews: the auditor approves the developer's devices, and an invented plant waits.
# Network/run sources this file, and defines the functions and variables that it uses.
# shellcheck disable=SC2154

tell_approval() {
    local last
    step "Only approved devices get certificates: the developer sends its papers, and the auditor approves"
    last=$(sed -n 's/^line .* D\([0-9]*\)$/\1/p' "$work/devices" | sort -n | tail -n 1)
    make_numbered document send --to "${auditor[3]}" --subject "Village Solar's devices" --devices "D1..$last" \
        --note "Seen on site." --own-attributes yes "${developer[@]}"
    say review approve "$made" --from 2000-01-01 "${auditor[@]}"
}

tell_invented_plant() {
    local cheat day
    step "Somebody invents a plant: it can ask for 1 MWh at most, and the rest waits for the auditor"
    register --kind developer --name "Mirage Power" --country KEN --new-key "$net/keys/mirage.key" "${initiative[@]}"
    cheat=(--key "$net/keys/mirage.key" --account "$registered")
    say device register --external-id Mirage-1 --capacity-kw 250 --country KEN --commissioned 2020-01-01 \
        --latitude 2.5 --longitude 38 "${cheat[@]}" | tee "$work/mirage"
    {
        echo "device,start,end,wh"
        for day in {10..19}; do echo "Mirage-1,2025-03-$day,2025-03-$((day + 1)),900000"; done
    } >"$work/invented.csv"
    say readings submit "$work/invented.csv" --quiet --declared "${cheat[@]}"
    say document send --to "${auditor[3]}" --subject "Our plant" --devices "$(grep -o 'D[0-9]*$' "$work/mirage")" \
        --note "The papers will follow." "${cheat[@]}"
}
