// The messages about changes of state.

package main

import (
	"context"
	"encoding/json"
	"log"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/sns"
	"github.com/aws/aws-sdk-go-v2/service/sns/types"
)

type streamEvent struct {
	Records []struct {
		EventName      string
		EventSourceARN string
		DynamoDB       struct{ OldImage, NewImage image }
	}
}

type image struct {
	ID, State struct{ S string }
}

// announce fails if a call does. Lambda then retries the whole batch, which only causes duplicates.
func (s *shop) announce(ctx context.Context, event streamEvent) (any, error) {
	for _, record := range event.Records {
		current := record.DynamoDB.NewImage
		if record.EventName == "REMOVE" || current.State == record.DynamoDB.OldImage.State {
			continue
		}
		// The topic is in the same region and account as the table.
		topic, err := arn.Parse(record.EventSourceARN)
		if err != nil {
			return nil, err
		}
		topic.Service, topic.Resource = "sns", topicName
		message, err := json.Marshal(fields{"id": current.ID.S, "state": current.State.S})
		if err != nil {
			return nil, err
		}
		_, err = s.sns.Publish(ctx, &sns.PublishInput{
			TopicArn: aws.String(topic.String()),
			Message:  aws.String(string(message)),
			MessageAttributes: map[string]types.MessageAttributeValue{
				"state": {DataType: aws.String("String"), StringValue: &current.State.S},
			},
		})
		if err != nil {
			return nil, err
		}
	}
	return nil, nil
}

type queueEvent struct {
	Records []struct{ MessageID, Body string }
}

// consumer returns a handler that runs step on each order that is still in the expected state.
func (s *shop) consumer(expected state, step func(context.Context, order) error) handler {
	handleMessage := func(ctx context.Context, body string) error {
		var message struct{ ID string }
		if err := json.Unmarshal([]byte(body), &message); err != nil {
			return err
		}
		o, err := s.load(ctx, message.ID)
		if err != nil || o.State != expected {
			return err
		}
		return step(ctx, o)
	}
	return handle(func(ctx context.Context, event queueEvent) (any, error) {
		failures := []fields{}
		for _, record := range event.Records {
			if err := handleMessage(ctx, record.Body); err != nil {
				log.Printf("message %s: %v", record.MessageID, err)
				failures = append(failures, fields{"itemIdentifier": record.MessageID})
			}
		}
		return fields{"batchItemFailures": failures}, nil
	})
}
