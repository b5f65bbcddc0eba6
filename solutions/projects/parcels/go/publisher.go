package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"go.opentelemetry.io/otel"
	otelcodes "go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/trace"
	"google.golang.org/protobuf/proto"

	pb "parcels/parcelspb"
)

var errDeliveryTimeout = errors.New("the broker didn't acknowledge the record in time")

// publisher writes records to Kafka.
type publisher struct {
	options []kgo.Opt
	timeout time.Duration

	mu     sync.Mutex
	client *kgo.Client
}

func newPublisher(extraOptions ...kgo.Opt) (*publisher, error) {
	timeout, err := millisecondsSetting("KAFKA_TIMEOUT_MS", "5000")
	if err != nil {
		return nil, err
	}

	// By default, franz-go hashes keys with murmur2, as the Java client does.
	// It's also idempotent, so the broker recognizes a retry and doesn't store it again.
	options := []kgo.Opt{
		kgo.SeedBrokers(os.Getenv("KAFKA_BROKERS")),
		kgo.DefaultProduceTopic(os.Getenv("KAFKA_TOPIC")),
		kgo.RequiredAcks(kgo.AllISRAcks()),
		// A retry may wait for new metadata, which by default takes up to 5 seconds.
		kgo.MetadataMinAge(250 * time.Millisecond),
		// Otherwise, Close may spend a second on sending metrics to a broker that is gone.
		kgo.DisableClientMetrics(),
	}
	options = append(options, extraOptions...)

	client, err := kgo.NewClient(options...)
	if err != nil {
		return nil, fmt.Errorf("creating the Kafka producer: %w", err)
	}
	return &publisher{options: options, timeout: timeout, client: client}, nil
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
	client := p.currentClient()
	result := make(chan error, 1)
	client.Produce(ctx, record, func(_ *kgo.Record, err error) { result <- err })

	// Once franz-go has written a record to a connection, even a dead one, it ignores every
	// timeout and retries until the broker responds. Later records wait behind that one.
	select {
	case err := <-result:
		return err
	case <-time.After(p.timeout):
		return errors.Join(errDeliveryTimeout, p.replaceClient(client))
	}
}

func (p *publisher) currentClient() *kgo.Client {
	p.mu.Lock()
	defer p.mu.Unlock()

	return p.client
}

// replaceClient drops the records of a client that is stuck, so that it can't send them after
// the outage. AllowIdempotentProduceCancellation would drop them too, but it reuses their
// sequence numbers, so the broker could discard a new record as a duplicate.
func (p *publisher) replaceClient(stuck *kgo.Client) error {
	p.mu.Lock()
	defer p.mu.Unlock()

	if p.client != stuck {
		return nil // Another record timed out first.
	}

	client, err := kgo.NewClient(p.options...)
	if err != nil {
		return err
	}

	stuck.Close()
	p.client = client
	return nil
}

func (p *publisher) close() {
	p.currentClient().Close()
}
