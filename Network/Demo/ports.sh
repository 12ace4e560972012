# shellcheck shell=bash
# Chooses the ports of the demo network. To be sourced by Network/run.

# Prints the first busy port of $2 ports from $1 on, $3 apart; fails if all are free.
first_busy_port() {
    local port
    for ((port = $1; port < $1 + $2 * $3; port += $3)); do
        if (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; then
            echo "$port"
            return 0
        fi
    done
    return 1
}

# Prints the first of $3 free ports, $4 apart: the port in the environment variable $1, or else one from $2 on.
choose_port() {
    local port=${!1:-} busy
    if [ -z "$port" ]; then
        port=$2
        while first_busy_port "$port" $(($3 * $4)) 1 >/dev/null; do port=$((port + $3 * $4)); done
    elif ! [[ $port =~ ^[1-9][0-9]{0,4}$ ]] || [ $((port + ($3 - 1) * $4)) -gt 65535 ]; then
        fail "$1 is \"$port\": set it to a port between 1 and $((65535 - ($3 - 1) * $4)), or unset it."
    elif busy=$(first_busy_port "$port" "$3" "$4"); then
        fail "Port $busy is in use: stop the program that listens there, or unset $1 to get free ports."
    fi
    echo "$port"
}

# Sets the first node's ports in a network of $1 nodes. Public and member ports alternate.
choose_ports() {
    local node shared
    public_port=$(choose_port DREC_PUBLIC_PORT 8080 "$1" 2)
    member_port=$(choose_port DREC_MEMBER_PORT $((public_port + 1)) "$1" 2)
    peer_port=$(choose_port DREC_PEER_PORT 7600 "$1" 1)
    portal_port=$(choose_port DREC_PORTAL_PORT 8060 1 1)
    shared=$(for ((node = 0; node < $1; node++)); do
        printf '%s\n' $((public_port + 2 * node)) $((member_port + 2 * node)) $((peer_port + node))
    done | sort -n - <(echo "$portal_port") | uniq -d | sed -n 1p)
    [ -z "$shared" ] || fail "Port $shared would have two uses: set the DREC_…_PORT variables further apart, or unset them."
}
