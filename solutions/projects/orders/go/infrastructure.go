// Creates the topic and the queues, and connects them to the functions.

package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/dynamodb"
	"github.com/aws/aws-sdk-go-v2/service/lambda"
	lambdatypes "github.com/aws/aws-sdk-go-v2/service/lambda/types"
	"github.com/aws/aws-sdk-go-v2/service/sns"
	"github.com/aws/aws-sdk-go-v2/service/sqs"
	sqstypes "github.com/aws/aws-sdk-go-v2/service/sqs/types"
)

const topicName = "orders"

const (
	maxReceives       = 5
	deadLetterSeconds = 14 * 24 * 60 * 60
)

var consumers = map[state]string{
	placed:   "reserve_stock",
	reserved: "charge",
	paid:     "ship",
}

func (s *shop) setup(ctx context.Context, _ struct{}) (any, error) {
	topic, err := s.sns.CreateTopic(ctx, &sns.CreateTopicInput{Name: aws.String(topicName)})
	if err != nil {
		return nil, err
	}
	dead, err := s.createQueue(ctx, "dead", map[string]string{"MessageRetentionPeriod": fmt.Sprint(deadLetterSeconds)})
	if err != nil {
		return nil, err
	}
	policy := fmt.Sprintf(`{"deadLetterTargetArn": %q, "maxReceiveCount": %d}`, dead, maxReceives)
	for _, name := range []state{placed, reserved, paid} {
		queue, err := s.createQueue(ctx, string(name), map[string]string{"RedrivePolicy": policy})
		if err != nil {
			return nil, err
		}
		_, err = s.sns.Subscribe(ctx, &sns.SubscribeInput{
			TopicArn: topic.TopicArn,
			Protocol: aws.String("sqs"),
			Endpoint: &queue,
			Attributes: map[string]string{
				"FilterPolicy":       fmt.Sprintf(`{"state": [%q]}`, name),
				"RawMessageDelivery": "true",
			},
		})
		if err != nil {
			return nil, err
		}
		if function, ok := consumers[name]; ok {
			mapping := lambda.CreateEventSourceMappingInput{EventSourceArn: &queue, FunctionName: &function}
			if err := s.connect(ctx, mapping); err != nil {
				return nil, err
			}
		}
	}
	found, err := s.db.DescribeTable(ctx, &dynamodb.DescribeTableInput{TableName: aws.String(ordersTable)})
	if err != nil {
		return nil, err
	}
	return nil, s.connect(ctx, lambda.CreateEventSourceMappingInput{
		EventSourceArn:   found.Table.LatestStreamArn,
		FunctionName:     aws.String("announce"),
		StartingPosition: lambdatypes.EventSourcePositionTrimHorizon,
	})
}

// createQueue returns the queue's ARN.
func (s *shop) createQueue(ctx context.Context, name string, attributes map[string]string) (string, error) {
	queue, err := s.sqs.CreateQueue(ctx, &sqs.CreateQueueInput{QueueName: &name})
	if err != nil {
		return "", err
	}
	// CreateQueue would reject these if the queue exists with other attributes.
	_, err = s.sqs.SetQueueAttributes(ctx, &sqs.SetQueueAttributesInput{
		QueueUrl:   queue.QueueUrl,
		Attributes: attributes,
	})
	if err != nil {
		return "", err
	}
	found, err := s.sqs.GetQueueAttributes(ctx, &sqs.GetQueueAttributesInput{
		QueueUrl:       queue.QueueUrl,
		AttributeNames: []sqstypes.QueueAttributeName{sqstypes.QueueAttributeNameQueueArn},
	})
	if err != nil {
		return "", err
	}
	return found.Attributes["QueueArn"], nil
}

func (s *shop) connect(ctx context.Context, mapping lambda.CreateEventSourceMappingInput) error {
	mapping.FunctionResponseTypes = []lambdatypes.FunctionResponseType{
		lambdatypes.FunctionResponseTypeReportBatchItemFailures,
	}
	_, err := s.lambda.CreateEventSourceMapping(ctx, &mapping)
	var exists *lambdatypes.ResourceConflictException
	if !errors.As(err, &exists) {
		return err
	}
	// An older mapping would ignore our failure reports, and delete those messages.
	found, err := s.lambda.ListEventSourceMappings(ctx, &lambda.ListEventSourceMappingsInput{
		EventSourceArn: mapping.EventSourceArn,
		FunctionName:   mapping.FunctionName,
	})
	if err != nil {
		return err
	}
	for _, old := range found.EventSourceMappings {
		_, err := s.lambda.UpdateEventSourceMapping(ctx, &lambda.UpdateEventSourceMappingInput{
			UUID:                  old.UUID,
			FunctionResponseTypes: mapping.FunctionResponseTypes,
		})
		if err != nil {
			return err
		}
	}
	return nil
}
