#!/usr/bin/env bash
# The first process of a sandbox, which sandbox.sh starts in new namespaces.
#
# Usage: init.sh DIR CACHE docker|podman
set -euo pipefail
scripts=$(dirname "$0")
cache=$2
engine=$3
cd "$1"

# shellcheck source=tools/setup/containers/common.sh
source "$scripts/common.sh"

if [ $$ != 1 ]; then
    echo "This script changes its machine's mounts and network, so only sandbox.sh may start it." >&2
    exit 1
fi

# This is an address of the sandbox itself, where nothing listens. An engine would replace a loopback address with a
# public resolver's.
RESOLVER=198.51.100.1

mount_system() {
    local dir
    for dir in /etc /opt /usr /var/lib; do
        mkdir -p "overlays$dir"/{upper,work}
        mount -t overlay overlay "$dir" \
            -o "lowerdir=$cache/packages$dir:$dir,upperdir=$PWD/overlays$dir/upper,workdir=$PWD/overlays$dir/work"
    done
    # An overlay can't hold the layers of another overlay.
    for dir in /var/lib/{containers,docker}; do
        mkdir -p "$dir" "storage$dir"
        mount --bind "storage$dir" "$dir"
    done
    # The first of these hides the sockets of the host's daemons.
    for dir in /run /dev/shm /var/log; do
        mount -t tmpfs -o mode=755 tmpfs "$dir"
    done
    chmod 1777 /dev/shm
}

mount_kernel_interfaces() {
    local controller
    mount -t sysfs -o ro sysfs /sys
    mount -t tmpfs -o mode=755 tmpfs /sys/fs/cgroup
    while IFS=: read -r _ controller _; do
        if [ -n "$controller" ]; then
            mount --mkdir -t cgroup -o "$controller" cgroup "/sys/fs/cgroup/${controller#name=}"
        else
            mount --mkdir -t cgroup2 cgroup2 /sys/fs/cgroup/unified
        fi
    done </proc/self/cgroup

    protect_sysctls
    mount --make-rshared /
}

configure_network() {
    hostname sandbox
    rm -f /etc/{hosts,resolv.conf}
    echo "127.0.0.1 localhost sandbox node" >/etc/hosts
    echo "nameserver $RESOLVER" >/etc/resolv.conf
    ip link set lo up
    ip address add "$RESOLVER" dev lo
}

install_cluster_tools() {
    ln -sf "$scripts/kind.sh" /usr/local/bin/kind
    mkdir -p clusters
    ln -s "$PWD/clusters" /run/clusters
    if [ -n "${BACKLINGS_SERVER_PATH:-}" ]; then
        ln -s "$BACKLINGS_SERVER_PATH" /run/kubernetes-bin
        ln -sf "$BACKLINGS_SERVER_PATH/kubectl" /usr/local/bin/kubectl
    fi
}

start_docker() {
    rm -f /usr/bin/podman
    cat >daemon.json <<END
{"features": {"buildkit": true}, "registry-mirrors": ["http://$MOCK_REGISTRY"]}
END
    # The mirror only stands in for the default registry, and Docker falls back to the original.
    HTTP_PROXY=http://$MOCK_REGISTRY HTTPS_PROXY=http://$MOCK_REGISTRY daemon dockerd --config-file=daemon.json
    await docker info
}

configure_podman() {
    rm -f /usr/bin/docker /etc/containers/registries.conf.d/*
    cat >/etc/containers/containers.conf <<END
[containers]
# Without CAP_SYS_RESOURCE, root can't raise the hard limits to Podman's defaults.
default_ulimits = ["nofile=1024:1024", "nproc=1024:1024"]
http_proxy = false

[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "none"
env = ["HTTP_PROXY=http://$MOCK_REGISTRY", "HTTPS_PROXY=http://$MOCK_REGISTRY"]
END
    cat >/etc/containers/registries.conf <<END
unqualified-search-registries = ["$MOCK_REGISTRY"]

[[registry]]
location = "$MOCK_REGISTRY"
insecure = true
END
    cat >/etc/containers/storage.conf <<END
[storage]
driver = "overlay"
graphroot = "/var/lib/containers/storage"
runroot = "/run/containers/storage"
END
}

mount_system
mount_kernel_interfaces
configure_network
install_cluster_tools
start_mock_registry

# The host's clients may not match Debian's engines.
rm -f /usr/local/bin/{docker,podman}
case $engine in
docker) start_docker ;;
podman) configure_podman ;;
*)
    echo "Unknown engine $engine. Use docker or podman." >&2
    exit 2
    ;;
esac

serve
