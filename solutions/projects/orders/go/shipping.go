// Stores a paid order's receipt, and ships the order.

package main

import (
	"bytes"
	"context"
	"encoding/json"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"
)

func (s *shop) ship(ctx context.Context, o order) error {
	receipt, err := json.Marshal(fields{"id": o.ID, "items": o.Items, "total": o.Total, "charge_id": o.ChargeID})
	if err != nil {
		return err
	}
	// The receipt comes first, because nothing is retried once the order is shipped.
	_, err = s.s3.PutObject(ctx, &s3.PutObjectInput{
		Bucket:      aws.String("receipts"),
		Key:         aws.String(o.ID + ".json"),
		Body:        bytes.NewReader(receipt),
		ContentType: aws.String("application/json"),
	})
	if err != nil {
		return err
	}
	return s.advance(ctx, o, shipped, nil)
}
