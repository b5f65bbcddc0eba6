#!/usr/bin/env bash
# Stands in for kind inside a sandbox, because kind's node image can't be pulled there. Its commands, messages and
# choice of a provider follow kind's source. Unlike kind, it replaces a kubeconfig instead of merging into it.
#
# Usage: kind version | get nodes | create cluster | delete cluster | load image-archive FILE
#        [--name NAME] [--kubeconfig FILE]
set -euo pipefail
scripts=$(dirname "$(realpath "$0")")
PATH=$PATH:/usr/sbin:/usr/bin

# shellcheck source=tools/setup/containers/common.sh
source "$scripts/common.sh"

CLUSTER_LABEL=io.x-k8s.kind.cluster
NODE_IMAGE=localhost/kind-node:1

fail() {
    echo "ERROR: $1" >&2
    exit 1
}

select_provider() {
    provider=${KIND_EXPERIMENTAL_PROVIDER:-}
    if [ -n "$provider" ]; then
        echo "using $provider due to KIND_EXPERIMENTAL_PROVIDER" >&2
    elif ! docker -v &>/dev/null && podman -v &>/dev/null; then
        provider=podman
    else
        provider=docker
    fi
}

list_nodes() {
    "$provider" ps -a --filter "label=$CLUSTER_LABEL=$name" --format '{{.Names}}' || fail "failed to list nodes"
}

get_nodes() {
    if [ -n "$nodes" ]; then
        echo "$nodes"
    else
        echo "No kind nodes found for cluster \"$name\"." >&2
    fi
}

# kind's node is a container. This one only has the node's containerd socket, and programs to use it with.
start_node_container() {
    local root=$node/container
    mkdir "$root"
    ln -s usr/{bin,lib,lib64} "$root"
    install -D "$scripts/crictl.sh" "$root/sbin/crictl"
    tar -c -C "$root" . | "$provider" import --change "ENV PATH=/sbin:/usr/bin" - "$NODE_IMAGE"
    "$provider" run --detach --name "$name-control-plane" --label "$CLUSTER_LABEL=$name" --network=none \
        --stop-signal=KILL --volume=/usr:/usr:ro --volume="$node/storage/run/containerd:/run/containerd" \
        "$NODE_IMAGE" sleep infinity
}

create_cluster() {
    if [ -n "$nodes" ]; then
        fail "failed to create cluster: node(s) already exist for a cluster with the name \"$name\""
    fi

    echo "Creating cluster \"$name\" ..." >&2
    rm -rf "$node"
    mkdir "$node"
    start_namespaces "$node" --uts "$scripts/node.sh" "$node"
    start_node_container >/dev/null
    install -D -m 600 "$node/external.kubeconfig" "$kubeconfig"
    echo "Set kubectl context to \"kind-$name\"" >&2
}

delete_cluster() {
    echo "Deleting cluster \"$name\" ..." >&2
    if grep -qs "kind-$name" "$kubeconfig"; then
        printf 'apiVersion: v1\nkind: Config\n' >"$kubeconfig"
    fi
    if [ -n "$nodes" ]; then
        "$provider" rm --force "$nodes" >/dev/null
        "$provider" rmi "$NODE_IMAGE" >/dev/null
    fi
    stop_namespaces "$node"
    rm -rf "$node"
}

load_image_archive() {
    local output
    [ -e "$1" ] || fail "stat $1: no such file or directory"
    [ -n "$nodes" ] || fail "no nodes found for cluster \"$name\""

    local import=(ctr --namespace=k8s.io images import --all-platforms --digests --snapshotter=overlayfs -)
    if ! output=$(nsenter --all --target "$(init_pid "$node")" "${import[@]}" <"$1" 2>&1); then
        fail "failed to load image: command \"${import[*]}\" failed"$'\n\n'"Command Output: $output"
    fi
}

name=${KIND_CLUSTER_NAME:-kind}
kubeconfig=${KUBECONFIG:-${HOME:-}/.kube/config}
words=()
while (($#)); do
    case $1 in
    --*=*) set -- "${1%%=*}" "${1#*=}" "${@:2}" ;;
    -n | --name) name=$2 && shift 2 ;;
    --kubeconfig) kubeconfig=$2 && shift 2 ;;
    -*) fail "the stand-in for kind doesn't support $1" ;;
    *) words+=("$1") && shift ;;
    esac
done
node=$(realpath /run/clusters)/$name

if [ "${words[*]}" = version ]; then
    echo "kind v$("$scripts/../version.sh" kind) go1.26.0 linux/amd64"
    exit
fi

select_provider
nodes=$(list_nodes)
case ${words[*]} in
"get nodes") get_nodes ;;
"create cluster") create_cluster ;;
"delete cluster") delete_cluster ;;
"load image-archive "*) load_image_archive "${words[2]}" ;;
*) fail "the stand-in for kind doesn't support \"${words[*]}\"" ;;
esac
