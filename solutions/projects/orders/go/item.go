package main

import (
	"github.com/aws/aws-sdk-go-v2/feature/dynamodb/attributevalue"
	"github.com/aws/aws-sdk-go-v2/service/dynamodb/types"
)

type fields = map[string]any

// toItem converts fields, or a struct with dynamodbav tags, to DynamoDB's typed attributes.
// It panics on a type that DynamoDB can't store. attributevalue.UnmarshalMap does the reverse.
func toItem(value any) map[string]types.AttributeValue {
	item, err := attributevalue.MarshalMap(value)
	if err != nil {
		panic(err)
	}
	return item
}
