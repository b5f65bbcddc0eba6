#!/usr/bin/env bash
# The first process of a cluster's only node, which kind.sh starts in new namespaces. As with kind, the node has its own
# network, and only the API server is published, on loopback. Unlike kind, it has no DNS.
#
# Usage: node.sh DIR
set -euo pipefail
scripts=$(dirname "$0")
cd "$1"
PATH=/run/kubernetes-bin:/usr/sbin:/usr/bin
export KUBECONFIG=$PWD/kubeconfig HOME=$PWD

# shellcheck source=tools/setup/containers/common.sh
source "$scripts/common.sh"

if [ $$ != 1 ]; then
    echo "This script changes its machine's mounts and network, so only kind.sh may start it." >&2
    exit 1
fi

NODE_ADDRESS=10.244.0.1
POD_NETWORK=10.244.0.0/24
SERVICE_NETWORK=10.96.0.0/16
PUBLISHED_PORT=16443
PROVISIONER=rancher.io/local-path

mount_system() {
    local dir file setting
    for dir in /run/{containerd,netns} /var/lib/{cni,containerd,kubelet} /var/log; do
        mkdir -p "$dir" "storage$dir"
        mount --bind "storage$dir" "$dir"
    done

    # The kubelet insists on these values, for the whole machine. It is shown files that already have them.
    protect_sysctls
    for setting in vm/{overcommit_memory=1,panic_on_oom=0} kernel/{panic=10,panic_on_oops=1} \
        kernel/keys/{root_maxkeys=1000000,root_maxbytes=25000000}; do
        file=$(mktemp -p .)
        echo "${setting#*=}" >"$file"
        mount --bind "$file" "/proc/sys/${setting%=*}"
    done
    mount --make-rshared /
}

configure_network() {
    hostname node
    ip link set lo up
    ip link add cni0 type bridge
    ip address add "$NODE_ADDRESS/24" dev cni0
    ip link set cni0 up
    ip route add "$SERVICE_NETWORK" dev cni0

    mkdir cni
    cat >cni/10-pods.conflist <<END
{
  "cniVersion": "1.0.0",
  "name": "pods",
  "plugins": [{
    "type": "bridge", "bridge": "cni0", "isGateway": true, "hairpinMode": true,
    "ipam": {"type": "host-local", "subnet": "$POD_NETWORK", "routes": [{"dst": "$SERVICE_NETWORK"}]}
  }]
}
END
}

start_containerd() {
    start_mock_registry
    # containerd 1.6 ignores this file unless it has a [host] table.
    mkdir -p hosts/_default
    cat >hosts/_default/hosts.toml <<END
server = "http://$MOCK_REGISTRY"
[host."http://$MOCK_REGISTRY"]
END
    cat >containerd.toml <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/pause:1"
restrict_oom_score_adj = true
registry.config_path = "$PWD/hosts"
cni = { bin_dir = "/usr/lib/cni", conf_dir = "$PWD/cni" }
END
    daemon containerd --config=containerd.toml
    await ctr version
}

# A pod's first container only holds its namespaces.
load_pause_image() {
    local digest
    mkdir pause
    tar -cf pause/layer.tar -C /usr/bin busybox
    digest=$(sha256sum pause/layer.tar | cut -d' ' -f1)
    cat >pause/config.json <<END
{
  "architecture": "$(dpkg --print-architecture)",
  "os": "linux",
  "config": {"Entrypoint": ["/busybox", "sleep", "inf"], "User": "65535"},
  "rootfs": {"type": "layers", "diff_ids": ["sha256:$digest"]}
}
END
    echo '[{"Config": "config.json", "RepoTags": ["localhost/pause:1"], "Layers": ["layer.tar"]}]' >pause/manifest.json
    tar -c -C pause manifest.json config.json layer.tar | ctr --namespace=k8s.io images import -
}

# Usage: print_kubeconfig PORT
print_kubeconfig() {
    local name=kind-${PWD##*/}
    cat <<END
apiVersion: v1
kind: Config
current-context: $name
contexts:
- {name: $name, context: {cluster: $name, user: $name}}
users:
- {name: $name, user: {token: $(cut -d, -f1 tokens.csv)}}
clusters:
- name: $name
  cluster:
    server: https://127.0.0.1:$1
    certificate-authority-data: $(base64 -w0 certs/apiserver.crt)
END
}

start_control_plane() {
    echo "$(</proc/sys/kernel/random/uuid),admin,1,system:masters" >tokens.csv
    ETCD_UNSAFE_NO_FSYNC=true daemon etcd --data-dir=etcd
    daemon kube-apiserver --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --endpoint-reconciler-type=none \
        --etcd-servers=http://127.0.0.1:2379 --cert-dir=certs --token-auth-file=tokens.csv --anonymous-auth=false \
        --service-account-{key,signing-key}-file=certs/apiserver.key \
        --service-account-issuer=https://kubernetes.default.svc --authorization-mode=RBAC \
        --service-cluster-ip-range="$SERVICE_NETWORK" --kubelet-preferred-address-types=InternalIP
    daemon socat UNIX-LISTEN:api.sock,fork TCP:127.0.0.1:6443

    # The key is written after the certificate.
    await test -s certs/apiserver.key
    print_kubeconfig 6443 >kubeconfig
    print_kubeconfig "$PUBLISHED_PORT" >external.kubeconfig
    await kubectl get --raw=/readyz

    local options=(--kubeconfig=kubeconfig --secure-port=0 --leader-elect=false)
    daemon kube-controller-manager "${options[@]}" --root-ca-file=certs/apiserver.crt
    daemon kube-scheduler "${options[@]}"
}

start_kubelet() {
    cat >kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: cgroupfs
failCgroupV1: false
failSwapOn: false
resolvConf: ""
clusterDNS: [10.96.0.10]
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
imageGCHighThresholdPercent: 100
evictionHard: {nodefs.available: 0%, nodefs.inodesFree: 0%, imagefs.available: 0%}
END
    daemon kubelet --config=kubelet.yaml --kubeconfig=kubeconfig --node-ip="$NODE_ADDRESS"
    daemon kube-proxy --kubeconfig=kubeconfig --cluster-cidr="$POD_NETWORK" --oom-score-adj=0 \
        --conntrack-max-per-core=0 --conntrack-tcp-timeout-{established,close-wait}=0
}

# Like kind's provisioner, this creates a directory with mode 0777 once the scheduler has selected a node for a claim.
provision_volumes() {
    local uid namespace name size provisioner
    local fields='{.metadata.uid} {.metadata.namespace} {.metadata.name} {.spec.resources.requests.storage}'
    fields+=' {.metadata.annotations.volume\.kubernetes\.io/storage-provisioner}{"\n"}'
    mkdir volumes

    # The API server ends every watch after a while.
    while true; do
        kubectl get persistentvolumeclaims --all-namespaces --watch --output=jsonpath="$fields" || sleep 1
    done | while read -r uid namespace name size provisioner; do
        if [ "$provisioner" = "$PROVISIONER" ] && mkdir -m 0777 "volumes/$uid" 2>/dev/null; then
            kubectl create -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-$uid}
spec:
  storageClassName: standard
  capacity: {storage: $size}
  accessModes: [ReadWriteOnce]
  claimRef: {namespace: $namespace, name: $name, uid: $uid}
  hostPath: {path: $PWD/volumes/$uid}
END
        fi
    done
}

start_storage() {
    kubectl create -f - <<END
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: standard
  annotations: {storageclass.kubernetes.io/is-default-class: "true"}
provisioner: $PROVISIONER
volumeBindingMode: WaitForFirstConsumer
END
    daemon provision_volumes
}

# The published port has to be opened before the script moves to the node's network.
if [ -z "${2:-}" ]; then
    socat "TCP-LISTEN:$PUBLISHED_PORT,bind=127.0.0.1,reuseaddr,fork" UNIX-CONNECT:api.sock &
    exec unshare --net "$0" "$1" published
fi

mount_system
configure_network
start_containerd
load_pause_image
start_control_plane
start_kubelet
start_storage
await kubectl wait --for=condition=Ready node/node --timeout=5s
await kubectl get serviceaccount default
serve
