awk '{ print $1 }' "$1" | sort | uniq -c | sort -k1,1nr -k2,2 | head -n "$2"
