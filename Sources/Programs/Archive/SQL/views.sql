-- Views of the ledger, for DuckDB and Spark. The manual's page Archive-queries.md describes them.
--
-- Stretches of an axis are half-open, from_wh to to_wh. A join on overlap alone would compare all pairs of a series, so
-- stretches are either swept in order or joined within buckets of 64 kWh, which hold at most 64 lots. Spark cannot foresee
-- the number of buckets, so hints keep it from broadcasting them.

-- One moment: while a batch is published, other tables can be ahead of the entries.

CREATE OR REPLACE TEMPORARY VIEW entries AS SELECT * FROM raw_entries;
CREATE OR REPLACE TEMPORARY VIEW head AS SELECT coalesce(max(entry) + 1, 0) AS log_size, max(time) AS time FROM entries;
CREATE OR REPLACE TEMPORARY VIEW events AS SELECT * FROM raw_events WHERE entry < (SELECT log_size FROM head);
CREATE OR REPLACE TEMPORARY VIEW reads AS SELECT * FROM raw_reads WHERE entry < (SELECT log_size FROM head);
CREATE OR REPLACE TEMPORARY VIEW placements AS SELECT * FROM raw_placements WHERE entry < (SELECT log_size FROM head);
CREATE OR REPLACE TEMPORARY VIEW withdrawals AS SELECT * FROM raw_withdrawals WHERE entry < (SELECT log_size FROM head);
CREATE OR REPLACE TEMPORARY VIEW axis_changes AS SELECT * FROM raw_axis_changes WHERE entry < (SELECT log_size FROM head);
CREATE OR REPLACE TEMPORARY VIEW lot_changes AS SELECT * FROM raw_lot_changes WHERE entry < (SELECT log_size FROM head);
CREATE OR REPLACE TEMPORARY VIEW redemptions AS SELECT * FROM raw_redemptions WHERE entry < (SELECT log_size FROM head);

-- A pool's event states only a grade that its kind does not imply.
CREATE OR REPLACE TEMPORARY VIEW projects AS
WITH stated AS (
    SELECT try_cast(regexp_extract(data, '"project":"P([0-9]+)"', 1) AS BIGINT) AS project,
        nullif(regexp_extract(data, '"grade":"([a-z]+)"', 1), '') AS grade
    FROM events WHERE kind = 'projectCreated'
)
SELECT p.*, coalesce(s.grade, CASE p.kind WHEN 'attested' THEN 'attested' ELSE 'declared' END) AS grade
FROM raw_projects p JOIN stated s ON s.project = p.project;

-- Accounts and devices

CREATE OR REPLACE TEMPORARY VIEW accounts AS
SELECT account, min(entry) AS entry, max_by(status, entry) AS status, max(kind) AS kind, max(legal_name) AS legal_name,
    max(country) AS country, max(sponsor) AS sponsor
FROM raw_accounts WHERE entry < (SELECT log_size FROM head) GROUP BY account;

-- A revision lasts until any later one begins. A corrected commissioning date can thus leave it no time at all.
CREATE OR REPLACE TEMPORARY VIEW device_revisions AS
WITH revisions AS (
    SELECT device, entry, owner, status, effective_time,
        coalesce(min(effective_time) OVER later, timestamp_seconds(253402300799)) AS until_time,
        max(CASE WHEN kind IS NOT NULL THEN entry END) OVER so_far AS details_entry,
        max(CASE WHEN meter_hash IS NOT NULL THEN entry END) OVER so_far AS meter_entry,
        max(predecessor) OVER so_far AS predecessor
    FROM raw_devices WHERE entry < (SELECT log_size FROM head)
    WINDOW so_far AS (PARTITION BY device ORDER BY entry),
        later AS (PARTITION BY device ORDER BY entry DESC ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING)
)
SELECT r.device, r.entry, r.owner, r.status, r.effective_time, r.until_time, nullif(m.meter_hash, '') AS meter_hash, d.kind,
    d.country, d.capacity_watts, d.commissioned_time, d.grid, d.off_taker, d.source, d.latitude_e2, d.longitude_e2, r.predecessor
FROM revisions r
JOIN raw_devices d ON d.device = r.device AND d.entry = r.details_entry
LEFT JOIN raw_devices m ON m.device = r.device AND m.entry = r.meter_entry
WHERE r.effective_time < r.until_time;

CREATE OR REPLACE TEMPORARY VIEW devices AS
SELECT * FROM device_revisions WHERE effective_time <= (SELECT time FROM head) AND until_time > (SELECT time FROM head);

-- Axes and lots

CREATE OR REPLACE TEMPORARY VIEW axes AS
SELECT project, vintage, CAST(sum(watt_hours) AS BIGINT) AS issued_wh
FROM axis_changes WHERE change IN ('issued', 'filler') GROUP BY project, vintage;

-- Stretches without evidence, including those that their owner has since given up.
CREATE OR REPLACE TEMPORARY VIEW holes AS
WITH marks AS (
    SELECT project, vintage, offset_wh + side * watt_hours AS from_wh,
        sum((1 - 2 * side) * CASE change WHEN 'frozen' THEN 1 ELSE -1 END) AS step
    FROM axis_changes CROSS JOIN (VALUES (0), (1)) AS sides (side)
    WHERE change IN ('frozen', 'restored') GROUP BY 1, 2, 3
), swept AS (
    SELECT project, vintage, from_wh, lead(from_wh) OVER axis AS to_wh, sum(step) OVER axis AS freezes
    FROM marks WHERE step <> 0 WINDOW axis AS (PARTITION BY project, vintage ORDER BY from_wh)
)
SELECT project, vintage, from_wh, to_wh FROM swept WHERE freezes > 0;

-- How many times each lot exists, which is 0 or 1 in a sound archive.
CREATE OR REPLACE TEMPORARY VIEW lot_counts AS
SELECT project, vintage, first_serial, last_serial, owner, status, acquired_entry, max(reason) AS reason,
    sum(CASE change WHEN 'created' THEN 1 ELSE -1 END) AS copies
FROM lot_changes GROUP BY project, vintage, first_serial, last_serial, owner, status, acquired_entry;

CREATE OR REPLACE TEMPORARY VIEW lots AS
SELECT project, vintage, first_serial, last_serial, last_serial - first_serial + 1 AS kwh, owner, status, acquired_entry, reason
FROM lot_counts WHERE copies > 0;

-- A registry's number moves no lot, so only the events tell which requests are still open.
CREATE OR REPLACE TEMPORARY VIEW certificate_changes AS
SELECT entry, regexp_extract(data, '"status":"([a-z]+)"', 1) AS status,
    try_cast(regexp_extract(data, '"DREC([0-9]+)-', 1) AS BIGINT) AS project,
    try_cast(regexp_extract(data, '"DREC[0-9]+-([0-9]+)-', 1) AS BIGINT) AS vintage,
    try_cast(regexp_extract(data, '-([0-9]+)[.][.]', 1) AS BIGINT) AS first_serial,
    try_cast(regexp_extract(data, '[.][.]([0-9]+)"', 1) AS BIGINT) AS last_serial
FROM events WHERE kind = 'certificatesMoved';

CREATE OR REPLACE TEMPORARY VIEW recall_steps AS
SELECT v.entry, e.time, e.account, v.data, regexp_extract(v.data, '"step":"([a-z]+)"', 1) AS step,
    try_cast(regexp_extract(v.data, '"recall":([0-9]+)', 1) AS BIGINT) AS recall,
    try_cast(regexp_extract(v.data, '"producer":"A([0-9]+)"', 1) AS BIGINT) AS producer,
    try_cast(regexp_extract(v.data, '"owedKilowattHours":([0-9]+)', 1) AS BIGINT) AS owed_kwh
FROM events v JOIN entries e ON e.entry = v.entry WHERE v.kind = 'recallChanged';

-- Deadlines pass without an entry, so the status is as of the last one.
CREATE OR REPLACE TEMPORARY VIEW recalls AS
WITH markings AS (
    SELECT recall, entry, unix_seconds(time) - unix_seconds(lag(time) OVER (PARTITION BY recall ORDER BY entry)) AS pause
    FROM recall_steps WHERE step = 'confirm'
), late AS (
    -- Marking can continue in a final recall, which stays final.
    SELECT recall, min(entry) AS first_late FROM markings WHERE pause > 30 * 86400 GROUP BY recall
), steps AS (
    SELECT recall, max(producer) AS producer, min_by(account, entry) AS opener, max_by(owed_kwh, entry) AS owed_kwh,
        min(time) AS opened_time, max(CASE WHEN step = 'confirm' AND (first_late IS NULL OR entry < first_late) THEN time END) AS confirmed_time,
        max(CASE step WHEN 'appeal' THEN time END) AS appealed_time, min(CASE WHEN step IN ('uphold', 'dismiss') THEN step END) AS decision
    FROM recall_steps LEFT JOIN late USING (recall) GROUP BY recall
), judged AS (
    SELECT s.*,
        CASE
            WHEN decision = 'dismiss' THEN 'dismissed'
            WHEN decision = 'uphold' THEN 'final'
            WHEN unix_seconds(h.time) - unix_seconds(appealed_time) > 60 * 86400 THEN 'lapsed'
            WHEN appealed_time IS NOT NULL THEN 'appealed'
            WHEN unix_seconds(h.time) - unix_seconds(confirmed_time) > 30 * 86400 THEN 'final'
            WHEN confirmed_time IS NOT NULL THEN 'confirmed'
            WHEN unix_seconds(h.time) - unix_seconds(opened_time) > 30 * 86400 THEN 'expired'
            ELSE 'open'
        END AS status
    FROM steps s CROSS JOIN head h
)
SELECT recall, producer, opener, status, opened_time, confirmed_time, appealed_time,
    CASE status WHEN 'lapsed' THEN 0 ELSE owed_kwh END AS owed_kwh
FROM judged;

-- A replaced D-REC stays frozen whatever becomes of its recall.
CREATE OR REPLACE TEMPORARY VIEW recalled_ranges AS
WITH named AS (
    SELECT s.recall, explode(regexp_extract_all(s.data, 'DREC[0-9.-]+', 0)) AS id
    FROM recall_steps s JOIN recalls r ON r.recall = s.recall
    WHERE s.step = CASE WHEN r.status IN ('confirmed', 'appealed', 'final') THEN 'confirm' ELSE 'replace' END
)
SELECT recall, CAST(regexp_extract(id, 'DREC([0-9]+)', 1) AS BIGINT) AS project,
    CAST(regexp_extract(id, '-([0-9]+)-', 1) AS BIGINT) AS vintage,
    CAST(regexp_extract(id, '-[0-9]+-([0-9]+)', 1) AS BIGINT) AS first_serial,
    CAST(regexp_extract(id, '([0-9]+)$', 1) AS BIGINT) AS last_serial
FROM named;

-- Lots, cut wherever their standing can change. A hole freezes every D-REC that it touches.
CREATE OR REPLACE TEMPORARY VIEW lot_parts AS
WITH overlays AS (
    SELECT project, vintage, div(from_wh, 1000) + 1 AS first_serial, div(to_wh + 999, 1000) AS last_serial, 1 AS frozen, 0 AS requested
    FROM holes
    UNION ALL
    SELECT project, vintage, first_serial, last_serial, 1, 0 FROM recalled_ranges
    UNION ALL
    SELECT project, vintage, first_serial, last_serial, 0, CASE status WHEN 'requested' THEN 1 ELSE -1 END
    FROM certificate_changes WHERE status IN ('requested', 'issued', 'refused')
), marks AS (
    SELECT project, vintage, first_serial AS serial, first_serial AS lot, 0 AS frozen, 0 AS requested FROM lots
    UNION ALL
    SELECT project, vintage, CASE step WHEN 1 THEN first_serial ELSE last_serial + 1 END, 0, step * frozen, step * requested
    FROM overlays CROSS JOIN (VALUES (1), (-1)) AS steps (step)
), cuts AS (
    SELECT project, vintage, serial, max(lot) AS lot, sum(frozen) AS frozen, sum(requested) AS requested FROM marks GROUP BY 1, 2, 3
), swept AS (
    SELECT project, vintage, serial, lead(serial) OVER axis AS next_serial, max(lot) OVER axis AS lot_serial,
        sum(frozen) OVER axis AS freezes, sum(requested) OVER axis AS requests
    FROM cuts WHERE lot > 0 OR frozen <> 0 OR requested <> 0 WINDOW axis AS (PARTITION BY project, vintage ORDER BY serial)
)
SELECT l.project, l.vintage, s.serial AS first_serial, least(s.next_serial - 1, l.last_serial) AS last_serial,
    least(s.next_serial - 1, l.last_serial) - s.serial + 1 AS kwh, s.lot_serial, l.owner, l.status, l.acquired_entry,
    CASE
        WHEN l.status = 'retired' AND l.reason = 'correction' THEN 'withdrawn'
        WHEN s.freezes > 0 THEN 'frozen'
        WHEN l.status IN ('redeemed', 'retired') THEN l.status
        WHEN s.requests > 0 THEN 'requested'
        WHEN l.status = 'listed' THEN 'offered'
        ELSE 'available'
    END AS standing
FROM swept s JOIN lots l ON l.project = s.project AND l.vintage = s.vintage AND l.first_serial = s.lot_serial
WHERE s.serial <= l.last_serial;

-- Totals, which need no placements

CREATE OR REPLACE TEMPORARY VIEW holdings AS
SELECT owner, project, vintage, standing, sum(kwh) AS kwh
FROM lot_parts WHERE status NOT IN ('redeemed', 'retired') GROUP BY owner, project, vintage, standing;

CREATE OR REPLACE TEMPORARY VIEW redeemed_lots AS
SELECT r.*, l.project, l.vintage, l.first_serial, l.last_serial, l.kwh, l.standing
FROM redemptions r JOIN lot_parts l ON l.acquired_entry = r.entry AND l.status = 'redeemed';

CREATE OR REPLACE TEMPORARY VIEW series AS
WITH unfinished AS (
    SELECT project, vintage, issued_wh,
        issued_wh % 1000 - sum(greatest(to_wh - greatest(from_wh, issued_wh - issued_wh % 1000), 0)) AS unfinished_wh
    FROM axes LEFT JOIN holes USING (project, vintage) GROUP BY project, vintage, issued_wh
)
SELECT project, vintage, issued_wh,
    unfinished_wh + 1000 * sum(CASE WHEN standing NOT IN ('withdrawn', 'frozen') THEN kwh ELSE 0 END) AS certified_wh,
    sum(CASE standing WHEN 'withdrawn' THEN kwh ELSE 0 END) AS withdrawn_kwh,
    sum(CASE standing WHEN 'frozen' THEN kwh ELSE 0 END) AS frozen_kwh,
    sum(CASE status WHEN 'active' THEN kwh ELSE 0 END) AS active_kwh,
    sum(CASE status WHEN 'listed' THEN kwh ELSE 0 END) AS listed_kwh,
    sum(CASE status WHEN 'registryLocked' THEN kwh ELSE 0 END) AS registry_locked_kwh,
    sum(CASE status WHEN 'redeemed' THEN kwh ELSE 0 END) AS redeemed_kwh,
    sum(CASE status WHEN 'retired' THEN kwh ELSE 0 END) AS retired_kwh
FROM unfinished LEFT JOIN lot_parts USING (project, vintage) GROUP BY project, vintage, issued_wh, unfinished_wh;

CREATE OR REPLACE TEMPORARY VIEW totals AS
SELECT (SELECT log_size FROM head) AS transactions, (SELECT count(*) FROM accounts) AS accounts,
    (SELECT count(DISTINCT device) FROM raw_devices WHERE entry < (SELECT log_size FROM head)) AS devices,
    (SELECT count(*) FROM projects) AS projects, sums.*
FROM (
    SELECT coalesce(sum(issued_wh), 0) AS issued_wh, coalesce(sum(certified_wh), 0) AS certified_wh,
        coalesce(sum(withdrawn_kwh), 0) AS withdrawn_kwh, coalesce(sum(frozen_kwh), 0) AS frozen_kwh,
        coalesce(sum(active_kwh), 0) AS active_kwh, coalesce(sum(listed_kwh), 0) AS listed_kwh,
        coalesce(sum(registry_locked_kwh), 0) AS registry_locked_kwh, coalesce(sum(redeemed_kwh), 0) AS redeemed_kwh,
        coalesce(sum(retired_kwh), 0) AS retired_kwh
    FROM series
) sums;

-- Energy and its origin

-- A freeze ends whole placements for good, since restored energy is placed again.
CREATE OR REPLACE TEMPORARY VIEW unfrozen_placements AS
WITH freezes AS (
    SELECT entry, project, vintage, offset_wh AS from_wh, offset_wh + watt_hours AS to_wh,
        explode(sequence(div(offset_wh, 64000), div(offset_wh + watt_hours - 1, 64000))) AS bucket
    FROM axis_changes WHERE change = 'frozen'
)
SELECT /*+ MERGE(f) */ p.* FROM placements p
ANTI JOIN freezes f ON f.project = p.project AND f.vintage = p.vintage AND f.bucket = div(p.offset_wh, 64000)
    AND f.entry > p.entry AND f.from_wh <= p.offset_wh AND p.offset_wh < f.to_wh;

CREATE OR REPLACE TEMPORARY VIEW standing_placements AS
SELECT p.* FROM unfrozen_placements p
ANTI JOIN (SELECT * FROM withdrawals WHERE cause IN ('withdrawn', 'replaced')) w
    ON w.target_entry = p.entry AND w.row_index = p.row_index;

-- What each standing placement has in each part of a lot, or in its series' unfinished D-REC.
CREATE OR REPLACE TEMPORARY VIEW shares AS
WITH parts AS (
    SELECT project, vintage, 1000 * (first_serial - 1) AS from_wh, 1000 * last_serial AS to_wh, lot_serial, owner, acquired_entry, standing
    FROM lot_parts
    UNION ALL
    SELECT project, vintage, issued_wh - issued_wh % 1000, issued_wh, NULL, NULL, NULL, 'unfinished' FROM axes WHERE issued_wh % 1000 > 0
), l AS (
    SELECT *, explode(sequence(div(from_wh, 64000), div(to_wh - 1, 64000))) AS bucket FROM parts
), p AS (
    SELECT *, offset_wh + watt_hours AS to_wh,
        explode(sequence(div(offset_wh, 64000), div(offset_wh + watt_hours - 1, 64000))) AS bucket
    FROM standing_placements
)
SELECT /*+ MERGE(l) */ p.project, p.vintage, greatest(p.offset_wh, l.from_wh) AS offset_wh,
    least(p.to_wh, l.to_wh) - greatest(p.offset_wh, l.from_wh) AS watt_hours,
    l.lot_serial, l.owner, l.acquired_entry, l.standing, p.read_entry, p.row_index, p.device, p.start_time, p.end_time
FROM p JOIN l ON l.project = p.project AND l.vintage = p.vintage AND l.bucket = p.bucket
    AND l.from_wh < p.to_wh AND p.offset_wh < l.to_wh
-- A pair that meets in several buckets counts in the first.
WHERE greatest(p.offset_wh, l.from_wh) >= 64000 * p.bucket;

CREATE OR REPLACE TEMPORARY VIEW certified_energy AS
SELECT s.*, d.owner AS producer, d.country, d.kind, d.off_taker, d.grid, d.source, d.capacity_watts, d.commissioned_time,
    g.grade
FROM shares s JOIN projects g ON g.project = s.project
JOIN device_revisions d ON d.device = s.device AND d.effective_time <= s.start_time AND s.start_time < d.until_time
WHERE s.standing NOT IN ('withdrawn', 'frozen');

CREATE OR REPLACE TEMPORARY VIEW held_energy AS
SELECT * FROM certified_energy WHERE standing IN ('available', 'offered', 'requested');

CREATE OR REPLACE TEMPORARY VIEW redeemed_energy AS
SELECT r.entry AS redemption, r.beneficiary, r.location, r.purpose, r.start_time AS period_start_time, r.end_time AS period_end_time, e.*
FROM certified_energy e JOIN redemptions r ON r.entry = e.acquired_entry WHERE e.standing = 'redeemed';

-- An hour gets the energy up to its end less that up to its start, both rounded down, so that no watt-hour is lost.
CREATE OR REPLACE TEMPORARY VIEW hourly_generation AS
WITH readings AS (
    SELECT country, unix_seconds(min(start_time)) AS t0, unix_seconds(max(end_time)) AS t1, sum(watt_hours) AS wh
    FROM certified_energy GROUP BY country, read_entry, row_index
), periods AS (
    SELECT country, t0, t1, CAST(sum(wh) AS BIGINT) AS wh FROM readings GROUP BY country, t0, t1
), touched AS (
    SELECT *, explode(sequence(div(t0, 3600), div(t1 - 1, 3600))) AS n FROM periods
), clipped AS (
    SELECT country, n, wh, t1 - t0 AS span, greatest(3600 * n, t0) - t0 AS a, least(3600 * n + 3600, t1) - t0 AS b FROM touched
), summed AS (
    -- Quotient and remainder are scaled separately, because energy times seconds can exceed 64 bits.
    SELECT country, n, sum(div(wh, span) * (b - a) + div(wh % span * b, span) - div(wh % span * a, span)) AS watt_hours,
        sum(CASE WHEN b - a = span THEN wh ELSE 0 END) AS within_hour_wh
    FROM clipped GROUP BY country, n
)
SELECT timestamp_seconds(3600 * n) AS hour_time, country, watt_hours, within_hour_wh, watt_hours - within_hour_wh AS spread_wh FROM summed;
