package main

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"net"
	"os"
	"strconv"
	"time"
)

// Config holds the settings from environment variables.
type Config struct {
	Address       string
	TokenSecret   []byte
	TokenTTL      time.Duration
	DataDir       string
	FastHashing   bool
	ShutdownGrace time.Duration
	LoginLimit    int64
	LoginWindow   time.Duration
	MaxBodyBytes  int64
}

func loadConfig() (Config, error) {
	var config Config

	port, err := envInteger("PORT", 8080, 65535)
	if err != nil {
		return Config{}, err
	}
	host := cmp.Or(os.Getenv("HOST"), "127.0.0.1")
	config.Address = net.JoinHostPort(host, strconv.FormatInt(port, 10))

	config.TokenSecret = []byte(os.Getenv("TOKEN_SECRET"))
	if len(config.TokenSecret) < 32 {
		return Config{}, errors.New("TOKEN_SECRET must be at least 32 bytes long")
	}
	config.TokenTTL, err = envSeconds("TOKEN_TTL_SECONDS", 86400)
	if err != nil {
		return Config{}, err
	}

	config.DataDir = cmp.Or(os.Getenv("DATA_DIR"), "./data")
	config.FastHashing = os.Getenv("PASSWORD_HASHING") == "fast"

	config.ShutdownGrace, err = envSeconds("SHUTDOWN_GRACE_SECONDS", 10)
	if err != nil {
		return Config{}, err
	}

	config.LoginLimit, err = envInteger("LOGIN_LIMIT", 5, math.MaxInt64)
	if err != nil {
		return Config{}, err
	}
	config.LoginWindow, err = envSeconds("LOGIN_WINDOW_SECONDS", 60)
	if err != nil {
		return Config{}, err
	}
	config.MaxBodyBytes, err = envInteger("MAX_BODY_BYTES", 1<<20, math.MaxInt64)
	if err != nil {
		return Config{}, err
	}

	return config, nil
}

func envInteger(name string, fallback, maximum int64) (int64, error) {
	text, isSet := os.LookupEnv(name)
	if !isSet {
		return fallback, nil
	}
	number, err := strconv.ParseInt(text, 10, 64)
	if err != nil || number < 1 {
		return 0, fmt.Errorf("%s must be a positive integer, but it is %q", name, text)
	}
	if number > maximum {
		return 0, fmt.Errorf("%s must be at most %d", name, maximum)
	}
	return number, nil
}

func envSeconds(name string, fallback int64) (time.Duration, error) {
	// A Duration counts nanoseconds, so a larger value would overflow it.
	seconds, err := envInteger(name, fallback, int64(math.MaxInt64/time.Second))
	return time.Duration(seconds) * time.Second, err
}
