# Stands in for the programs that guards.rs lists. The lines above this text set TEST_SHELL_ROOT and
# OWN_TMPDIR, and restore the user's PATH.

name=${0##*/}

refuse() {
    echo "$name: refused, because $1" | tee -a "$TEST_SHELL_ROOT/refusals" >&2
    exit 1
}

# Landlock alone doesn't protect a file's permissions, owner or times.
guard_metadata() {
    local argument previous=
    for argument in "$@"; do
        if [[ -e $argument && $previous != -r && $previous != --reference ]]; then
            [[ $(readlink -f -- "$argument") == "$TEST_SHELL_ROOT"/* ]] ||
                refuse "$argument is outside the script's own directories"
        fi
        previous=$argument
    done
    exec "$name" "$@"
}

redirect_mktemp() {
    local argument shared='^(--tmpdir=|-[a-z]*p)?(/tmp|/var/tmp|/dev/shm)(/[^/]*)?$'
    for argument in "$@"; do
        shift
        if [[ $argument =~ $shared ]]; then
            argument=${BASH_REMATCH[1]}$OWN_TMPDIR${BASH_REMATCH[3]}
        fi
        set -- "$@" "$argument"
    done
    [[ ${TMPDIR:-/tmp} =~ $shared ]] && export TMPDIR=$OWN_TMPDIR

    [[ $(TMPDIR=$OWN_TMPDIR mktemp -u 2>/dev/null) == "$OWN_TMPDIR"/* ]] && exec mktemp "$@"
    macos_mktemp "$@"
}

# With -t, or without a template, macOS's mktemp ignores TMPDIR. This passes it a full template instead.
macos_mktemp() {
    local option flags=() dir='' prefix='' arguments=("$@")
    while getopts :dqup:t:-: option; do
        case $option$OPTARG in
        p*) dir=$OPTARG ;;
        t*) prefix=$OPTARG ;;
        -tmpdir*) dir=${OPTARG:7} ;;
        -*) flags+=("--$OPTARG") ;;
        [dqu]) flags+=("-$option") ;;
        *) exec mktemp "$@" ;;
        esac
    done
    shift $((OPTIND - 1))
    [[ -n $prefix || $# = 0 ]] || exec mktemp "${arguments[@]}"

    dir=${dir:-$TMPDIR}
    exec mktemp "${flags[@]}" "${dir%/}/${prefix:-tmp}.XXXXXXXXXX" "$@"
}

group_of() {
    local stat group
    if [ -r /proc/self/stat ]; then
        read -r stat 2>/dev/null <"/proc/$1/stat" || return
        stat=${stat##*) ? }
        stat=${stat#* }
        echo "${stat%% *}"
    else
        group=$(ps -o pgid= -p "$1") && echo "${group// /}"
    fi
}

check_process() {
    local group
    case ${1#-} in
    '' | *[!0-9]*) refuse "'$1' is not a process ID" ;;
    0) return ;;
    esac
    if [[ $1 == -* ]]; then
        group=${1#-}
    elif ! group=$(group_of "$1"); then
        echo "kill: ($1) - No such process" >&2
        return 1
    fi
    [ "$group" = "$(group_of $$)" ] || [ -f "$TEST_SHELL_ROOT/groups/$group" ] ||
        refuse "process $1 doesn't belong to the test"
}

guard_processes() {
    local signal=TERM target targets=()
    enable kill
    case ${1-} in
    -l | -L)
        builtin kill -l "${@:2}"
        return
        ;;
    -s | -n)
        signal=${2-}
        shift 2
        ;;
    --) ;;
    -*)
        signal=${1#-}
        shift
        ;;
    esac
    [ "${1-}" != -- ] || shift
    for target in "$@"; do
        # Signal 0 only asks whether a process exists.
        if [ "$signal" = 0 ] || check_process "$target"; then
            targets+=("$target")
        fi
    done
    [ ${#targets[@]} -gt 0 ] && builtin kill -s "$signal" -- "${targets[@]}"
}

case $name in
chmod | chown | chgrp | touch) guard_metadata "$@" ;;
mktemp) redirect_mktemp "$@" ;;
kill) guard_processes "$@" ;;
*) refuse "a name can also match processes that don't belong to the test" ;;
esac
