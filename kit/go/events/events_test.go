package events

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

type namedTest struct {
	testing.TB
	name string
}

func (t namedTest) Name() string { return t.name }

// written returns what reporting the facts in a subtest appends to the file.
func written(t *testing.T, facts ...Facts) string {
	path := filepath.Join(t.TempDir(), "events")
	if err := os.WriteFile(path, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv(variable, path)
	for _, each := range facts {
		Report(namedTest{t, "tests::sums/subtest"}, each)
	}
	return read(t, path)
}

func read(t *testing.T, path string) string {
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

func TestTheSharedExamplesAreWrittenExactly(t *testing.T) {
	var expected string
	for line := range strings.Lines(read(t, "../../testing/test-events/examples.jsonl")) {
		if strings.HasPrefix(line, `{"event":"failure"`) {
			expected += line
		}
	}

	actual := written(t,
		Facts{Quote: "sum([1, 2])\nexpected: 3\nactual:   2\n", Input: "sum([1, 2])", Expected: "3", Actual: "2"},
		Facts{Quote: "timed out after 2.0 s of CPU time", Kind: CPULimit, EndsRun: true},
		Facts{Quote: "duplicate key `image`", Place: "compose.yaml:12"},
		Facts{Input: "a list of 3 numbers"},
	)
	if actual != expected {
		t.Errorf("expected:\n%s\nactual:\n%s", expected, actual)
	}
}

func TestAwkwardTextIsEscapedAndCut(t *testing.T) {
	const input = "\"\\\t\x1b é"
	line := written(t, Facts{Quote: strings.Repeat("€", maxQuote), Input: input})

	var decoded Facts
	if err := json.Unmarshal([]byte(line), &decoded); err != nil {
		t.Fatal(err)
	}
	if decoded.Input != input || decoded.Quote != strings.Repeat("€", maxQuote/3) {
		t.Errorf("decoded as %+v", decoded)
	}
}
