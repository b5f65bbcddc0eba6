package notes_test

import (
	"fmt"
	"testing"

	. "exercises/10_api_design/etag_guard/go"
	"kit/check"
)

func expect(t *testing.T, note *Note, ifMatch, text string, status int) {
	t.Helper()
	what := fmt.Sprintf("Put(%#q, %q) on the note %s", ifMatch, text, check.Show(note))
	defer check.ReportPanic(t, what)
	expected := []any{note.Text, note.Version}
	if status == 204 {
		expected = []any{text, note.Version + 1}
	}
	check.Equal(t, "the status from "+what, note.Put(ifMatch, text), status)
	check.Equal(t, "the text and version after "+what, []any{note.Text, note.Version}, expected)
}

func TestEveryWriteCreatesTheNextVersion(t *testing.T) {
	for _, version := range []int64{1, 0, 9, 1 << 40} {
		for _, text := range []string{"milk", "tea", "", " Café\n"} {
			expect(t, &Note{Text: "tea", Version: version}, fmt.Sprintf(`"v%d"`, version), text, 204)
		}
	}
}

func TestAStaleWriteIsRejected(t *testing.T) {
	note := &Note{Version: 1}
	expect(t, note, `"v1"`, "milk", 204)
	expect(t, note, `"v1"`, "eggs", 412)
	expect(t, note, `"v1"`, "milk", 412)
	expect(t, note, `"v2"`, "milk eggs", 204)
}

func TestTheHeaderIsRequired(t *testing.T) {
	expect(t, &Note{Text: "tea", Version: 1}, "", "milk", 428)
	expect(t, &Note{}, "", "", 428)
}

func TestOnlyAnExactCopyMatches(t *testing.T) {
	for _, etag := range []string{`"v2"`, `"v11"`, `v1`, `"v1`, `"V1"`, `"v01"`, `W/"v1"`, `"v1"x`, `""`} {
		expect(t, &Note{Text: "tea", Version: 1}, etag, "milk", 412)
	}
}
