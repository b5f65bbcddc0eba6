awk '{ print $NF }' "$1" | sort -n |
    awk '{ sorted[NR] = $1 } END { print sorted[int((NR * 99 + 99) / 100)] }'
