package main

import (
	"context"
	"log"
	"sync"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	pb "parcels/parcelspb"
)

// tracking implements pb.TrackingServer. Each call runs in its own goroutine.
type tracking struct {
	// This returns UNIMPLEMENTED for every method that tracking doesn't define.
	pb.UnimplementedTrackingServer

	routing  *routingClient
	stopping <-chan struct{} // closed on SIGTERM
	events   *publisher      // nil without Kafka

	mu      sync.Mutex
	parcels map[string]*trackedParcel
}

func (t *tracking) CreateParcel(ctx context.Context, req *pb.CreateParcelRequest) (*pb.Parcel, error) {
	addParcelIDToSpan(ctx, req.ParcelId)

	if req.ParcelId == "" || req.Destination == "" {
		// Any other kind of error would reach the client as UNKNOWN.
		return nil, status.Error(codes.InvalidArgument, "parcel_id and destination are required")
	}

	t.mu.Lock()
	defer t.mu.Unlock()

	if _, exists := t.parcels[req.ParcelId]; exists {
		return nil, status.Error(codes.AlreadyExists, "this ID is taken")
	}

	parcel := newTrackedParcel(req.ParcelId, req.Destination)
	t.parcels[req.ParcelId] = parcel
	return parcel.message(), nil
}

func (t *tracking) GetParcel(ctx context.Context, req *pb.GetParcelRequest) (*pb.Parcel, error) {
	addParcelIDToSpan(ctx, req.ParcelId)

	parcel, err := t.find(req.ParcelId)
	if err != nil {
		return nil, err
	}
	return parcel.message(), nil
}

func (t *tracking) RecordScan(ctx context.Context, req *pb.RecordScanRequest) (*pb.Scan, error) {
	addParcelIDToSpan(ctx, req.ParcelId)

	parcel, err := t.find(req.ParcelId)
	if err != nil {
		return nil, err
	}

	// Any other number is valid, because a newer schema may have more statuses.
	if req.Status == pb.ScanStatus_SCAN_STATUS_UNSPECIFIED || req.Location == "" {
		return nil, status.Error(codes.InvalidArgument, "status and location are required")
	}

	// Scans take turns, or two of them could get the same sequence number.
	// A caller that gives up leaves the line, or each of its retries would be stored.
	if err := parcel.takeTurn(ctx); err != nil {
		return nil, status.FromContextError(err).Err()
	}

	// From here on, the record may be stored even if the caller gives up.
	// A goroutine keeps running, so the parcel agrees with the topic.
	done := make(chan scanResult, 1)
	go func() {
		defer parcel.endTurn()

		scan, err := t.appendScan(context.WithoutCancel(ctx), parcel, req)
		done <- scanResult{scan, err}
	}()

	select {
	case result := <-done:
		return result.scan, result.err
	case <-ctx.Done():
		return nil, status.FromContextError(ctx.Err()).Err()
	}
}

type scanResult struct {
	scan *pb.Scan
	err  error
}

// appendScan needs the parcel's turn. Readers don't, so they never wait for the broker.
func (t *tracking) appendScan(ctx context.Context, parcel *trackedParcel, req *pb.RecordScanRequest) (*pb.Scan, error) {
	scans := parcel.history()
	if isDelivered(scans) {
		return nil, status.Error(codes.FailedPrecondition, "already delivered")
	}

	scan := &pb.Scan{
		Sequence: uint32(len(scans) + 1),
		Status:   req.Status,
		Location: req.Location,
		// Copy the pointer, because GetCelsius turns a missing temperature into 0.
		Celsius: req.Celsius,
	}

	// Publish first, so that nobody sees a scan that Kafka doesn't have.
	if t.events != nil {
		if err := t.events.publish(ctx, parcel.id, scan); err != nil {
			log.Printf("publishing a scan of %s: %v", parcel.id, err)
			return nil, status.Error(codes.Unavailable, "the scan could not be stored")
		}
	}

	parcel.add(scan)
	return scan, nil
}

func (t *tracking) WatchParcel(req *pb.WatchParcelRequest, stream pb.Tracking_WatchParcelServer) error {
	ctx := stream.Context()
	addParcelIDToSpan(ctx, req.ParcelId)

	parcel, err := t.find(req.ParcelId)
	if err != nil {
		return err
	}

	// A stream only has a position in the history, so a slow client needs no queue.
	position := int(req.AfterSequence)
	if position > len(parcel.history()) {
		return status.Error(codes.OutOfRange, "there is no such scan yet")
	}

	changed := parcel.watch()
	defer parcel.unwatch(changed)

	for {
		scans := parcel.history()
		for ; position < len(scans); position++ {
			// Send blocks while the client is behind, so no lock may be held here.
			if err := stream.Send(scans[position]); err != nil {
				return err
			}
		}
		if isDelivered(scans) {
			return nil
		}

		select {
		case <-changed:
		case <-ctx.Done():
			// gRPC can't stop a goroutine. It only cancels the context.
			return status.FromContextError(ctx.Err()).Err()
		case <-t.stopping:
			// GracefulStop waits for every call, and a stream could stay open for days.
			return status.Error(codes.Unavailable, "the server is shutting down")
		}
	}
}

func (t *tracking) EstimateDelivery(ctx context.Context, req *pb.EstimateDeliveryRequest) (*pb.Estimate, error) {
	addParcelIDToSpan(ctx, req.ParcelId)

	parcel, err := t.find(req.ParcelId)
	if err != nil {
		return nil, err
	}

	trip := &pb.PlanRouteRequest{Destination: parcel.destination}
	if scans := parcel.history(); len(scans) > 0 {
		trip.Origin = scans[len(scans)-1].Location
	}

	route, err := t.routing.plan(ctx, trip)
	if ctx.Err() != nil {
		// The caller has given up, which isn't a failure of the routing service.
		return nil, status.FromContextError(ctx.Err()).Err()
	}
	if err != nil {
		return nil, statusForCaller(err)
	}
	return &pb.Estimate{Hours: route.Hours}, nil
}

func (t *tracking) find(id string) (*trackedParcel, error) {
	t.mu.Lock()
	defer t.mu.Unlock()

	parcel, exists := t.parcels[id]
	if !exists {
		return nil, status.Error(codes.NotFound, "there is no such parcel")
	}
	return parcel, nil
}
