ps -A -o pid= -o ppid= -o stat= | awk -v parent="$1" '$2 == parent && $3 ~ /^Z/ { print $1 }'
