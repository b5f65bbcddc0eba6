package colors_test

import (
	"embed"
	"go/ast"
	"go/parser"
	"go/token"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/dutch_national_flag/go"
	"kit/check"
	"kit/problem"
)

var sortColors = problem.Func("sortColors", answer.UnderTest)

//go:embed *.go
var sources embed.FS

func TestSortsInPlace(t *testing.T) {
	sortColors.Call(t, []int{2, 0, 1, 0}).Returns([]int{0, 0, 1, 2})
}

func TestSortsEveryShortSlice(t *testing.T) {
	for _, nums := range problem.AllSlices(6, 0, 1, 2) {
		sortColors.Call(t, nums).Returns(problem.Sorted(nums))
	}
}

func TestSortsRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(100, 40) {
		nums := problem.Ints(rng, size+6, 0, 2)
		sortColors.Call(t, nums).Returns(problem.Sorted(nums))
	}
}

func TestDoesNotUseALibrarySort(t *testing.T) {
	sortColors.Call(t, []int{1, 0}).Returns([]int{0, 1})

	files, err := sources.ReadDir(".")
	check.NoError(t, "listing the source files", err)
	for _, file := range files {
		if strings.HasSuffix(file.Name(), "_test.go") {
			continue
		}
		source, err := sources.ReadFile(file.Name())
		check.NoError(t, "reading "+file.Name(), err)
		if usesLibrarySort(source) {
			check.Fail(t, "the code in "+file.Name(), "a sort that you wrote yourself", "a library sort")
		}
	}
}

func TestLargeSlicesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 256_000, "values") {
		mixed := problem.Repeat(size/5, 2, 1, 0, 2, 0)
		sorted := problem.Sorted(mixed)
		sortColors.Large(t, mixed).Returns(sorted)
		sortColors.Large(t, problem.Reversed(sorted)).Returns(sorted)
	}
}

// usesLibrarySort looks for an import of sort, or a selector such as slices.SortFunc.
func usesLibrarySort(source []byte) bool {
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.SkipObjectResolution)
	if err != nil {
		return false // The compiler reports syntax errors.
	}
	for node := range ast.Preorder(file) {
		switch node := node.(type) {
		case *ast.ImportSpec:
			if node.Path.Value == `"sort"` {
				return true
			}
		case *ast.SelectorExpr:
			name, ok := node.X.(*ast.Ident)
			if ok && name.Name == "slices" && strings.HasPrefix(node.Sel.Name, "Sort") {
				return true
			}
		}
	}
	return false
}
