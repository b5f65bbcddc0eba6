package layers_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	. "exercises/12_containers/layer_lookup/go"
	"kit/check"
)

var example = []Layer{
	{"/etc/os": {Contents: "debian"}, "/app/run": {Contents: "old"}},
	{"/app/run": {Contents: "new"}, "/app/key": {Contents: "s3cret"}},
	{"/app/key": {Whiteout: true}},
}

func expect(t *testing.T, layers []Layer, path, contents string, found bool) {
	t.Helper()
	what := fmt.Sprintf("Read of %q in %d layers", path, len(layers))
	input := make([]Layer, len(layers))
	for i, layer := range slices.Backward(layers) {
		input[i] = maps.Clone(layer)
		what += fmt.Sprintf("\nlayer %d:  %s", i, strings.ReplaceAll(check.Show(layer), ", Whiteout: false", ""))
	}
	defer check.ReportPanic(t, what)
	actual, ok := Read(input, path)
	check.Equal(t, what, []any{actual, ok}, []any{contents, found})
	check.Equal(t, "the layers must be unchanged after "+what, input, layers)
}

func TestTheTopmostEntryWins(t *testing.T) {
	expect(t, example, "/etc/os", "debian", true)
	expect(t, example, "/app/run", "new", true)
}

func TestAWhiteoutHidesAFile(t *testing.T) {
	expect(t, example, "/app/key", "", false)
}

func TestAnUnknownPathIsNotFound(t *testing.T) {
	for _, path := range []string{"/app", "/app/run/", "/ETC/OS"} {
		expect(t, example, path, "", false)
	}
	expect(t, nil, "/a", "", false)
}

func TestAnEmptyFileExists(t *testing.T) {
	expect(t, []Layer{{"/a": {Contents: "old"}}, {"/a": {}}, nil}, "/a", "", true)
}

func TestRandomStacks(t *testing.T) {
	for rng, size := range check.Cases(300, 5) {
		layers, merged := []Layer{}, Layer{"/a/b": {Whiteout: true}}
		for i := range size {
			entry := check.Pick(rng, Entry{}, Entry{Whiteout: true}, Entry{Contents: fmt.Sprint("v", i)})
			layers = append(layers, Layer{check.Pick(rng, "/a", "/a/b"): entry})
			maps.Copy(merged, layers[i])
		}
		expect(t, layers, "/a/b", merged["/a/b"].Contents, !merged["/a/b"].Whiteout)
	}
}
