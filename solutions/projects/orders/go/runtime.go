// A client of Lambda's Runtime API. You don't need to edit this file.

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"strings"
)

// A handler processes one event. An error fails that event.
type handler func(ctx context.Context, event []byte) (any, error)

// handle adapts a function whose event is decoded from JSON.
func handle[In, Out any](function func(context.Context, In) (Out, error)) handler {
	return func(ctx context.Context, data []byte) (any, error) {
		var event In
		if err := json.Unmarshal(data, &event); err != nil {
			return nil, err
		}
		return function(ctx, event)
	}
}

// run passes each event to its function's handler, until the Runtime API fails.
func run(handlers map[string]handler) error {
	address := os.Getenv("AWS_LAMBDA_RUNTIME_API")
	if address == "" {
		return errors.New("AWS_LAMBDA_RUNTIME_API is not set: start this with `backlings serve`")
	}
	api := "http://" + address + "/2018-06-01/runtime/invocation/"
	for {
		header, event, err := read(http.Get(api + "next"))
		if err != nil {
			return err
		}
		_, name, _ := strings.Cut(header.Get("Lambda-Runtime-Invoked-Function-Arn"), ":function:")
		outcome := "/response"
		result, err := invoke(handlers, name, event)
		if err != nil {
			log.Printf("%s: %v", name, err)
			outcome = "/error"
			result = map[string]string{"errorType": "Error", "errorMessage": err.Error()}
		}
		body, err := json.Marshal(result)
		if err != nil {
			return err
		}
		url := api + header.Get("Lambda-Runtime-Aws-Request-Id") + outcome
		if _, _, err := read(http.Post(url, "application/json", bytes.NewReader(body))); err != nil {
			return err
		}
	}
}

func invoke(handlers map[string]handler, name string, event []byte) (any, error) {
	if function, ok := handlers[name]; ok {
		return function(context.Background(), event)
	}
	return nil, fmt.Errorf("main.go has no handler for %s", name)
}

func read(response *http.Response, err error) (http.Header, []byte, error) {
	if err != nil {
		return nil, nil, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	return response.Header, body, err
}
