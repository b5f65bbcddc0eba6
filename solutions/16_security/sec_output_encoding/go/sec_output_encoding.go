package pages

import (
	"html/template"
	"io"
	"strings"
)

var profileTemplate = template.Must(template.New("profile").Parse(
	`<h1>{{.Name}}</h1>` +
		`<a href="{{.Website}}" title="{{.Name}}">Website</a>` +
		`<script type="application/json">{{.Settings}}</script>`))

var searchTemplate = template.Must(template.New("search").Parse(
	`<h1>Results for {{.Query}}</h1>` +
		`<input name="q" value="{{.Query}}">` +
		`<a href="/search?q={{.Query}}&amp;page={{.Next}}">Next</a>`))

// link returns the website if its scheme is on the allowlist.
func link(website string) string {
	for _, prefix := range []string{"http://", "https://", "mailto:"} {
		if len(website) >= len(prefix) && strings.EqualFold(website[:len(prefix)], prefix) {
			return website
		}
	}
	return "#"
}

// ProfilePage writes a customer's profile. The settings are never nil.
func ProfilePage(w io.Writer, name, website string, settings map[string]string) error {
	return profileTemplate.Execute(w, map[string]any{
		"Name":     name,
		"Website":  link(website),
		"Settings": settings,
	})
}

// SearchPage writes the top of a page of search results.
func SearchPage(w io.Writer, query string, page int) error {
	return searchTemplate.Execute(w, map[string]any{"Query": query, "Next": page + 1})
}
