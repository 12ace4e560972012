import Primitives
import Wire

extension StateKey {
    /// An owner's pool for reviewed or signed energy. The grade stands above the country's letters.
    static func pool(of owner: AccountID, in country: CountryCode, grade: ProtoGrade) -> StateKey {
        StateKey(.defaultProject, owner.rawValue, UInt64(grade.rawValue) << 24 | country.word)
    }
}

/// Each pool has one grade, so that no D-REC mixes grades (L50).
extension BlockExecution {
    /// The pool with the owner, country and reservation of a declared one, for the book's grade.
    /// It is created by its first energy.
    mutating func pool(like declared: PoolID, _ book: inout EnergyBook) throws -> PoolID {
        guard book.grade != .declared else { return declared }
        let key: EnergyBook.GradedPool = .init(
            like: declared, grade: book.grade, facility: book.facility)
        if let known = book.pools[key] { return known }
        guard let value = try state.message(ProtoProjectValue.self, for: .project(declared)) else {
            throw CorruptStateError(key: .project(declared))
        }
        let pool: PoolID =
            if let facility = book.facility {
                try value.reservation == 0
                    ? facility : reservedPool(like: value, of: facility, &book)
            } else if value.reservation == 0 {
                try ownPool(like: value, grade: book.grade)
            } else {
                try reservedPool(like: value, &book)
            }
        book.pools[key] = pool
        return pool
    }

    private mutating func ownPool(like value: ProtoProjectValue, grade: ProtoGrade) throws
        -> PoolID
    {
        let owner: AccountID = AccountID(value.owner)
        let key: StateKey = .pool(
            of: owner, in: try country(value.country, "country"), grade: grade)
        if let known = try state.message(ProtoReferenceValue.self, for: key) {
            return PoolID(known.number)
        }
        let pool: PoolID = try createProject(
            of: owner, in: value.country, kind: .default, grade: grade)
        set(reference(to: pool.rawValue), for: key)
        return pool
    }

    private mutating func reservedPool(like value: ProtoProjectValue, _ book: inout EnergyBook)
        throws -> PoolID
    {
        let entry: LogIndex = LogIndex(value.reservation - 1)
        for number in book.reservations[entry]?.value.projects ?? [] {
            let other: ProtoProjectValue? = try state.message(
                ProtoProjectValue.self, for: .project(PoolID(number)))
            if other?.country == value.country, other?.grade == book.grade, other?.programme == 0 {
                return PoolID(number)
            }
        }
        let pool: PoolID = try createProject(
            of: AccountID(value.owner), in: value.country, kind: .reservation, for: entry,
            grade: book.grade)
        book.reservations[entry]?.add(pool)
        return pool
    }
}
