package problem

import (
	"testing"
	"testing/fstest"
)

func forbidSorting(name, source string) func(testing.TB) {
	sources := fstest.MapFS{name: {Data: []byte("package p\n" + source)}}
	return func(t testing.TB) { ForbidNames(t, sources, "no library sort", "slices.Sort*", "container/heap.*") }
}

func TestAForbiddenNameIsFoundHoweverItIsImported(t *testing.T) {
	for imported, use := range map[string]string{
		`"slices"`:         "var f = slices.SortFunc[[]int]",
		`s "slices"`:       "var f = s.Sort[[]int]",
		`. "slices"`:       "var f = Sorted[int]",
		`"container/heap"`: "var f = heap.Init",
	} {
		message := "your source code\nexpected: no library sort\nactual:   " + use + " (line 3 of a.go)"
		failsWith(t, message, forbidSorting("a.go", "import "+imported+"\n"+use))
	}
}

func TestOtherNamesCommentsAndTestFilesAreAllowed(t *testing.T) {
	failsWith(t, "", forbidSorting("a.go", "import \"slices\"\nvar f = slices.IsSorted[[]int] // slices.Sort"))
	failsWith(t, "", forbidSorting("a.go", "func Sort(heap struct{ Init int }) int { return heap.Init }"))
	failsWith(t, "", forbidSorting("a_test.go", "import \"slices\"\nvar f = slices.Sort[[]int]"))
}
