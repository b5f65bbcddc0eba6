package vault

import (
	"crypto/aes"
	"crypto/cipher"
	"encoding/binary"
	"errors"
	"fmt"
)

// ErrInvalidCell means that a cell failed authentication.
var ErrInvalidCell = errors.New("invalid cell")

// A Vault encrypts and decrypts cells with one key.
type Vault struct {
	aead cipher.AEAD
}

// New returns a vault for a 32-byte key.
func New(key []byte) (*Vault, error) {
	if len(key) != 32 { // NewCipher would also accept keys for AES-128 and AES-192.
		return nil, fmt.Errorf("the key has %d bytes, but AES-256 needs 32", len(key))
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	// This AEAD generates each nonce, and stores it in front of the ciphertext.
	aead, err := cipher.NewGCMWithRandomNonce(block)
	if err != nil {
		return nil, err
	}
	return &Vault{aead: aead}, nil
}

// Seal returns the cell to store in a row.
func (v *Vault) Seal(row uint64, text string) []byte {
	return v.aead.Seal(nil, nil, []byte(text), associatedData(row))
}

// Open decrypts a cell that was read from a row.
func (v *Vault) Open(row uint64, cell []byte) (string, error) {
	text, err := v.aead.Open(nil, nil, cell, associatedData(row))
	if err != nil {
		return "", ErrInvalidCell
	}
	return string(text), nil
}

func associatedData(row uint64) []byte {
	return binary.BigEndian.AppendUint64(nil, row)
}
