package jwt_test

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"embed"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"go/scanner"
	"go/token"
	"maps"
	"math"
	"strings"
	"testing"

	. "exercises/10_api_design/jwt_hs256/go"
	"kit/check"
)

const header, ann = `{"alg":"HS256"}`, `{"sub":"ann"}`

var (
	key = []byte("a secret of at least thirty-two bytes")
	b64 = base64.RawURLEncoding

	notObjects = []string{
		"", "null", " null ", "[]", "1", `"HS256"`, "{", "[" + header + "]", header + "x", header + "}",
		header + "]", header + header, `{"alg":"HS256",}`, "{\"alg\":\"HS256\",\"x\":\"\xff\"}",
	}
)

func TestSignEncodesThreeParts(t *testing.T) {
	for _, key := range [][]byte{key, bytes.Repeat([]byte(" \xff\x00\n"), 40)} {
		for _, claims := range []Claims{{"sub": "ann"}, {"é": "???~~~\"\x00", "roles": []any{true, nil}}, {}, nil} {
			what := "Sign(" + check.Show(claims) + ")"
			token, err := Sign(maps.Clone(claims), key)
			check.NoError(t, what, err)
			parts := strings.Split(token, ".")
			check.Equal(t, "the number of parts from "+what, len(parts), 3)
			var objects [2]Claims
			for i := range objects {
				data, err := b64.DecodeString(parts[i])
				check.NoError(t, "decoding a part from "+what, err)
				if json.Unmarshal(data, &objects[i]) != nil || objects[i] == nil {
					check.Fail(t, fmt.Sprintf("part %d from %s", i+1, what), "a JSON object", check.Show(data))
				}
			}
			check.Equal(t, `the "alg" from `+what, objects[0]["alg"], "HS256")
			check.Equal(t, "the claims from "+what, objects[1], claims)
			check.Equal(t, what, token, seal(parts[0]+"."+parts[1], key))
		}
	}
	if _, err := Sign(Claims{"x": math.NaN()}, key); err == nil {
		check.Fail(t, "Sign with a claim of NaN", "an error", "nil")
	}
}

func TestVerifyReturnsTheClaims(t *testing.T) {
	for _, h := range []string{header, header, ` {"typ":7, "alg" : "HS\u003256", "ALG":"none"}` + "\n"} {
		accepts(t, "a token with the header "+h, seal(join(h, ann), key), key, Claims{"sub": "ann"})
	}
	accepts(t, "a token with no claims", seal(join(header, " {}\n"), key), key, Claims{})
	long, name := bytes.Repeat([]byte(" \xff\x00\n"), 40), strings.Repeat("é\ufffd???~~~", 1000)
	accepts(t, "a long token with a long key", seal(join(header, `{"a":"`+name+`"}`), long), long,
		Claims{"a": name})
}

func TestNumbersStayExact(t *testing.T) {
	token, _ := Sign(Claims{"id": int64(1<<53 + 1), "in": []any{0.5}}, key)
	claims, err := Verify(token, key)
	check.NoError(t, "Verify of a token from Sign", err)
	check.Equal(t, "the type of a numeric claim", fmt.Sprintf("%T", claims["id"]), "json.Number")
	check.Equal(t, "the claims", claims,
		Claims{"id": json.Number("9007199254740993"), "in": []any{json.Number("0.5")}})
	accepts(t, `{"n":1e999}`, seal(join(header, `{"n":1e999}`), key), key, Claims{"n": json.Number("1e999")})
}

func TestAcceptsTheExampleFromTheRFC(t *testing.T) {
	key, _ := b64.DecodeString("AyM1SysPpbyDfgZld3umj1qzKObwVMkoqQ-EstJQLr_T-1qS0gZH75" +
		"aKtMN3Yj0iPS4hcgUuTwjAzZr1Z9CAow")
	token := join("{\"typ\":\"JWT\",\r\n \"alg\":\"HS256\"}",
		"{\"iss\":\"joe\",\r\n \"exp\":1300819380,\r\n \"http://example.com/is_root\":true}") +
		".dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk"
	accepts(t, "the token in RFC 7515", token, key,
		Claims{"iss": "joe", "exp": json.Number("1300819380"), "http://example.com/is_root": true})
}

func TestRequiresThreeBase64urlParts(t *testing.T) {
	for _, h := range []string{header, `{"alg":"none"}`} {
		good := seal(join(h, ann), key)
		tokens := []string{"", ".", "..", join(h, ann), good + ".", "." + good, good + ".e30", " " + good}
		for i := range 3 {
			for _, suffix := range []string{"=", "==", "\n", " ", "+", "é"} {
				parts := strings.Split(good, ".")
				parts[i] += suffix
				tokens = append(tokens, strings.Join(parts, "."))
			}
		}
		for _, token := range tokens {
			rejects(t, check.Show(token), token, ErrMalformed)
		}
	}
}

func TestTheHeaderMustBeAnObject(t *testing.T) {
	for _, h := range notObjects {
		rejects(t, "a token with the header "+check.Show(h), seal(join(h, ann), key), ErrMalformed)
		rejects(t, "an unsigned token with the header "+check.Show(h), join(h, ann)+".", ErrMalformed)
	}
}

func TestAcceptsOnlyHS256(t *testing.T) {
	headers := []string{`{}`, `{"ALG":"HS256"}`, `{"alg":"none","Alg":"HS256"}`, `{"x":` + header + `}`}
	for _, alg := range []string{
		`"none"`, `"hs256"`, `"HS512"`, `"RS256"`, `"HS256 "`, `""`, `null`, `1`, `["HS256"]`,
	} {
		headers = append(headers, `{"alg":`+alg+`}`)
	}
	for _, h := range headers {
		rejects(t, "a token with the header "+h, seal(join(h, ann), key), ErrAlgorithm)
		rejects(t, "an unsigned, empty token with the header "+h, join(h, "")+".", ErrAlgorithm)
	}
}

func TestRejectsAWrongSignature(t *testing.T) {
	signed, other := join(header, ann), bytes.ToUpper(key)
	accepts(t, "a valid token", seal(signed, other), other, Claims{"sub": "ann"})
	rejects(t, "a token that was signed with another key", seal(signed, other), ErrSignature)
	for _, size := range []int{0, 1, 16, 31, 33} {
		token := signed + "." + b64.EncodeToString(append(mac(signed, key), 0)[:size])
		rejects(t, fmt.Sprintf("a token whose signature has %d bytes", size), token, ErrSignature)
	}
}

func TestClaimsAreParsedAfterTheSignatureIsChecked(t *testing.T) {
	for _, claims := range notObjects {
		what := " token with the claims " + check.Show(claims)
		rejects(t, "a forged"+what, seal(join(header, claims), bytes.ToUpper(key)), ErrSignature)
		rejects(t, "an authentic"+what, seal(join(header, claims), key), ErrMalformed)
	}
}

func TestRejectsAChangeAtAnyPosition(t *testing.T) {
	good := seal(join(header, ann), key)
	for i := range len(good) {
		for bit := range 8 {
			token := []byte(good)
			token[i] ^= 1 << bit
			if _, err := Verify(string(token), key); err == nil {
				what := fmt.Sprintf("Verify after changing byte %d of %s from %q to %q", i, good, good[i], token[i])
				check.Fail(t, what, "an error", "nil")
			}
		}
	}
}

//go:embed *.go
var sources embed.FS

func TestComparesSignaturesInConstantTime(t *testing.T) {
	accepts(t, "a valid token", seal(join(header, ann), key), key, Claims{"sub": "ann"})
	files, _ := sources.ReadDir(".")
	for _, file := range files {
		source, _ := sources.ReadFile(file.Name())
		var s scanner.Scanner
		s.Init(token.NewFileSet().AddFile("", -1, len(source)), source, nil, 0)
		previous := ""
		for _, kind, name := s.Scan(); kind != token.EOF; _, kind, name = s.Scan() {
			if kind != token.IDENT {
				continue
			}
			if name == "ConstantTimeCompare" || strings.HasSuffix(previous, "hmac") && name == "Equal" {
				return
			}
			previous = name
		}
	}
	check.Fail(t, "your source code", "it uses hmac.Equal or subtle.ConstantTimeCompare", "it uses neither")
}

func mac(signed string, key []byte) []byte {
	h := hmac.New(sha256.New, key)
	h.Write([]byte(signed))
	return h.Sum(nil)
}

func join(header, claims string) string {
	return b64.EncodeToString([]byte(header)) + "." + b64.EncodeToString([]byte(claims))
}

func seal(signed string, key []byte) string {
	return signed + "." + b64.EncodeToString(mac(signed, key))
}

func accepts(t *testing.T, what, token string, key []byte, expected Claims) {
	t.Helper()
	defer check.ReportPanic(t, "Verify of "+what)
	claims, err := Verify(token, key)
	check.NoError(t, "Verify of "+what, err)
	check.Equal(t, "Verify of "+what, claims, expected)
	clear(claims)
}

func rejects(t *testing.T, what, token string, expected error) {
	t.Helper()
	defer check.ReportPanic(t, "Verify of "+what)
	claims, err := Verify(token, key)
	check.ErrorIs(t, "Verify of "+what, err, expected)
	if claims != nil {
		check.Fail(t, "the claims from Verify of "+what, "nil", fmt.Sprintf("%#v", claims))
	}
}
