# shellcheck source=/dev/null
source ./lock.sh

acquire_lock || exit 75
trap release_lock EXIT
"$@"
