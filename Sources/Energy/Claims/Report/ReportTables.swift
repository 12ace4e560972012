import Primitives

/// The CSV files of a report. They have no users' text, so no cell needs quotes.
enum ReportTables {
    static let hoursHeader: String = """
        issuance_id,production_starting_interval,production_ending_interval,bundle_quantity,\
        certificate_bundle_id_range_start,certificate_bundle_id_range_end,device,country,redemption

        """

    /// - Parameter eligible: the energy of one proof.
    static func hours(_ eligible: [ProvedEnergy]) -> String {
        var joined: [ProvedEnergy] = []
        for energy in eligible where energy.time.count <= Seconds.hour {
            if let last = joined.last, last.reading == energy.reading, last.entry == energy.entry,
                last.axis.upperBound == energy.axis.lowerBound
            {
                joined[joined.count - 1].axis = last.axis.lowerBound..<energy.axis.upperBound
            } else {
                joined.append(energy)
            }
        }
        return joined.map {
            """
            DREC\($0.series),\($0.time.lowerBound.timestamp),\($0.time.upperBound.timestamp),\
            \($0.axis.count),\($0.axis.lowerBound),\($0.axis.upperBound - 1),\($0.device),\
            \($0.origin.country),\($0.entry.rawValue)

            """
        }.joined()
    }

    static func match(_ markets: [MarketBalance]) -> String {
        var text: String = "market,start,demand_wh,eligible_wh,matched_wh\n"
        for market in markets {
            let (name, hours): (String, TimeSlots) = (
                market.countries.joined(separator: "+"), market.hours
            )
            for (hour, demand) in hours.demand.enumerated() where demand + hours.eligible[hour] > 0
            {
                text += "\(name),\(hours.bounds[hour].timestamp),\(demand),"
                text += "\(hours.eligible[hour]),\(hours.matched(hour))\n"
            }
        }
        return text
    }

    /// CDP asks for consumed energy, so a surplus is left out.
    static func cdp(_ markets: [MarketBalance]) -> String {
        var text: String = """
            country_of_consumption,sourcing_method,technology,mwh,tracking_instrument,\
            country_of_origin,commissioning_year,vintage,supply_arrangement_start_year,ecolabel

            """
        for market in markets {
            var groups: ArraySlice<(key: MarketBalance.Purchase, value: Int)> = market.purchases
                .sorted { $0.key.order < $1.key.order }[...]
            var (demand, taken): (Int, Int) = (0, 0)
            for country in market.countries {
                demand += market.demands[country] ?? 0
                let goal: Int = market.matched.scaled(by: demand, over: market.demand)
                while taken < goal, let (group, left) = groups.first {
                    let amount: Int = min(left, goal - taken)
                    taken += amount
                    if amount == left {
                        groups.removeFirst()
                    } else {
                        groups[groups.startIndex].value -= amount
                    }
                    text += """
                        \(country),Unbundled procurement of energy attribute certificates (EACs),\
                        Solar,\(amount / 1_000_000).\(amount.lastDigits(6)),\
                        \(group.isRegistered ? "Registry certificate" : "D-REC"),\(group.country),\
                        \(group.commissioningYear),\(group.vintage),,

                        """
                }
            }
        }
        return text
    }
}

extension MarketBalance.Purchase {
    fileprivate var order: (String, Int, UInt32, Int) {
        (country, commissioningYear, vintage, isRegistered ? 1 : 0)
    }
}
