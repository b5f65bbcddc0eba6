// The shop. Provided: read it, but don't change it.
//
// `shop` serves HTTP on port 8080 until it receives SIGTERM. `shop --check` requests /healthz from
// a running shop and exits with code 0 if it is healthy.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/google/uuid"
)

const timeout = 2 * time.Second

func main() {
	onlyCheck := flag.Bool("check", false, "check the health of a running shop")
	flag.Parse()
	run := serve
	if *onlyCheck {
		run = check
	}
	if err := run(); err != nil {
		log.Fatal(err)
	}
}

func serve() error {
	stopped, cancel := signal.NotifyContext(context.Background(), syscall.SIGTERM, os.Interrupt)
	defer cancel()
	if err := reachDatabase(); err != nil {
		return err
	}
	// A container's loopback interface is unreachable from outside, so bind to all interfaces.
	listener, err := net.Listen("tcp4", ":8080")
	if err != nil {
		return err
	}
	server := &http.Server{Handler: http.HandlerFunc(route), ReadTimeout: timeout}
	failed := make(chan error, 1)
	go func() { failed <- server.Serve(listener) }()
	log.Print("listening on port 8080")
	select {
	case err := <-failed:
		return err
	case <-stopped.Done():
		return server.Shutdown(context.Background())
	}
}

// reachDatabase checks that DATABASE_ADDR accepts connections, if it is set to host:port.
func reachDatabase() error {
	address := os.Getenv("DATABASE_ADDR")
	if address == "" {
		return nil
	}
	connection, err := net.DialTimeout("tcp", address, timeout)
	if err != nil {
		return err
	}
	return connection.Close()
}

func route(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("X-Request-Id", uuid.NewString())
	switch r.URL.Path {
	case "/":
		fmt.Fprintln(w, "Welcome to the shop.")
	case "/healthz":
		fmt.Fprintln(w, "ok")
	case "/readyz":
		if reachDatabase() != nil {
			http.Error(w, "no database", http.StatusServiceUnavailable)
			return
		}
		fmt.Fprintln(w, "ready")
	default:
		http.NotFound(w, r)
	}
}

func check() error {
	client := http.Client{Timeout: timeout}
	response, err := client.Get("http://127.0.0.1:8080/healthz")
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return errors.New(response.Status)
	}
	return nil
}
