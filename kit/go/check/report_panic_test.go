package check

import (
	"fmt"
	"testing"
)

type panicReport struct {
	testing.TB
	message string
}

func (r *panicReport) Fatalf(format string, args ...any) { r.message = fmt.Sprintf(format, args...) }

func TestReportPanicShowsTheInput(t *testing.T) {
	var report panicReport
	func() { defer ReportPanic(&report, "Pop()") }()
	Equal(t, "without a panic", report.message, "")

	func() {
		defer ReportPanic(&report, "Pop()")
		panic("empty")
	}()
	Equal(t, "one call", report.message, "Pop()\npanic: empty")

	func() {
		var history History
		defer history.ReportPanic(&report)
		history.Add("Push(1)")
		history.Add("Pop()")
		panic("empty")
	}()
	Equal(t, "a history", report.message, "Pop()\nafter:    Push(1)\npanic: empty")
}
