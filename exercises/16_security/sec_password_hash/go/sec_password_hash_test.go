package passwords_test

import (
	"bytes"
	"crypto/hmac"
	"crypto/pbkdf2"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	. "exercises/16_security/sec_password_hash/go"
	"kit/check"
)

const password, current = "correct horse battery", 16

var (
	salt    = []byte("\xfb\xff\xbfthirteen more") // In base64, this starts with "+/+/".
	pepper  = []byte("a secret outside the database")
	longest = strings.Repeat("é", 512)
	b64     = base64.RawStdEncoding.EncodeToString
	errKDF  = errors.New("the KDF failed")
)

func TestDeriveCombinesHMACAndPBKDF2(t *testing.T) {
	for i, password := range []string{password, "", " Zoë\x00", longest} {
		salt, pepper, cost := fmt.Appendf(nil, "salt of record %d", i), pepper[i:], 1+7*i
		what := fmt.Sprintf("Derive(%s, %q, %q, %d), in hex", check.Show(password), salt, pepper, cost)
		hash, err := Derive(password, salt, pepper, cost)
		check.NoError(t, what, err)
		check.Equal(t, what, hex.EncodeToString(hash), hex.EncodeToString(hashOf(password, salt, pepper, cost)))
	}
}

func TestEncodeWritesAPHCString(t *testing.T) {
	record := Record{Iterations: 600_000, Salt: salt, Hash: slices.Concat(salt[:3], pepper)}
	check.Equal(t, "Encode for a record with 600000 iterations", record.Encode(), encode(600_000, salt, record.Hash))
}

func TestParseRecordAcceptsOnlyValidRecords(t *testing.T) {
	parse := func(stored string, expected Record, expectedErr error) {
		what := fmt.Sprintf("ParseRecord(%q)", stored)
		defer check.ReportPanic(t, what)
		record, err := ParseRecord(stored)
		check.ErrorIs(t, what, err, expectedErr)
		if err == nil {
			check.Equal(t, what, record, expected)
		}
	}
	hash := slices.Concat(salt[:3], pepper)
	for _, cost := range []int{600_000, 1, 10_000_000} {
		parse(encode(cost, salt, hash), Record{Iterations: cost, Salt: salt, Hash: hash}, nil)
	}
	for _, stored := range malformed() {
		parse(stored, Record{}, ErrMalformed)
	}
}

func TestHashAcceptsAnyPasswordOfTheRightLength(t *testing.T) {
	s := newService(t)
	for _, valid := range []string{password, "Fifteen letters", "   with spaces\n", longest[:30], longest} {
		s.hash(valid, nil, current)
	}
	for _, short := range []string{"fourteen runes", longest[:28], ""} {
		s.hash(short, ErrTooShort)
	}
	s.hash(longest+"x", ErrTooLong)
}

func TestEveryRecordHasANewRandomSalt(t *testing.T) {
	var drawn bytes.Buffer
	original := rand.Reader
	defer func() { rand.Reader = original }()
	rand.Reader = io.TeeReader(original, &drawn)
	s := newService(t)
	expectNew := func(call string) {
		if !bytes.Contains(drawn.Bytes(), s.salt) {
			fmt.Printf("The salt was %x, and the call read %d bytes from crypto/rand.\n", s.salt, drawn.Len())
			check.Fail(t, "the salt from "+call, "16 new bytes read from crypto/rand", "other bytes")
		}
		drawn.Reset()
	}
	for range 2 {
		s.hash(password, nil, current)
		expectNew("Hash")
		s.verify(recordOf(password, 8), password, nil, 8, current)
		expectNew("a rehash")
	}
}

func TestOnlyTheExactPasswordIsAccepted(t *testing.T) {
	s := newService(t)
	for _, right := range []string{password, " Short ", "", longest} {
		s.verify(recordOf(right, current), right, nil, current)
	}
	for _, cost := range []int{current, 8} {
		record := recordOf(password, cost)
		for _, wrong := range []string{"", password + " ", password[:20], strings.ToUpper(password), record} {
			s.verify(record, wrong, ErrBadLogin, cost)
		}
	}
	for i := range 32 {
		hash := hashOf(password, salt, pepper, current)
		hash[i]++
		_, err := s.hasher.Verify(encode(current, salt, hash), password)
		check.ErrorIs(t, fmt.Sprintf("Verify when the stored hash differs only in byte %d", i), err, ErrBadLogin)
	}
}

func TestALoginRehashesAnOutdatedRecord(t *testing.T) {
	s := newService(t)
	for _, right := range []string{password, " Short ", longest} {
		for _, cost := range []int{8, current - 1, current + 1} {
			s.verify(recordOf(right, cost), right, nil, cost, current)
		}
	}
}

func TestAnUnknownUserCostsOneHash(t *testing.T) {
	s := newService(t)
	for _, record := range malformed() {
		for _, guess := range []string{password, "short", ""} {
			s.verify(record, guess, ErrBadLogin, current)
		}
	}
}

func TestAnOverlongLoginIsNotHashed(t *testing.T) {
	for _, record := range []string{recordOf(longest, current), "", "garbage"} {
		newService(t).verify(record, longest+"x", ErrBadLogin)
	}
}

func TestOnlyARehashMayFailSilently(t *testing.T) {
	s := newService(t)
	s.failAt = 1
	s.hash(password, errKDF, current)
	s.verify(recordOf(password, 8), password, errKDF, 8)
	s.verify("", password, errKDF, current)
	s.failAt = 2
	s.verify(recordOf(password, 8), password, nil, 8, current)
}

func hashOf(password string, salt, pepper []byte, cost int) []byte {
	mac := hmac.New(sha256.New, pepper)
	mac.Write([]byte(password))
	hash, _ := pbkdf2.Key(sha256.New, string(mac.Sum(nil)), salt, cost, 32)
	return hash
}

func encode(cost any, salt, hash []byte) string {
	return fmt.Sprintf("$pbkdf2-sha256$i=%v$%s$%s", cost, b64(salt), b64(hash))
}

func recordOf(password string, cost int) string {
	return encode(cost, salt, hashOf(password, salt, pepper, cost))
}

func malformed() []string {
	good, hash := recordOf(password, 8), hashOf(password, salt, pepper, 8)
	records := []string{"", password, "$pbkdf2-sha256$i=8", good + "$", good + "=", good + " x", "x" + good,
		good[:strings.LastIndex(good, "$")], strings.TrimPrefix(good, "$pbkdf2-sha256$i="),
		strings.Replace(good, "sha256", "sha512", 1), strings.Replace(good, "i=", "", 1), strings.Replace(good, "+", "!", 1),
		encode(8, salt, nil), encode(8, salt, hash[:31]), encode(8, salt, slices.Concat(hash, salt)),
		encode(8, nil, hash), encode(8, salt[:15], hash), encode(8, hash[:17], hash)}
	for _, cost := range []string{"0", "-8", "", "8x", "0x8", "10000001", "4294967304"} {
		records = append(records, encode(cost, salt, hash))
	}
	return records
}

// A service checks the calls to one Hasher.
type service struct {
	t      *testing.T
	hasher *Hasher
	failAt int    // The number of the KDF call that fails in each operation, or 0.
	costs  []int  // The cost of each KDF call in the latest operation.
	salt   []byte // The salt of the latest KDF call.
}

func newService(t *testing.T) *service {
	s := &service{t: t, hasher: &Hasher{Pepper: slices.Clone(pepper), Iterations: current}}
	s.hasher.KDF = func(password string, salt, pepper []byte, cost int) ([]byte, error) {
		s.costs, s.salt = append(s.costs, cost), slices.Clone(salt)
		if len(s.costs) == s.failAt {
			return nil, errKDF
		}
		return hashOf(password, salt, pepper, min(cost, 100)), nil
	}
	return s
}

func (s *service) run(what, password string, call func() (string, error), expected error, costs []int, isNew bool) {
	what += fmt.Sprintf("\n  the password has %d bytes, and the current cost is %d", len(password), current)
	if s.failAt != 0 {
		what += fmt.Sprintf("\n  call %d to KDF fails", s.failAt)
	}
	defer check.ReportPanic(s.t, what)
	s.costs = nil
	record, err := call()
	check.ErrorIs(s.t, what, err, expected)
	check.Equal(s.t, "the cost of each call to KDF in "+what, s.costs, costs)
	if record != "" && !isNew {
		fmt.Printf("The record was %q.\n", record)
	}
	check.Equal(s.t, "whether a record is returned by "+what, record != "", isNew)
	if isNew {
		check.Equal(s.t, "the length of the new salt in "+what, len(s.salt), 16)
		if expected := encode(current, s.salt, hashOf(password, s.salt, pepper, current)); record != expected {
			// The salt is random, so the records stay out of the failure message.
			fmt.Printf("The record was %q instead of %q.\n", record, expected)
			check.Fail(s.t, what, "a record of exactly this password, with the new salt, the pepper and the current cost", "a different record")
		}
	}
}

func (s *service) hash(password string, expected error, costs ...int) {
	call := func() (string, error) { return s.hasher.Hash(password) }
	s.run("Hash("+check.Show(password)+")", password, call, expected, costs, expected == nil)
}

func (s *service) verify(record, password string, expected error, costs ...int) {
	call := func() (string, error) { return s.hasher.Verify(record, password) }
	which := "the password"
	if expected == nil {
		which = "the correct password"
	}
	what := fmt.Sprintf("Verify with %s %s\n  stored: %q", which, check.Show(password), record)
	s.run(what, password, call, expected, costs, len(costs) == 2 && s.failAt == 0)
}
