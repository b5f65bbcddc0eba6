package main

import (
	"crypto/rand"
	"regexp"
	"strings"
)

var slugWordPattern = regexp.MustCompile(`[a-z0-9]+`)

// newSlug adds 60 random bits to the title's words, so a slug is never empty or "feed", and a
// collision is too unlikely to be worth a retry. The UNIQUE constraint would still catch one.
func newSlug(title string) string {
	words := slugWordPattern.FindAllString(strings.ToLower(title), -1)
	suffix := strings.ToLower(rand.Text()[:12])
	return strings.Join(append(words, suffix), "-")
}
