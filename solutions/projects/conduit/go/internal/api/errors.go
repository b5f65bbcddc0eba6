package api

import (
	"errors"
	"net/http"

	"conduit/internal/httpx"
	"conduit/internal/store"
)

var (
	errInvalidToken = httpx.NewError(http.StatusUnauthorized, "token", "is invalid")
	errNotAuthor    = httpx.NewError(http.StatusForbidden, "article", "forbidden")
)

// A handler is an httpx.Handler that may also return the store's errors.
type handler func(http.ResponseWriter, *http.Request) error

func (h handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	httpx.Handler(func(w http.ResponseWriter, r *http.Request) error {
		return translateError(h(w, r))
	}).ServeHTTP(w, r)
}

// translateError chooses the response for an error of the store, which knows nothing about HTTP.
func translateError(err error) error {
	var notFound store.NotFoundError
	var conflict *store.ConflictError
	switch {
	case errors.As(err, &notFound):
		return httpx.NewError(http.StatusNotFound, notFound.Resource, "not found")
	case errors.As(err, &conflict):
		messages := map[string][]string{}
		for _, field := range conflict.Fields {
			messages[field] = []string{"has already been taken"}
		}
		return &httpx.Error{Status: http.StatusConflict, Errors: messages}
	case errors.Is(err, store.ErrKeyReused):
		return httpx.NewError(http.StatusUnprocessableEntity, "idempotency_key", "was used for another request")
	case errors.Is(err, store.ErrOwnArticle):
		return httpx.NewError(http.StatusForbidden, "article", "is your own")
	default:
		return err
	}
}
