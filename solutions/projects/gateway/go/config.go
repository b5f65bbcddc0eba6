package main

import (
	"encoding/json"
	"os"
	"time"
)

type config struct {
	Routes    []route                  `json:"routes"`
	Services  map[string]serviceConfig `json:"services"`
	APIKeys   map[string]string        `json:"api_keys"`
	AdminPort int                      `json:"admin_port"`
}

type route struct {
	Prefix  string `json:"prefix"`
	Service string `json:"service"`
}

type serviceConfig struct {
	Backends    []string      `json:"backends"`
	Timeout     millis        `json:"timeout_ms"`
	HealthCheck *healthCheck  `json:"health_check"`
	Retry       retryConfig   `json:"retry"`
	MaxInFlight int           `json:"max_in_flight"`
	Breaker     breakerConfig `json:"breaker"`
	Auth        bool          `json:"auth"`
	RateLimit   *rateLimit    `json:"rate_limit"`
	TTL         millis        `json:"ttl_ms"`
}

type millis int64

func (m millis) duration() time.Duration {
	return time.Duration(m) * time.Millisecond
}

func loadConfig(path string) (config, error) {
	var c config
	data, err := os.ReadFile(path)
	if err == nil {
		err = json.Unmarshal(data, &c)
	}
	return c, err
}
