package vault_test

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"testing"

	. "exercises/16_security/sealed_cell/go"
	"kit/check"
)

const key = "0123456789abcdefghijklmnopqrstuv"

func newVault(t *testing.T, key string) *Vault {
	v, err := New([]byte(key))
	check.NoError(t, "New with a 32-byte key", err)
	return v
}

func seal(t *testing.T, v *Vault, row uint64, text string) []byte {
	what := fmt.Sprintf("Seal(%d, %s)", row, check.Show(text))
	defer check.ReportPanic(t, what)
	cell := v.Seal(row, text)
	check.Equal(t, "the length of "+what+" (rule 2)", len(cell), 12+len(text)+16)
	return cell
}

func open(t *testing.T, what string, v *Vault, row uint64, cell []byte, expected string, expectedErr error) {
	t.Helper()
	what = fmt.Sprintf("Open in row %d, with %s", row, what)
	defer check.ReportPanic(t, what)
	text, err := v.Open(row, slices.Clip(slices.Clone(cell)))
	check.ErrorIs(t, what, err, expectedErr)
	if err == nil {
		check.Equal(t, what, text, expected)
	}
}

func TestTheKeyMustHave32Bytes(t *testing.T) {
	for _, size := range []int{32, 16, 24, 0, 31, 33, 64} {
		_, err := New(bytes.Repeat([]byte{7}, size))
		check.Equal(t, fmt.Sprintf("whether New accepts a %d-byte key", size), err == nil, size == 32)
	}
}

func TestCellsAreStandardAESGCM(t *testing.T) {
	v := newVault(t, key)
	block, _ := aes.NewCipher([]byte(key))
	gcm, _ := cipher.NewGCM(block)
	for _, row := range []uint64{7, 0, 0xf102030405060708} {
		for _, text := range []string{"healthy", "", " Ménière's\x00\n", strings.Repeat("long ", 1000)} {
			cell, data := seal(t, v, row, text), binary.BigEndian.AppendUint64(nil, row)
			what := fmt.Sprintf("decrypting Seal(%d, %s) as rules 2 and 4 describe", row, check.Show(text))
			plain, err := gcm.Open(nil, cell[:12], cell[12:], data)
			check.NoError(t, what, err)
			check.Equal(t, what, string(plain), text)
			cell = gcm.Seal([]byte("twelve bytes"), []byte("twelve bytes"), plain, data)
			open(t, "a valid cell from another server", v, row, cell, text, nil)
		}
	}
}

func TestEveryNonceIsNewAndRandom(t *testing.T) {
	seen := map[string]bool{}
	for range 2 {
		v := newVault(t, key)
		var first, varied [12]byte
		for i := range 100 {
			nonce := seal(t, v, 7, "healthy")[:12]
			check.Equal(t, "whether a nonce repeats in 200 cells for row 7, with a restart halfway", seen[string(nonce)], false)
			seen[string(nonce)] = true
			if i == 0 {
				copy(first[:], nonce)
			}
			for j := range nonce {
				varied[j] |= nonce[j] ^ first[j]
			}
		}
		check.Equal(t, "whether all 96 bits vary among 100 nonces (rule 3)", slices.Min(varied[:]) == 0xff, true)
	}
}

func TestAModifiedCellIsRejected(t *testing.T) {
	v := newVault(t, key)
	cell := seal(t, v, 7, "healthy")
	for bit := range 8 * len(cell) {
		flipped := slices.Clone(cell)
		flipped[bit/8] ^= 1 << (bit % 8)
		open(t, fmt.Sprintf("bit %d of the cell flipped", bit), v, 7, flipped, "", ErrInvalidCell)
	}
	for size := range len(cell) {
		open(t, fmt.Sprintf("a cell truncated to %d bytes", size), v, 7, cell[:size], "", ErrInvalidCell)
	}
	open(t, "a byte appended to the cell", v, 7, append(cell, 0), "", ErrInvalidCell)
	open(t, "the original cell", v, 7, cell, "healthy", nil)
}

func TestACellBelongsToItsRowAndKey(t *testing.T) {
	v, other := newVault(t, key), newVault(t, key[:31]+"!")
	cell := seal(t, v, 7, "healthy")
	for _, row := range []uint64{8, 0, 7 + 1<<32} {
		open(t, "the cell of row 7", v, row, cell, "", ErrInvalidCell)
	}
	open(t, "another key", other, 7, cell, "", ErrInvalidCell)
}

func TestTheCallersCellStaysIntact(t *testing.T) {
	v := newVault(t, key)
	cell := seal(t, v, 7, "healthy")
	before := string(cell)
	expectIntact := func(what, change string) {
		if string(cell) != before {
			// The nonce is random, so the bytes stay out of the failure message.
			fmt.Printf("the cell before: %x\nthe cell now:    %x\n", before, cell)
			check.Fail(t, what, "the same bytes", change)
		}
	}

	seal(t, v, 8, "ill")
	expectIntact("an earlier cell after the next Seal", "other bytes, so it shares its array with something that Seal writes")
	v.Open(7, cell)
	v.Open(8, cell)
	expectIntact("the caller's cell after Open", "other bytes, so Open wrote to the cell's array")
}
