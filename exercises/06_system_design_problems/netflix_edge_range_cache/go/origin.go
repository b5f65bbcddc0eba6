package edge

import (
	"context"
	"errors"
	"strconv"
	"strings"
)

// A Request has the empty string for a missing header.
type Request struct {
	Path    string
	Range   string
	IfRange string
}

type Response struct {
	Status       int
	ETag         string
	ContentRange string
	Body         []byte // It belongs to the caller, who may modify it.
}

// An Origin is safe for concurrent use. Every file has at least one byte, and two different files can have
// the same ETag.
type Origin interface {
	// Head returns the file's current ETag and length.
	Head(ctx context.Context, path string) (etag string, length int, err error)
	// Fetch returns the file's current ETag and a new slice of length bytes, or fewer if the file ends first.
	Fetch(ctx context.Context, path string, start, length int) (etag string, data []byte, err error)
}

// ParseRange applies a Range header to a file of this length. It returns the offsets of the first and the
// last byte to send, both inclusive and within the file, and one of these statuses:
//
//   - 200 with the whole file, if the header is missing or isn't a single valid byte range.
//   - 206 with the part that the header selects.
//   - 416 if the range contains none of the file's bytes.
func ParseRange(header string, length int) (first, last, status int) {
	offset := func(digits string) (uint64, bool) {
		n, err := strconv.ParseUint(digits, 10, 64)
		return n, !errors.Is(err, strconv.ErrSyntax)
	}
	spec, isBytes := strings.CutPrefix(strings.ToLower(header), "bytes=")
	before, after, hasDash := strings.Cut(spec, "-")
	from, hasFrom := offset(before)
	to, hasTo := offset(after)
	size := uint64(length)
	switch {
	case !isBytes || !hasDash:
		return 0, length - 1, 200
	case before == "" && hasTo: // A suffix of that many bytes.
		from, to = size-min(to, size), size
	case hasFrom && after == "":
		to = size
	case !hasFrom || !hasTo || from > to:
		return 0, length - 1, 200
	}
	if from >= size {
		return 0, 0, 416
	}
	return int(from), int(min(to, size-1)), 206
}
