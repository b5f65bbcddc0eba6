module conduit

go 1.25.0

require (
	github.com/jackc/pgx/v5 v5.9.2
	github.com/prometheus/client_golang v1.21.1
	github.com/rabbitmq/amqp091-go v1.10.0
	github.com/redis/go-redis/v9 v9.17.2
	golang.org/x/crypto v0.45.0
)
