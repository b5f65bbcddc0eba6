package origin_test

import (
	"errors"
	"fmt"
	"net/url"
	"testing"

	. "exercises/16_security/same_origin/go"
	"kit/check"
)

// everyPair compares each URL with itself, which must match, and with all the others.
func everyPair(t *testing.T, same bool, urls ...string) {
	t.Helper()
	for i, a := range urls {
		for j, b := range urls {
			expect(t, a, b, same || i == j)
		}
	}
}

func expect(t *testing.T, a, b string, same bool) {
	t.Helper()
	what := fmt.Sprintf("SameOrigin(%q, %q)", a, b)
	defer check.ReportPanic(t, what)
	first, errA := url.Parse(a)
	second, errB := url.Parse(b)
	check.NoError(t, "parsing the URLs", errors.Join(errA, errB))
	before := fmt.Sprint(first, second)
	check.Equal(t, what, SameOrigin(first, second), same)
	check.Equal(t, "the URLs after "+what, fmt.Sprint(first, second), before)
}

func TestOtherPartsOfTheURLDoNotMatter(t *testing.T) {
	everyPair(t, true, "https://a.example", "https://a.example/notes?page=2#top", "https://ann:x1@a.example/")
}

func TestTheSchemeHostnameAndPortMustAllMatch(t *testing.T) {
	everyPair(t, false, "https://a.example", "https://a.example:8443", "http://a.example",
		"http://a.example:443", "https://a.example:80", "http://a.example:8443", "https://a.example:0",
		"https://a.example.evil.test", "https://a.example@evil.test", "https://www.a.example",
		"https://aa.example", "https://a.example.", "https://a.example8:443",
		"https://[2001:db8::1]", "https://[2001:db8::2]", "https://[2001:db8::1:443]")
}

func TestHostnamesAreCaseInsensitive(t *testing.T) {
	everyPair(t, true, "https://a.example", "https://A.example", "HTTPS://a.EXAMPLE")
}

func TestTheDefaultPortDependsOnTheScheme(t *testing.T) {
	everyPair(t, true, "https://a.example", "https://a.example:443", "https://a.example:")
	everyPair(t, true, "http://a.example", "http://a.example:80")
	everyPair(t, true, "https://[2001:db8::1]", "https://[2001:db8::1]:443")
	expect(t, "https://a.example/notes", "https://A.example:443/login", true)
}

func TestOtherURLsMatchNothing(t *testing.T) {
	for _, other := range []string{"file:///notes.html", "ftp://a.example", "wss://a.example:443",
		"httpx://a.example:80", "data:,hello", "//a.example", "/notes", "", "https:a.example", "https://:443"} {
		expect(t, other, other, false)
		expect(t, other, "https://a.example", false)
		expect(t, "https://a.example", other, false)
	}
}
