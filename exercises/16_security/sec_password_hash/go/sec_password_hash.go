// # Store passwords with PBKDF2, a salt and a pepper
//
// Your user table will be around for years, and you will raise the cost of its hashes over time.
// Write the part of the service that stores and verifies passwords, and transparently rehashes old
// ones. Argon2id isn't in Go's standard library, so you will use PBKDF2, whose cost is an iteration
// count. The doc comments specify the hash function and the stored format.
//
// 1. `Hash` rejects a password of fewer than 15 runes with `ErrTooShort`, and one of more than
//    1,024 bytes with `ErrTooLong`, without hashing it.
// 2. It hashes any other password once, complete and unmodified, at the current cost.
// 3. Every new record has a new 16-byte salt from `crypto/rand`.
// 4. `Verify` hashes the password once with the stored salt and cost, and returns `ErrBadLogin` if
//    the hashes differ. The minimum length doesn't apply, because old passwords may be shorter.
// 5. If the password is correct and the stored cost differs from the current one, `Verify` also
//    returns a new record, which takes a second hash. In every other case, it returns "".
// 6. An unknown user or a malformed record gets `ErrBadLogin` after one hash at the current cost,
//    so that the response time doesn't reveal who has an account.
// 7. Whoever the user is, a password of more than 1,024 bytes gets `ErrBadLogin` without any
//    hashing.
// 8. If `KDF` fails, return its error. The exception is a failed rehash, after which the login
//    still succeeds, without a new record.
//
// ```text
// current cost 16, stored cost 8   right password   "$pbkdf2-sha256$i=16$...", nil
//                                  wrong password   "", ErrBadLogin
// ```
//
// How it's tested: the tests compare your hashes and records with their own. Instead of measuring
// time, they record your calls to `KDF`, using tiny costs.

package passwords

import "errors"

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
	panic("step 1: apply the pepper, and then PBKDF2")
}

// A Record is what the user table stores instead of a password.
type Record struct {
	Iterations int
	Salt, Hash []byte
}

// Encode returns the PHC string "$pbkdf2-sha256$i=ITERATIONS$SALT$HASH". The iteration count is
// decimal, and the salt and hash are in standard base64 without padding.
func (r Record) Encode() string {
	panic("step 2: format the record")
}

// ParseRecord is the inverse of Encode. It returns ErrMalformed unless stored has that format, with
// 1 to maxIterations iterations, a 16-byte salt and a 32-byte hash.
func ParseRecord(stored string) (Record, error) {
	panic("step 3: parse and validate each field")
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
	panic("step 4: check the length, and hash with a new salt")
}

// Verify returns a nil error if the password is correct. For an unknown user, stored is "".
// If rehashed isn't empty, the caller replaces the stored record with it.
func (h *Hasher) Verify(stored, password string) (rehashed string, err error) {
	panic("step 5: hash with the stored salt and cost, compare, and rehash if needed")
}
