// # Fix stored and reflected XSS with output encoding
//
// A support agent opened a customer's profile, and a script ran in the agent's browser. This is
// cross-site scripting (XSS). The first fix, `clean`, stopped only that one payload. Implement the
// right encoding wherever these two pages use untrusted data, and keep their elements and
// attributes.
//
// 1. No value can add, remove or rename an element or an attribute.
// 2. The browser decodes each name and query to exactly the original string, even if it is empty or
//    already looks encoded.
// 3. If the website starts with `http://`, `https://` or `mailto:`, ignoring ASCII case, the link
//    leads to that URL. You may percent-encode characters such as quotes and spaces.
// 4. For any other website, including a relative URL, the link leads to `#`.
// 5. The script element holds JSON that parses to the settings. The browser doesn't decode
//    character references such as `&lt;` there.
// 6. That JSON contains no `<`, because `</script` would end the element even inside a string.
// 7. The "Next" link has exactly two parameters: the original query as `q`, and the next `page`.
// 8. If a write fails, return its error.
//
// Example: the name `O'Neil <3` can be written as `O&#39;Neil &lt;3`. The website
// `javascript:alert(1)` must not become a link, however it is encoded.
//
// How it's tested: a small HTML tokenizer reads your pages, with both attack payloads and
// legitimate text in every field. Values are valid UTF-8 without NUL or carriage return characters.

package pages

import (
	"fmt"
	"html/template"
	"io"
	"strings"
)

var profileTemplate = template.Must(template.New("profile").Parse(
	`<h1>{{.Name}}</h1>` +
		`<a href="{{.Website}}" title="{{.Name}}">Website</a>` +
		`<script type="application/json">{{.Settings}}</script>`))

var clean = strings.NewReplacer("<script>", "", "</script>", "").Replace

// ProfilePage writes a customer's profile. The settings are never nil.
func ProfilePage(w io.Writer, name, website string, settings map[string]string) error {
	// TODO step 1: fix the stored XSS in the name, the website and the settings
	if strings.HasPrefix(website, "javascript:") {
		website = "#"
	}
	var pairs []string
	for key, value := range settings {
		pairs = append(pairs, fmt.Sprintf("%q: %q", key, value))
	}
	return profileTemplate.Execute(w, map[string]any{
		"Name":     template.HTML(clean(name)),
		"Website":  template.URL(website),
		"Settings": template.JS("{" + strings.Join(pairs, ", ") + "}"),
	})
}

// SearchPage writes the top of a page of search results.
func SearchPage(w io.Writer, query string, page int) error {
	// TODO step 2: fix the reflected XSS and the link
	_, err := fmt.Fprintf(w, `<h1>Results for %[1]s</h1>`+
		`<input name=q value=%[1]s>`+
		`<a href="/search?q=%[1]s&amp;page=%[2]d">Next</a>`, clean(query), page+1)
	return err
}
