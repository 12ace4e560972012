# shellcheck shell=bash
# The demo's market: project pages, one finished sale, and one request that is left to answer.
# Network/run sources this file, and defines the functions and variables that it uses.
# shellcheck disable=SC2154

# Runs a command as `say` does, and leaves the number of its result in `made`.
make_numbered() {
    say "$@" | tee "$work/made"
    made=$(sed -n 's/.*(number \([0-9]*\))$/\1/p' "$work/made")
}

# Publishes the page $1 for the devices $2, with the story $3 and further options.
publish_page() {
    make_numbered project publish --name "$1" --devices "$2" --story "$3" --future-energy yes --consent yes \
        "${@:4}" "${developer[@]}"
}

tell_market() {
    local page sale school_page
    step "The developer presents its projects"
    if [ "$data" != "$root/Network/Sample" ]; then
        publish_page "Village Solar" D1 "The first device of your data."
        return
    fi
    publish_page "Tanke Hill Girls School" D7 "Lights, pumps and a computer room." \
        --place Ilorin --people-served 640 --goals 4,5,7 --price 28 --irec-price 32 --currency USD
    school_page=$made
    publish_page "Farms and Dairy" D11..12 "Solar power chills milk and pumps water, in place of diesel." \
        --people-served 900 --goals 2,7
    publish_page "Lomeri Village Mini-Grid" D2 "Power for 310 homes, a clinic and a mill." \
        --place "Turkana County" --people-served 1500 --goals 3,7 --price 24.50 --currency EUR
    page=$made
    step "The buyer requests certificates; they stay in escrow until the invoice is paid"
    make_numbered sale request --project "$page" --quantity 400 --billing "Blue Lake Foods" "${buyer[@]}"
    sale=$made
    say sale accept "$sale" --invoice-number DEMO-001 --address "Village Solar" --bank "Example Bank 0000" \
        "${developer[@]}"
    say sale paid "$sale" "${buyer[@]}"
    say sale deliver "$sale" "${developer[@]}"
    tell_irec "$school_page"
    step "Another request waits for you: log in as the developer"
    say sale request --project "$page" --quantity 500 --price 22 --billing "Blue Lake Foods" "${buyer[@]}"
}
