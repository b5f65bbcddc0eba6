: "${DATABASE_URL:?must be set}"
export PORT=${PORT:-8080}
exec "$@"
