import Primitives
import Wire

/// Series and reservations while a submission's energy is placed: each is read and written once.
struct EnergyBook {
    /// A reservation that takes energy of this submission, or not.
    struct Open {
        fileprivate(set) var value: ProtoReservationValue
        let takes: Bool
        fileprivate(set) var isChanged = false

        mutating func complete(_ count: UInt64) {
            value.completed += count
            isChanged = isChanged || count > 0
        }

        mutating func add(_ pool: PoolID) {
            value.projects.append(pool.rawValue)
            isChanged = true
        }

        init(value: ProtoReservationValue, takes: Bool) {
            self.value = value
            self.takes = takes
        }
    }

    struct GradedPool: Hashable {
        let like: PoolID
        let grade: ProtoGrade
        let facility: PoolID?
    }

    let owner: AccountID
    /// When the readings came: late ones may belong to the owner.
    let submitted: Timestamp
    private var axes: [SeriesID: BlockExecution.AxisGrowth] = [:]
    /// The axis in hand is kept out of the dictionary: rows mostly go on where the last one was.
    private(set) var series: SeriesID?
    var axis: BlockExecution.AxisGrowth?
    var reservations: [LogIndex: Open] = [:]
    var routes = IntakeRoutes()
    /// Of the row that is being placed.
    var grade: ProtoGrade = .declared
    var facility: PoolID?
    var pools: [GradedPool: PoolID] = [:]

    init(owner: AccountID, submitted: Timestamp) {
        self.owner = owner
        self.submitted = submitted
    }

    /// Takes another axis in hand; gives false where it is new and must be set.
    mutating func turn(to next: SeriesID) -> Bool {
        if let series { axes[series] = axis }
        series = next
        axis = axes[next]
        return axis != nil
    }

    /// The reservation that an axis is of.
    func reservation(of series: SeriesID) -> LogIndex? {
        reservations.first { $0.value.value.projects.contains(series.project.rawValue) }?.key
    }

    /// All axes, ascending.
    var grown: [(series: SeriesID, axis: BlockExecution.AxisGrowth)] {
        var all = axes
        if let series { all[series] = axis }
        return all.filter { $0.value.issued > $0.value.offset }.sorted { $0.key < $1.key }
            .map { ($0.key, $0.value) }
    }
}

/// Where rows' energy went that did not all stay with the owner, as the leaf *intake* keeps it.
struct IntakeRoutes {
    private(set) var all: [ProtoIntakeRoute] = []

    /// - Parameter project: nil for the owner's declared pool.
    mutating func note(_ project: PoolID?, row: Int, from: UInt64) {
        let number = project?.rawValue ?? 0
        guard all.last?.project ?? 0 != number else { return }
        var route = ProtoIntakeRoute()
        route.row = UInt32(truncatingIfNeeded: row)
        route.from = from
        route.project = number
        all.append(route)
    }
}
