package main

import (
	"cmp"
	"log"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"time"
)

// config holds the settings, which come from environment variables.
type config struct {
	address        string
	documentRoot   string // absolute and without symbolic links, or empty
	maxBodyBytes   int64
	requestTimeout time.Duration
	idleTimeout    time.Duration
}

// loadConfig exits if a setting is invalid.
func loadConfig() config {
	host := cmp.Or(os.Getenv("HOST"), "127.0.0.1")
	port := cmp.Or(os.Getenv("PORT"), "8080")
	return config{
		address:        net.JoinHostPort(host, port),
		documentRoot:   directorySetting("DOCUMENT_ROOT"),
		maxBodyBytes:   numberSetting("MAX_BODY_BYTES", "10485760"),
		requestTimeout: time.Duration(numberSetting("REQUEST_TIMEOUT_MS", "60000")) * time.Millisecond,
		idleTimeout:    time.Duration(numberSetting("IDLE_TIMEOUT_MS", "60000")) * time.Millisecond,
	}
}

func directorySetting(name string) string {
	path := os.Getenv(name)
	if path == "" {
		return ""
	}
	path, err := filepath.Abs(path)
	if err == nil {
		path, err = filepath.EvalSymlinks(path)
	}
	if err != nil {
		log.Fatalf("%s: %v", name, err)
	}
	return path
}

func numberSetting(name, fallback string) int64 {
	number, err := strconv.ParseUint(cmp.Or(os.Getenv(name), fallback), 10, 63)
	if err != nil {
		log.Fatalf("%s: %v", name, err)
	}
	return int64(number)
}
