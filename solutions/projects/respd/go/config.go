package main

import (
	"cmp"
	"fmt"
	"net"
	"os"
	"strconv"
)

// config holds the settings, which come from environment variables.
type config struct {
	address    string
	maxMemory  int
	appendOnly bool
	dataDir    string
	primary    string
	cluster    *cluster
}

func loadConfig() (config, error) {
	var cfg config
	port := env("PORT", "8080")
	if _, err := strconv.ParseUint(port, 10, 16); err != nil {
		return cfg, fmt.Errorf("PORT: %w", err)
	}
	cfg.address = net.JoinHostPort(env("HOST", "127.0.0.1"), port)

	maxMemory, err := strconv.ParseUint(env("MAXMEMORY", "0"), 10, strconv.IntSize-1)
	if err != nil {
		return cfg, fmt.Errorf("MAXMEMORY: %w", err)
	}
	cfg.maxMemory = int(maxMemory)

	appendOnly := env("APPENDONLY", "no")
	if appendOnly != "yes" && appendOnly != "no" {
		return cfg, fmt.Errorf("APPENDONLY must be yes or no, not %q", appendOnly)
	}
	cfg.appendOnly = appendOnly == "yes"
	cfg.dataDir = env("DATA_DIR", "data")

	if cfg.primary = os.Getenv("REPLICAOF"); cfg.primary != "" {
		if _, _, err := net.SplitHostPort(cfg.primary); err != nil {
			return cfg, fmt.Errorf("REPLICAOF: %w", err)
		}
		// The primary decides what to evict, and is the only source of data.
		cfg.maxMemory, cfg.appendOnly = 0, false
	}

	if nodes := os.Getenv("CLUSTER_NODES"); nodes != "" {
		if cfg.cluster, err = parseCluster(nodes, cfg.address); err != nil {
			return cfg, fmt.Errorf("CLUSTER_NODES: %w", err)
		}
	}
	return cfg, nil
}

func env(name, fallback string) string {
	return cmp.Or(os.Getenv(name), fallback)
}
