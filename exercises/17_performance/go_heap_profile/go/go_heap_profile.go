// # Find memory leaks and garbage in a heap profile with pprof
//
// A log index keeps just a counter and three error messages for each host, yet it runs out of memory and
// spends much of its time collecting garbage. Write the fixes, guided by a heap profile. In this
// directory, run:
//
// ```sh
// go test -run '^$' -bench . -benchtime 1x -memprofile heap.pprof -memprofilerate 4096
// go tool pprof -sample_index=alloc_space heap.pprof
// go tool pprof -sample_index=inuse_space heap.pprof
// ```
//
// The first view shows everything that was allocated, and the second shows what is still reachable. At
// the prompt, enter `top -cum` and `list Index..Add`. Profile again after each fix.
//
// 1. The methods must return the same results as they do now.
// 2. `Add` may allocate at most four times the size of its uploads, on average.
// 3. The index may retain at most 2 KiB for each host, however large the uploads are.
// 4. The caller may reuse an upload's buffer once `Add` has returned.
//
// Both budgets assume lines of about 100 bytes, as in the benchmark. Only one goroutine uses an index.
//
// Example: after an upload with the lines `web1 INFO started` and `web1 ERROR got <nil>`, `Lines("web1")`
// returns 2, and `RecentErrors("web1")` has the one message `got &lt;nil&gt;`.
//
// How it's tested: the tests count the bytes that are allocated, and the bytes that survive a garbage
// collection. They only report totals, so use the profile to see where they come from.

package logindex

import (
	"slices"
	"strings"
)

// TODO step 1: find the source of the garbage with alloc_space
// TODO step 2: find what is retained with inuse_space, and work out what still points to it

const maxErrors = 3

// An Index summarizes the logs of many hosts for a status page.
type Index struct {
	lines  map[string]int
	recent map[string][]string
}

// New returns an empty index.
func New() *Index {
	return &Index{lines: map[string]int{}, recent: map[string][]string{}}
}

// Add indexes an upload with lines of the form "HOST LEVEL MESSAGE", and ignores any other lines.
func (x *Index) Add(upload []byte) {
	text := string(upload)
	failures := map[string][]string{}
	for _, line := range strings.Split(text, "\n") {
		e, ok := parse(line)
		if !ok {
			continue
		}
		x.lines[e.host]++
		if e.level == "ERROR" {
			failures[e.host] = append(failures[e.host], e.message)
		}
	}
	for host, messages := range failures {
		all := slices.Concat(x.recent[host], messages)
		x.recent[host] = all[max(0, len(all)-maxErrors):]
	}
}

// Lines returns the number of lines that a host has logged.
func (x *Index) Lines(host string) int {
	return x.lines[host]
}

// RecentErrors returns a copy of a host's last three error messages as HTML, oldest first.
func (x *Index) RecentErrors(host string) []string {
	return slices.Clone(x.recent[host])
}

type entry struct{ host, level, message string }

func parse(line string) (entry, bool) {
	host, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
	level, message, ok := strings.Cut(rest, " ")
	return entry{host, strings.ToUpper(level), escape(message)}, ok
}

func escape(message string) string {
	return strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;").Replace(message)
}
