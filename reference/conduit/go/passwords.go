package main

import (
	"context"
	"crypto/pbkdf2"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"fmt"
	"runtime"
)

// hashFormat holds the iterations, the salt and the key, so old hashes survive a change of cost.
const hashFormat = "pbkdf2-sha256$%d$%x$%x"

// PasswordHasher uses PBKDF2, the only password hash in the standard library.
type PasswordHasher struct {
	iterations int
	// slots is a semaphore. Each hash keeps a core busy, so without a limit, a flood of logins
	// would starve all other requests.
	slots chan struct{}
}

func newPasswordHasher(fast bool) *PasswordHasher {
	iterations := 600_000
	if fast {
		iterations = 1
	}
	return &PasswordHasher{iterations: iterations, slots: make(chan struct{}, runtime.GOMAXPROCS(0))}
}

func (h *PasswordHasher) Hash(ctx context.Context, password string) (string, error) {
	salt := make([]byte, 16)
	rand.Read(salt) // This never returns an error.
	key, err := h.deriveKey(ctx, password, salt, h.iterations)
	if err != nil {
		return "", fmt.Errorf("hash password: %w", err)
	}
	return fmt.Sprintf(hashFormat, h.iterations, salt, key), nil
}

// Verify reports whether the password matches the hash. The empty hash of an unknown user matches
// nothing but takes just as long, so the response time doesn't reveal who has an account.
func (h *PasswordHasher) Verify(ctx context.Context, password, hash string) (bool, error) {
	if hash == "" {
		_, err := h.Hash(ctx, password)
		return false, err
	}
	var iterations int
	var salt, expected []byte
	if _, err := fmt.Sscanf(hash, hashFormat, &iterations, &salt, &expected); err != nil {
		return false, fmt.Errorf("parse password hash: %w", err)
	}
	key, err := h.deriveKey(ctx, password, salt, iterations)
	if err != nil {
		return false, fmt.Errorf("verify password: %w", err)
	}
	return subtle.ConstantTimeCompare(key, expected) == 1, nil
}

// deriveKey waits for a free slot, and gives up if the client disconnects first.
func (h *PasswordHasher) deriveKey(
	ctx context.Context, password string, salt []byte, iterations int,
) ([]byte, error) {
	select {
	case h.slots <- struct{}{}:
		defer func() { <-h.slots }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	return pbkdf2.Key(sha256.New, password, salt, iterations, sha256.Size)
}
