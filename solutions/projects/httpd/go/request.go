package main

import (
	"regexp"
	"slices"
	"strings"
)

const maxHeadBytes = 8192

const token = "[-!#$%&'*+.^_`|~0-9A-Za-z]+"

var requestLine = regexp.MustCompile(`^(` + token + `) (/[^\x00-\x20\x7f]*) HTTP/([0-9]\.[0-9])$`)
var headerName = regexp.MustCompile(`^` + token + `$`)

type request struct {
	method  string
	path    string // without the query string, and still percent-encoded
	version string
	headers map[string][]string // by lowercase name, with the values in order of arrival
	body    []byte
}

func (r *request) header(name string) (string, bool) {
	values, found := r.headers[lower(name)]
	return strings.Join(values, ", "), found
}

// headerList returns the items of a header whose value is a comma-separated list.
func (r *request) headerList(name string) []string {
	value, _ := r.header(name)
	items := strings.Split(value, ",")
	for i, item := range items {
		items[i] = strings.Trim(item, " \t")
	}
	return items
}

func (r *request) keepAlive() bool {
	isClose := func(option string) bool { return lower(option) == "close" }
	return r.version != "1.0" && !slices.ContainsFunc(r.headerList("Connection"), isClose)
}

// waitForRequest waits for a request's first byte, and skips one empty line before it.
func waitForRequest(conn *connection) error {
	next, err := conn.reader.Peek(1)
	if err != nil || next[0] != '\r' {
		return err
	}
	if next, err = conn.reader.Peek(2); err != nil || next[1] != '\n' {
		return err
	}
	conn.reader.Discard(2)
	_, err = conn.reader.Peek(1)
	return err
}

// readRequest returns an httpError if the request is invalid (RFC 9112).
func readRequest(conn *connection, maxBodyBytes int64) (*request, error) {
	line, err := conn.readLine(maxHeadBytes, httpError(414))
	if err != nil {
		return nil, err
	}
	req, err := parseRequestLine(line)
	if err != nil {
		return nil, err
	}
	if req.headers, err = readHeaders(conn, maxHeadBytes-len(line)-2); err != nil {
		return nil, err
	}
	if hosts := len(req.headers["host"]); hosts > 1 || (hosts == 0 && req.version != "1.0") {
		return nil, httpError(400)
	}
	if req.body, err = readBody(conn, req, maxBodyBytes); err != nil {
		return nil, err
	}
	return req, nil
}

func parseRequestLine(line string) (*request, error) {
	match := requestLine.FindStringSubmatch(line)
	if match == nil {
		return nil, httpError(400)
	}
	method, target, version := match[1], match[2], match[3]
	if !strings.HasPrefix(version, "1.") {
		return nil, httpError(505)
	}
	path, _, _ := strings.Cut(target, "?")
	return &request{method: method, path: path, version: version}, nil
}

// readHeaders reads headers or trailers, and the empty line after them.
func readHeaders(conn *connection, limit int) (map[string][]string, error) {
	headers := map[string][]string{}
	for {
		line, err := conn.readLine(limit, httpError(431))
		if err != nil || line == "" {
			return headers, err
		}
		limit -= len(line) + 2
		name, value, found := strings.Cut(line, ":")
		if !found || !headerName.MatchString(name) {
			return nil, httpError(400)
		}
		name = lower(name)
		headers[name] = append(headers[name], strings.Trim(value, " \t"))
	}
}

// lower converts only ASCII letters. strings.ToLower and strings.EqualFold follow Unicode,
// so they would take the Kelvin sign for the k in "chunked".
func lower(text string) string {
	result := []byte(text)
	for i, b := range result {
		if 'A' <= b && b <= 'Z' {
			result[i] += 'a' - 'A'
		}
	}
	return string(result)
}
