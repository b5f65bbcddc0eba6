awk '$9 >= 500 { print $4 }' "$1" | cut -d : -f 2,3 | sort | uniq -c | awk '{ print $2, $1 }'
