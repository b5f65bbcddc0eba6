ulimit -S -n "$1" || exit
shift
exec "$@"
