package main

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"os"
	"strconv"
)

// Config holds the settings from environment variables.
type Config struct {
	Address string

	TokenSecret     []byte
	TokenTTLSeconds int
}

func loadConfig() (Config, error) {
	var config Config

	port, err := positiveInteger("PORT", 8080)
	if err != nil {
		return Config{}, err
	}
	if port > 65535 {
		return Config{}, errors.New("PORT must be at most 65535")
	}
	host := cmp.Or(os.Getenv("HOST"), "127.0.0.1")
	config.Address = net.JoinHostPort(host, strconv.Itoa(port))

	config.TokenSecret = []byte(os.Getenv("TOKEN_SECRET"))
	if len(config.TokenSecret) < 32 {
		return Config{}, errors.New("TOKEN_SECRET must be at least 32 bytes long")
	}
	config.TokenTTLSeconds, err = positiveInteger("TOKEN_TTL_SECONDS", 86400)
	if err != nil {
		return Config{}, err
	}

	return config, nil
}

func positiveInteger(name string, fallback int) (int, error) {
	text, isSet := os.LookupEnv(name)
	if !isSet {
		return fallback, nil
	}
	number, err := strconv.Atoi(text)
	if err != nil || number < 1 {
		return 0, fmt.Errorf("%s must be a positive integer, but it is %q", name, text)
	}
	return number, nil
}
