package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"os/signal"
	"slices"
	"syscall"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

const retryDelay = 100 * time.Millisecond

// The client's default limit is below the broker's, so it couldn't copy every record.
const maxDeadLetterBytes = 10_000_000

// consume calls the notifier for each scan in the topic.
func consume() error {
	stopping, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, os.Interrupt)
	defer stop()

	notifier, err := newNotifier()
	if err != nil {
		return err
	}

	deadLetters, err := newPublisher(kgo.ProducerBatchMaxBytes(maxDeadLetterBytes))
	if err != nil {
		return err
	}
	defer deadLetters.close()

	client, err := joinGroup()
	if err != nil {
		return fmt.Errorf("creating the Kafka consumer: %w", err)
	}
	// This commits and leaves the group, so that nobody waits for our session to time out.
	defer client.CloseAllowingRebalance()

	for {
		// Take one record at a time, because a rebalance waits until it's processed.
		fetches := client.PollRecords(stopping, 1)
		if stopping.Err() != nil {
			return nil
		}

		// The client reconnects and rejoins by itself, so an error is no reason to exit.
		fetches.EachError(func(_ string, _ int32, err error) {
			log.Printf("polling: %v", err)
		})

		for _, record := range fetches.Records() {
			err := retry(stopping, func() error { return notify(notifier, record) })
			if errors.Is(err, errPoison) {
				reason := err.Error()
				err = retry(stopping, func() error { return sendDeadLetter(deadLetters, record, reason) })
			}
			if err != nil {
				log.Printf("leaving offset %d to the partition's next owner", record.Offset)
				return nil
			}

			// Only now may the offset be committed. A crash repeats a record, but loses none.
			client.MarkCommitRecords(record)
		}
		client.AllowRebalance()
	}
}

func joinGroup() (*kgo.Client, error) {
	return kgo.NewClient(
		kgo.SeedBrokers(os.Getenv("KAFKA_BROKERS")),
		kgo.ConsumeTopics(os.Getenv("KAFKA_TOPIC")),
		kgo.ConsumerGroup(os.Getenv("KAFKA_GROUP")),
		kgo.SessionTimeout(3*time.Second),
		kgo.HeartbeatInterval(500*time.Millisecond),
		kgo.ConsumeStartOffset(kgo.NewOffset().AtStart()),

		// By default, the client commits what was polled earlier, processed or not.
		kgo.AutoCommitMarks(),
		kgo.AutoCommitInterval(500*time.Millisecond),

		// Otherwise, a partition could move to another member in the middle of a record.
		kgo.BlockRebalanceOnPoll(),
		// A new partition waits for the fetch in progress, by default for up to 5 seconds.
		kgo.FetchMaxWait(500*time.Millisecond),
	)
}

// retry repeats an attempt until it succeeds. Skipping the record would lose it, because
// committing a later offset also commits the earlier ones.
// It only gives up on a poison message, or when the consumer is stopping.
func retry(stopping context.Context, attempt func() error) error {
	for {
		err := attempt()
		if err == nil || errors.Is(err, errPoison) {
			return err
		}

		log.Printf("retrying: %v", err)
		time.Sleep(retryDelay)
		if stopping.Err() != nil {
			return stopping.Err()
		}
	}
}

// sendDeadLetter waits for the acknowledgment, or a crash after the commit could lose the copy.
func sendDeadLetter(deadLetters *publisher, record *kgo.Record, reason string) error {
	errorHeader := kgo.RecordHeader{Key: "error", Value: []byte(reason)}

	return deadLetters.send(context.Background(), &kgo.Record{
		Topic:   os.Getenv("KAFKA_DEAD_LETTER_TOPIC"),
		Key:     record.Key,
		Value:   record.Value,
		Headers: append(slices.Clone(record.Headers), errorHeader),
	})
}
