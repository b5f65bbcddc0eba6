set -euo pipefail

file=$1
shift
"$@" >"$file.tmp.$$"
mv -- "$file.tmp.$$" "$file"
