oldest=
while IFS= read -r -d '' file; do
    if [[ -z $oldest || $file -ot $oldest ]]; then
        oldest=$file
    fi
done < <(find "$1" -type f -print0)

if [[ -n $oldest ]]; then
    printf '%s\n' "$oldest"
fi
