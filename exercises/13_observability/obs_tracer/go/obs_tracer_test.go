package tracing_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	. "exercises/13_observability/obs_tracer/go"
	"kit/check"
	"kit/turns"
)

const header = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"

var errDeclined = errors.New("card declined")

var background = &node{ctx: context.Background(), record: Record{Name: "no span"}}

func TestASpanIsReportedOnceWithItsTimesAndError(t *testing.T) {
	p := newProgram(t)
	checkout, refund := p.start(background, "checkout"), p.start(background, "refund")
	p.end(checkout, nil)
	p.end(checkout, errDeclined)
	p.end(refund, errDeclined)
}

func TestTheContextDeterminesTheParent(t *testing.T) {
	p := newProgram(t)
	checkout := p.start(background, "checkout")
	pay, ship := p.start(checkout, "pay"), p.start(checkout, "ship")
	p.end(checkout, nil)
	for _, n := range []*node{pay, ship, p.start(pay, "query"), p.start(checkout, "email")} {
		p.end(n, nil)
	}
}

func TestATraceIsSampledAsAWhole(t *testing.T) {
	for _, sample := range []bool{true, false} {
		p := newProgram(t)
		p.setSample(sample)
		checkout := p.start(background, "checkout")
		p.setSample(!sample)
		p.end(p.start(checkout, "pay"), errDeclined)
		p.end(checkout, nil)
	}
}

func TestAFullQueueDropsAndCountsRecords(t *testing.T) {
	turns.Explore(t, 1, func(t *testing.T) {
		tracer, host, queue := setUp(2)
		finish := func(names ...string) (queued []string) {
			for _, name := range names {
				host.sample = name != "unsampled"
				_, span := tracer.Start(context.Background(), name)
				for range 2 {
					turns.Go(func() { span.End(nil) }).Returns(t, "End while the exporter is stalled")
				}
			}
			for _, record := range drain(queue) {
				queued = append(queued, record.Name)
			}
			return queued
		}
		after := " after a, b, c, d and an unsampled span each end twice, with room for two records"
		check.Equal(t, "the queue"+after, finish("a", "b", "c", "d", "unsampled"), []string{"a", "b"})
		check.Equal(t, "Dropped"+after, tracer.Dropped(), 2)
		after += ",\nand then the exporter catches up and e ends"
		check.Equal(t, "the queue"+after, finish("e"), []string{"e"})
		check.Equal(t, "Dropped"+after, tracer.Dropped(), 2)
	})
}

func TestConcurrentSpansAreQueuedOrCountedExactlyOnce(t *testing.T) {
	turns.Explore(t, 200, func(t *testing.T) {
		first, host, queue := setUp(1)
		second := NewTracer(host, queue)
		ctx, _ := first.Start(context.Background(), "root")
		work := func(tracer *Tracer) {
			_, span := tracer.Start(ctx, "child")
			turns.Together(func() { span.End(nil) }, func() { span.End(errDeclined) }, func() { tracer.Dropped() })
		}
		turns.Together(func() { work(first) }, func() { work(first) }, func() { work(second) })
		const after = " after three spans of two tracers are each ended by two goroutines, with room for one record"
		check.Equal(t, "queued records"+after, len(queue), 1)
		check.Equal(t, "dropped records"+after, first.Dropped()+second.Dropped(), 2)
	})
}

func TestATraceContinuesInAnotherService(t *testing.T) {
	for _, sample := range []bool{true, false} {
		p := newProgram(t)
		p.setSample(sample)
		p.end(p.call(p.start(p.start(background, "checkout"), "pay"), "charge"), nil)
	}
	for _, before := range []headers{{}, {"traceparent": header}} {
		sent := maps.Clone(before)
		Inject(context.Background(), sent)
		check.Equal(t, "the headers after Inject without an active span", sent, before)
	}
}

// checkExtract expects Inject to pass on the header expected, or Extract to ignore value if that is "".
func checkExtract(t *testing.T, value, expected string) {
	what := fmt.Sprintf("Extract with the traceparent %q", value)
	defer check.ReportPanic(t, what)
	tracer, _, _ := setUp(1)
	local, _ := tracer.Start(context.Background(), "local")
	for i, ctx := range []context.Context{context.Background(), local} {
		what := what + []string{"", ", into a context that already has a span"}[i]
		extracted, sent := Extract(ctx, headers{"traceparent": value}), headers{}
		if expected != "" {
			Inject(extracted, sent)
			check.Equal(t, "the header that Inject sets after "+what, sent["traceparent"], expected)
		} else if extracted != ctx {
			check.Fail(t, what, "the same context, because the header is invalid", "another context")
		}
	}
}

func TestOnlyTheLowestFlagBitMeansSampled(t *testing.T) {
	for flags := range 256 {
		checkExtract(t, fmt.Sprintf("%s%02x", header[:53], flags), fmt.Sprintf("%s%02x", header[:53], flags%2))
	}
}

func TestOnlyAValidHeaderIsAccepted(t *testing.T) {
	zeros := strings.Repeat("0", 16)
	for _, value := range []string{
		header[:3] + zeros + header[19:], header[:19] + zeros + header[35:], header[:36] + "ff" + header[38:],
	} {
		checkExtract(t, value, value)
	}
	for _, value := range []string{
		"", strings.ToUpper(header), "01" + header[2:], "ff" + header[2:], " " + header, header + "\n",
		header + "-00", header[:3] + zeros + zeros + header[35:], header[:36] + zeros + header[52:],
		header[:33] + "-36" + header[36:], header[:3] + "é" + header[5:], header[:3] + header[5:],
	} {
		checkExtract(t, value, "")
	}
	for i := range len(header) {
		checkExtract(t, header[:i], "")
		for _, replacement := range []string{"", "A", "g", "+", " ", "000"} {
			checkExtract(t, header[:i]+replacement+header[i+1:], "")
		}
	}
}

func TestDerivedContextsKeepTheirValuesAndCancellation(t *testing.T) {
	type userKey struct{}
	for i := range 40 {
		tracer, host, queue := setUp(2)
		host.sample = i%2 == 0
		ctx, cancel := context.WithCancel(context.WithValue(context.Background(), userKey{}, "ann"))
		extracted := Extract(ctx, headers{"traceparent": header})
		root, _ := tracer.Start(ctx, "root")
		child, span := tracer.Start(extracted, "child")
		cancel()
		for i, derived := range []context.Context{extracted, root, child} {
			from := " in the context from " + []string{"Extract", "Start", "Start with a parent"}[i]
			check.Equal(t, "a value of the original context"+from, derived.Value(userKey{}), "ann")
			check.ErrorIs(t, "Err"+from+", after the original is canceled", derived.Err(), context.Canceled)
		}
		span.End(nil)
		_, late := tracer.Start(child, "late")
		late.End(nil)
		check.Equal(t, "records from two sampled spans whose context is canceled", len(queue), 2)
	}
}

func TestRandomProgramsBuildTheRightTrees(t *testing.T) {
	for rng, size := range check.Cases(40, 30) {
		p := newProgram(t)
		nodes := []*node{p.start(background, "root")}
		for i := range size {
			switch n, name := check.Pick(rng, nodes...), fmt.Sprint("span", i); rng.IntN(5) {
			case 0:
				p.setSample(!p.host.sample)
				nodes = append(nodes, p.start(background, name))
			case 1, 2:
				nodes = append(nodes, check.Pick(rng, p.start, p.call)(n, name))
			default:
				p.end(n, check.Pick(rng, nil, errDeclined, context.Canceled))
			}
		}
	}
}

type fakeHost struct {
	now          time.Time
	sample       bool
	ids, samples atomic.Uint32
}

func (h *fakeHost) Now() time.Time      { return h.now }
func (h *fakeHost) NewTraceID() TraceID { return TraceID{1: 0xab, 15: byte(h.ids.Add(1))} }
func (h *fakeHost) NewSpanID() SpanID   { return SpanID{1: 0xcd, 7: byte(h.ids.Add(1))} }

func (h *fakeHost) Sample() bool {
	h.samples.Add(1)
	return h.sample
}

type headers map[string]string

func (h headers) Get(name string) string { return h[strings.ToLower(name)] }
func (h headers) Set(name, value string) { h[strings.ToLower(name)] = value }

func setUp(capacity int) (*Tracer, *fakeHost, chan Record) {
	host, queue := &fakeHost{now: time.Unix(1_750_000_000, 0).UTC(), sample: true}, make(chan Record, capacity)
	return NewTracer(host, queue), host, queue
}

func drain(queue chan Record) (records []Record) {
	for len(queue) > 0 {
		records = append(records, <-queue)
	}
	return records
}

// A node is a context, with the span that should be active in it.
type node struct {
	ctx    context.Context
	span   *Span
	record Record
	ended  bool
}

// A program compares the tracers of two services with a model.
type program struct {
	t              *testing.T
	tracer, remote *Tracer
	host           *fakeHost
	queue          chan Record
	used           map[any]bool
	roots          uint32
	history        check.History
}

func newProgram(t *testing.T) *program {
	p := &program{t: t, used: map[any]bool{}}
	p.tracer, p.host, p.queue = setUp(100)
	p.remote = NewTracer(p.host, p.queue)
	return p
}

func (p *program) setSample(sample bool) {
	p.history.Add("Sample now returns %t", sample)
	p.host.sample = sample
}

func (p *program) checkActive(what string, n *node) {
	active, ok := Active(n.ctx)
	what = "Active for the context of " + n.record.Name + " after " + what
	if check.Equal(p.t, "ok from "+what, ok, n != background); ok {
		check.Equal(p.t, what, active, n.record.Context)
	}
}

func (p *program) start(parent *node, name string) *node {
	defer p.history.ReportPanic(p.t)
	what := p.history.Add("Start(%s under %s)", name, parent.record.Name)
	p.host.now = p.host.now.Add(time.Millisecond)
	ctx, span := p.tracer.Start(parent.ctx, name)
	active, ok := Active(ctx)
	check.Equal(p.t, "whether a span is active in the context from "+what, ok, true)
	requireNew := func(kind string, id any, fromHost bool) {
		if p.used[id] || !fromHost {
			check.Fail(p.t, "the active "+kind+" after "+what, "a new ID from the host", fmt.Sprint(id))
		}
		p.used[id] = true
	}
	requireNew("span ID", active.SpanID, active.SpanID[1] == 0xcd)
	expected := parent.record.Context
	if parent == background {
		requireNew("trace ID", active.TraceID, active.TraceID[1] == 0xab)
		expected = SpanContext{TraceID: active.TraceID, Sampled: p.host.sample}
		p.roots++
	}
	expected.SpanID = active.SpanID
	record := Record{Name: name, Context: expected, Parent: parent.record.Context.SpanID, Start: p.host.now}
	n := &node{ctx: ctx, span: span, record: record}
	p.checkActive(what, n)
	p.checkActive(what, parent)
	check.Equal(p.t, "calls to Sample (one per trace) after "+what, p.host.samples.Load(), p.roots)
	return n
}

func (p *program) end(n *node, err error) {
	defer p.history.ReportPanic(p.t)
	what := p.history.Add("%s.End(%v)", n.record.Name, err)
	p.host.now = p.host.now.Add(time.Millisecond)
	n.span.End(err)
	var expected []Record
	if n.record.End, n.record.Err = p.host.now, err; n.record.Context.Sampled && !n.ended {
		expected = []Record{n.record}
	}
	n.ended = true
	check.Equal(p.t, "the records queued by "+what, drain(p.queue), expected)
	p.checkActive(what, n)
}

// call starts a span in the other service.
func (p *program) call(parent *node, name string) *node {
	defer p.history.ReportPanic(p.t)
	what := p.history.Add("Inject(%s) and Extract in another service", parent.record.Name)
	sent, active := headers{"accept": "*/*", "traceparent": header}, parent.record.Context
	Inject(parent.ctx, sent)
	flags := map[bool]string{false: "00", true: "01"}[active.Sampled]
	value := fmt.Sprintf("00-%s-%s-%s", active.TraceID, active.SpanID, flags)
	check.Equal(p.t, "the headers from "+what, sent, headers{"accept": "*/*", "traceparent": value})
	p.tracer, p.remote = p.remote, p.tracer
	return p.start(&node{ctx: Extract(context.Background(), sent), record: parent.record}, name)
}
