# shellcheck shell=bash
# The demo's last part: the buyer matches a week of its consumption by the hour, and reports it.
# Network/run sources this file, and defines the functions and variables that it uses.
# shellcheck disable=SC2154

# Writes the hourly consumption of a bakery in Nairobi for two weeks of November 2025.
write_consumption() {
    local day hour
    echo "site,country,start,kWh"
    for day in {03..16}; do
        for hour in {0..23}; do
            printf 'Nairobi bakery,KEN,2025-11-%sT%02d:00:00+03:00,%d\n' "$day" "$hour" \
                $((hour >= 5 && hour < 19 ? 48 + hour % 5 : 14))
        done
    done
}

tell_report() {
    local hourly period
    step "The buyer matches its consumption with certificates; planning signs nothing"
    if [ "$data" = "$root/Network/Sample" ]; then
        # Kenya's last large lot has the cold store's hourly readings.
        hourly=$(awk '$1 == "issued" && $2 ~ /^DREC105-2025/ && $3 > 10000 { lot = $2 } END { print lot }' "$work/reads")
        say transfer "$hourly" --to "${buyer[3]}" --yes "${developer[@]}"
        write_consumption >"$work/consumption.csv"
        printf 'country,average_g_per_kwh,solar_margin_g_per_kwh\nKEN,90,450\n' >"$work/invented-factors.csv"
        period=(--from 2025-11-03 --through 2025-11-09 --policy hourly --factors "$work/invented-factors.csv")
    else
        printf 'site,country,year,kWh\nWarehouse,%s,%s,200\n' "$country" "${series##*-}" >"$work/consumption.csv"
        period=(--year "${series##*-}")
    fi
    say claim plan "$work/consumption.csv" --beneficiary "Blue Lake Bakery" "${period[@]}" \
        --account "${buyer[3]}" --out "$work/claim"
    say claim redeem "$work/claim" --yes "${buyer[@]}"
    say claim report "$work/claim" | sed -n '1p;$p'
    step "An auditor recomputes the report offline"
    say verify "$work/claim.zip" --genesis "$net/genesis.json"
}
