# shellcheck shell=bash
# shellcheck disable=SC2034  # the scripts read the variables
# What Network/spark and Network/s3 share. To be sourced after Network/Build/interrupts.sh.

#: Seconds that servers get to become ready.
start_timeout=300
servers=()

# Sets archive to the full path of the folder $1.
require_archive() {
    [ -f "$1/tables/manifest.json" ] || fail "$1 has no tables: make them with drec export DIR --tables."
    archive=$(realpath -- "$1")
}

# Sets work to a private folder. When the script ends, so do its processes and the folder.
make_work_folder() {
    work=$(mktemp -d "${TMPDIR:-/tmp}/drec-servers.XXXXXX")
    trap 'stop_descendants; rm -rf -- "$work"' EXIT
    interrupt_message="The servers are stopped and their data removed."
}

random_secret() { od -A n -N 16 -t x1 /dev/urandom | tr -d ' \n'; }

# Prints $1 free ports on one line.
free_ports() {
    python3 -c 'import socket, sys
held = [socket.create_server(("127.0.0.1", 0)) for _ in range(int(sys.argv[1]))]
print(*(one.getsockname()[1] for one in held))' "$1"
}

# Runs a command in the background, with a log named $1.
start_server() {
    "${@:2}" >"$work/$1.log" 2>&1 &
    servers+=($!)
}

# Waits until a command succeeds; fails with the logs if a server ends first.
await_servers() {
    local id deadline=$((SECONDS + start_timeout))
    until "$@"; do
        for id in "${servers[@]}"; do
            if ! kill -0 "$id" 2>/dev/null || [ $SECONDS -ge $deadline ]; then
                tail -n 15 -- "$work"/*.log >&2
                fail "A server did not start: see its log above."
            fi
        done
        sleep 0.3
    done
}
