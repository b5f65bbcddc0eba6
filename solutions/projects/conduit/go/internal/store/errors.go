package store

import (
	"errors"
	"strings"
)

var (
	ErrUserNotFound    = NotFoundError{"user"}
	ErrProfileNotFound = NotFoundError{"profile"}
	ErrArticleNotFound = NotFoundError{"article"}
	ErrCommentNotFound = NotFoundError{"comment"}
	ErrTipNotFound     = NotFoundError{"tip"}
	ErrOwnArticle      = errors.New("authors can't tip their own articles")
	ErrKeyReused       = errors.New("the idempotency key was used for another request")
)

// NotFoundError means that a resource doesn't exist.
type NotFoundError struct {
	Resource string
}

func (e NotFoundError) Error() string {
	return e.Resource + " not found"
}

// ConflictError lists the fields whose values belong to another user.
type ConflictError struct {
	Fields []string
}

func (e *ConflictError) Error() string {
	return "already taken: " + strings.Join(e.Fields, ", ")
}
