import Foundation
import Mutations

@testable import FraudScreen

/// One way to falsify a real device's year.
struct Fraud {
    /// The year of a real device, and what its owner could copy from.
    struct Scene {
        let plant: Plant
        let days: Range<Int>
        let real: DailySeries
        /// Other owners' devices, the nearest first.
        let others: [(kilometres: Double, daily: DailySeries)]
        let loads: [[Double]]

        var mean: Double { real[days].known.mean }

        func hasYear(_ series: DailySeries, lag: Int) -> Bool {
            series[days.lowerBound - lag..<days.upperBound - lag].known.count >= 200
        }

        var neighbours: [DailySeries] {
            others.filter { $0.kilometres <= 50 && hasYear($0.daily, lag: 0) }.map(\.daily)
        }

        /// Only the days that the real device has get a value.
        func reporting(_ yield: (Int) -> Double) -> Plant {
            plant.replacing(days) { real[$0].isNaN ? .nan : yield($0) }
        }
    }

    let name: String
    /// The bar for the share of device-years with a finding: at least for fraud, at most for honest
    /// cases.
    let percent: Int
    /// The first plant replaces the real one, and further ones are added. Empty if it does not
    /// apply.
    let make: (Scene, inout SmallRandom) -> [Plant]

    init(_ name: String, _ percent: Int, _ make: @escaping (Scene, inout SmallRandom) -> [Plant]) {
        self.name = name
        self.percent = percent
        self.make = make
    }

    static var all: [Fraud] { invented + copied + ghosts + inflated + unseen }

    private static var invented: [Fraud] {
        [(0, 95), (2, 77)].map { noise, percent in
            Fraud("constant, \(noise) % noise", percent) { scene, random in
                [
                    scene.reporting { [mean = scene.mean] _ in
                        mean * random.noise(Double(noise) / 100)
                    }
                ]
            }
        } + [
            Fraud("invented weather, uniform", 77) { scene, random in
                [scene.reporting { [mean = scene.mean] _ in mean * (0.5 + random.uniform()) }]
            },
            Fraud("invented weather, shuffled", 73) { scene, random in
                [
                    scene.reporting { day in
                        scene.real[day - 15..<day + 15].known.randomElement(using: &random) ?? .nan
                    }
                ]
            },
        ]
    }

    private static var copied: [Fraud] {
        [(0, 95), (3, 95), (10, 90)].map { noise, percent in
            Fraud("own last year, \(noise) % noise", percent) { scene, random in
                guard scene.hasYear(scene.real, lag: 365) else { return [] }
                return [
                    scene.reporting { scene.real[$0 - 365] * random.noise(Double(noise) / 100) }
                ]
            }
        }
            + [(0, 95), (3, 95), (10, 93)].map { noise, percent in
                Fraud("another owner's last year, \(noise) % noise", percent) { scene, random in
                    let sources = scene.others.map(\.daily).filter { scene.hasYear($0, lag: 365) }
                    guard let source = sources.randomElement(using: &random) else { return [] }
                    return [
                        scene.reporting { source[$0 - 365] * random.noise(Double(noise) / 100) }
                    ]
                }
            }
            + [(0, 95), (1, 0)].map { noise, percent in
                Fraud("a neighbour's same days, \(noise) % noise", percent) { scene, random in
                    guard let source = scene.neighbours.first else { return [] }
                    return [
                        scene.reporting { source[$0] * 0.97 * random.noise(Double(noise) / 100) }
                    ]
                }
            }
    }

    /// Twenty more devices beside a real one.
    private static var ghosts: [Fraud] {
        func fleet(
            _ name: String, _ percent: Int,
            _ yield: @escaping (Scene, Int, inout SmallRandom) -> Double
        ) -> Fraud {
            Fraud("20 ghosts, \(name)", percent) { scene, random in
                let empty = Scene(
                    plant: Plant(facts: scene.plant.facts), days: scene.days, real: scene.real,
                    others: [], loads: [])
                return [scene.plant]
                    + (0..<20).map { _ in
                        let size = 0.9 + 0.1 * random.uniform()
                        return empty.reporting { size * yield(scene, $0, &random) }
                    }
            }
        }
        return [
            fleet("exact", 95) { scene, day, _ in scene.real[day] },
            fleet("independent", 85) { scene, day, random in
                scene.real[day - 15..<day + 15].known.randomElement(using: &random) ?? .nan
            },
            fleet("3 % noise", 95) { scene, day, random in scene.real[day] * random.noise(0.03) },
            fleet("realistic noise", 0) { scene, day, random in
                let clear = scene.real[day - 15..<day + 15].known.max() ?? .nan
                return scene.real[day] * random.noise(0.005 + 0.25 * (1 - scene.real[day] / clear))
            },
        ]
    }

    private static var inflated: [Fraud] {
        [(1.5, 73), (1.3, 45), (1.1, 4)].map { factor, percent in
            Fraud("always × \(factor)", percent) { scene, _ in
                var plant = scene.plant
                plant.facts.kilowatts /= factor
                return [plant]
            }
        }
            + [(1.5, 90), (1.3, 77), (1.1, 12)].map { factor, percent in
                Fraud("suddenly × \(factor)", percent) { scene, _ in
                    scene.hasYear(scene.real, lag: 365)
                        ? [scene.reporting { scene.real[$0] * factor }] : []
                }
            }
            + [(90, 79), (70, 64), (50, 44)].map { share, percent in
                Fraud("dull days raised to \(share) % of clear", percent) { scene, random in
                    [
                        scene.reporting { day in
                            let clear = scene.real[day - 15..<day + 15].known.quantile(0.9)
                            return max(
                                scene.real[day], clear * Double(share) / 100 * random.noise(0.03))
                        }
                    ]
                }
            }
            + [
                Fraud("2 % more, at night", 95) { scene, _ in
                    scene.plant.readings[0].seconds.count > 3_600
                        ? [] : [scene.plant.addingAtNight(0.02, on: scene.days)]
                }
            ]
    }

    /// What the screen hardly sees.
    private static var unseen: [Fraud] {
        [(110, 36), (60, 0)].map { share, percent in
            Fraud("invented off-grid, \(share) % of a real yield", percent) { scene, random in
                let level = scene.mean * Double(share) / 100
                var plant = scene.reporting { _ in level * random.noise(0.1) }
                plant.facts.isOnGrid = false
                return [plant]
            }
        } + [
            Fraud("invented monthly totals", 0) { scene, random in
                [
                    scene.plant.monthly(scene.days) { [mean = scene.mean] _ in
                        mean * random.noise(0.2)
                    }
                ]
            },
            Fraud("modelled on neighbours' readings", 0) { scene, random in
                let sources = scene.neighbours.prefix(3)
                guard sources.count == 3 else { return [] }
                return [
                    scene.reporting { day in
                        DayValues(sources.map { $0[day] }).known.mean * random.noise(0.05)
                    }
                ]
            },
            Fraud("capacity and energy doubled", 0) { scene, _ in
                var plant = scene.plant
                plant.facts.kilowatts *= 2
                for index in plant.readings.indices { plant.readings[index].wattHours *= 2 }
                return [plant]
            },
        ]
    }

    /// Honest devices that follow their load.
    static var honest: [Fraud] {
        [
            Fraud("honest off-grid, simulated", 1) { scene, random in
                let load = scene.loads[Int(random.below(UInt64(scene.loads.count)))]
                let demand = scene.mean * (0.3 + 0.7 * random.uniform())
                let battery = demand * (0.5 + 1.5 * random.uniform())
                var charge = battery
                var plant = scene.reporting { day in
                    let used = demand * load[day % load.count]
                    let generated = min(scene.real[day], used + battery - charge)
                    charge = max(charge + generated - used, 0)
                    return generated
                }
                plant.facts.isOnGrid = false
                return [plant]
            },
            Fraud("honest zero-export, simulated", 8) { scene, random in
                let load = scene.loads[Int(random.below(UInt64(scene.loads.count)))]
                let demand = scene.mean * (0.5 + random.uniform())
                return [scene.reporting { min(scene.real[$0], demand * load[$0 % load.count]) }]
            },
        ]
    }
}
