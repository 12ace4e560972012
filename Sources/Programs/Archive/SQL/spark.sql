-- The archive's tables for Spark. First set the variable archive to this folder, then run this file, views.sql and audit.sql.

SET TIME ZONE 'UTC';

-- Spark lists a table's files here. The entries come first, so that no other table is behind them.
CREATE OR REPLACE TEMPORARY VIEW raw_entries USING parquet OPTIONS (path '${archive}/entries');
CREATE OR REPLACE TEMPORARY VIEW raw_events USING parquet OPTIONS (path '${archive}/events');
CREATE OR REPLACE TEMPORARY VIEW raw_reads USING parquet OPTIONS (path '${archive}/reads');
CREATE OR REPLACE TEMPORARY VIEW raw_placements USING parquet OPTIONS (path '${archive}/placements');
CREATE OR REPLACE TEMPORARY VIEW raw_withdrawals USING parquet OPTIONS (path '${archive}/withdrawals');
CREATE OR REPLACE TEMPORARY VIEW raw_axis_changes USING parquet OPTIONS (path '${archive}/axis_changes');
CREATE OR REPLACE TEMPORARY VIEW raw_lot_changes USING parquet OPTIONS (path '${archive}/lot_changes');
CREATE OR REPLACE TEMPORARY VIEW raw_redemptions USING parquet OPTIONS (path '${archive}/redemptions');
CREATE OR REPLACE TEMPORARY VIEW raw_accounts USING parquet OPTIONS (path '${archive}/accounts');
CREATE OR REPLACE TEMPORARY VIEW raw_devices USING parquet OPTIONS (path '${archive}/devices');
CREATE OR REPLACE TEMPORARY VIEW raw_projects USING parquet OPTIONS (path '${archive}/projects');
