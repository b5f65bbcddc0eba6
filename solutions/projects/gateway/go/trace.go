package main

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"regexp"
	"strings"
)

var traceparent = regexp.MustCompile(`^00-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})$`)

type trace struct{ id, flags string }

// joinTrace returns the request's trace, or else a new one.
func joinTrace(header http.Header) trace {
	match := traceparent.FindStringSubmatch(strings.Join(header.Values("Traceparent"), ","))
	if match != nil && strings.Trim(match[1], "0") != "" && strings.Trim(match[2], "0") != "" {
		return trace{match[1], match[3]}
	}
	header.Del("Tracestate")
	return trace{fmt.Sprintf("%016x%016x", rand.Uint64(), rand.Uint64()), "01"}
}

func (t trace) newTraceparent() string {
	return fmt.Sprintf("00-%s-%016x-%s", t.id, rand.Uint64(), t.flags)
}
