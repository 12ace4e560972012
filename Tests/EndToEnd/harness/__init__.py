"""Code that the end-to-end tests share: processes, networks, clients and forged files."""
