# bash reads this file before every script, through BASH_ENV.

# bash would silently use the real commands if it couldn't execute the guards.
if [ ! -x "$TEST_SHELL_ROOT/guards/kill" ]; then
    echo "The tests can't run programs in $TEST_SHELL_ROOT. Is its file system mounted with noexec?" >>"$TEST_SHELL_ROOT/refusals"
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
    "$TEST_SHELL_ROOT/guards/kill" "$@"
}

# Records the line at which `set -e` ends the learner's script.
if [ -n "${TEST_SHELL_IS_SCRIPT-}" ]; then
    unset TEST_SHELL_IS_SCRIPT
    trap '[[ $- != *e* || ${BASH_SOURCE-} != "$0" ]] || echo "$LINENO" >|"$TEST_SHELL_ROOT/errexit"' ERR
fi
