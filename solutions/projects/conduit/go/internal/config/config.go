// Package config reads and validates the settings in environment variables.
package config

import (
	"cmp"
	"errors"
	"math"
	"net"
	"os"
	"strconv"
	"time"
)

// Role selects what a process does.
type Role string

const (
	RoleAPI      Role = "api"
	RoleWorker   Role = "worker"
	RolePayments Role = "payments"
)

// Config holds all settings. README.md describes them.
type Config struct {
	Role       Role
	Server     Server
	Database   Database
	Standby    Standby
	Auth       Auth
	Cache      Cache
	Moderation Moderation
	Outbox     Outbox
	Broker     Broker
	Payments   Payments
	Balances   Balances
}

// Server configures the HTTP server.
type Server struct {
	Address       string
	MaxBodyBytes  int64
	ShutdownGrace time.Duration
	ShutdownDelay time.Duration
}

// Database configures a PostgreSQL connection pool.
type Database struct {
	URL                  string
	PoolSize             int32
	Timeout              time.Duration
	MigrationLockTimeout time.Duration
}

// Standby configures the API's read replica. Without a URL, all reads use the primary.
type Standby struct {
	Database
	Poll time.Duration
}

// Auth configures tokens, passwords and login throttling.
type Auth struct {
	TokenSecret []byte
	TokenTTL    time.Duration
	FastHashing bool
	LoginLimit  int64
	LoginWindow time.Duration
}

// Cache configures Redis. Without a URL, nothing is cached.
type Cache struct {
	URL     string
	TTL     time.Duration
	Timeout time.Duration
}

// Moderation configures the vendor that approves comments. Without a URL, they aren't checked.
type Moderation struct {
	URL              string
	Timeout          time.Duration
	Attempts         int64
	Backoff          time.Duration
	BreakerThreshold int64
	BreakerCooldown  time.Duration
}

// Outbox configures the delivery of notifications and events.
type Outbox struct {
	NotifyURL     string
	NotifyTimeout time.Duration
	Poll          time.Duration
	Retry         time.Duration
	Lease         time.Duration
}

// Broker configures RabbitMQ. Without a URL, events stay in the outbox.
type Broker struct {
	URL    string
	Prefix string
	Retry  time.Duration
}

// Payments configures the payments service. The other roles leave it empty.
type Payments struct {
	ServiceToken    string
	ProviderURL     string
	ProviderTimeout time.Duration
	WebhookSecret   []byte
	FeeBPS          int64
	Poll            time.Duration
	Retry           time.Duration
}

// Balances configures the API's calls to the payments service.
type Balances struct {
	URL          string
	ServiceToken string
	Timeout      time.Duration
}

// Load reads the settings. Its error names every invalid variable.
func Load() (Config, error) {
	var env environment
	host := cmp.Or(os.Getenv("HOST"), "127.0.0.1")
	port := env.integer("PORT", 8080, 1, math.MaxUint16)
	cfg := Config{
		Role: Role(cmp.Or(os.Getenv("ROLE"), string(RoleAPI))),
		Server: Server{
			Address:       net.JoinHostPort(host, strconv.FormatInt(port, 10)),
			MaxBodyBytes:  env.positive("MAX_BODY_BYTES", 1<<20),
			ShutdownGrace: env.duration("SHUTDOWN_GRACE_SECONDS", 10, time.Second),
			ShutdownDelay: time.Duration(env.integer("SHUTDOWN_DELAY_MS", 0, 0, math.MaxInt32)) * time.Millisecond,
		},
		Database: Database{
			URL:                  env.url("DATABASE_URL", "postgres", "postgresql"),
			PoolSize:             int32(env.integer("DATABASE_POOL_SIZE", 10, 1, math.MaxInt32)),
			Timeout:              env.duration("DATABASE_TIMEOUT_MS", 5000, time.Millisecond),
			MigrationLockTimeout: env.duration("MIGRATION_LOCK_TIMEOUT_MS", 1000, time.Millisecond),
		},
		Auth: Auth{
			TokenSecret: []byte(os.Getenv("TOKEN_SECRET")),
			TokenTTL:    env.duration("TOKEN_TTL_SECONDS", 86400, time.Second),
			FastHashing: os.Getenv("PASSWORD_HASHING") == "fast",
			LoginLimit:  env.positive("LOGIN_LIMIT", 5),
			LoginWindow: env.duration("LOGIN_WINDOW_SECONDS", 60, time.Second),
		},
		Cache: Cache{
			URL:     env.url("REDIS_URL", "redis", "rediss"),
			TTL:     env.duration("CACHE_TTL_SECONDS", 60, time.Second),
			Timeout: env.duration("REDIS_TIMEOUT_MS", 500, time.Millisecond),
		},
		Moderation: Moderation{
			URL:              env.url("MODERATION_URL", "http", "https"),
			Timeout:          env.duration("MODERATION_TIMEOUT_MS", 2000, time.Millisecond),
			Attempts:         env.positive("MODERATION_ATTEMPTS", 3),
			Backoff:          env.duration("MODERATION_BACKOFF_MS", 100, time.Millisecond),
			BreakerThreshold: env.positive("BREAKER_THRESHOLD", 5),
			BreakerCooldown:  env.duration("BREAKER_COOLDOWN_MS", 10000, time.Millisecond),
		},
		Outbox: Outbox{
			NotifyURL:     env.url("NOTIFY_URL", "http", "https"),
			NotifyTimeout: env.duration("NOTIFY_TIMEOUT_MS", 5000, time.Millisecond),
			Poll:          env.duration("OUTBOX_POLL_MS", 1000, time.Millisecond),
			Retry:         env.duration("OUTBOX_RETRY_MS", 5000, time.Millisecond),
			Lease:         env.duration("OUTBOX_LEASE_MS", 30000, time.Millisecond),
		},
		Broker: Broker{
			URL:    env.url("AMQP_URL", "amqp", "amqps"),
			Prefix: cmp.Or(os.Getenv("AMQP_PREFIX"), "conduit."),
			Retry:  env.duration("AMQP_RETRY_MS", 1000, time.Millisecond),
		},
	}
	env.check(cfg.Database.URL != "", "DATABASE_URL", "is required")
	if cfg.Role != RolePayments {
		env.check(len(cfg.Auth.TokenSecret) >= 32, "TOKEN_SECRET", "must be at least 32 bytes long")
	}
	switch cfg.Role {
	case RoleAPI:
		cfg.Balances = Balances{
			URL:          env.url("PAYMENTS_URL", "http", "https"),
			ServiceToken: os.Getenv("SERVICE_TOKEN"),
			Timeout:      env.duration("PAYMENTS_TIMEOUT_MS", 2000, time.Millisecond),
		}
		cfg.Standby = Standby{
			Database: Database{
				URL:      env.url("DATABASE_REPLICA_URL", "postgres", "postgresql"),
				PoolSize: cfg.Database.PoolSize,
				Timeout:  env.duration("REPLICA_TIMEOUT_MS", 500, time.Millisecond),
			},
			Poll: env.duration("REPLICA_POLL_MS", 1000, time.Millisecond),
		}
	case RoleWorker:
		env.check(cfg.Outbox.NotifyURL != "", "NOTIFY_URL", "is required for a worker")
	case RolePayments:
		cfg.Payments = loadPayments(&env)
	default:
		env.check(false, "ROLE", "must be api, worker or payments")
	}
	return cfg, errors.Join(env.errs...)
}

func loadPayments(env *environment) Payments {
	cfg := Payments{
		ServiceToken:    os.Getenv("SERVICE_TOKEN"),
		ProviderURL:     env.url("PROVIDER_URL", "http", "https"),
		ProviderTimeout: env.duration("PROVIDER_TIMEOUT_MS", 5000, time.Millisecond),
		WebhookSecret:   []byte(os.Getenv("PROVIDER_WEBHOOK_SECRET")),
		FeeBPS:          env.integer("PLATFORM_FEE_BPS", 500, 0, 10_000),
		Poll:            env.duration("PAYMENTS_POLL_MS", 1000, time.Millisecond),
		Retry:           env.duration("PAYMENTS_RETRY_MS", 5000, time.Millisecond),
	}
	env.check(cfg.ServiceToken != "", "SERVICE_TOKEN", "is required")
	env.check(cfg.ProviderURL != "", "PROVIDER_URL", "is required")
	env.check(len(cfg.WebhookSecret) > 0, "PROVIDER_WEBHOOK_SECRET", "is required")
	return cfg
}
