# shellcheck shell=bash
# The members' decisions on the network's first day.
# Network/run sources this file, and defines the functions and variables that it uses.
# shellcheck disable=SC2154

# A2 and A3 approve all open proposals. With the proposer they are three of four.
approve_proposals() {
    local member
    for member in 1 2; do
        say pending approve 0..99 --yes --key "$net/keys/member-$member.key" --account "A$((member + 1))" \
            2>"$work/ballots" || { cat "$work/ballots" >&2; exit 1; }
    done
}

# Leaves the options by which the two new accounts sign in the arrays operator and registrar.
tell_first_day() {
    local account
    step "The members admit them, and name attestors and a registrar; before the first device, votes need no notice"
    register --kind metering-operator --name "Garden State Meters" --country USA \
        --new-key "$net/keys/operator.key" "${initiative[@]}"
    operator=(--account "$registered" --key "$net/keys/operator.key")
    register --kind registry --name "Example Registry" --country USA \
        --new-key "$net/keys/registrar.key" "${initiative[@]}"
    registrar=(--account "$registered" --key "$net/keys/registrar.key")
    for account in "$aggregator" "${auditor[3]}" "${operator[1]}" "${registrar[1]}"; do
        say account approve "$account" "${initiative[@]}"
    done
    approve_proposals
    say programme set "$root/Genesis/programmes.csv" --only 1 --only 3 --registrar "${registrar[1]}" \
        "${initiative[@]}"
    say attestor allow "${auditor[3]}" "${initiative[@]}"
    say attestor allow "${operator[1]}" "${initiative[@]}"
    say units create 500000000 --yes "${initiative[@]}"
    say parameters set --history-limit-seconds 631152000 --reason "The sample readings are old" "${initiative[@]}"
    approve_proposals
}
