# shellcheck shell=bash
# Lets a script stop at once on Ctrl-C, SIGTERM or SIGHUP and leave no process behind. To be sourced:
#
#     run_interruptible COMMAND...   runs a long command; a signal ends it and all that it started
#     fail "A sentence."             prints the sentence and exits with status 1

#: Seconds that processes get to clean up before they are killed. A node needs up to 20.
stop_timeout=30

fail() {
    echo "$*" >&2
    exit 1
}

# Sets state and parent to those of the process $1; fails if there is no such process.
read_process() {
    local line
    { read -r line <"/proc/$1/stat"; } 2>/dev/null || return 1
    # The name, in brackets, may contain anything.
    read -r state parent _ <<<"${line##*) }"
}

# Suspends all descendants of the process $1 and appends their ids to the array descendants. A suspended
# process starts no others, so none is missed. Process groups would not do: SwiftPM gives each compiler its own.
suspend_descendants() {
    local entry state parent
    for entry in /proc/[0-9]*; do
        if read_process "${entry#/proc/}" && [ "$parent" = "$1" ]; then
            kill -STOP "${entry#/proc/}" 2>/dev/null || continue
            descendants+=("${entry#/proc/}")
            suspend_descendants "${entry#/proc/}"
        fi
    done
}

# Ends every process that this script started, directly or not, and waits until they are gone.
stop_descendants() {
    local descendants=() id state parent deadline=$((SECONDS + stop_timeout))
    suspend_descendants $$
    [ ${#descendants[@]} -gt 0 ] || return 0
    # Bash would otherwise report each job that a signal ended.
    disown -a
    kill -TERM "${descendants[@]}" 2>/dev/null || true
    kill -CONT "${descendants[@]}" 2>/dev/null || true
    for id in "${descendants[@]}"; do
        while read_process "$id" && [ "$state" != Z ]; do
            [ $SECONDS -lt $deadline ] || { kill -KILL "$id" 2>/dev/null || true; break; }
            sleep 0.05 || true
        done
    done
}

#: What the user is told after Ctrl-C.
interrupt_message="Interrupted: run the same command again to continue, since what was built is kept."

# A trap runs under the redirections of the command that it interrupts, which may lead into a log.
exec {script_stderr}>&2

exit_on_signal() {
    trap '' INT TERM HUP
    stop_descendants
    if [ "$1" -eq 130 ] && [ -n "$interrupt_message" ]; then
        printf '\n%s\n' "$interrupt_message" >&"$script_stderr"
    fi
    exit "$1"
}
trap 'exit_on_signal 130' INT
trap 'exit_on_signal 143' TERM
trap 'exit_on_signal 129' HUP

# Bash runs a trap only after the foreground command has ended, but interrupts `wait` for it.
run_interruptible() {
    "$@" {script_stderr}>&- &
    wait $!
}
