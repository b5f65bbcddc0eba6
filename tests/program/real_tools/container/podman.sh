#!/bin/bash
# Runs Debian's Podman as root on a machine without overlay mounts, container networks or a registry.
# Its storage is next to this script, and it never pulls. A container shares the host's network, so
# the service is told to listen directly on the address that it would have been published on.
PATH=/usr/sbin:/usr/bin:/sbin:/bin
state=$(dirname "$0")/state
limits=(--network=host --ulimit=nofile=1024:1024 --ulimit=nproc=1024:1024)
args=("$1")
case $1 in
build) args+=(--isolation=chroot --pull-never "${limits[@]}") ;;
run) args+=(--pull=never --env=HOST=127.0.0.1 "${limits[@]}") ;;
esac
for arg in "${@:2}"; do
    case $arg in
    --publish=127.0.0.1:*) args+=("--env=PORT=$(cut -d: -f2 <<<"$arg")") ;;
    --env=HOST=* | --env=PORT=*) ;;
    *) args+=("$arg") ;;
    esac
done
exec podman --root="$state/root" --runroot="$state/run" --tmpdir="$state/tmp" --runtime=runc \
    --storage-driver=vfs --cgroup-manager=cgroupfs --events-backend=none "${args[@]}"
