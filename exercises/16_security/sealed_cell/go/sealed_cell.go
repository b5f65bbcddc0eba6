// # Encrypt a database column with AES-GCM
//
// One column of your table contains medical diagnoses. Someone with access to the database must not
// be able to read a cell, modify it, or move it to another patient. Implement `Vault` with
// `crypto/aes` and `crypto/cipher`, starting from `go doc cipher.AEAD`.
//
// 1. The cipher is AES-256-GCM, so `New` returns an error unless the key has 32 bytes.
// 2. A cell is a 12-byte nonce, followed by the ciphertext and the 16-byte tag.
// 3. Every call to `Seal` uses a new random nonce.
// 4. The associated data is the row number, encoded as 8 big-endian bytes.
// 5. `Open` returns the plaintext, or `ErrInvalidCell` if the cell was modified or truncated, or
//    belongs to another row or key.
// 6. No call modifies a cell that the caller holds.
//
// ```text
// cell := v.Seal(7, "healthy")   12 + 7 + 16 bytes
// v.Open(7, cell)                "healthy"
// v.Open(8, cell)                ErrInvalidCell
// ```
//
// Before you start: row numbers are unique. Why would they still make bad nonces?
//
// How it's tested: the tests exchange cells with their own AES-GCM code. They also flip every bit
// in turn, move cells to other rows, and encrypt one row 200 times with a restart in between.

package vault

import "errors"

// ErrInvalidCell means that a cell failed authentication.
var ErrInvalidCell = errors.New("invalid cell")

// A Vault encrypts and decrypts cells with one key.
type Vault struct {
	// Add the fields that you need.
}

// New returns a vault for a 32-byte key.
func New(key []byte) (*Vault, error) {
	panic("step 1: check the key, and set up AES in GCM mode")
}

// Seal returns the cell to store in a row.
func (v *Vault) Seal(row uint64, text string) []byte {
	panic("step 2: encrypt with a new nonce, and bind the cell to its row")
}

// Open decrypts a cell that was read from a row.
func (v *Vault) Open(row uint64, cell []byte) (string, error) {
	panic("step 3: decrypt for this row")
}
