for attempt in 1 2 3; do
    # The last three characters are the status code.
    response=$(curl -sS --max-time 10 -w '%{http_code}' "$1") || exit
    case ${response: -3} in
    200)
        printf '%s' "${response%???}"
        exit
        ;;
    408 | 429 | 500 | 502 | 503 | 504) ;;
    *) exit 1 ;;
    esac
    if ((attempt < 3)); then
        sleep $((2 ** (attempt - 1)))
    fi
done
exit 1
