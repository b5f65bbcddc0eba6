#!/usr/bin/env bash
# Stands in for the crictl of kind's node image.
#
# Usage: crictl rmi IMAGE | crictl images
set -euo pipefail

images() {
    ctr --namespace=k8s.io images "$@"
}

case $1 in
images) images list --quiet ;;
rmi)
    id=$(images list "name==$2" | tail -n +2 | tr -s ' ' | cut -d' ' -f3)
    if [ -z "$id" ]; then
        echo "no such image $2" >&2
        exit 1
    fi
    # The CRI removes an image together with all of its names.
    images list --quiet "target.digest==$id" | xargs ctr --namespace=k8s.io images remove
    ;;
*)
    echo "The stand-in for crictl doesn't support $1." >&2
    exit 1
    ;;
esac
