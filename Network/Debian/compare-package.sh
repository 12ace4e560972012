# shellcheck shell=bash
# shellcheck disable=SC2154  # root is the script's
# Rebuilds a package and compares it with a published one, for Network/package --compare. The published package is
# not trusted, so nothing in it is run or written to disk.

# Prints the hash and the path of each file and installation script in the package $1.
package_contents() {
    local part
    for part in --ctrl-tarfile --fsys-tarfile; do
        # shellcheck disable=SC2016  # tar's shell expands them
        dpkg-deb $part "$1" | tar -x --to-command='printf "%s %s\n" "$(sha256sum | cut -c1-64)" "$TAR_FILENAME"'
    done
}

bill_of_materials() { dpkg-deb --fsys-tarfile "$1" | tar -xO ./usr/share/doc/drec/drec.cdx.json; }

# Says how the published package $1 differs from the rebuilt package $2.
explain_difference() {
    local files
    files=$(sort <(package_contents "$1") <(package_contents "$2") | uniq -u | cut -d ' ' -f 2- | sort -u)
    if [ -z "$files" ]; then
        echo "All files have the same content. Their times, modes or links, or the archive around them, differ."
        return
    fi
    printf 'These files differ:\n%s\n' "$files"
    # Another commit, toolchain or version of a Debian library shows here.
    diff -U 2 --label "published bill of materials" --label "rebuilt bill of materials" \
        <(bill_of_materials "$1") <(bill_of_materials "$2") || true
}

# Debug symbols are installed by root too, so published ones must be the rebuilt ones. $1 and $2 are the packages.
compare_symbols() {
    local name=drec-dbgsym${2##*/drec}
    local published=${1%/*}/$name rebuilt=${2%/*}/$name
    if [ ! -f "$published" ]; then
        echo "No debug symbols were compared: there is no $published."
        return
    fi
    cmp --silent -- "$published" "$rebuilt" || fail "$published differs from $rebuilt: do not sign or install it."
    echo "The debug symbols in $published are the rebuilt ones."
}

rebuild_and_compare() {
    local published=$1 clone=$root/.build-compare commit rebuilt
    [ -f "$published" ] || fail "$published is not a file: correct --compare."
    [ "$(dpkg-deb --field "$published" Package 2>/dev/null)" = drec ] ||
        fail "$published is not drec's Debian package: name that one. Debug symbols beside it are compared too."
    [[ $published != "$clone"/* ]] || fail "The rebuild empties $clone: move the package elsewhere."
    commit=$(git_here rev-parse HEAD 2>/dev/null) || fail "$root is not a git clone: clone the repository first."
    echo "Rebuilding commit $commit in $clone" >&2
    rm -rf -- "$clone"
    git_here clone --quiet --no-checkout --config core.autocrlf=false . "$clone"
    git -C "$clone" checkout --quiet --detach "$commit"
    run_interruptible "$clone/Network/package" >"$clone/.git/rebuilt"
    rebuilt=$(cat -- "$clone/.git/rebuilt")
    echo "published $(sha256sum <"$published" | cut -c1-64)"
    echo "rebuilt   $(sha256sum <"$rebuilt" | cut -c1-64)"
    if cmp --silent -- "$published" "$rebuilt"; then
        compare_symbols "$published" "$rebuilt"
        echo "The package is what commit ${commit:0:12} gives."
        return
    fi
    explain_difference "$published" "$rebuilt" | cat -v
    fail "The package differs from $rebuilt: do not sign or install it."
}
