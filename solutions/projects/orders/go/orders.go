// The orders table.

package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/feature/dynamodb/attributevalue"
	"github.com/aws/aws-sdk-go-v2/service/dynamodb"
	"github.com/aws/aws-sdk-go-v2/service/dynamodb/types"
)

const ordersTable = "orders"

var errNotFound = errors.New("not found")

type state string

const (
	placed    state = "placed"
	reserved  state = "reserved"
	paid      state = "paid"
	shipped   state = "shipped"
	cancelled state = "cancelled"
)

type order struct {
	ID    string           `dynamodbav:"id"`
	State state            `dynamodbav:"state"`
	Card  string           `dynamodbav:"card"`
	Items map[string]int64 `dynamodbav:"items"`
	Total int64            `dynamodbav:"total,omitempty"`

	ChargeID string `dynamodbav:"charge_id,omitempty"`
}

// create stores the order unless its ID is taken, and returns the one in the table.
func (s *shop) create(ctx context.Context, o order) (order, error) {
	_, err := s.db.PutItem(ctx, &dynamodb.PutItemInput{
		TableName:           aws.String(ordersTable),
		Item:                toItem(o),
		ConditionExpression: aws.String("attribute_not_exists(id)"),
	})
	if conditionFailed(err) {
		return s.load(ctx, o.ID)
	}
	return o, err
}

func (s *shop) load(ctx context.Context, id string) (order, error) {
	var o order
	err := s.get(ctx, ordersTable, fields{"id": id}, &o)
	return o, err
}

// get decodes an item's current version into out, or returns errNotFound.
func (s *shop) get(ctx context.Context, table string, key fields, out any) error {
	found, err := s.db.GetItem(ctx, &dynamodb.GetItemInput{
		TableName:      &table,
		Key:            toItem(key),
		ConsistentRead: aws.Bool(true),
	})
	if err != nil {
		return err
	}
	if found.Item == nil {
		return fmt.Errorf("%v in %s: %w", key, table, errNotFound)
	}
	return attributevalue.UnmarshalMap(found.Item, out)
}

func conditionFailed(err error) bool {
	var failed *types.ConditionalCheckFailedException
	return errors.As(err, &failed)
}

// transition returns an update that only applies if the state is still the one we read.
func (o order) transition(to state, changes fields) *types.Update {
	expression := "SET #state = :to"
	names := map[string]string{"#state": "state"}
	values := fields{":from": o.State, ":to": to}
	for name, value := range changes {
		expression += fmt.Sprintf(", #%s = :%s", name, name)
		names["#"+name], values[":"+name] = name, value
	}
	return &types.Update{
		TableName:                 aws.String(ordersTable),
		Key:                       toItem(fields{"id": o.ID}),
		UpdateExpression:          &expression,
		ConditionExpression:       aws.String("#state = :from"),
		ExpressionAttributeNames:  names,
		ExpressionAttributeValues: toItem(values),
	}
}

// advance applies a transition, unless another invocation has moved the order on.
func (s *shop) advance(ctx context.Context, o order, to state, changes fields) error {
	update := o.transition(to, changes)
	_, err := s.db.UpdateItem(ctx, &dynamodb.UpdateItemInput{
		TableName:                 update.TableName,
		Key:                       update.Key,
		UpdateExpression:          update.UpdateExpression,
		ConditionExpression:       update.ConditionExpression,
		ExpressionAttributeNames:  update.ExpressionAttributeNames,
		ExpressionAttributeValues: update.ExpressionAttributeValues,
	})
	if conditionFailed(err) {
		return nil
	}
	return err
}
