# bash reads this file before every script, through BASH_ENV.

# bash would silently use the real commands if it couldn't execute the guards.
if [ ! -x "$SHELLBED_ROOT/guards/rm" ]; then
    echo "The tests can't run programs in $SHELLBED_ROOT. Is its file system mounted with noexec?" >>"$SHELLBED_ROOT/refusals"
    exit 126
fi

# The guard replaces the builtin. It's a separate process, so it needs PIDs instead of job IDs such as %1.
enable -n kill
kill() {
    local argument
    for argument in "$@"; do
        shift
        case $argument in
        %*) argument=$(jobs -p "$argument") || return ;;
        esac
        set -- "$@" "$argument"
    done
    "$SHELLBED_ROOT/guards/kill" "$@"
}

# macOS's mktemp can ignore TMPDIR, and rm and mv would then refuse the file.
mktemp() {
    case ${*:-} in
    '' | -d) command mktemp ${1+"$1"} "${TMPDIR:-.}/tmp.XXXXXXXX" ;;
    *) command mktemp "$@" ;;
    esac
}
