# shellcheck shell=bash
# What the sandbox and its cluster's node share. Each is a set of namespaces, with a directory for its state.

# An empty web server on loopback, which receives every pull.
export MOCK_REGISTRY=127.0.0.1:5000

# Usage: start_namespaces DIR [UNSHARE_OPTIONS] COMMAND...   Returns when the command has created DIR/ready.
start_namespaces() {
    local dir=$1
    rm -f "$dir/ready"
    # The lock lasts as long as the namespaces do, so a PID that has been reused is never taken for theirs.
    (
        flock 9
        echo "$BASHPID" >"$dir/pid"
        exec setsid unshare --mount --pid --fork --kill-child --mount-proc "${@:2}"
    ) 9>"$dir/lock" </dev/null &>"$dir/init.log" &

    until [ -e "$dir/ready" ]; do
        if ! kill -0 $! 2>/dev/null; then
            echo "The start failed. The logs are in $dir." >&2
            tail "$dir/init.log" >&2
            return 1
        fi
        sleep 0.2
    done
}

# Usage: init_pid DIR   Prints the PID of the namespaces' first process. Fails if they don't exist.
init_pid() {
    local unshare
    if [ ! -e "$1/lock" ] || flock --nonblock "$1/lock" true; then
        return 1
    fi
    unshare=$(<"$1/pid")
    tr -d ' ' <"/proc/$unshare/task/$unshare/children"
}

# Usage: stop_namespaces DIR   The kernel ends all other processes together with the first.
stop_namespaces() {
    local init
    if init=$(init_pid "$1"); then
        kill -KILL "$init"
        flock "$1/lock" true
    fi
}

# Usage: daemon COMMAND...   Its log goes to the current directory.
daemon() {
    "$@" &>"$1.log" &
}

# Usage: await COMMAND...   Repeats a command until it succeeds, for up to five minutes.
await() {
    local deadline=$((SECONDS + 300))
    until "$@" &>/dev/null; do
        if ((SECONDS > deadline)); then
            "$@"
            return
        fi
        sleep 0.5
    done
}

# Only the network's settings belong to a namespace, so the others become read-only.
protect_sysctls() {
    mount --bind /proc/sys /proc/sys
    mount --bind /proc/sys/net /proc/sys/net
    mount -o remount,bind,ro /proc/sys
}

start_mock_registry() {
    mkdir -p registry
    daemon busybox httpd -f -p "$MOCK_REGISTRY" -h registry
}

# Reports that the start is complete, and then stays to reap orphans, as the first process has to.
serve() {
    touch ready
    sleep infinity &
    wait $!
}
