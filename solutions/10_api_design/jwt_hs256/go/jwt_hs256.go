package jwt

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"
)

var (
	ErrMalformed = errors.New("malformed token")
	ErrAlgorithm = errors.New("unsupported algorithm")
	ErrSignature = errors.New("invalid signature")
)

// Claims are a token's payload.
type Claims = map[string]any

// Sign returns a token that Verify accepts, or an error if the claims can't be encoded as JSON.
// It treats nil claims as an empty object.
func Sign(claims Claims, key []byte) (string, error) {
	if claims == nil {
		claims = Claims{}
	}
	payload, err := json.Marshal(claims)
	if err != nil {
		return "", fmt.Errorf("encoding claims: %w", err)
	}

	signed := encode([]byte(`{"alg":"HS256","typ":"JWT"}`)) + "." + encode(payload)
	return signed + "." + encode(signature(signed, key)), nil
}

// Verify returns the claims of an authentic token. It doesn't interpret them, not even "exp".
func Verify(token string, key []byte) (Claims, error) {
	// A fourth part is enough to reject the token, however many dots it has.
	parts := strings.SplitN(token, ".", 4)
	if len(parts) != 3 {
		return nil, ErrMalformed
	}

	headerJSON, headerOK := decode(parts[0])
	claimsJSON, claimsOK := decode(parts[1])
	received, signatureOK := decode(parts[2])
	if !headerOK || !claimsOK || !signatureOK {
		return nil, ErrMalformed
	}

	header, err := parseObject(headerJSON)
	if err != nil {
		return nil, err
	}

	// The client controls the header, so never let it choose the algorithm, which could be "none".
	if header["alg"] != "HS256" {
		return nil, ErrAlgorithm
	}

	// Sign the parts as they were received, because encoding the JSON again could change its bytes.
	// Compare in constant time, so that timing doesn't reveal how much of a forgery is right.
	expected := signature(parts[0]+"."+parts[1], key)
	if !hmac.Equal(received, expected) {
		return nil, ErrSignature
	}

	// The claims are only parsed once they are known to be authentic.
	return parseObject(claimsJSON)
}

// encode returns base64url without padding.
func encode(data []byte) string { return base64.RawURLEncoding.EncodeToString(data) }

// decode accepts only what encode produces. The base64 package alone would also skip line breaks.
func decode(part string) (data []byte, ok bool) {
	data, err := base64.RawURLEncoding.DecodeString(part)
	return data, err == nil && encode(data) == part
}

func signature(signed string, key []byte) []byte {
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte(signed))
	return mac.Sum(nil)
}

func parseObject(data []byte) (map[string]any, error) {
	// A Decoder alone would replace invalid UTF-8 and ignore trailing data.
	if !utf8.Valid(data) || !json.Valid(data) {
		return nil, ErrMalformed
	}

	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber() // A float64 would round large integers.

	// JSON's null decodes without an error, and leaves the map nil.
	var object map[string]any
	if err := decoder.Decode(&object); err != nil || object == nil {
		return nil, ErrMalformed
	}
	return object, nil
}
