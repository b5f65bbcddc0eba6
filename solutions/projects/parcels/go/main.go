// Parcels is a parcel tracking service.
package main

import (
	"context"
	"log"
	"net"
	"os"
	"os/signal"
	"syscall"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/health"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/reflection"

	pb "parcels/parcelspb"
)

const serviceName = "parcels.v1.Tracking"

func main() {
	if err := run(); err != nil {
		log.Fatal(err)
	}
}

func run() error {
	if os.Getenv("OTEL_EXPORTER_OTLP_ENDPOINT") != "" {
		provider, err := startTracing()
		if err != nil {
			return err
		}
		// Flush last, after the calls that were in flight have ended their spans.
		defer flushSpans(provider)
	}

	if os.Getenv("ROLE") == "consumer" {
		return consume()
	}
	return serve()
}

func serve() error {
	gracePeriod, err := millisecondsSetting("SHUTDOWN_TIMEOUT_MS", "20000")
	if err != nil {
		return err
	}

	stopping, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, os.Interrupt)
	defer stop()

	routing, err := newRoutingClient()
	if err != nil {
		return err
	}

	var events *publisher
	if os.Getenv("KAFKA_BROKERS") != "" {
		events, err = newPublisher()
		if err != nil {
			return err
		}
		defer events.close()
	}

	options, err := serverOptions()
	if err != nil {
		return err
	}

	server := grpc.NewServer(options...)
	pb.RegisterTrackingServer(server, &tracking{
		parcels:  make(map[string]*trackedParcel),
		routing:  routing,
		stopping: stopping.Done(),
		events:   events,
	})

	// The empty name, which means the whole server, is SERVING from the start.
	healthServer := health.NewServer()
	healthServer.SetServingStatus(serviceName, healthpb.HealthCheckResponse_SERVING)
	healthpb.RegisterHealthServer(server, healthServer)

	// Reflection lets tools such as grpcurl ask the server for its schema.
	reflection.Register(server)

	address := net.JoinHostPort(setting("HOST", "127.0.0.1"), setting("PORT", "8080"))
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}

	log.Printf("listening on %s", address)
	failed := make(chan error, 1)
	go func() { failed <- server.Serve(listener) }()

	select {
	case err := <-failed:
		return err
	case <-stopping.Done():
		drain(server, gracePeriod)
		return nil
	}
}

// drain rejects new calls, and gives those in flight some time to finish.
func drain(server *grpc.Server, gracePeriod time.Duration) {
	drained := make(chan struct{})
	go func() {
		server.GracefulStop()
		close(drained)
	}()

	// GracefulStop has no time limit. Stop can't be relied on to end it, because both
	// block while GracefulStop waits for a method that ignores its context.
	select {
	case <-drained:
	case <-time.After(gracePeriod):
		log.Print("some calls didn't finish")
	}
}

func serverOptions() ([]grpc.ServerOption, error) {
	// Interceptors run in order, so a call that is denied already has its request ID.
	options := beforeCall(echoRequestID)
	options = append(options, serverSpans())

	if isTLSEnabled() {
		creds, err := serverCredentials()
		if err != nil {
			return nil, err
		}
		options = append(options, grpc.Creds(creds))
		options = append(options, beforeCall(authorize)...)
	}
	return options, nil
}
