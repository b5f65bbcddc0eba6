set -euo pipefail

archive=$1
shift
"$@" | gzip >"$archive"
echo saved
