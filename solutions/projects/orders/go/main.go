package main

import (
	"context"
	"log"

	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/service/dynamodb"
	"github.com/aws/aws-sdk-go-v2/service/lambda"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/sns"
	"github.com/aws/aws-sdk-go-v2/service/sqs"
)

// shop has the SDK's clients, which all invocations share.
type shop struct {
	db     *dynamodb.Client
	lambda *lambda.Client
	s3     *s3.Client
	sns    *sns.Client
	sqs    *sqs.Client
}

func main() {
	cfg, err := config.LoadDefaultConfig(context.Background())
	if err != nil {
		log.Fatal(err)
	}
	s := &shop{
		db:     dynamodb.NewFromConfig(cfg),
		lambda: lambda.NewFromConfig(cfg),
		s3:     s3.NewFromConfig(cfg),
		sns:    sns.NewFromConfig(cfg),
		sqs:    sqs.NewFromConfig(cfg),
	}
	log.Fatal(run(map[string]handler{
		"place_order":   handle(s.placeOrder),
		"get_order":     handle(s.getOrder),
		"setup":         handle(s.setup),
		"announce":      handle(s.announce),
		"reserve_stock": s.consumer(placed, s.reserve),
		"charge":        s.consumer(reserved, s.charge),
		"ship":          s.consumer(paid, s.ship),
	}))
}
