status=0
for file in "$@"; do
    cp -- "$file" "$file.bak" || status=1
done
exit "$status"
