# shellcheck shell=bash
# shellcheck disable=SC2154  # root, net, work and registered are the script's
# To be sourced by Network/run: a school's month, from the readings of its roof to certificates of an official
# registry that are sold and used. It leans on what the script has: say, step, register, drec, net and work.

# Ends the story unless the account $1 has $2 EDM.
expect_balance() {
    say units balance "$1" | tee "$work/balance"
    grep -qx "$2 EDM" "$work/balance" || { echo "$1 should have $2 EDM" >&2; exit 1; }
}

# $1 and $2 are the buyer's account and key file, $3 and $4 the auditor's. Leaves the options by which the school signs
# in the array school.
tell_school_month() {
    local files="$root/Network/Sample/School" buyer=(--account "$1" --key "$2")
    local auditor=(--account "$3" --key "$4") initiative=(--account A1 --key "$net/keys/initiative.key")
    local project evidence offer eacs

    step "A school in New Jersey wants official certificates: an auditor and a metering operator will vouch for its energy"
    register --kind developer --name "Lincoln School" --country USA --new-key "$net/keys/school.key" "${initiative[@]}"
    school=(--account "$registered" --key "$net/keys/school.key")
    say units send 200 --yes --to "${buyer[1]}" "${initiative[@]}"

    step "The roof feeds a project of the programme"
    say device register --external-id Lincoln-Roof --capacity-kw 150 --country USA --commissioned 2020-01-01 \
        --device-type "Rooftop Solar" --off-taker School --grid-connection captive \
        --latitude 40 --longitude -74 "${school[@]}" | tee "$work/roof"
    say pool open --programme 3 --region US-NJ --facility NJ-4711 "${school[@]}" | tee "$work/project"
    project=$(grep -o '^P[0-9]*' "$work/project")
    say pool assign "$project" --devices "$(grep -o 'D[0-9]*$' "$work/roof")" --from 2025-06-01 "${school[@]}"

    step "June's readings become certificates once both have compared them with their own"
    say readings submit "$files/readings.csv" "${school[@]}" | tee "$work/evidence"
    evidence=$(sed -n 's/.*entry #\([0-9]*\)$/\1/p' "$work/evidence")
    say attestation attest "$evidence" --file "$files/readings.csv" "${auditor[@]}"
    say attestation attest "$evidence" --file "$files/operator.csv" "${operator[@]}"
    say attestation issue "$evidence" "${buyer[@]}"

    step "The registry issues four of them, and the school sells two"
    eacs="EAC${project#P}-2025-1"
    say registry request "$eacs..4" --programme 3 "${school[@]}"
    say registry record "$eacs..4" --number 501 --block NJ-2025 --issued 2025-07-31 \
        --document "$files/registry.txt" "${registrar[@]}"
    say offer sell "$eacs..2" --price 85 --yes --until "$(date -u -d '+30 days' +%F)" "${school[@]}" | tee "$work/offer"
    offer=$(sed -n 's/^offer \([0-9]*\):.*/\1/p' "$work/offer")
    say offer buy "$offer" --quantity 2 --at-most 174 --yes "${buyer[@]}"

    step "Each side has paid 2 %, and half of that is burnt"
    expect_balance "${buyer[1]}" 26.6
    expect_balance "${school[1]}" 166.6
    # 500 000 000 less what the buyer and the school have, and 3.4.
    expect_balance A1 499999803.4

    step "The buyer uses them, and the registry retires them, too"
    say redeem "$eacs..2" --beneficiary "Blue Lake Foods" --location USA --purpose "Electricity of the Newark office" \
        --from 2025-01-01 --until 2026-01-01 "${buyer[@]}"
    say registry retired "$eacs..2" --id R-1 --on 2025-09-01 --document "$files/registry.txt" "${registrar[@]}"

    step "Two certificates are for sale, and July's readings wait for somebody to vouch for them"
    say offer sell "${eacs%1}3..4" --price 85 --yes --until "$(date -u -d '+30 days' +%F)" "${school[@]}"
    say readings submit "$files/july.csv" "${school[@]}"
    say units send 200 --yes --to "${buyer[1]}" "${initiative[@]}"
}
