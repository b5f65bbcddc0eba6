package auth

import (
	"context"
	"crypto/pbkdf2"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"fmt"
	"runtime"
	"strings"

	"golang.org/x/crypto/argon2"
)

// A hash holds its algorithm, cost, salt and key, so old hashes survive a change of either of the
// first two. New hashes use Argon2id, and PBKDF2 is only verified.
const (
	argon2Format = "argon2id$m=%d,t=%d$%x$%x"
	pbkdf2Format = "pbkdf2-sha256$%d$%x$%x"
	keyLength    = 32
)

// PasswordHasher hashes and verifies passwords. It is safe for concurrent use.
type PasswordHasher struct {
	memoryKiB, passes uint32
	// slots is a semaphore. Each hash takes a core and a lot of memory, so without a limit, a flood
	// of logins would starve all other requests.
	slots chan struct{}
}

// NewPasswordHasher returns a hasher. A fast one is weak, and only meant for tests.
func NewPasswordHasher(fast bool) *PasswordHasher {
	slots := make(chan struct{}, min(runtime.GOMAXPROCS(0), 8))
	if fast {
		return &PasswordHasher{memoryKiB: 8, passes: 1, slots: slots}
	}
	// This is the minimum cost that OWASP recommends.
	return &PasswordHasher{memoryKiB: 19 * 1024, passes: 2, slots: slots}
}

func (h *PasswordHasher) Hash(ctx context.Context, password string) (string, error) {
	if err := h.acquire(ctx); err != nil {
		return "", err
	}
	defer h.release()
	salt := make([]byte, 16)
	rand.Read(salt) // This never returns an error.
	key := argon2.IDKey([]byte(password), salt, h.passes, h.memoryKiB, 1, keyLength)
	return fmt.Sprintf(argon2Format, h.memoryKiB, h.passes, salt, key), nil
}

// Verify reports whether the password matches the hash. The empty hash of an unknown user matches
// nothing but takes as long as a new hash, so the response time doesn't reveal who has an account.
func (h *PasswordHasher) Verify(ctx context.Context, password, hash string) (bool, error) {
	if hash == "" {
		_, err := h.Hash(ctx, password)
		return false, err
	}
	if err := h.acquire(ctx); err != nil {
		return false, err
	}
	defer h.release()
	if strings.HasPrefix(hash, "pbkdf2") {
		return verifyPBKDF2(password, hash)
	}
	return verifyArgon2(password, hash)
}

// acquire waits for a free slot, and gives up if the client disconnects first.
func (h *PasswordHasher) acquire(ctx context.Context) error {
	select {
	case h.slots <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (h *PasswordHasher) release() {
	<-h.slots
}

func verifyArgon2(password, hash string) (bool, error) {
	var memoryKiB, passes uint32
	var salt, expected []byte
	if _, err := fmt.Sscanf(hash, argon2Format, &memoryKiB, &passes, &salt, &expected); err != nil {
		return false, fmt.Errorf("parse password hash: %w", err)
	}
	key := argon2.IDKey([]byte(password), salt, passes, memoryKiB, 1, keyLength)
	return subtle.ConstantTimeCompare(key, expected) == 1, nil
}

func verifyPBKDF2(password, hash string) (bool, error) {
	var iterations int
	var salt, expected []byte
	if _, err := fmt.Sscanf(hash, pbkdf2Format, &iterations, &salt, &expected); err != nil {
		return false, fmt.Errorf("parse password hash: %w", err)
	}
	key, err := pbkdf2.Key(sha256.New, password, salt, iterations, keyLength)
	if err != nil {
		return false, fmt.Errorf("verify password: %w", err)
	}
	return subtle.ConstantTimeCompare(key, expected) == 1, nil
}
