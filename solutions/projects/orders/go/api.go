// The functions behind API Gateway.

package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"regexp"
)

const (
	maxSKUs     = 10
	maxQuantity = 100
)

var validName = regexp.MustCompile(`^[A-Za-z0-9_-]{1,64}$`)

type request struct {
	Headers        map[string]string
	PathParameters map[string]string
	Body           string
}

type response struct {
	StatusCode int               `json:"statusCode"`
	Headers    map[string]string `json:"headers"`
	Body       string            `json:"body"`
}

func (s *shop) placeOrder(ctx context.Context, r request) (response, error) {
	o, err := parseOrder(r)
	if err != nil {
		return respond(http.StatusBadRequest, fields{"error": err.Error()})
	}
	stored, err := s.create(ctx, o)
	if err != nil {
		return response{}, err
	}
	if stored.Card != o.Card || !maps.Equal(stored.Items, o.Items) {
		return respond(http.StatusUnprocessableEntity, fields{"error": "this key was used for a different order"})
	}
	return respond(http.StatusAccepted, fields{"id": stored.ID, "state": stored.State})
}

func (s *shop) getOrder(ctx context.Context, r request) (response, error) {
	o, err := s.load(ctx, r.PathParameters["id"])
	if errors.Is(err, errNotFound) {
		return respond(http.StatusNotFound, fields{"error": "no such order"})
	}
	if err != nil {
		return response{}, err
	}
	return respond(http.StatusOK, fields{"id": o.ID, "state": o.State, "items": o.Items})
}

func parseOrder(r request) (order, error) {
	key := r.Headers["idempotency-key"]
	if !validName.MatchString(key) {
		return order{}, errors.New("the Idempotency-Key is missing or invalid")
	}
	var body struct {
		Card  string
		Items map[string]int64
	}
	if err := json.Unmarshal([]byte(r.Body), &body); err != nil {
		return order{}, err
	}
	if body.Card == "" || len(body.Items) == 0 || len(body.Items) > maxSKUs {
		return order{}, fmt.Errorf("an order needs a card and 1 to %d items", maxSKUs)
	}
	for sku, quantity := range body.Items {
		if !validName.MatchString(sku) || quantity < 1 || quantity > maxQuantity {
			return order{}, fmt.Errorf("invalid item %q", sku)
		}
	}
	return order{ID: key, State: placed, Card: body.Card, Items: body.Items}, nil
}

func respond(status int, body fields) (response, error) {
	text, err := json.Marshal(body)
	return response{status, map[string]string{"Content-Type": "application/json"}, string(text)}, err
}
