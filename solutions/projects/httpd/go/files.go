package main

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

var contentTypes = map[string]string{
	".html": "text/html",
	".css":  "text/css",
	".js":   "text/javascript",
	".txt":  "text/plain",
	".json": "application/json",
	".svg":  "image/svg+xml",
	".png":  "image/png",
	".jpg":  "image/jpeg",
}

// serveFile responds with a file under the document root.
func serveFile(req *request, root string) response {
	name, ok := percentDecode(req.path)
	if !ok {
		return response{status: 400}
	}
	if strings.HasSuffix(name, "/") {
		name += "index.html"
	}
	path, ok := findFile(root, name)
	if !ok {
		return response{status: 404}
	}
	contentType := cmp.Or(contentTypes[lower(filepath.Ext(name))], "application/octet-stream")
	handler := func(req *request) response { return openFile(req, path, contentType) }
	return handle(req, handler, "GET", "HEAD")
}

// findFile returns the canonical path of a regular file, if it is inside the root.
func findFile(root, name string) (string, bool) {
	// Even a path that comes back into the root would reveal the root's name.
	if slices.Contains(strings.Split(name, "/"), "..") {
		return "", false
	}
	path, err := filepath.EvalSymlinks(filepath.Join(root, name))
	if err != nil {
		return "", false
	}
	if relative, err := filepath.Rel(root, path); err != nil || !filepath.IsLocal(relative) {
		return "", false
	}
	info, err := os.Stat(path)
	return path, err == nil && info.Mode().IsRegular()
}

func openFile(req *request, path, contentType string) response {
	file, err := os.Open(path)
	if err != nil {
		return response{status: 404}
	}
	// Ask about the open file, because another one may have replaced it by now.
	info, err := file.Stat()
	if err != nil {
		file.Close()
		return response{status: 404}
	}
	etag := fmt.Sprintf(`"%x-%x"`, info.ModTime().UnixNano(), info.Size())
	if isCached(req, etag) {
		file.Close()
		return response{status: 304, headers: []header{{"ETag", etag}}}
	}
	headers := []header{{"Content-Type", contentType}, {"ETag", etag}}
	return response{status: 200, headers: headers, file: file, fileSize: info.Size()}
}

func isCached(req *request, etag string) bool {
	tags := req.headerList("If-None-Match")
	return slices.Equal(tags, []string{"*"}) || slices.Contains(tags, etag) || slices.Contains(tags, "W/"+etag)
}
