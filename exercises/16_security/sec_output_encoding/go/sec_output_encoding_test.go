package pages_test

import (
	"encoding/json"
	"fmt"
	"html"
	"io"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "exercises/16_security/sec_output_encoding/go"
	"kit/check"
)

const attributeSyntax = `([^\s/>][^\s/>=]*)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s>]*)))?`

var (
	attribute = regexp.MustCompile(attributeSyntax)
	tag       = regexp.MustCompile(`<([a-zA-Z/!?][^\s/>]*)((?:[\s/]|` + attributeSyntax + `)*)>`)
	scriptEnd = regexp.MustCompile(`(?i)</script[\s/>]|$`)
	encoded   = regexp.MustCompile(`%[0-9a-fA-F]{2}`)

	values = []string{"Ann", "<img src=x onerror=alert(1)>", "O'Neil <3", "<script>alert(1)</script>",
		`" onfocus="alert(1)`, "' onfocus='alert(1)", "</ScRiPt ><b>", "<!--", "&lt;b&gt; &amp; &#39;", "",
		"a&page=9#top", "1+1=2; 100% %41 %s", " Zoë\t😀\n", "`\\u003c\\\a\u2028", "{{.}}", strings.Repeat("<é", 600)}
)

func TestANameIsOnlyText(t *testing.T) {
	for _, name := range values {
		d := profile(t, name, "", map[string]string{})
		d.expect(t, "h1", name)
		d.expect(t, "a title", name)
	}
}

func TestAnAllowedWebsiteIsLinked(t *testing.T) {
	for _, website := range []string{"http://a.example", "HTTPS://a.example/A%2Fb?x=1&lt=2+3#top",
		"MailTo:ann@a.example", "https://a.example/javascript:"} {
		profile(t, "Ann", website, map[string]string{}).expect(t, "a href", website)
	}
	decode := func(s string) string { s, _ = url.PathUnescape(s); return s }
	for _, value := range values {
		website := "https://a.example/" + value
		d := profile(t, "Ann", website, map[string]string{})
		check.Equal(t, "the percent-decoded link of "+d.what,
			encoded.ReplaceAllStringFunc(d.parts["a href"], decode), encoded.ReplaceAllStringFunc(website, decode))
	}
}

func TestAnyOtherWebsiteIsNotLinked(t *testing.T) {
	for _, website := range []string{"javascript:alert(1)", "JavaScript:alert(1)", " javascript:alert(1)",
		"java\tscript:alert(1)", "javascript:1//\nhttps://a.example", "data:text/html,x", "ftp://a.example",
		"//a.example", "/logout", "", "http", "http:a.example", "httpx://a.example", " https://a.example",
		"mailto", "httpſ://a.example"} {
		profile(t, "Ann", website, map[string]string{}).expect(t, "a href", "#")
	}
}

func TestTheSettingsAreJSONThatCannotEndTheScript(t *testing.T) {
	all := []map[string]string{{}, {"theme": "dark", "font": "serif"}}
	for _, value := range values {
		all = append(all, map[string]string{"theme": value}, map[string]string{value: "on"})
	}
	for _, settings := range all {
		d := profile(t, "Ann", "", settings)
		d.expect(t, "script type", "application/json")
		var parsed map[string]string
		if text := d.parts["script"]; json.Unmarshal([]byte(text), &parsed) != nil || strings.Contains(text, "<") {
			check.Fail(t, "the script element of "+d.what, "a JSON object without <", fmt.Sprintf("%.200s", text))
		}
		check.Equal(t, "the parsed settings of "+d.what, parsed, settings)
	}
}

func TestAQueryIsOnlyText(t *testing.T) {
	for _, query := range values {
		d := search(t, query, 1)
		d.expect(t, "h1", "Results for "+query)
		d.expect(t, "input name", "q")
		d.expect(t, "input value", query)
	}
}

func TestTheNextLinkKeepsTheQuery(t *testing.T) {
	for page, query := range values {
		d := search(t, query, page+1)
		link, err := url.Parse(d.parts["a href"])
		check.NoError(t, "parsing the link of "+d.what, err)
		check.Equal(t, "the path and parameters in the link of "+d.what,
			[]any{link.Path, link.Query()}, []any{"/search", url.Values{"q": {query}, "page": {fmt.Sprint(page + 2)}}})
	}
}

// A shortWriter fails once it has run out of room.
type shortWriter struct{ room int }

func (w *shortWriter) Write(p []byte) (int, error) {
	if w.room -= len(p); w.room < 0 {
		return 0, io.ErrClosedPipe
	}
	return len(p), nil
}

func TestAFailedWriteIsReported(t *testing.T) {
	for _, room := range []int{0, 40, 80} {
		what := fmt.Sprintf(" with a writer that fails after %d bytes", room)
		err := ProfilePage(&shortWriter{room}, "Ann", "", map[string]string{})
		check.ErrorIs(t, "ProfilePage"+what, err, io.ErrClosedPipe)
		check.ErrorIs(t, "SearchPage"+what, SearchPage(&shortWriter{room}, "tea", 1), io.ErrClosedPipe)
	}
}

// A document has the decoded text of each element, under "h1", and its attributes, under "a href".
type document struct {
	what  string
	parts map[string]string
}

// render tokenizes a page, and checks that it has the expected tags and attribute names.
func render(t *testing.T, what, expected string, write func(io.Writer) error) document {
	defer check.ReportPanic(t, what)
	var page strings.Builder
	check.NoError(t, what, write(&page))
	rest, outline, current := page.String(), "", ""
	d := document{what, map[string]string{}}
	for at := tag.FindStringSubmatchIndex(rest); at != nil; at = tag.FindStringSubmatchIndex(rest) {
		d.parts[current] += html.UnescapeString(rest[:at[0]])
		current = strings.ToLower(rest[at[2]:at[3]])
		var names []string
		for _, match := range attribute.FindAllStringSubmatch(rest[at[4]:at[5]], -1) {
			names = append(names, " "+match[1])
			d.parts[current+" "+match[1]] = html.UnescapeString(match[2] + match[3] + match[4])
		}
		slices.Sort(names)
		outline += "<" + current + strings.Join(names, "") + ">"
		if rest = rest[at[1]:]; current == "script" {
			end := scriptEnd.FindStringIndex(rest)[0]
			d.parts[current], rest = rest[:end], rest[end:]
		}
	}
	check.Equal(t, "the tags and attributes (rule 1) of "+what, outline, expected)
	return d
}

func (d document) expect(t *testing.T, part, expected string) {
	check.Equal(t, "the decoded <"+part+"> of "+d.what, d.parts[part], expected)
}

func profile(t *testing.T, name, website string, settings map[string]string) document {
	what := fmt.Sprintf("ProfilePage(%s, %s, %s)", check.Show(name), check.Show(website), check.Show(settings))
	return render(t, what, "<h1></h1><a href title></a><script type></script>",
		func(w io.Writer) error { return ProfilePage(w, name, website, maps.Clone(settings)) })
}

func search(t *testing.T, query string, page int) document {
	what := fmt.Sprintf("SearchPage(%s, %d)", check.Show(query), page)
	return render(t, what, "<h1></h1><input name value><a href></a>",
		func(w io.Writer) error { return SearchPage(w, query, page) })
}
