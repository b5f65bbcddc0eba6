echo starting >&2
exec "$@"
