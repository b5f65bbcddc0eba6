awk '$9 >= 500 { errors++ } END { print errors + 0 }' "$1"
