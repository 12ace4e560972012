-- Audits for DuckDB and Spark, to be run after views.sql. Each audit_ view lists faults, and the view audit counts them.

-- Three layers must each cover an axis exactly once. The axis counts as -1, so only faults leave a surplus. Where stretches
-- touch, their marks cancel before anything is sorted.
CREATE OR REPLACE TEMPORARY VIEW cover_faults AS
WITH stretches AS (
    SELECT 'placements' AS layer, project, vintage, offset_wh AS from_wh, offset_wh + watt_hours AS to_wh, 1 AS weight
    FROM unfrozen_placements
    UNION ALL SELECT 'placements', project, vintage, offset_wh, offset_wh + watt_hours, 1 FROM axis_changes WHERE change = 'filler'
    UNION ALL SELECT 'placements', project, vintage, from_wh, to_wh, 1 FROM holes
    UNION ALL SELECT 'placements', project, vintage, 0, issued_wh, -1 FROM axes
    UNION ALL SELECT 'issues', project, vintage, offset_wh, offset_wh + watt_hours, 1 FROM axis_changes WHERE change IN ('issued', 'filler')
    UNION ALL SELECT 'issues', project, vintage, 0, issued_wh, -1 FROM axes
    UNION ALL SELECT 'lots', project, vintage, 1000 * (first_serial - 1), 1000 * last_serial, 1 FROM lots
    UNION ALL SELECT 'lots', project, vintage, 0, issued_wh - issued_wh % 1000, -1 FROM axes
), marks AS (
    SELECT layer, project, vintage, CASE side WHEN 1 THEN from_wh ELSE to_wh END AS place, sum(side * weight) AS step
    FROM stretches CROSS JOIN (VALUES (1), (-1)) AS sides (side) GROUP BY 1, 2, 3, 4
), swept AS (
    SELECT layer, project, vintage, place AS from_wh, lead(place) OVER axis AS to_wh, sum(step) OVER axis AS surplus
    FROM marks WHERE step <> 0 WINDOW axis AS (PARTITION BY layer, project, vintage ORDER BY place)
)
SELECT * FROM swept WHERE surplus <> 0;

CREATE OR REPLACE TEMPORARY VIEW audit_placed_twice AS SELECT * FROM cover_faults WHERE layer = 'placements' AND surplus > 0;
CREATE OR REPLACE TEMPORARY VIEW audit_unplaced AS SELECT * FROM cover_faults WHERE layer = 'placements' AND surplus < 0;
CREATE OR REPLACE TEMPORARY VIEW audit_issues AS SELECT * FROM cover_faults WHERE layer = 'issues';
CREATE OR REPLACE TEMPORARY VIEW audit_lots AS SELECT * FROM cover_faults WHERE layer = 'lots';
CREATE OR REPLACE TEMPORARY VIEW audit_lot_changes AS SELECT * FROM lot_counts WHERE copies NOT IN (0, 1);

CREATE OR REPLACE TEMPORARY VIEW audit_backing AS
SELECT project, vintage, certified_wh, coalesce(found_wh, 0) AS backed_wh
FROM series
LEFT JOIN (SELECT project, vintage, sum(watt_hours) AS found_wh FROM certified_energy GROUP BY project, vintage) e USING (project, vintage)
WHERE certified_wh <> coalesce(found_wh, 0);

-- The pieces that one entry made of a reading are one claim.
CREATE OR REPLACE TEMPORARY VIEW device_claims AS
SELECT device, entry, read_entry, row_index, min(start_time) AS start_time, max(end_time) AS end_time, sum(watt_hours) AS watt_hours
FROM standing_placements GROUP BY device, entry, read_entry, row_index;

CREATE OR REPLACE TEMPORARY VIEW meter_claims AS
SELECT d.meter_hash, c.device, c.entry, c.read_entry, c.row_index,
    greatest(c.start_time, d.effective_time) AS start_time, least(c.end_time, d.until_time) AS end_time
FROM device_claims c JOIN device_revisions d ON d.device = c.device AND d.effective_time < c.end_time AND c.start_time < d.until_time
WHERE d.meter_hash IS NOT NULL;

-- A counter states no energy, but cannot have risen by more than it shows.
CREATE OR REPLACE TEMPORARY VIEW audit_readings AS
SELECT c.*, r.value
FROM device_claims c LEFT JOIN reads r ON r.entry = c.read_entry AND r.row_index = c.row_index AND r.device = c.device
WHERE r.entry IS NULL OR c.start_time < r.start_time OR c.end_time > r.end_time
    OR c.watt_hours > r.value OR (c.watt_hours < r.value AND r.kind <> 'aggregate');

CREATE OR REPLACE TEMPORARY VIEW audit_device_time AS
SELECT * FROM (
    SELECT *, max(end_time) OVER (
        PARTITION BY device ORDER BY start_time, entry, row_index ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS claimed_until_time
    FROM device_claims
) swept WHERE start_time < claimed_until_time;

CREATE OR REPLACE TEMPORARY VIEW audit_meter_time AS
SELECT * FROM (
    SELECT *, max(end_time) OVER (
        PARTITION BY meter_hash ORDER BY start_time, entry, row_index ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS claimed_until_time
    FROM meter_claims
) swept WHERE start_time < claimed_until_time;

-- A batch that a copy lacks, or has twice.
CREATE OR REPLACE TEMPORARY VIEW audit_entries AS
SELECT * FROM (SELECT count(*) AS found, count(DISTINCT entry) AS different, max(entry) + 1 AS log_size FROM entries) counted
WHERE found <> log_size OR different <> log_size;

CREATE OR REPLACE TEMPORARY VIEW audit AS
SELECT 'audit_entries' AS name, count(*) AS faults FROM audit_entries
UNION ALL SELECT 'audit_placed_twice', count(*) FROM audit_placed_twice
UNION ALL SELECT 'audit_unplaced', count(*) FROM audit_unplaced
UNION ALL SELECT 'audit_issues', count(*) FROM audit_issues
UNION ALL SELECT 'audit_lots', count(*) FROM audit_lots
UNION ALL SELECT 'audit_lot_changes', count(*) FROM audit_lot_changes
UNION ALL SELECT 'audit_backing', count(*) FROM audit_backing
UNION ALL SELECT 'audit_readings', count(*) FROM audit_readings
UNION ALL SELECT 'audit_device_time', count(*) FROM audit_device_time
UNION ALL SELECT 'audit_meter_time', count(*) FROM audit_meter_time;
