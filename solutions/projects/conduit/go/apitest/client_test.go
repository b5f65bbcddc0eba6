// Package apitest tests a running service, whose address is in BASE_URL.
package apitest

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"testing"
	"time"
)

const password = "correct horse"

var httpClient = &http.Client{Timeout: 30 * time.Second}

type object = map[string]any

type article struct {
	Slug, Title, Body string
	FavoritesCount    int
}

// response has the fields that the tests read, from all endpoints.
type response struct {
	User          struct{ Token, Bio, Image string }
	Profile       object // a struct would hide unexpected fields
	Article       article
	Articles      []article
	ArticlesCount int
}

// client sends requests as one user.
type client struct {
	t                      *testing.T
	username, email, token string
}

// guest returns a client without an account. No other test or run uses its name.
func guest(t *testing.T) *client {
	name := "user" + rand.Text()
	return &client{t: t, username: name, email: name + "@example.com"}
}

func register(t *testing.T) *client {
	t.Helper()
	c := guest(t)
	c.token = c.send("POST", "/users", c.registration(password), 201).User.Token
	return c
}

func (c *client) registration(password string) object {
	return object{"user": object{"username": c.username, "email": c.email, "password": password}}
}

// publish creates an article and returns its path.
func (c *client) publish(title string) string {
	c.t.Helper()
	fields := object{"title": title, "description": "A summary", "body": "The text"}
	return "/articles/" + c.send("POST", "/articles", object{"article": fields}, 201).Article.Slug
}

// send checks the response's status, and returns its body.
func (c *client) send(method, path string, body object, wantStatus int) response {
	c.t.Helper()
	base := os.Getenv("BASE_URL")
	if base == "" {
		c.t.Fatal("set BASE_URL to the service's address")
	}
	var encoded bytes.Buffer
	if body != nil {
		c.must(json.NewEncoder(&encoded).Encode(body))
	}
	req, err := http.NewRequest(method, base+"/api"+path, &encoded)
	c.must(err)
	req.Header.Set("Content-Type", "application/json")
	if c.token != "" {
		req.Header.Set("Authorization", "Token "+c.token)
	}

	resp, err := httpClient.Do(req)
	c.must(err)
	defer resp.Body.Close()
	data, err := io.ReadAll(resp.Body)
	c.must(err)
	if resp.StatusCode != wantStatus {
		c.t.Fatalf("%s %s: status %d, want %d: %s", method, path, resp.StatusCode, wantStatus, data)
	}
	var decoded response
	if len(data) > 0 {
		c.must(json.Unmarshal(data, &decoded))
	}
	return decoded
}

func (c *client) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}
