package simplify_test

import (
	"path"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/simplify_path/go"
	"kit/check"
	"kit/problem"
)

var simplifyPath = problem.Func("simplifyPath", answer.UnderTest)

func TestRemovesExtraSlashes(t *testing.T) {
	simplifyPath.Call(t, "/").Returns("/")
	simplifyPath.Call(t, "//srv///app/").Returns("/srv/app")
}

func TestResolvesDots(t *testing.T) {
	simplifyPath.Call(t, "/srv//app/./../logs/").Returns("/srv/logs")
}

func TestParentOfTheRootIsTheRoot(t *testing.T) {
	simplifyPath.Call(t, "/../../a/..").Returns("/")
}

func TestOtherNamesMayContainDots(t *testing.T) {
	simplifyPath.Call(t, "/.../.git/..a/b..").Returns("/.../.git/..a/b..")
}

func TestMatchesPathCleanOnShortAndRandomPaths(t *testing.T) {
	inputs := problem.AllStrings(5, "a./")
	for rng, size := range check.Cases(300, 12) {
		names := problem.Choices(rng, size, "a", "B_1", "", ".", "..", "..", "...", "....", "a.")
		inputs = append(inputs, strings.Join(names, "/"))
	}

	for _, input := range inputs {
		simplifyPath.Call(t, "/"+input).Returns(path.Clean("/" + input))
	}
}

func TestDeepPathsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 250, 64_000, "directories") {
		deep := strings.Repeat("/dir", size)
		simplifyPath.Large(t, deep+strings.Repeat("/..", size-1)).Returns("/dir")
		simplifyPath.Large(t, deep+strings.Repeat("/", size)).Returns(deep)
	}
}
