set -euo pipefail

image=$1

# If the API server rejects this, `set -e` ends the script. There is nothing to roll back yet.
kubectl set image deployment/shop "web=$image"

if kubectl rollout status deployment/shop --timeout=15m; then
    exit 0
fi

# The rollback deletes the failed pod, so get its log first. That fails if it has never started.
kubectl logs -l app=shop --prefix --tail=20 >&2 || true

kubectl rollout undo deployment/shop
kubectl rollout status deployment/shop --timeout=15m

echo "The release of $image failed, and was rolled back." >&2
exit 1
