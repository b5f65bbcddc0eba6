find "$1" -type f -exec wc -c {} \; | sort -rn | head -n "$2" | sed 's/^ *[0-9]* //'
