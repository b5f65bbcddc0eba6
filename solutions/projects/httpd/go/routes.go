package main

import (
	"slices"
	"strings"
)

// route chooses the response to a request.
func route(req *request, documentRoot string) response {
	switch {
	case strings.HasPrefix(req.path, "/echo/"):
		return handle(req, echoPath, "GET", "HEAD")
	case req.path == "/echo":
		return handle(req, echoBody, "POST")
	case strings.HasPrefix(req.path, "/headers/"):
		return handle(req, echoHeader, "GET", "HEAD")
	case documentRoot != "":
		return serveFile(req, documentRoot)
	case req.path == "/":
		return handle(req, hello, "GET", "HEAD")
	}
	return response{status: 404}
}

// handle calls the handler if the request has one of the allowed methods.
func handle(req *request, handler func(*request) response, allowed ...string) response {
	if !slices.Contains(allowed, req.method) {
		return response{status: 405, headers: []header{{"Allow", strings.Join(allowed, ", ")}}}
	}
	return handler(req)
}

func hello(*request) response {
	return text("Hello, world!\n")
}

func echoPath(req *request) response {
	decoded, ok := percentDecode(strings.TrimPrefix(req.path, "/echo/"))
	if !ok {
		return response{status: 400}
	}
	return text(decoded)
}

func echoBody(req *request) response {
	contentType, found := req.header("Content-Type")
	if !found {
		contentType = "application/octet-stream"
	}
	return response{status: 200, headers: []header{{"Content-Type", contentType}}, body: req.body}
}

func echoHeader(req *request) response {
	value, found := req.header(strings.TrimPrefix(req.path, "/headers/"))
	if !found {
		return response{status: 404}
	}
	return text(value)
}

func text(body string) response {
	headers := []header{{"Content-Type", "text/plain; charset=utf-8"}}
	return response{status: 200, headers: headers, body: []byte(body)}
}
