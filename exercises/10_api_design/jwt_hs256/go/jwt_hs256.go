// # Sign and verify JSON Web Tokens (HS256)
//
// Your server issues a token at login and trusts its claims on later requests. Clients can send any string
// they like, so `Verify` is the only thing that stops Ann from making herself an administrator. Write `Sign`
// and `Verify` for HS256 (RFC 7515) with `crypto/hmac` and `encoding/json`. Base64url is provided.
//
// 1. A token consists of a header, claims and a signature, each base64url-encoded and separated by dots.
// 2. The signature is the 32-byte HMAC-SHA256 of everything before the second dot.
// 3. Signatures are compared in constant time, with `hmac.Equal` or `subtle.ConstantTimeCompare`.
// 4. `Verify` returns every number as a `json.Number`, because a `float64` would round a large user ID.
//
// `Verify` performs these checks in order, and returns nil and the error for the first one that fails:
//
// 5. `ErrMalformed`: the token must have exactly three parts that `decode` accepts, which may be empty.
// 6. `ErrMalformed`: the header must be a single JSON object in valid UTF-8.
// 7. `ErrAlgorithm`: the header must have a member named exactly "alg" whose value is exactly "HS256".
// 8. `ErrSignature`: the signature must match the first two parts exactly as they were received.
// 9. `ErrMalformed`: the claims must be a single JSON object in valid UTF-8.
//
// Example:
//
// ```text
// header            claims          signature       Verify returns
// {"alg":"HS256"}   {"sub":"ann"}   valid           Claims{"sub": "ann"}
// {"alg":"HS256"}   {"sub":"bob"}   same as above   ErrSignature
// {"alg":"none"}    {"sub":"bob"}   empty           ErrAlgorithm
// ```
//
// How it's tested: the tests use the token from RFC 7515, appendix A.1, take your tokens apart, and tamper
// with a token at every position. For rule 3, they only check that your source uses one of the two functions.

package jwt

import (
	"encoding/base64"
	"errors"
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
	panic("step 1: encode the header and the claims, and sign them")
}

// Verify returns the claims of an authentic token. It doesn't interpret them, not even "exp".
func Verify(token string, key []byte) (Claims, error) {
	panic("step 2: perform the checks in order")
}

// encode returns base64url without padding.
func encode(data []byte) string { return base64.RawURLEncoding.EncodeToString(data) }

// decode accepts only what encode produces. The base64 package alone would also skip line breaks.
func decode(part string) (data []byte, ok bool) {
	data, err := base64.RawURLEncoding.DecodeString(part)
	return data, err == nil && encode(data) == part
}
