package logindex_test

import (
	"fmt"
	"strings"
	"testing"

	. "exercises/17_performance/go_heap_profile/go"
	"kit/check"
)

func TestLinesAreParsedAndEscaped(t *testing.T) {
	for _, c := range []struct {
		upload string
		lines  int
		recent []string
	}{
		{"web1 INFO started\nweb1 ERROR got <nil>\n", 2, []string{"got &lt;nil&gt;"}},
		{"", 0, nil},
		{"\nweb1\nweb1 ERROR \nweb10 ERROR a\nweb1 ERRORS b\nweb1 INFO ERROR c", 2, nil},
		{" web1 error \"é\"  &lt; it's\r\nweb1 Error  b", 2, []string{`"é"  &amp;lt; it's`, " b"}},
		{"web1 INFO " + strings.Repeat("x", 100_000) + "\nweb1 ERROR a", 2, []string{"a"}},
	} {
		index := New()
		index.Add([]byte(c.upload))
		check.Equal(t, `Lines("web1") after `+check.Show(c.upload), index.Lines("web1"), c.lines)
		check.Equal(t, `RecentErrors("web1") after `+check.Show(c.upload), index.RecentErrors("web1"), c.recent)
	}
}

func TestEachHostKeepsItsLastThreeErrors(t *testing.T) {
	for rng, size := range check.Cases(40, 8) {
		index, lines, failures := New(), map[string]int{}, map[string][]string{}
		var history check.History
		for range size {
			var upload []byte
			for range 1 + rng.IntN(size) {
				host, level := check.Pick(rng, "a", "b"), check.Pick(rng, "INFO", "ERROR", "ERROR")
				message := fmt.Sprint(rng.IntN(10))
				upload = fmt.Appendln(upload, host, level, message)
				lines[host]++
				if level == "ERROR" {
					failures[host] = append(failures[host], message)
				}
			}
			call := history.Add("Add(%q)", upload)
			index.Add(upload)
			for _, host := range []string{"a", "b"} {
				what, all := fmt.Sprintf("(%q) after %s", host, call), failures[host]
				check.Equal(t, "Lines"+what, index.Lines(host), lines[host])
				check.Equal(t, "RecentErrors"+what, index.RecentErrors(host), all[max(0, len(all)-3):])
			}
		}
	}
}

func TestTheIndexSharesNoMemoryWithItsCaller(t *testing.T) {
	index, upload := New(), []byte("web1 ERROR disk full")
	index.Add(upload)
	clear(upload)
	check.Equal(t, "Lines after the upload's buffer was reused", index.Lines("web1"), 1)
	check.Equal(t, "RecentErrors after the buffer was reused", index.RecentErrors("web1"), []string{"disk full"})
	clear(index.RecentErrors("web1"))
	check.Equal(t, "RecentErrors after its result was cleared", index.RecentErrors("web1"), []string{"disk full"})
}

const (
	hosts        = 100
	linesPerHost = 400
)

// upload returns one host's log. Some hosts are healthy, some have a few errors, and some are down.
func upload(host int) []byte {
	text := make([]byte, 0, 110*linesPerHost)
	for i := range linesPerHost {
		level := "INFO"
		if host%4 == 1 && i%200 == 7 || host%4 >= 2 {
			level = "ERROR"
		}
		text = fmt.Appendf(text, "web%d %s GET /api/orders/%d upstream=payments trace=%040x\n", host, level, i, host*i)
	}
	return text
}

func indexAllHosts() *Index {
	index := New()
	for i := range 2 * hosts {
		index.Add(upload(i % hosts))
	}
	return index
}

func TestAddCreatesLittleGarbage(t *testing.T) {
	index := New()
	var size, allocated int64
	for host := range hosts {
		text := upload(host)
		size += int64(len(text))
		allocated += check.Allocated(func() { index.Add(text) })
	}
	if allocated > 4*size {
		check.Fail(t, "the memory that Add allocates for the benchmark's input (see alloc_space)",
			"at most 4 times the size of the uploads", fmt.Sprintf("more than %d times", allocated/size))
	}
}

func TestTheIndexRetainsLittleMemory(t *testing.T) {
	for _, uploads := range []int{1, 2} {
		index := New()
		retained := check.Retained(func() any {
			for i := range uploads * hosts {
				index.Add(upload(i % hosts))
			}
			return index
		})
		if perHost := retained / hosts; perHost > 2<<10 {
			check.Fail(t, fmt.Sprintf("the live memory after round %d of uploads (see inuse_space)", uploads),
				"at most 2 KiB for each host", fmt.Sprintf("more than %d KiB", perHost>>10))
		}
		for host := range hosts {
			name := fmt.Sprint("web", host)
			check.Equal(t, fmt.Sprintf("Lines(%q)", name), index.Lines(name), uploads*linesPerHost)
		}
	}
}

// The profile is written after the benchmark, so the index has to stay reachable until then.
var kept *Index

func BenchmarkUploads(b *testing.B) {
	b.ReportAllocs()
	for b.Loop() {
		kept = indexAllHosts()
	}
}
