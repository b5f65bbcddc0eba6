// Package auth handles credentials: passwords and tokens.
package auth

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"strings"
	"time"
)

type tokenHeader struct {
	Algorithm string `json:"alg"`
	Type      string `json:"typ"`
}

type tokenClaims struct {
	Subject   string `json:"sub"`
	ExpiresAt int64  `json:"exp"`
}

// CreateToken returns a JSON Web Token (JWT) that is signed with HS256.
func CreateToken(subject string, expiresAt int64, secret []byte) string {
	header := encodePart(tokenHeader{Algorithm: "HS256", Type: "JWT"})
	claims := encodePart(tokenClaims{Subject: subject, ExpiresAt: expiresAt})
	message := header + "." + claims
	return message + "." + sign(message, secret)
}

// VerifyToken checks a token's signature and expiry.
func VerifyToken(token string, secret []byte) (subject string, valid bool) {
	parts := strings.Split(token, ".")
	if len(parts) != 3 {
		return "", false
	}
	// Check the signature before parsing anything. hmac.Equal takes constant
	// time, so an attacker can't measure how much of a guess was right.
	expected := sign(parts[0]+"."+parts[1], secret)
	if !hmac.Equal([]byte(parts[2]), []byte(expected)) {
		return "", false
	}
	var header tokenHeader
	if decodePart(parts[0], &header) != nil || header.Algorithm != "HS256" {
		return "", false
	}
	// A missing exp is decoded as 0, so it counts as expired.
	var claims tokenClaims
	if decodePart(parts[1], &claims) != nil || claims.ExpiresAt <= time.Now().Unix() {
		return "", false
	}
	return claims.Subject, true
}

func sign(message string, secret []byte) string {
	mac := hmac.New(sha256.New, secret)
	mac.Write([]byte(message))
	return base64.RawURLEncoding.EncodeToString(mac.Sum(nil))
}

func encodePart(value any) string {
	// Marshal can't fail for a struct of strings and integers.
	data, _ := json.Marshal(value)
	return base64.RawURLEncoding.EncodeToString(data)
}

func decodePart(part string, value any) error {
	data, err := base64.RawURLEncoding.DecodeString(part)
	if err != nil {
		return err
	}
	return json.Unmarshal(data, value)
}
