# Stands in for rm, mv, kill, pkill and killall. It checks every argument before it does anything.
# The tests put two lines above this text, which set SHELLBED_ROOT and restore the user's PATH.

name=${0##*/}
unset CDPATH

refuse() {
    echo "$name: refused, because $1" | tee -a "$SHELLBED_ROOT/refusals" >&2
    exit 1
}

# Succeeds if the script's mktemp created the file $1, or a directory that contains the physical path $2.
is_temporary() {
    local created
    [ -f "$SHELLBED_ROOT/temporary" ] || return
    while IFS= read -r -d '' created; do
        if [[ ! -d $created ]]; then
            [[ $1 == "$created" ]] && return
        elif [[ ! -L $created ]] && created=$(cd -P "$created" && pwd -P); then
            [[ $2 == "$created"/* ]] && return
        fi
    done <"$SHELLBED_ROOT/temporary"
    return 1
}

check_path() {
    local directory=$1
    if [[ $SHELLBED_ROOT == "$1 "* ]]; then
        refuse "it got a path that was split at a space"$'\n'"Put the variable or \$(...) that holds the path in double quotes."
    fi
    [[ $directory == /* ]] || directory=./$directory
    # rm deletes a symbolic link itself, but mv can move files into the directory that it points to.
    if [[ $name == rm && -L $directory ]]; then
        directory=${directory%/*}
    fi
    while [[ $directory == */* && ! -d $directory ]]; do
        directory=${directory%/*}
    done
    directory=$(cd -P "$directory/" && pwd -P)/
    [[ $directory == "$SHELLBED_ROOT"/files/* ]] || is_temporary "$1" "$directory" ||
        refuse "$1 is outside the test's directories"$'\n'"If you need a temporary file, create it with file=\$(mktemp)."
}

guard_files() {
    local argument kind=option
    for argument in "$@"; do
        case $kind:$argument in
        option:--) kind=operand ;;
        option:--t*=*) check_path "${argument#*=}" ;;
        option:--*[!a-z-]*) check_path "$argument" ;;
        option:--*) ;;
        option:-*t?*) check_path "${argument#*t}" ;;
        option:-*[!a-zA-Z]*) check_path "$argument" ;;
        option:-?*) ;;
        *) check_path "$argument" ;;
        esac
    done
    exec "$name" "$@"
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
    [ "$group" = "$(group_of $$)" ] || [ -f "$SHELLBED_ROOT/groups/$group" ] ||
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
rm | mv) guard_files "$@" ;;
kill) guard_processes "$@" ;;
*) refuse "a name can also match processes that don't belong to the test" ;;
esac
