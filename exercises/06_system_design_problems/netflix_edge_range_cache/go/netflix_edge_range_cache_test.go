package edge_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	. "exercises/06_system_design_problems/netflix_edge_range_cache/go"
	"kit/check"
	"kit/turns"
)

var errDown = errors.New("connection reset")

func TestRespondsWith200Or206Or416(t *testing.T) {
	scenario(t, 1, 100, func(t *testing.T, w *world) {
		for _, spec := range []string{"2-5", "0-0", "0-", "9-", "-3", "7-99", "10-", "-0", "5-2", "0-1,4-5"} {
			w.get("/a bytes=" + spec)
		}
		w.get("/a")
		w.get("/b")
	})
}

func TestTheRangeAppliesOnlyIfIfRangeMatches(t *testing.T) {
	scenario(t, 1, 100, func(t *testing.T, w *world) {
		for _, etag := range []string{"v1", "v0", "V1", "v", "v11"} {
			w.get("/a bytes=2-5 " + etag)
			w.get("/a bytes=50- " + etag)
		}
	})
}

func TestFetchesOnlyTheMissingChunks(t *testing.T) {
	scenario(t, 1, 100, func(t *testing.T, w *world) {
		w.play("/a bytes=10-", "/a bytes=2-5", "/a bytes=4-7", "/a", "/b bytes=4-7", "/b")
	})
}

func TestTheCallerMayModifyTheBody(t *testing.T) {
	for _, line := range []string{"/a bytes=0-3", "/a bytes=1-2", "/a bytes=0-5", "/c"} {
		scenario(t, 1, 100, func(t *testing.T, w *world) {
			for range 3 {
				response, _ := w.get(line)
				w.history.Add("the caller overwrites that body with #")
				copy(response.Body, "######")
			}
		})
	}
}

func TestLaterRequestsLeaveABodyAlone(t *testing.T) {
	// Under the race detector, a sync.Pool drops some of its values at random.
	scenario(t, 10, 4, func(t *testing.T, w *world) {
		first, _ := w.get("/a")
		w.get("/b")
		w.checkResponse(w.now("the first response, read again after the second request"), "/a", first, nil)
	})
}

func TestEvictsTheLeastRecentlyUsedChunks(t *testing.T) {
	scenario(t, 1, 8, func(t *testing.T, w *world) {
		w.play("/a bytes=0-7", "/a bytes=0-3", "/b bytes=0-3", "/a bytes=0-3", "/a bytes=4-7", "/a", "/a")
		w.play("/c", "/a bytes=4-7", "/b bytes=0-3", "/c")
	})
	for rng, size := range check.Cases(60, 25) {
		turns.Explore(t, 1, func(t *testing.T) {
			chunkSize := 1 + rng.IntN(5)
			w := newWorld(t, chunkSize, chunkSize+rng.IntN(12))
			for range size {
				path, first := check.Pick(rng, "/a", "/b"), rng.IntN(10)
				part := fmt.Sprintf("%s bytes=%d-%d", path, first, first+rng.IntN(4))
				w.play(check.Pick(rng, part, part, part, path, "/c"))
			}
		})
	}
}

func (w *world) failOnce(failing, line string) {
	defer w.history.ReportPanic(w.t)
	what := w.history.Add("%s while the origin fails once, for %q", describe(line), failing)
	var failed atomic.Bool
	w.before = func(_ context.Context, call string) error {
		if call == failing && !failed.Swap(true) {
			return errDown
		}
		return nil
	}
	_, err := w.edge.Handle(context.Background(), parse(line))
	check.ErrorIs(w.t, what, err, errDown)
}

func TestAFailedCallCachesAndEvictsNothing(t *testing.T) {
	scenario(t, 1, 8, func(t *testing.T, w *world) {
		w.play("/b")
		w.failOnce("Head /b", "/b")
		w.failOnce("/a 0-3", "/a")
		w.play("/b")
		w.failOnce("/a 4-7", "/a")
		w.access("/a 0-3", 4)
		w.play("/a")
	})
}

func TestAReplacedFileIsNotServedFromOldChunks(t *testing.T) {
	scenario(t, 1, 12, func(t *testing.T, w *world) {
		w.play("/a", "/c")
		w.history.Add("/a is replaced by v2")
		w.a.Store(file{"v2", "abcdefghij"})
		w.cached = []string{"/c 0-0"}
		w.play("/a bytes=2-5", "/c", "/a bytes=2-5 v1", "/a", "/b", "/a")
	})
}

func TestAReplacedFileRestartsTheRequest(t *testing.T) {
	for _, content := range []string{"abcdefghij", "abcdefghijklmn", "ab"} {
		for _, line := range []string{"/a", "/a bytes=2-5", "/a bytes=-5", "/a bytes=2-5 v1", "/a bytes=2-5 v2"} {
			scenario(t, 1, 100, func(t *testing.T, w *world) {
				original := w.file("/a")
				w.history.Add("/a will be replaced by v2 (%s) during the fetch of bytes 4-7", content)
				var once sync.Once
				w.before = func(_ context.Context, call string) error {
					if call == "/a 4-7" {
						once.Do(func() { w.a.Store(file{"v2", content}) })
					}
					return nil
				}
				w.get(line)
				w.get("/a")
				w.history.Add("/a is rolled back to v1")
				w.a.Store(original)
				w.get("/a")
			})
		}
	}
	scenario(t, 1, 100, func(t *testing.T, w *world) {
		w.history.Add("/a will be replaced during each of the next 120 fetches")
		w.before = func(_ context.Context, call string) error {
			if n := len(w.fetches.Events()); call != "Head /a" && n <= 120 {
				w.a.Store(file{fmt.Sprint("v", n+1), fmt.Sprintf("%04d%04d", n, n)})
			}
			return nil
		}
		w.get("/a")
	})
}

// stall makes each such call to the origin wait until it is canceled or its result is sent to the channel.
func (w *world) stall(slow string) chan<- error {
	w.history.Add("the origin stalls on %q", slow)
	results := make(chan error, 10)
	w.before = func(ctx context.Context, call string) error {
		if call != slow {
			return nil
		}
		select {
		case err := <-results:
			return err
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return results
}

type viewer struct {
	*turns.Call[turns.Result[Response]]
	name, line string
	cancel     func()
}

func (w *world) start(name, line string) viewer {
	w.history.Add("%s calls %s", name, describe(line))
	ctx, cancel := context.WithCancel(context.Background())
	call := turns.Start2(func() (Response, error) { return w.edge.Handle(ctx, parse(line)) })
	return viewer{call, name, line, cancel}
}

// now describes a check, followed by the events so far.
func (w *world) now(what string) string {
	history := w.history
	return history.Add("%s", what)
}

func (w *world) blocked(name, line string) viewer {
	v := w.start(name, line)
	v.Blocks(w.t, w.now(name+"'s request"))
	return v
}

func (w *world) succeeds(viewers ...viewer) {
	for _, v := range viewers {
		what := w.now(v.name + "'s request")
		result := v.Returns(w.t, what)
		w.checkResponse(what, v.line, result.Value, result.Err)
	}
}

func (w *world) fails(v viewer, expected error) {
	what := w.now(v.name + "'s request")
	check.ErrorIs(w.t, what, v.Returns(w.t, what).Err, expected)
}

func (w *world) cancel(v viewer) {
	w.history.Add("%s's context is canceled", v.name)
	v.cancel()
	w.fails(v, context.Canceled)
}

func (w *world) checkFetches(expected ...string) {
	turns.Settle()
	check.Equal(w.t, w.now("the fetches so far"), w.fetches.Events(), expected)
}

func TestWaitersShareOneFetch(t *testing.T) {
	scenario(t, 3, 100, func(t *testing.T, w *world) {
		results := w.stall("/a 0-3")
		ann, bob, cy := w.blocked("Ann", "/a bytes=0-1"), w.blocked("Bob", "/a bytes=0-3"), w.blocked("Cy", "/a")
		w.checkFetches("/a 0-3")
		w.history.Add("the fetch succeeds")
		close(results)
		w.succeeds(ann, bob, cy)
		w.checkFetches("/a 0-3", "/a 4-7", "/a 8-9")
		w.history.Add("Bob overwrites his body with #")
		copy(bob.Wait().Value.Body, "####")
		w.succeeds(ann, cy, w.start("Di", "/a"))
	})
}

func TestASlowCallDoesNotBlockOtherChunks(t *testing.T) {
	for _, slow := range []string{"/c 0-0", "Head /c", "/a 0-3"} {
		scenario(t, 2, 100, func(t *testing.T, w *world) {
			results, line := w.stall(slow), "/c"
			if slow == "/a 0-3" {
				line = "/a"
			}
			ann, bob := w.blocked("Ann", line), w.blocked("Bob", line)
			w.succeeds(w.start("Cy", "/a bytes=4-"), w.start("Di", "/b"))
			w.history.Add("the origin recovers")
			close(results)
			w.succeeds(ann, bob)
		})
	}
}

func TestWaitersRetryAFailedFetchOneAtATime(t *testing.T) {
	scenario(t, 10, 100, func(t *testing.T, w *world) {
		results := w.stall("/c 0-0")
		ann := w.blocked("Ann", "/c")
		waiters := []viewer{w.start("Bob", "/c"), w.start("Cy", "/c"), w.blocked("Di", "/c")}
		w.history.Add("Ann's fetch fails")
		results <- errDown
		w.fails(ann, errDown)
		w.checkFetches("/c 0-0", "/c 0-0")
		w.history.Add("the second fetch fails")
		results <- errDown
		w.checkFetches("/c 0-0", "/c 0-0", "/c 0-0")
		waiters = slices.DeleteFunc(waiters, viewer.Done)
		check.Equal(t, w.now("the number of unfinished requests"), len(waiters), 2)
		w.history.Add("the third fetch succeeds")
		results <- nil
		w.checkFetches("/c 0-0", "/c 0-0", "/c 0-0")
		w.succeeds(waiters...)
	})
}

func TestWaitersNeverMixVersions(t *testing.T) {
	scenario(t, 5, 100, func(t *testing.T, w *world) {
		results := w.stall("/a 4-7")
		ann, bob := w.blocked("Ann", "/a bytes=0-7"), w.blocked("Bob", "/a bytes=0-7")
		w.history.Add("/a is replaced by v2")
		w.a.Store(file{"v2", "abcdefghij"})
		cy := w.blocked("Cy", "/a")
		w.history.Add("the origin recovers")
		close(results)
		w.succeeds(ann, bob, cy)
	})
}

func TestCancelingARequestAffectsOnlyThatRequest(t *testing.T) {
	scenario(t, 3, 100, func(t *testing.T, w *world) {
		results := w.stall("/c 0-0")
		ann, bob, cy := w.blocked("Ann", "/c"), w.blocked("Bob", "/c"), w.blocked("Cy", "/c")
		w.cancel(bob)
		di := w.blocked("Di", "/c")
		w.checkFetches("/c 0-0")
		w.cancel(ann)
		w.checkFetches("/c 0-0", "/c 0-0")
		w.history.Add("the second fetch succeeds")
		results <- nil
		w.succeeds(cy, di)
	})
	scenario(t, 1, 100, func(t *testing.T, w *world) {
		w.stall("Head /c")
		w.cancel(w.blocked("Ann", "/c"))
	})
}

// race makes three requests at once.
func (w *world) race(first, second, third string) {
	for _, v := range []viewer{w.start("Ann", first), w.start("Bob", second), w.start("Cy", third)} {
		result := v.Wait()
		w.checkResponse(w.now(v.name+"'s request"), v.line, result.Value, result.Err)
	}
}

func TestConcurrentViewersCauseOneFetchPerChunk(t *testing.T) {
	scenario(t, 100, 100, func(t *testing.T, w *world) {
		w.race("/a", "/a", "/a")
		check.Equal(t, w.now("the fetches"), w.fetches.Events(), []string{"/a 0-3", "/a 4-7", "/a 8-9"})
	})
}

func TestConcurrentViewersCanEvictEachOthersChunks(t *testing.T) {
	scenario(t, 60, 4, func(t *testing.T, w *world) { w.race("/a", "/a", "/b") })
}

type file struct{ etag, content string }

// A world is a fake origin, with the edge server in front of it.
type world struct {
	t         *testing.T
	edge      *Edge
	chunkSize int
	capacity  int
	history   check.History
	cached    []string // The model's chunks, least recently used first.
	sizes     map[string]int

	// before runs at the start of each call, which is "Head /a" or a fetch such as "/a 4-7".
	before  func(ctx context.Context, call string) error
	fetches turns.Log[string]
	heads   atomic.Int64
	a       atomic.Value // The current version of /a.
}

func newWorld(t *testing.T, chunkSize, capacity int) *world {
	w := &world{t: t, chunkSize: chunkSize, capacity: capacity, sizes: map[string]int{}}
	w.a.Store(file{"v1", "ABCDEFGHIJ"})
	w.before = func(context.Context, string) error { return nil }
	w.history.Add("New(chunkSize %d, capacity %d) where /a has 10 bytes, /b has 8 and /c has 1",
		chunkSize, capacity)
	w.edge = New(w, chunkSize, capacity)
	return w
}

func (w *world) file(path string) file {
	switch path {
	case "/b":
		return file{"v1", "klé\x00\xffqr"}
	case "/c":
		return file{"v1", "z"}
	}
	return w.a.Load().(file)
}

func (w *world) Head(ctx context.Context, path string) (string, int, error) {
	if w.heads.Add(1) > 1000 {
		panic("a request starts over again and again")
	}
	if err := cmp.Or(ctx.Err(), w.before(ctx, "Head "+path)); err != nil {
		return "", 0, err
	}
	f := w.file(path)
	return f.etag, len(f.content), nil
}

func (w *world) Fetch(ctx context.Context, path string, start, length int) (string, []byte, error) {
	call := fmt.Sprintf("%s %d-%d", path, start, max(start, min(start+length, len(w.file(path).content))-1))
	w.fetches.Add(call)
	turns.Yield()
	if err := cmp.Or(ctx.Err(), w.before(ctx, call)); err != nil {
		return "", nil, fmt.Errorf("fetching %s: %w", call, err)
	}
	f := w.file(path)
	return f.etag, []byte(f.content[min(start, len(f.content)):min(start+length, len(f.content))]), nil
}

// respond returns the right response, and the offset of its body in the file.
func (f file) respond(request Request) (Response, int) {
	first, last, status := ParseRange(request.Range, len(f.content))
	if status == 200 || cmp.Or(request.IfRange, f.etag) != f.etag {
		return Response{Status: 200, ETag: f.etag, Body: []byte(f.content)}, 0
	}
	if status == 416 {
		return Response{Status: 416, ETag: f.etag, ContentRange: fmt.Sprint("bytes */", len(f.content))}, 0
	}
	part := fmt.Sprintf("bytes %d-%d/%d", first, last, len(f.content))
	body := []byte(f.content[first : last+1])
	return Response{Status: 206, ETag: f.etag, ContentRange: part, Body: body}, first
}

// parse reads a request in the form "PATH [RANGE [IF-RANGE]]".
func parse(line string) Request {
	fields := append(strings.Fields(line), "", "")
	return Request{Path: fields[0], Range: fields[1], IfRange: fields[2]}
}

func describe(line string) string {
	if r := parse(line); r.IfRange != "" {
		line = fmt.Sprintf("%s %s, IfRange %s", r.Path, r.Range, r.IfRange)
	}
	return "Handle(" + line + ")"
}

func (w *world) checkResponse(what, line string, actual Response, err error) {
	expected, _ := w.file(parse(line).Path).respond(parse(line))
	check.NoError(w.t, what, err)
	check.Equal(w.t, what, actual, expected)
}

// get checks only the response.
func (w *world) get(line string) (response Response, what string) {
	defer w.history.ReportPanic(w.t)
	what = w.history.Add("%s", describe(line))
	response, err := w.edge.Handle(context.Background(), parse(line))
	w.checkResponse(what, line, response, err)
	return response, what
}

// access updates the model's cache, and reports whether it had the chunk.
func (w *world) access(chunk string, size int) (hit bool) {
	hit, w.sizes[chunk] = slices.Contains(w.cached, chunk), size
	w.cached = append(slices.DeleteFunc(w.cached, func(c string) bool { return c == chunk }), chunk)
	total := 0
	for i, c := range slices.Backward(w.cached) {
		if total += w.sizes[c]; total > w.capacity {
			w.cached = w.cached[i+1:]
			break
		}
	}
	return hit
}

// play also compares the fetches of each request with the model.
func (w *world) play(lines ...string) {
	for _, line := range lines {
		request, before := parse(line), len(w.fetches.Events())
		f := w.file(request.Path)
		response, first := f.respond(request)
		var expected []string
		for start := first - first%w.chunkSize; start < first+len(response.Body); start += w.chunkSize {
			end := min(start+w.chunkSize, len(f.content))
			if chunk := fmt.Sprintf("%s %d-%d", request.Path, start, end-1); !w.access(chunk, end-start) {
				expected = append(expected, chunk)
			}
		}
		_, what := w.get(line)
		check.Equal(w.t, "the bytes fetched by "+what, w.fetches.Events()[before:], expected)
	}
}

// scenario runs f with chunks of 4 bytes.
func scenario(t *testing.T, schedules, capacity int, f func(t *testing.T, w *world)) {
	turns.Explore(t, schedules, func(t *testing.T) { f(t, newWorld(t, 4, capacity)) })
}
