package store

import (
	"crypto/rand"
	"regexp"
	"slices"
	"strings"
)

var slugWordPattern = regexp.MustCompile(`[a-z0-9]+`)

// newSlug adds 60 random bits to the title's words, so a slug is never empty or "feed", and a
// collision is too unlikely to be worth a retry. The UNIQUE constraint would still catch one.
func newSlug(title string) string {
	suffix := strings.ToLower(rand.Text()[:12])
	return strings.Join(append(slugWords(title), suffix), "-")
}

func slugWords(title string) []string {
	return slugWordPattern.FindAllString(strings.ToLower(title), -1)
}

// hasSameWords lets a change of case or punctuation keep the slug, and so the links to the article.
func hasSameWords(title, other string) bool {
	return slices.Equal(slugWords(title), slugWords(other))
}
