package passwords

import (
	"crypto/hmac"
	"crypto/pbkdf2"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"
)

const (
	prefix        = "$pbkdf2-sha256$i="
	saltSize      = 16
	hashSize      = 32
	maxIterations = 10_000_000
	minRunes      = 15
	maxBytes      = 1024
)

var (
	ErrTooShort  = errors.New("password is too short")
	ErrTooLong   = errors.New("password is too long")
	ErrMalformed = errors.New("malformed password record")
	ErrBadLogin  = errors.New("wrong name or password")
)

// Derive returns a 32-byte hash. It computes the password's HMAC-SHA256 with the pepper as the key,
// and passes those raw bytes as the password to PBKDF2 with SHA-256.
func Derive(password string, salt, pepper []byte, iterations int) ([]byte, error) {
	// The pepper isn't stored in the database, so a stolen table alone isn't enough to test guesses.
	mac := hmac.New(sha256.New, pepper)
	mac.Write([]byte(password))
	return pbkdf2.Key(sha256.New, string(mac.Sum(nil)), salt, iterations, hashSize)
}

// A Record is what the user table stores instead of a password.
type Record struct {
	Iterations int
	Salt, Hash []byte
}

// Encode returns the PHC string "$pbkdf2-sha256$i=ITERATIONS$SALT$HASH". The iteration count is
// decimal, and the salt and hash are in standard base64 without padding.
func (r Record) Encode() string {
	encode := base64.RawStdEncoding.EncodeToString
	return fmt.Sprintf("%s%d$%s$%s", prefix, r.Iterations, encode(r.Salt), encode(r.Hash))
}

// ParseRecord is the inverse of Encode. It returns ErrMalformed unless stored has that format, with
// 1 to maxIterations iterations, a 16-byte salt and a 32-byte hash.
func ParseRecord(stored string) (Record, error) {
	rest, ok := strings.CutPrefix(stored, prefix)
	fields := strings.Split(rest, "$")
	if !ok || len(fields) != 3 {
		return Record{}, ErrMalformed
	}

	iterations, err := strconv.Atoi(fields[0])
	if err != nil || iterations < 1 || iterations > maxIterations {
		return Record{}, ErrMalformed
	}

	salt, err := base64.RawStdEncoding.DecodeString(fields[1])
	if err != nil || len(salt) != saltSize {
		return Record{}, ErrMalformed
	}

	hash, err := base64.RawStdEncoding.DecodeString(fields[2])
	if err != nil || len(hash) != hashSize {
		return Record{}, ErrMalformed
	}

	return Record{Iterations: iterations, Salt: salt, Hash: hash}, nil
}

// A Hasher creates and verifies encoded records.
type Hasher struct {
	Pepper     []byte
	Iterations int // The current cost.
	// KDF is the key derivation function, which is Derive in production. Use it for every hash.
	KDF func(password string, salt, pepper []byte, iterations int) ([]byte, error)
}

// Hash returns the record to store for a new password.
func (h *Hasher) Hash(password string) (string, error) {
	if len(password) > maxBytes {
		return "", ErrTooLong
	}
	if utf8.RuneCountInString(password) < minRunes {
		return "", ErrTooShort
	}
	return h.newRecord(password)
}

// Verify returns a nil error if the password is correct. For an unknown user, stored is "".
// If rehashed isn't empty, the caller replaces the stored record with it.
func (h *Hasher) Verify(stored, password string) (rehashed string, err error) {
	if len(password) > maxBytes {
		return "", ErrBadLogin
	}

	record, err := ParseRecord(stored)
	if err != nil {
		// Returning early would reveal who has an account. This dummy record takes the usual time to
		// check, and no password matches its empty hash.
		record = Record{Iterations: h.Iterations, Salt: make([]byte, saltSize)}
	}

	hash, err := h.KDF(password, record.Salt, h.Pepper, record.Iterations)
	if err != nil {
		return "", fmt.Errorf("verifying a password: %w", err)
	}
	if subtle.ConstantTimeCompare(hash, record.Hash) != 1 {
		return "", ErrBadLogin
	}

	// A login is the only chance to rehash, because the password isn't stored. This bypasses Hash, which
	// would reject an old, short password.
	if record.Iterations != h.Iterations {
		rehashed, _ = h.newRecord(password) // If this fails, the next login tries again.
	}
	return rehashed, nil
}

func (h *Hasher) newRecord(password string) (string, error) {
	// A unique salt gives equal passwords different hashes, so each has to be cracked separately.
	salt := make([]byte, saltSize)
	rand.Read(salt) // Read never returns an error.

	hash, err := h.KDF(password, salt, h.Pepper, h.Iterations)
	if err != nil {
		return "", fmt.Errorf("hashing a password: %w", err)
	}
	return Record{Iterations: h.Iterations, Salt: salt, Hash: hash}.Encode(), nil
}
