package main

import (
	"bytes"
	"io"
	"strconv"
	"strings"
)

// chunked is the length of a body whose size isn't known in advance.
const chunked = -1

func readBody(conn *connection, req *request, limit int64) ([]byte, error) {
	length, err := bodyLength(req)
	if err != nil {
		return nil, err
	}
	if length > limit {
		return nil, httpError(413)
	}
	if expect, _ := req.header("Expect"); lower(expect) == "100-continue" && req.version != "1.0" {
		if _, err := io.WriteString(conn, "HTTP/1.1 100 Continue\r\n\r\n"); err != nil {
			return nil, err
		}
	}
	// The buffer grows with the bytes that arrive, and not with the size that the client claims.
	var body bytes.Buffer
	if length == chunked {
		err = readChunks(conn, &body, limit)
	} else if length > 0 {
		_, err = io.CopyN(&body, conn.reader, length)
	}
	return body.Bytes(), err
}

func bodyLength(req *request) (int64, error) {
	// A repeated header's values are joined with commas, so they are invalid here.
	encoding, hasEncoding := req.header("Transfer-Encoding")
	length, hasLength := req.header("Content-Length")
	switch {
	case hasEncoding && lower(encoding) != "chunked":
		return 0, httpError(400)
	case hasEncoding && (hasLength || req.version == "1.0"):
		return 0, httpError(400)
	case hasEncoding:
		return chunked, nil
	case hasLength:
		return parseSize(length, 10)
	}
	return 0, nil
}

func readChunks(conn *connection, body *bytes.Buffer, limit int64) error {
	for {
		line, err := conn.readLine(maxHeadBytes, httpError(400))
		if err != nil {
			return err
		}
		digits, _, hasExtension := strings.Cut(line, ";")
		if hasExtension {
			// Spaces and tabs may precede an extension (RFC 9112, section 7.1.1).
			digits = strings.TrimRight(digits, " \t")
		}
		size, err := parseSize(digits, 16)
		if err != nil {
			return err
		}
		if size == 0 {
			_, err := readHeaders(conn, maxHeadBytes) // Discard the trailers.
			return err
		}
		// Adding the size to the total could overflow.
		if size > limit-int64(body.Len()) {
			return httpError(413)
		}
		if _, err := io.CopyN(body, conn.reader, size); err != nil {
			return err
		}
		if err := conn.readCRLF(); err != nil {
			return err
		}
	}
}

func parseSize(digits string, base int) (int64, error) {
	// Unlike ParseInt, ParseUint rejects a sign. 63 bits fit in an int64.
	size, err := strconv.ParseUint(digits, base, 63)
	if err != nil {
		return 0, httpError(400)
	}
	return int64(size), nil
}
