import Client
import Foundation

/// The daily file's job in PostgreSQL, with three synchronous standbys for four copies in all.
///
/// It finds each device by name, refuses overlaps and energy above a ceiling, adds to the month and
/// places the energy on an axis. It signs and hashes nothing, and the standbys check nothing.
struct BenchPostgreSQL {
    private static let copies: Int = 4
    private static let versions: String = "/usr/lib/postgresql"

    private static let schema: String = """
        CREATE TABLE devices (number integer PRIMARY KEY, name text UNIQUE, watts integer);
        CREATE TABLE readings (
            number integer, since timestamptz, until timestamptz, wh integer, axis bigint,
            PRIMARY KEY (number, since));
        CREATE TABLE months (number integer, month date, wh bigint, PRIMARY KEY (number, month));
        """

    private static let job: String = """
        WITH valid AS (
            SELECT number, since, until, wh::integer FROM upload JOIN devices USING (name)
            WHERE wh <= 9 * watts AND coalesce((
                SELECT until FROM readings AS earlier
                WHERE earlier.number = devices.number AND earlier.since < upload.until
                ORDER BY since DESC LIMIT 1) <= upload.since, true)
        ), placed AS (
            INSERT INTO readings SELECT *, sum(wh) OVER (ORDER BY number) FROM valid
            RETURNING number, since, wh
        )
        INSERT INTO months SELECT number, date_trunc('month', since), wh FROM placed
        ON CONFLICT (number, month) DO UPDATE SET wh = months.wh + excluded.wh
        """

    private let programs: String
    /// Has the servers' sockets too, since they listen on no port. It is not among the nodes'
    /// files, where PostgreSQL's user may have no access, and a socket's path may be too long.
    private let folder: String

    /// Nil unless Debian's PostgreSQL is installed.
    init?() {
        let names: [String] =
            (try? FileManager.default.contentsOfDirectory(atPath: Self.versions)) ?? []
        guard let version = names.compactMap({ Int($0) }).max() else { return nil }
        programs = "\(Self.versions)/\(version)/bin"
        folder = "/var/tmp/drec-bench-\(UUID().uuidString)"
        guard FileManager.default.isExecutableFile(atPath: programs + "/initdb") else { return nil }
    }

    /// Starts the servers, imports each file, and stops them again.
    ///
    /// - Parameter file: writes the next daily file, and returns its path.
    /// - Returns: the median of the rows per second.
    func measure(devices: Int, history: Int, days: Int, file: () throws -> String) throws -> Double
    {
        try FileManager.default.createDirectory(
            atPath: folder, withIntermediateDirectories: false,
            attributes: [.posixPermissions: 0o700])
        defer {
            for copy in 0..<Self.copies {
                _ = try? run("pg_ctl", ["stop", "--mode=immediate", "--pgdata=\(copy)"])
            }
            try? FileManager.default.removeItem(atPath: folder)
        }
        try start(devices: devices)
        try addHistory(days: history)
        var rates: [Double] = []
        for _ in 0..<days {
            try Task.checkCancellation()
            rates.append(try Double(devices) / seconds(importing: file(), rows: devices))
        }
        return rates.sorted()[days / 2]
    }

    private func start(devices: Int) throws {
        if geteuid() == 0 {
            try FileManager.default.setAttributes(
                [.ownerAccountName: "postgres"], ofItemAtPath: folder)
        }
        try run("initdb", ["--auth=trust", "--no-sync", "0"])
        for copy in 0..<Self.copies {
            if copy > 0 {
                try run("pg_basebackup", ["-R", "--checkpoint=fast", "--pgdata=\(copy)"])
            }
            try startServer(copy)
        }
        let fleet: String = """
            INSERT INTO devices SELECT n,
                'SN' || 1000000000 + n * \(BenchFleet.serialFactor) % \(BenchFleet.serialModulus),
                1000 * (3 + n % 7)
            FROM generate_series(0::bigint, \(devices - 1)) AS n
            """
        try sql([Self.schema, fleet, "ANALYZE"])
    }

    private func addHistory(days: Int) throws {
        let history: String = """
            INSERT INTO readings SELECT number, date '2023-01-01' + day, date '2023-01-02' + day,
                8000, 0
            FROM generate_series(0, \(days - 1)) AS day, devices ORDER BY day, number;
            INSERT INTO months SELECT number, date_trunc('month', since), sum(wh)
            FROM readings GROUP BY 1, 2
            """
        try sql([history])
        try run("vacuumdb", ["--analyze", "postgres"])
    }

    /// Not by `pg_ctl`: `Process` would wait for the server that it leaves behind.
    private func startServer(_ copy: Int) throws {
        let port: String = "--port=\(5_432 + copy)"
        let settings: [String] = [
            "--listen_addresses=", "--unix_socket_directories=..", "--shared_buffers=512MB",
            "--synchronous_commit=remote_apply",
            "--synchronous_standby_names=ANY \(Self.copies - 1) (*)",
        ]
        let server: Process = process("postgres", ["-D", "\(copy)", port] + settings)
        server.standardOutput = FileHandle.nullDevice
        server.standardError = FileHandle.nullDevice
        try server.run()
        let deadline: ContinuousClock.Instant = ContinuousClock.now + .seconds(60)
        while (try? run("pg_isready", [port])) == nil {
            guard server.isRunning, ContinuousClock.now < deadline else {
                throw ClientFailure.failed("PostgreSQL did not start in \(folder)")
            }
            usleep(50_000)
        }
    }

    private func seconds(importing path: String, rows: Int) throws -> Double {
        let began: ContinuousClock.Instant = ContinuousClock.now
        let output: String = try sql(
            [
                "CREATE TEMP TABLE upload "
                    + "(name text, since timestamptz, until timestamptz, wh real)",
                "COPY upload FROM STDIN CSV HEADER", Self.job,
            ], input: path)
        guard output.contains("INSERT 0 \(rows)\n") else {
            throw ClientFailure.failed("PostgreSQL did not take every row:\n\(output)")
        }
        return BenchMachine.seconds(ContinuousClock.now - began)
    }

    @discardableResult
    private func sql(_ statements: [String], input: String? = nil) throws -> String {
        let options: [String] = ["-X", "-1", "--set=ON_ERROR_STOP=1", "--dbname=postgres"]
        return try run("psql", options + statements.flatMap { ["-c", $0] }, input: input)
    }

    private func process(_ program: String, _ arguments: [String]) -> Process {
        // PostgreSQL refuses to run as root.
        let user: [String] = geteuid() == 0 ? ["/usr/sbin/runuser", "-u", "postgres", "--"] : []
        let command: [String] = user + ["\(programs)/\(program)"] + arguments
        let process: Process = Process()
        process.executableURL = URL(filePath: command[0])
        process.arguments = Array(command.dropFirst())
        process.currentDirectoryURL = URL(filePath: folder)
        process.environment = ["PGHOST": URL(filePath: folder).absoluteURL.path, "PGTZ": "UTC"]
        return process
    }

    @discardableResult
    private func run(_ program: String, _ arguments: [String], input: String? = nil) throws
        -> String
    {
        let process: Process = process(program, arguments)
        let pipe: Pipe = Pipe()
        process.standardInput = try FileHandle(forReadingFrom: URL(filePath: input ?? "/dev/null"))
        process.standardOutput = pipe
        process.standardError = pipe
        try process.run()
        let bytes: Data = try pipe.fileHandleForReading.readToEnd() ?? Data()
        process.waitUntilExit()
        let output: String = String(decoding: bytes, as: UTF8.self)
        guard process.terminationStatus == 0 else {
            throw ClientFailure.failed("PostgreSQL's \(program) failed:\n\(output)")
        }
        return output
    }
}
