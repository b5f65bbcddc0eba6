package main

import (
	"context"
	"fmt"
	"log"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	pb "parcels/parcelspb"
)

const routingServerName = "routing.parcels.test"

// routingClient calls the routing service.
type routingClient struct {
	stub       pb.RoutingClient
	maxTimeout time.Duration
}

func newRoutingClient() (*routingClient, error) {
	maxTimeout, err := millisecondsSetting("ROUTING_TIMEOUT_MS", "5000")
	if err != nil {
		return nil, err
	}

	creds, err := clientCredentials(routingServerName)
	if err != nil {
		return nil, err
	}

	// A channel connects on its first call, and reconnects by itself.
	channel, err := grpc.NewClient(
		setting("ROUTING_ADDR", "127.0.0.1:8081"),
		grpc.WithTransportCredentials(creds),
		clientSpans(),
	)
	if err != nil {
		return nil, fmt.Errorf("creating the channel to ROUTING_ADDR: %w", err)
	}
	return &routingClient{stub: pb.NewRoutingClient(channel), maxTimeout: maxTimeout}, nil
}

func (r *routingClient) plan(ctx context.Context, trip *pb.PlanRouteRequest) (*pb.Route, error) {
	// A derived context has the earlier of the two deadlines, and is canceled along
	// with the caller's. gRPC sends the time that is left as grpc-timeout.
	ctx, cancel := context.WithTimeout(ctx, r.maxTimeout)
	defer cancel()

	// Incoming metadata isn't passed on unless it's copied.
	ctx = metadata.NewOutgoingContext(ctx, requestIDMetadata(ctx))
	return r.stub.PlanRoute(ctx, trip)
}

// statusForCaller translates the routing service's status, which describes our request
// and not our caller's.
func statusForCaller(err error) error {
	switch status.Code(err) {
	case codes.NotFound:
		return status.Error(codes.FailedPrecondition, "there is no route to the destination")
	case codes.DeadlineExceeded:
		return status.Error(codes.DeadlineExceeded, "the routing service took too long")
	default:
		log.Printf("PlanRoute failed: %v", err)
		return status.Error(codes.Unavailable, "the routing service is unavailable")
	}
}
