# shellcheck shell=bash
# The demo's last lines: what happened, and what to open.
# Network/run sources this file, and defines the functions and variables that it uses.
# shellcheck disable=SC2154

# Prints a link by which the person $1 logs in. The other arguments name the key that invites.
invite() { "$drec" portal invite "$1" --config "$net/node-0/node.json" "${@:2}"; }

print_link() { printf '  %-20s %s\n' "$1:" "$2"; }

# Prints the label $1 with an invitation, for which the other arguments are.
print_login() {
    local link
    link=$(invite "${@:2}")
    print_link "$1" "$link"
}

# Prints the ledger's total of the name $1, with commas between thousands.
total() { sed -E "s/.*\"$1\":\"?([0-9]+).*/\1/; :more; s/([0-9])([0-9]{3})(,|$)/\1,\2\3/; t more" "$work/totals"; }

print_invitations() {
    step "More to try"
    print_login "as the aggregator" "An aggregator" --key "$net/keys/aggregator.key" --account "$aggregator"
    print_login "as the initiative" "The initiative" "${initiative[@]}"
    print_login "as the school" "The school" "${school[@]}"
    print_login "as a meter operator" "The operator" "${operator[@]}"
    print_link "the projects" "http://127.0.0.1:$portal_port/pages"
    print_link "all public pages" "$public/"
    print_link "provenance as JSON" "$public/v1/drecs/$shown/provenance"
    echo "The auditor and the meter operator can compare July with $root/Network/Sample/School/july.csv"
    echo "The buyer can make another report, under Reports, from $work/consumption.csv"
    echo "Keys and data are in $net"
    echo "$build_note"
}

print_summary() {
    "$drec" network status --json >"$work/totals"
    step "What happened"
    echo "$authorities voting nodes agreed on $(total transactions) transactions. One node was killed, and caught up."
    echo "The ledger holds $(total devices) solar devices and $(total reads) meter readings," \
        "and issued D-RECs for their energy."
    if [ "$data" != "$root/Network/Sample" ]; then
        awk '$2 == "accepted" { accepted += $1; refused += $8 }
            END { printf "Of your readings, %d were accepted and %d refused. Two devices belong to the demo.\n",
                accepted, refused }' "$work/reads"
    fi
    echo "A buyer redeemed $(total redeemedKilowattHours) D-RECs. An attempt to redeem some twice was refused."
    [ -z "${irec:-}" ] || echo "It also bought the I-REC $irec, from an example registry."
    echo "The proof of $shown and the buyer's report were verified offline."
    echo "Somebody registered a fake solar plant. Most of its energy waits for an auditor."
    step "What to open"
    if $once; then
        print_link "the sample verifier" "$root/Network/Sample/Proof/verify.html"
        echo "Without --once the network keeps running, and you get links to its pages and logins."
        echo "The demo is complete. $build_note"
        return
    fi
    print_link "a certificate" "$public/drecs/$shown"
    print_link "the buyer's report" "file://$work/claim/report.html"
    print_login "as the developer" "A developer" "${developer[@]}"
    print_login "as a buyer" "A buyer" "${buyer[@]}"
    print_login "as an auditor" "An auditor" "${auditor[@]}"
    echo "Serving until you press Ctrl-C, which deletes the demo's data."
}
