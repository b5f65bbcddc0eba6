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
	parts := strings.SplitN(token, ".", 4)
	if len(parts) != 3 {
		return nil, ErrMalformed
	}
	var decoded [3][]byte
	for i, part := range parts {
		var ok bool
		if decoded[i], ok = decode(part); !ok {
			return nil, ErrMalformed
		}
	}
	header, err := parseObject(decoded[0])
	if err != nil {
		return nil, err
	}
	if header["alg"] != "HS256" {
		return nil, ErrAlgorithm
	}
	if !hmac.Equal(decoded[2], signature(parts[0]+"."+parts[1], key)) {
		return nil, ErrSignature
	}
	return parseObject(decoded[1])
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
	// A Decoder replaces invalid UTF-8, ignores trailing data and decodes null as a nil map.
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	var object map[string]any
	if !utf8.Valid(data) || !json.Valid(data) || decoder.Decode(&object) != nil || object == nil {
		return nil, ErrMalformed
	}
	return object, nil
}
