package logindex

import (
	"slices"
	"strings"
)

const maxErrors = 3

// An Index summarizes the logs of many hosts for a status page.
type Index struct {
	// Entries are updated through a pointer. Assigning to one would also replace its key, with a
	// substring that keeps a whole upload alive.
	hosts map[string]*summary
}

type summary struct {
	lines  int
	recent []string
}

// New returns an empty index.
func New() *Index {
	return &Index{hosts: map[string]*summary{}}
}

// Add indexes an upload with lines of the form "HOST LEVEL MESSAGE", and ignores any other lines.
func (x *Index) Add(upload []byte) {
	text := string(upload)
	for _, line := range strings.Split(text, "\n") {
		e, ok := parse(line)
		if !ok {
			continue
		}

		// A substring keeps the whole upload alive, so clone everything that is stored.
		s := x.hosts[e.host]
		if s == nil {
			s = &summary{}
			x.hosts[strings.Clone(e.host)] = s
		}

		s.lines++
		if e.level == "ERROR" {
			if len(s.recent) == maxErrors {
				s.recent = slices.Delete(s.recent, 0, 1)
			}
			s.recent = append(s.recent, strings.Clone(e.message))
		}
	}
}

// Lines returns the number of lines that a host has logged.
func (x *Index) Lines(host string) int {
	if s := x.hosts[host]; s != nil {
		return s.lines
	}
	return 0
}

// RecentErrors returns a copy of a host's last three error messages as HTML, oldest first.
func (x *Index) RecentErrors(host string) []string {
	if s := x.hosts[host]; s != nil {
		return slices.Clone(s.recent)
	}
	return nil
}

type entry struct{ host, level, message string }

func parse(line string) (entry, bool) {
	host, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
	level, message, ok := strings.Cut(rest, " ")
	return entry{host, strings.ToUpper(level), escaper.Replace(message)}, ok
}

// A Replacer builds a lookup table of several kilobytes on first use, so all lines share one.
var escaper = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;")
