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

# Records what it creates, so that rm and mv accept it even in a fixed directory such as /tmp.
mktemp() {
    local created
    # macOS's mktemp can ignore TMPDIR, and the file would then outlive the test.
    case ${*:-} in
    '' | -d) set -- ${1+"$1"} "${TMPDIR:-.}/tmp.XXXXXXXX" ;;
    esac
    created=$(command mktemp "$@") || return
    if [[ $created == /* && -e $created ]]; then
        printf '%s\0' "$created" >>"$SHELLBED_ROOT/temporary"
    fi
    printf '%s\n' "$created"
}

# Records the line at which `set -e` ends the learner's script.
if [ -n "${SHELLBED_IS_SCRIPT-}" ]; then
    unset SHELLBED_IS_SCRIPT
    trap '[[ $- != *e* || ${BASH_SOURCE-} != "$0" ]] || echo "$LINENO" >|"$SHELLBED_ROOT/errexit"' ERR
fi
