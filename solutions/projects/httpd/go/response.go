package main

import (
	"fmt"
	"io"
	"os"
)

var reasons = map[int]string{
	200: "OK",
	304: "Not Modified",
	400: "Bad Request",
	404: "Not Found",
	405: "Method Not Allowed",
	408: "Request Timeout",
	413: "Content Too Large",
	414: "URI Too Long",
	431: "Request Header Fields Too Large",
	505: "HTTP Version Not Supported",
}

// httpError rejects a request with an error status, and ends its connection.
type httpError int

func (e httpError) Error() string {
	return reasons[int(e)]
}

type header struct {
	name, value string
}

type response struct {
	status   int
	headers  []header
	body     []byte
	file     *os.File // if not nil, this is sent instead of body
	fileSize int64
	headOnly bool
}

func (r response) contentLength() int64 {
	if r.file != nil {
		return r.fileSize
	}
	return int64(len(r.body))
}

func writeResponse(conn *connection, resp response, keepAlive bool) error {
	out := fmt.Appendf(nil, "HTTP/1.1 %d %s\r\n", resp.status, reasons[resp.status])
	for _, h := range resp.headers {
		out = fmt.Appendf(out, "%s: %s\r\n", h.name, h.value)
	}
	if resp.status != 304 {
		out = fmt.Appendf(out, "Content-Length: %d\r\n", resp.contentLength())
	}
	if !keepAlive {
		out = append(out, "Connection: close\r\n"...)
	}
	out = append(out, "\r\n"...)
	if !resp.headOnly {
		out = append(out, resp.body...)
	}
	_, err := conn.Write(out)
	if err == nil && resp.file != nil && !resp.headOnly {
		// CopyN stops at the declared size if the file has grown. If it has shrunk, the
		// error closes the connection, which tells the client that bytes are missing.
		_, err = io.CopyN(conn, resp.file, resp.fileSize)
	}
	return err
}
