package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	pb "parcels/parcelspb"
)

const notifyTimeout = 30 * time.Second

// errPoison marks a record that would fail again however often it's retried.
var errPoison = errors.New("poison message")

func newNotifier() (pb.NotifierClient, error) {
	channel, err := grpc.NewClient(
		os.Getenv("NOTIFIER_ADDR"),
		grpc.WithTransportCredentials(insecure.NewCredentials()),
		clientSpans(),
	)
	if err != nil {
		return nil, fmt.Errorf("creating the channel to NOTIFIER_ADDR: %w", err)
	}
	return pb.NewNotifierClient(channel), nil
}

// notify tells the notifier about the event in a record.
func notify(notifier pb.NotifierClient, record *kgo.Record) error {
	var event pb.ScanEvent
	if err := proto.Unmarshal(record.Value, &event); err != nil {
		return fmt.Errorf("%w: not a ScanEvent: %w", errPoison, err)
	}

	// Protobuf has no required fields, so even a null value decodes without an error.
	if event.EventId == "" || event.ParcelId == "" || event.Scan == nil {
		return fmt.Errorf("%w: the event lacks a field", errPoison)
	}

	// SIGTERM doesn't cancel this context, so a call in flight can finish.
	ctx, cancel := context.WithTimeout(recordContext(record), notifyTimeout)
	defer cancel()

	_, err := notifier.Notify(ctx, &pb.NotifyRequest{
		// The offset wouldn't do, because an event may be in the topic twice.
		IdempotencyKey: event.EventId,
		ParcelId:       event.ParcelId,
		Scan:           event.Scan,
	})
	if status.Code(err) == codes.InvalidArgument {
		return fmt.Errorf("%w: %w", errPoison, err)
	}
	return err
}
