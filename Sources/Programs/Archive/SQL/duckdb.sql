-- The archive's tables for DuckDB. First SET file_search_path to this folder, then run this file, views.sql and audit.sql.

SET TimeZone = 'UTC';

CREATE OR REPLACE TEMPORARY VIEW raw_entries AS SELECT * FROM read_parquet('entries/[0-9]*.parquet', hive_partitioning = false);
CREATE OR REPLACE TEMPORARY VIEW raw_events AS SELECT * FROM read_parquet('events/[0-9]*.parquet', hive_partitioning = false);
CREATE OR REPLACE TEMPORARY VIEW raw_reads AS SELECT * FROM read_parquet('reads/[0-9]*.parquet', hive_partitioning = false);
CREATE OR REPLACE TEMPORARY VIEW raw_placements AS SELECT * FROM read_parquet('placements/[0-9]*.parquet', hive_partitioning = false);
CREATE OR REPLACE TEMPORARY VIEW raw_withdrawals AS SELECT * FROM read_parquet('withdrawals/[0-9]*.parquet', hive_partitioning = false);
CREATE OR REPLACE TEMPORARY VIEW raw_axis_changes AS SELECT * FROM read_parquet('axis_changes/[0-9]*.parquet', hive_partitioning = false);
CREATE OR REPLACE TEMPORARY VIEW raw_lot_changes AS SELECT * FROM read_parquet('lot_changes/[0-9]*.parquet', hive_partitioning = false);
CREATE OR REPLACE TEMPORARY VIEW raw_redemptions AS SELECT * FROM read_parquet('redemptions/[0-9]*.parquet', hive_partitioning = false);
CREATE OR REPLACE TEMPORARY VIEW raw_accounts AS SELECT * FROM read_parquet('accounts/[0-9]*.parquet', hive_partitioning = false);
CREATE OR REPLACE TEMPORARY VIEW raw_devices AS SELECT * FROM read_parquet('devices/[0-9]*.parquet', hive_partitioning = false);
CREATE OR REPLACE TEMPORARY VIEW raw_projects AS SELECT * FROM read_parquet('projects/[0-9]*.parquet', hive_partitioning = false);

-- The functions of Spark that the views use.
CREATE OR REPLACE TEMPORARY MACRO div(a, b) AS CAST(a // b AS BIGINT);
CREATE OR REPLACE TEMPORARY MACRO sequence(a, b) AS generate_series(a, b);
CREATE OR REPLACE TEMPORARY MACRO explode(a) AS unnest(a);
CREATE OR REPLACE TEMPORARY MACRO unix_seconds(a) AS epoch_us(a) // 1000000;
CREATE OR REPLACE TEMPORARY MACRO timestamp_seconds(a) AS to_timestamp(a);
