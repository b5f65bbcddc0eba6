set -eu

if [[ ${MIGRATE:-} == 1 ]]; then
    bash migrate.sh
fi
if [[ $# -eq 0 ]]; then
    set -- bash server.sh
fi
exec "$@"
