"""The parts of bench_fleet_pages.py."""
