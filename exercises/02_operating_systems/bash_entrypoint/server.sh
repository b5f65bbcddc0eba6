# Stands in for a service that shuts down gracefully on SIGTERM. It exits by itself after a minute.

trap 'echo drained; exit 0' TERM
echo listening
while ((SECONDS < 60)); do
    sleep 0.02
done
