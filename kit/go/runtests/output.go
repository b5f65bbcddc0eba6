package main

import (
	"bytes"
	"regexp"
	"strings"
)

// maxText limits a line of output, a failure message and a crash report.
const maxText = 32_000

var (
	// What the learner prints may lack a final newline, so these can start in the middle of a line.
	statusLine = regexp.MustCompile(`(?:=== (?:RUN|PAUSE|CONT|NAME) +| *--- (PASS|FAIL|SKIP): )(Test\S*)(?: \(.*\))?\n$`)
	logLine    = regexp.MustCompile(`    ([\w.]+\.(?:go|s):\d+): `)
	crashStart = regexp.MustCompile(`panic: |fatal error: |runtime: goroutine stack exceeds|={18}\n`)
)

// lines splits a stream into lines, which keep their newlines.
type lines struct{ pending []byte }

func (l *lines) split(chunk []byte, each func(string)) (int, error) {
	for part := range bytes.Lines(chunk) {
		l.pending = append(l.pending, part...)
		if part[len(part)-1] == '\n' || len(l.pending) > maxText {
			each(l.take())
		}
	}
	return len(chunk), nil
}

func (l *lines) take() string {
	line := string(l.pending)
	l.pending = l.pending[:0]
	return line
}

// A transcript separates what a test logs from what the learner's code prints. It passes that on
// right away, so that it isn't lost if the test runs into a limit.
type transcript struct {
	lines
	stream
	test          string
	passed, ended bool
	// logged has the test's messages, and location is where the first one came from.
	logged   strings.Builder
	location string
	inLog    bool
}

func (t *transcript) Write(chunk []byte) (int, error) { return t.split(chunk, t.read) }

func (t *transcript) flush() { t.read(t.take()) }

func (t *transcript) read(line string) {
	if rest, ok := strings.CutPrefix(line, "        "); ok && t.inLog {
		keep(&t.logged, rest)
		return
	}
	t.inLog = false
	if status := statusLine.FindStringSubmatch(line); status != nil {
		t.forward(strings.TrimSuffix(line, status[0]))
		if status[1] != "" && status[2] == t.test {
			t.passed, t.ended = status[1] == "PASS", true
		}
	} else if t.ended {
		if line != "FAIL\n" && line != "PASS\n" {
			t.forward(line)
		}
	} else if at := logLine.FindStringSubmatchIndex(line); at != nil {
		t.forward(line[:at[0]])
		keep(&t.logged, line[at[1]:])
		if t.location == "" {
			t.location = line[at[2]:at[3]]
		}
		t.inLog = true
	} else {
		t.forward(line)
	}
}

// A crashLog separates the runtime's report of a panic or a data race from the output of println.
type crashLog struct {
	lines
	stream
	report strings.Builder
}

func (c *crashLog) Write(chunk []byte) (int, error) { return c.split(chunk, c.read) }

func (c *crashLog) flush() { c.read(c.take()) }

func (c *crashLog) read(line string) {
	if c.report.Len() > 0 {
		keep(&c.report, line)
	} else if at := crashStart.FindStringIndex(line); at != nil {
		c.forward(line[:at[0]])
		keep(&c.report, line[at[0]:])
	} else {
		c.forward(line)
	}
}

func keep(text *strings.Builder, line string) {
	text.WriteString(line[:min(len(line), maxText-text.Len())])
}
