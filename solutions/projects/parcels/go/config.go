package main

import (
	"cmp"
	"fmt"
	"os"
	"strconv"
	"time"
)

// setting returns an environment variable, or fallback if it isn't set.
func setting(name, fallback string) string {
	return cmp.Or(os.Getenv(name), fallback)
}

// millisecondsSetting parses a setting that is a number of milliseconds.
func millisecondsSetting(name, fallback string) (time.Duration, error) {
	milliseconds, err := strconv.Atoi(setting(name, fallback))
	if err != nil {
		return 0, fmt.Errorf("reading %s: %w", name, err)
	}
	return time.Duration(milliseconds) * time.Millisecond, nil
}
