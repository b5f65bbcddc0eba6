package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"os"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"go.opentelemetry.io/otel"
	otelcodes "go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/trace"
	"google.golang.org/protobuf/proto"

	pb "parcels/parcelspb"
)

// publisher writes records to Kafka.
type publisher struct {
	client  *kgo.Client
	timeout time.Duration
}

func newPublisher() (*publisher, error) {
	timeout, err := millisecondsSetting("KAFKA_TIMEOUT_MS", "5000")
	if err != nil {
		return nil, err
	}

	// By default, franz-go hashes keys with murmur2, as the Java client does.
	// It's also idempotent, so the broker recognizes a retry and doesn't store it again.
	client, err := kgo.NewClient(
		kgo.SeedBrokers(os.Getenv("KAFKA_BROKERS")),
		kgo.DefaultProduceTopic(os.Getenv("KAFKA_TOPIC")),
		kgo.RequiredAcks(kgo.AllISRAcks()),
		// A retry may wait for new metadata, which by default takes up to 5 seconds.
		kgo.MetadataMinAge(250*time.Millisecond),
	)
	if err != nil {
		return nil, fmt.Errorf("creating the Kafka producer: %w", err)
	}
	return &publisher{client: client, timeout: timeout}, nil
}

func (p *publisher) publish(ctx context.Context, parcelID string, scan *pb.Scan) error {
	// A counter would start again after a restart, so the ID is random.
	event := &pb.ScanEvent{EventId: rand.Text(), ParcelId: parcelID, Scan: scan}
	value, err := proto.Marshal(event)
	if err != nil {
		return err
	}

	// Records with the same key go to the same partition, which keeps them in order.
	record := &kgo.Record{Key: []byte(parcelID), Value: value}

	tracer := otel.Tracer("parcels")
	ctx, span := tracer.Start(ctx, "send scans", trace.WithSpanKind(trace.SpanKindProducer))
	defer span.End()

	// Use the new context, so that the producer span becomes the consumer's parent.
	record.Headers = traceHeaders(ctx)

	if err := p.send(ctx, record); err != nil {
		span.SetStatus(otelcodes.Error, err.Error())
		return err
	}
	return nil
}

// send waits until the broker has acknowledged the record.
func (p *publisher) send(ctx context.Context, record *kgo.Record) error {
	// The record may be stored even if the caller gives up, so we still need the result.
	ctx = context.WithoutCancel(ctx)

	// When this context ends, the client drops the record unless it has been sent.
	ctx, cancel := context.WithTimeout(ctx, p.timeout)
	defer cancel()

	result := make(chan error, 1)
	p.client.Produce(ctx, record, func(_ *kgo.Record, err error) { result <- err })

	// Once a record has been sent, an idempotent client retries it until the broker
	// responds, whatever its timeout is. ProduceSync would wait for all of that.
	select {
	case err := <-result:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (p *publisher) close() {
	p.client.Close()
}
