# shellcheck shell=bash
# shellcheck disable=SC2154  # root is the script's
# Builds with SwiftPM, in the same way for every script, so that they share one build. To be sourced after
# interrupts.sh:
#
#     build debug --product drec     the configuration, then arguments of `swift build`

#: The command, if any, that SwiftPM runs under.
build_wrapper=()

# Prints a line each minute, and errors in full. SwiftPM's whole output is in .build/build.log.
build() {
    local configuration=$1 flags=() library=$root/Network/Build/StandardLibrary log reporter resources status=0
    shift
    if [ "$configuration" = debug ]; then
        # Line tables are enough for backtraces and profiles, and are quicker to write and to link.
        flags=(-Xswiftc -gline-tables-only -Xcc -gline-tables-only -Xcxx -gline-tables-only)
        # One compiler process for each module does half the work of SwiftPM's batches, each of which reads
        # the whole module again. The code stays unoptimised. SwiftPM needs an object for each file, which the
        # compiler writes only if it is given threads.
        flags+=(-Xswiftc -whole-module-optimization -Xswiftc -disable-batch-mode
            -Xswiftc -no-emit-module-separately-wmo -Xswiftc -num-threads -Xswiftc 2)
        # The compiler's checks of its own intermediate code remain in optimised builds.
        flags+=(-Xswiftc -Xfrontend -Xswiftc -disable-llvm-verify -Xswiftc -Xfrontend -Xswiftc -sil-verify-none)
        # Each of BoringSSL's 280 files would spend half its time on the same C++ headers. As a module they
        # are parsed once.
        flags+=(-Xcxx -fmodules -Xcxx -fno-implicit-module-maps -Xcxx "-fmodules-cache-path=$root/.build/cxx-modules"
            -Xcxx "-fmodule-map-file=$library/module.modulemap" -Xcxx "--include=$library/headers.h")
        # The toolchain's linker is several times faster than the system's.
        flags+=(-Xswiftc -use-ld=lld)
        # Otherwise each process finds its generic types by name, and searches all conformances for each one.
        flags+=(-Xswiftc -Xfrontend -Xswiftc -disable-concrete-type-metadata-mangled-name-accessors)
        # The script swift-frontend sets flags for single modules. The driver would look for Swift's libraries beside it.
        resources=$(swift -print-target-info | sed -n 's/.*"runtimeResourcePath": "\(.*\)".*/\1/p')
        export DREC_SWIFT_FRONTEND=${resources%/lib/swift}/bin/swift-frontend
        flags+=(-Xswiftc -driver-use-frontend-path -Xswiftc "$root/Network/Build/swift-frontend"
            -Xswiftc -resource-dir -Xswiftc "$resources")
    fi
    mkdir -p -- "$root/.build"
    log=$root/.build/build.log
    : >"$log"
    report_progress "$log" &
    reporter=$!
    # SwiftPM passes the traits of packages on in a random order, and another order recompiles them and all
    # their dependents. Deterministic hashing fixes the order. Huge pages save the compiler a tenth of its time,
    # and a larger cache of freed memory some percent more.
    run_interruptible "${build_wrapper[@]}" env SWIFT_DETERMINISTIC_HASHING=1 \
        GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.tcache_count=60000 \
        swift build -c "$configuration" "${flags[@]}" "$@" >"$log" 2>&1 || status=$?
    kill "$reporter" 2>/dev/null || true
    wait "$reporter" 2>/dev/null || true
    if [ $status -eq 0 ]; then
        tail -n 1 -- "$log"
    else
        grep -vE '^\[[0-9]+/[0-9]+\]|^remark: Incremental' -- "$log" | tail -n 200 >&2 || true
        if grep -q 'Failed to clone repository' -- "$log"; then
            echo "SwiftPM could not fetch its packages: check the connection to github.com, then start again." >&2
        fi
    fi
    return $status
}

# Reports each minute the last step, such as `[12/340] Compiling …`, in the build's log $1.
report_progress() {
    local step minute=0 began=$SECONDS
    while kill -0 $$ 2>/dev/null && sleep 1; do
        [ $(((SECONDS - began) / 60)) -gt $minute ] || continue
        minute=$(((SECONDS - began) / 60))
        step=$(tail -c 2000 -- "$1" | grep -oE '^\[[0-9]+/[0-9]+\]' | tail -n 1 | tr -d '[]') || true
        if [ -n "$step" ]; then step="step ${step%/*} of ${step#*/}"; fi
        echo "   after $minute min: ${step:-fetching packages}"
    done
}
