"""The job that Network/spark submits: spark_job.py MASTER TABLES NODE QUERY, of which the last two may be empty."""

import csv
import sys

from archive_queries import Row, comparisons, fetch, statements
from pyspark.errors import PySparkException  # type: ignore[import-not-found]
from pyspark.sql import SparkSession  # type: ignore[import-not-found]


def report(spark: SparkSession, node: str) -> bool:
    """Prints totals, audits and the comparison with a node; returns whether all is well."""

    def query(text: str) -> list[Row]:
        return [row.asDict() for row in spark.sql(text).collect()]

    if node:
        ours, theirs = query("SELECT log_size FROM head")[0]["log_size"], fetch(f"{node}/v1/totals")["transactions"]
        if ours != int(theirs):
            sys.exit(f"The archive has {ours} entries and the node {theirs}: export again, from a node at rest.")
    # Several of the following queries need each of these.
    for view in ("head", "lot_parts", "cover_faults"):
        spark.table(view).localCheckpoint().createOrReplaceTempView(view)
    audits = {row["name"]: row["faults"] for row in query("SELECT * FROM audit ORDER BY name")}
    for name, value in {**query("SELECT * FROM totals")[0], **audits}.items():
        print(f"{name:<22}{value:>16,}")
    is_well = not any(audits.values())
    for subject, ours, theirs in comparisons(query, node) if node else ():
        print(f"The {subject} {'equal' if ours == theirs else 'differ from'} the node's (rows: {len(ours)}).")
        for key in sorted(ours.keys() | theirs.keys()):
            if ours[key] != theirs[key]:
                print(f"  {key}: {ours[key]} here, {theirs[key]} at the node")
                is_well = False
    return is_well


def main(master: str, tables: str, node: str, text: str) -> int:
    with SparkSession.builder.master(master).appName("drec").getOrCreate() as spark:
        # The script counts the finished tasks in the log.
        spark.sparkContext.setLogLevel("INFO")
        spark.conf.set("archive", tables)
        for statement in statements("spark"):
            spark.sql(statement)
        if not text:
            return 0 if report(spark, node.rstrip("/")) else 1
        result = spark.sql(text)
        writer = csv.writer(sys.stdout, lineterminator="\n")
        writer.writerow(result.columns)
        writer.writerows(result.toLocalIterator())
        return 0


if __name__ == "__main__":
    try:
        sys.exit(main(*sys.argv[1:]))
    except (PySparkException, OSError, ValueError) as error:
        sys.exit("The job failed: " + str(error).strip().partition("\n")[0])
