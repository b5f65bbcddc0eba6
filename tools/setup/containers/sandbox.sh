#!/usr/bin/env bash
# Runs a disposable machine with one container engine, a stand-in for kind, and no route out. It has its own mounts,
# network, processes and cgroup root, and keeps its files in DIR. It needs root, Debian 12 and cgroup v1.
#
# Usage: tools/setup/containers/sandbox.sh DIR start docker|podman
#        tools/setup/containers/sandbox.sh DIR images PROJECT_DIR   Adds base images that build a project offline.
#        tools/setup/containers/sandbox.sh DIR run COMMAND...       Runs a command, with DIR/home as its home.
#        tools/setup/containers/sandbox.sh DIR stop
#
# For a cluster, `start` needs BACKLINGS_SERVER_PATH, with the programs from tools/setup/operations.sh.
set -euo pipefail
scripts=$(realpath "$(dirname "$0")")
cache=$(realpath -m "$scripts/../../../target/containers")
dir=$(realpath -m "$1")

# These would lead a client away from the sandbox's own engine and cluster.
unset CONTAINER_HOST DOCKER_CONFIG DOCKER_CONTEXT DOCKER_HOST KUBECONFIG

# shellcheck source=tools/setup/containers/common.sh
source "$scripts/common.sh"

# Makes a child of each cgroup that this script is in, so that its limits still apply, and lists them.
create_cgroups() {
    local controller path cgroup
    while IFS=: read -r _ controller path; do
        controller=${controller#name=}
        cgroup=$(mktemp -d "/sys/fs/cgroup/${controller:-unified}${path%/}/backlings-sandbox-XXXXXX")
        echo "$cgroup"
        case $controller in
        # On a busy machine, the whole sandbox would otherwise get as much CPU time as one process.
        cpu | cpu,cpuacct) echo 4096 >"$cgroup/cpu.shares" ;;
        cpuset)
            cat "$cgroup/../cpuset.cpus" >"$cgroup/cpuset.cpus"
            cat "$cgroup/../cpuset.mems" >"$cgroup/cpuset.mems"
            ;;
        esac
    done </proc/self/cgroup
}

join_cgroups() {
    local cgroup
    while read -r cgroup; do
        echo "$BASHPID" >"$cgroup/cgroup.procs"
    done <"$dir/cgroups"
}

remove_cgroup() {
    [ ! -d "$1" ] || find "$1" -depth -type d -delete
}

start() {
    if [ "$EUID" != 0 ] || [ ! -d /sys/fs/cgroup/memory ]; then
        echo "The sandbox needs root, and a machine with cgroup v1." >&2
        exit 1
    fi
    "$scripts/install.sh" >&2

    stop
    mkdir -p "$dir/home"
    echo "$1" >"$dir/engine"
    create_cgroups >"$dir/cgroups"
    (
        join_cgroups
        start_namespaces "$dir" --cgroup --ipc --net --uts "$scripts/init.sh" "$dir" "$cache" "$1"
    )
}

run() {
    local init
    if ! init=$(init_pid "$dir"); then
        echo "No sandbox is running in $dir. Start it first." >&2
        exit 1
    fi

    export CARGO_HOME=${CARGO_HOME:-$HOME/.cargo} RUSTUP_HOME=${RUSTUP_HOME:-$HOME/.rustup} HOME=$dir/home
    join_cgroups
    exec nsenter --all --target "$init" --wdns="$PWD" "$@"
}

stop() {
    stop_namespaces "$dir"
    if [ -e "$dir/cgroups" ]; then
        local cgroup
        while read -r cgroup; do
            # A process stays in its cgroup for a moment after it has closed its files.
            await remove_cgroup "$cgroup"
        done <"$dir/cgroups"
        rm "$dir/cgroups"
    fi
}

case $2 in
start) start "$3" ;;
images) exec "$scripts/images.sh" "$dir" "$cache" "$3" ;;
run) run "${@:3}" ;;
stop) stop ;;
*)
    echo "Unknown command $2. Use start, images, run or stop." >&2
    exit 2
    ;;
esac
