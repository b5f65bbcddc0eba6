package origin

import (
	"cmp"
	"net/url"
	"strings"
)

var defaultPorts = map[string]string{"http": "80", "https": "443"}

// SameOrigin reports whether a and b have the same origin. It modifies neither.
func SameOrigin(a, b *url.URL) bool {
	if defaultPorts[a.Scheme] == "" || a.Hostname() == "" {
		return false
	}
	return a.Scheme == b.Scheme && strings.EqualFold(a.Hostname(), b.Hostname()) && port(a) == port(b)
}

func port(u *url.URL) string {
	return cmp.Or(u.Port(), defaultPorts[u.Scheme])
}
