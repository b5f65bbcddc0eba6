// The stock table. It only changes in a transaction with an order's state.

package main

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/dynamodb"
	"github.com/aws/aws-sdk-go-v2/service/dynamodb/types"
)

const stockTable = "stock"

func (s *shop) reserve(ctx context.Context, o order) error {
	if done, err := s.tryToReserve(ctx, o); done || err != nil {
		return err
	}
	// If it was the order's own condition that failed, this changes nothing either.
	return s.advance(ctx, o, cancelled, fields{"reason": "out_of_stock"})
}

func (s *shop) tryToReserve(ctx context.Context, o order) (bool, error) {
	var total int64
	var updates []*types.Update
	for _, sku := range slices.Sorted(maps.Keys(o.Items)) {
		var product struct {
			Price int64 `dynamodbav:"price"`
		}
		err := s.get(ctx, stockTable, fields{"sku": sku}, &product)
		if errors.Is(err, errNotFound) {
			return false, nil
		}
		if err != nil {
			return false, err
		}
		total += o.Items[sku] * product.Price
		updates = append(updates, &types.Update{
			TableName:                 aws.String(stockTable),
			Key:                       toItem(fields{"sku": sku}),
			UpdateExpression:          aws.String("SET available = available - :n"),
			ConditionExpression:       aws.String("available >= :n"),
			ExpressionAttributeValues: toItem(fields{":n": o.Items[sku]}),
		})
	}
	return s.transact(ctx, append(updates, o.transition(reserved, fields{"total": total})))
}

func (s *shop) release(ctx context.Context, o order, reason string) error {
	updates := []*types.Update{o.transition(cancelled, fields{"reason": reason})}
	for sku, quantity := range o.Items {
		updates = append(updates, &types.Update{
			TableName:                 aws.String(stockTable),
			Key:                       toItem(fields{"sku": sku}),
			UpdateExpression:          aws.String("ADD available :n"),
			ExpressionAttributeValues: toItem(fields{":n": quantity}),
		})
	}
	_, err := s.transact(ctx, updates)
	return err
}

// transact returns false if a condition failed. Any other cancellation is an error, so it is retried.
func (s *shop) transact(ctx context.Context, updates []*types.Update) (bool, error) {
	var input dynamodb.TransactWriteItemsInput
	for _, update := range updates {
		input.TransactItems = append(input.TransactItems, types.TransactWriteItem{Update: update})
	}
	_, err := s.db.TransactWriteItems(ctx, &input)
	var canceled *types.TransactionCanceledException
	if errors.As(err, &canceled) {
		for _, reason := range canceled.CancellationReasons {
			if aws.ToString(reason.Code) == "ConditionalCheckFailed" {
				return false, nil
			}
		}
	}
	return err == nil, err
}
