# shellcheck shell=bash
# The demo's I-REC: from a facility's month of energy to the buyer.
# Network/run sources this file, and defines the functions and variables that it uses.
# shellcheck disable=SC2154

# Sells an I-REC of D7 on the page $1, and leaves its id in `irec`.
tell_irec() {
    local sale
    step "The girls' school becomes a facility, so that its whole MWh can be I-RECs"
    say pool open --programme 1 --facility EXAMPLE-TANKE --devices D7 --trade-account EXAMPLE-77 \
        --not-traded yes "${developer[@]}"
    printf 'device,start,end,wh\nNG-School-Ilorin,2025-12-01,2025-12-31,1250000\n' >"$work/december.csv"
    say readings submit "$work/december.csv" --quiet "${developer[@]}" | tee "$work/december"
    irec=$(sed -n 's/^issued DREC\([0-9]*-2025\).*/EAC\1-1/p' "$work/december")
    step "The developer applies, and a registrar records the answer; this registry is only an example"
    echo "%PDF-1.7 An example, not a real certificate" >"$work/answer.pdf"
    say registry request "$irec" --programme 1 --yes "${developer[@]}"
    say registry "done" "$irec" --file "$work/answer.pdf" "${developer[@]}"
    say registry record "$irec" --block EXAMPLE --number 1 --issued 2026-01-15 --document "$work/answer.pdf" \
        "${registrar[@]}"
    step "The buyer buys the I-REC by invoice"
    make_numbered sale request --project "$1" --quantity 1MWh --irec yes --billing "Blue Lake Foods" "${buyer[@]}"
    sale=$made
    say sale accept "$sale" --invoice-number DEMO-002 --address "Village Solar" --bank "Example Bank 0000" \
        "${developer[@]}"
    say sale paid "$sale" "${buyer[@]}"
    say sale deliver "$sale" "${developer[@]}"
}
