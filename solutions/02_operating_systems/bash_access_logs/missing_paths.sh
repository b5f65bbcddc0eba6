awk '$9 == 404 { print $7 }' "$1" | cut -d '?' -f 1 | sort -u
