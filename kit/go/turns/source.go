package turns

import (
	"fmt"
	"os"
	"path"
	"strings"
	"sync"
)

// The functions in this file don't affect backlings' verdict, so they can afford to match text
// instead of linking a parser into every test binary.

func (p place) String() string { return fmt.Sprintf("%s:%d", path.Base(p.file), p.line) }

// source returns the lines before p, and those from p on. Both are empty if the file is unavailable.
func (p place) source() (before, rest []string) {
	text, err := os.ReadFile(p.file)
	lines := strings.Split(string(text), "\n")
	if err != nil || p.line < 1 || p.line > len(lines) {
		return nil, nil
	}
	return lines[:p.line-1], lines[p.line-1:]
}

// statement returns the line at p, along with the rest of the block that it opens, if any.
func (p place) statement() string {
	_, lines := p.source()
	depth := 0
	for i, line := range lines {
		if depth += openedBlocks(line); depth <= 0 {
			return strings.Join(lines[:i+1], "\n")
		}
	}
	return ""
}

// enclosingFunction returns the first line of the function or function literal that contains p.
func (p place) enclosingFunction() place {
	if line, _, _ := strings.Cut(p.statement(), "\n"); strings.Contains(line, "func()") {
		return p
	}
	lines, _ := p.source()
	depth := 0
	for i := len(lines) - 1; i >= 0; i-- {
		if depth += openedBlocks(lines[i]); depth > 0 {
			if strings.Contains(lines[i], "func(") || strings.HasPrefix(lines[i], "func ") {
				return place{p.file, i + 1}
			}
			depth = 0
		}
	}
	return p
}

func openedBlocks(line string) int { return strings.Count(line, "{") - strings.Count(line, "}") }

var answerHasPool = sync.OnceValue(func() bool {
	entries, _ := os.ReadDir(answerDir)
	for _, entry := range entries {
		if path.Ext(entry.Name()) != ".go" {
			continue
		}
		if text, _ := os.ReadFile(path.Join(answerDir, entry.Name())); strings.Contains(string(text), "sync.Pool") {
			return true
		}
	}
	return false
})
