package crawler_test

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	. "exercises/09_programming_concepts/async_web_scraper/go"
	"kit/check"
	"kit/turns"
)

const home = "http://a/"

func TestEachPageIsVisitedOnce(t *testing.T) {
	s := site{home: {linksTo("1", "2", "3")},
		home + "1": {linksTo("4", "/")}, home + "2": {linksTo("4", "2")}, home + "3": {linksTo("4", "4")}}
	turns.Explore(t, 100, func(t *testing.T) {
		crawl(t, s, home, defaults()).expectRequests(t, "/1, /2 and /3 all link to /4",
			home, home+"1", home+"2", home+"3", home+"4")
	})
}

func TestLinksAreResolvedAndFiltered(t *testing.T) {
	turns.Explore(t, 2, func(t *testing.T) {
		const page = "http://b/a/b"
		for _, c := range []struct{ links, expected []string }{
			{[]string{"../c#top", "/c", "#top", "", home}, []string{"http://b/c"}},
			{[]string{"?p=2", "B", "b/"}, []string{page + "?p=2", "http://b/a/B", page + "/"}},
			{[]string{"https://b/a/b", "//c:8080/"}, []string{"https://b/a/b", "http://c:8080/"}},
			{[]string{"//ab/", "//x.a/", "//a@x/", "ftp://a/", "httpx://a/", "mailto:a"}, nil},
			{[]string{"http://[", "%zz", "/ok"}, []string{"http://b/ok"}},
		} {
			r := crawl(t, site{home: {linksTo(page)}, page: {linksTo(c.links...)}}, home+"#intro", defaults())
			r.expectRequests(t, "the seed "+home+"#intro leads to "+page+", which links to "+check.Show(c.links),
				append(c.expected, home, page)...)
		}
		for _, seed := range []string{"http://x/", "ftp://a/", "/a", "http://["} {
			crawl(t, nil, seed, defaults()).expectRequests(t, "the seed is "+seed)
		}
	})
}

func TestOnlyRedirectsHaveTheirLocationFollowed(t *testing.T) {
	turns.Explore(t, 1, func(t *testing.T) {
		for _, status := range []int{301, 302, 303, 307, 308, 201, 300, 304, 305, 404, 429, 500, 502, 504} {
			moved := reply{status: status, location: "new#top", body: linksTo("body").body, retryAfter: time.Second}
			r, expected := crawl(t, site{home: {moved}}, home, defaults()), []string{home}
			if slices.Contains([]int{301, 302, 303, 307, 308}, status) {
				expected = append(expected, home+"new")
			}
			situation := fmt.Sprintf("the seed is a %d with the location new#top and a link in its body", status)
			r.expectRequests(t, situation, expected...)
			check.Equal(t, "the page if "+situation, r.pages[home], Page{Status: status})
			check.Equal(t, "the bytes read if "+situation, r.bytesRead, 0)
		}
		for _, location := range []string{"", "/", "http://x/"} {
			r := crawl(t, site{home: {{status: 302, location: location}}}, home, defaults())
			r.expectRequests(t, "the seed redirects to "+check.Show(location), home)
		}
	})
}

func TestFailedPagesDoNotStopTheCrawl(t *testing.T) { crawlFailingPages(t, defaults()) }

func crawlFailingPages(t *testing.T, config Config) {
	padded := func(size int, link string) []reply {
		return []reply{{status: 200, location: "hidden", body: fmt.Sprintf("%-*s", size, linksTo(link).body)}}
	}
	s := site{
		home:             {linksTo("refused", "cut", "500", "501", "9000")},
		home + "refused": {{}},
		home + "cut":     {{status: 200, body: linksTo("hidden").body, readErr: io.ErrUnexpectedEOF}},
		home + "500":     padded(500, "empty"),
		home + "501":     padded(501, "hidden"),
		home + "9000":    padded(9000, "hidden"),
	}
	turns.Explore(t, 5, func(t *testing.T) {
		r := crawl(t, s, home, config)
		expect := func(path, what string, page Page) { check.Equal(t, what, r.pages[home+path], page) }
		expect("refused", "a page whose Get fails", Page{Err: errReset})
		expect("cut", "a page whose Read fails", Page{Status: 200, Err: io.ErrUnexpectedEOF})
		expect("500", "a page with exactly MaxBytes", Page{Status: 200, Size: 500})
		expect("501", "a page with one byte too many", Page{Status: 200, Err: ErrTooLarge})
		expect("empty", "an empty page", Page{Status: 200})
		r.expectRequests(t, "only incomplete bodies and the Location of a 200 mention /hidden",
			home, home+"refused", home+"cut", home+"500", home+"501", home+"9000", home+"empty")
		check.AtMost(t, "the bytes read, if MaxBytes is 500 and one page has 9000", r.bytesRead, 1700)
	})
}

func TestMaxPagesEndsTheCrawl(t *testing.T) {
	s := site{home: {linksTo("//x/", "1", "1", "2")}, home + "1": {linksTo("3", "4")}, home + "2": {linksTo("5", "6")}}
	turns.Explore(t, 100, func(t *testing.T) {
		config := defaults()
		config.MaxPages = 4
		r := crawl(t, s, home, config)
		check.Equal(t, "how many of 7 pages are visited if MaxPages is 4", len(r.pages), 4)
		for _, page := range r.pages {
			check.Equal(t, "the status of each visited page", page.Status, 200)
		}
	})
}

func TestLimitsAreRespectedAndFullyUsed(t *testing.T) {
	for _, c := range []struct {
		total, perHost int
		links          string
		starts         []float64
	}{
		{9, 2, "//b/1 //b:81/2 https://b/3 //b/4 //b/5", []float64{0, 1, 1, 11, 11, 21}},
		{2, 9, "//a/1 //b/1 //c/1 //a/2 //b/2", []float64{0, 1, 1, 11, 11, 21}},
		{2, 1, "//b/1 //b/2 //b/3 //c/1 //b/4", []float64{0, 1, 1, 11, 21, 31}},
	} {
		links := strings.Fields(strings.ReplaceAll(" "+c.links, " //", " http://"))
		s := site{home: {linksTo(links...)}}
		for _, link := range links {
			s[link] = []reply{{status: 200, bodyTime: 9 * time.Second}}
		}
		turns.Explore(t, 40, func(t *testing.T) {
			config := defaults()
			config.Total, config.PerHost = c.total, c.perHost
			starts := slices.Concat(slices.Collect(maps.Values(crawl(t, s, home, config).requests))...)
			what := fmt.Sprintf("Total is %d, PerHost is %d, and the seed links to %s, which take 10 s each",
				c.total, c.perHost, c.links)
			check.AnyOrder(t, what+"\nthe seconds at which requests start", starts, c.starts)
		})
	}
}

func TestLimitsOfOneHostDoNotDelayAnother(t *testing.T) {
	s := site{}
	var links []string
	for n := range 5 {
		slow, fast := fmt.Sprint("http://b/", n), fmt.Sprint("http://c/", n)
		s[slow], s[fast] = []reply{{status: 200, bodyTime: time.Minute}}, []reply{{status: 200, bodyTime: 9 * time.Second}}
		links = append(links, slow, fast)
	}
	s[home] = []reply{linksTo(links...)}
	turns.Explore(t, 10, func(t *testing.T) {
		config := defaults()
		config.PerHost = 1
		var starts []float64
		for address, times := range crawl(t, s, home, config).requests {
			if strings.HasPrefix(address, "http://c/") {
				starts = append(starts, times...)
			}
		}
		check.AnyOrder(t, "PerHost is 1, and the seed links to 5 slow pages on b, and to 5 on c that take 10 s each"+
			"\nthe seconds at which the requests to c start (rule 6)", starts, []float64{1, 11, 21, 31, 41})
	})
}

func TestLimitsLetFastPagesOvertakeASlowOne(t *testing.T) {
	s := site{home: {linksTo("slow", "1")}, home + "slow": {{status: 200, bodyTime: time.Minute}},
		home + "1": {linksTo("2")}, home + "2": {linksTo("3")}}
	turns.Explore(t, 5, func(t *testing.T) {
		r := crawl(t, s, home, defaults())
		check.Equal(t, "when a page three links deep is requested, next to a slow page", r.requests[home+"3"], []float64{3})
		check.Equal(t, "the seconds until Crawl returns", r.seconds, 62)
	})
}

func TestLimitsAreReleasedAfterAFailure(t *testing.T) {
	config := defaults()
	config.Total, config.PerHost = 1, 1
	crawlFailingPages(t, config)
}

func TestLimitsAllowALongBacklog(t *testing.T) {
	turns.Explore(t, 1, func(t *testing.T) {
		var links []string
		for n := range 130 {
			links = append(links, fmt.Sprint(n))
		}
		config := defaults()
		config.MaxPages, config.MaxBytes, config.Total = 1000, 10_000, 1
		r := crawl(t, site{home: {linksTo(links...)}}, home, config)
		check.Equal(t, "the pages visited if the seed has 130 links", len(r.pages), 131)
	})
}

var busy = reply{status: 503}

func TestRetriesBackOffExponentially(t *testing.T) {
	retryAfter := func(seconds time.Duration) reply { return reply{status: 503, retryAfter: seconds * time.Second} }
	turns.Explore(t, 2, func(t *testing.T) {
		config := defaults()
		config.MaxPages = 1
		expect := func(situation string, replies []reply, page Page, starts ...float64) {
			r := crawl(t, site{home: replies}, home, config)
			situation = ", with 5 attempts of 1 s and a Backoff of 10 s, if " + situation
			check.Equal(t, "the seconds at which requests start"+situation, r.requests[home], starts)
			check.Equal(t, "the page"+situation, r.pages[home], page)
			check.Equal(t, "the seconds until Crawl returns"+situation, r.seconds, slices.Max(starts)+1)
		}
		expect("the second succeeds", []reply{busy, linksTo()}, Page{Status: 200}, 0, 11)
		expect("the second Get fails", []reply{busy, {}}, Page{Err: errReset}, 0, 11)
		expect("all get a 503", []reply{busy}, Page{Status: 503}, 0, 11, 32, 73, 154)
		expect("the first and third have a RetryAfter of 3 s and 100 s",
			[]reply{retryAfter(3), busy, retryAfter(100), busy}, Page{Status: 503}, 0, 4, 25, 126, 207)
	})
}

func TestRetriesFreeTheirSlotsWhileTheyWait(t *testing.T) {
	replies := []reply{busy, {status: 200, bodyTime: 4 * time.Second}}
	s := site{home: {linksTo("1", "2")}, home + "1": replies, home + "2": replies}
	turns.Explore(t, 5, func(t *testing.T) {
		for _, limits := range [][2]int{{1, 9}, {9, 1}} {
			config := defaults()
			config.Total, config.PerHost = limits[0], limits[1]
			r := crawl(t, s, home, config)
			check.AnyOrder(t, "the seconds at which two URLs get the only slot, for a 503 and then a 200 that takes 5 s",
				slices.Concat(r.requests[home+"1"], r.requests[home+"2"]), []float64{1, 2, 12, 17})
		}
	})
}

func TestCancellationStopsEverything(t *testing.T) {
	slow := []reply{{status: 200, bodyTime: time.Hour}}
	for _, c := range []struct {
		during string
		after  time.Duration
		site   site
	}{
		{"the start", 0, nil},
		{"Get", time.Second / 2, nil},
		{"a backoff", 5 * time.Second, site{home: {busy}}},
		{"Read, with other URLs waiting", 5 * time.Second, site{home: {linksTo("1", "2", "//b/", "//c/")},
			home + "1": slow, home + "2": slow, "http://b/": slow, "http://c/": slow}},
	} {
		turns.Explore(t, 20, func(t *testing.T) {
			ctx, cancel := turns.WithTimeout(context.Background(), c.after)
			defer cancel()
			web, config := newWeb(c.site), defaults()
			config.Total, config.PerHost = 2, 1
			_, err := Crawl(ctx, web, home, config)
			when := "after ctx expired during " + c.during
			check.ErrorIs(t, "Crawl "+when, err, context.DeadlineExceeded)
			check.Equal(t, "how long Crawl went on "+when, time.Since(web.start)-c.after, 0)
			turns.NoLeaks(t, when)
			web.mu.Lock()
			defer web.mu.Unlock()
			check.Equal(t, "the bodies that are still open "+when, web.inFlight[""], 0)
		})
	}
}

func TestCancellationRacesWithResponses(t *testing.T) {
	s := site{home: {linksTo("1", "2", "//b/", "//c/")}, home + "1": {linksTo("3")}, home + "2": {linksTo("3")},
		"http://b/": {busy}, "http://c/": {{}}}
	turns.Explore(t, 60, func(t *testing.T) {
		ctx, cancel := turns.WithCancel(context.Background())
		defer cancel()
		web, config := newWeb(s), defaults()
		config.Total, config.PerHost = 3, 1
		web.beforeResponse = func(address string) {
			if address != home {
				cancel()
			}
		}
		_, err := Crawl(ctx, web, home, config)
		const when = "if ctx is canceled at second 2, just as a Get succeeds"
		check.ErrorIs(t, "Crawl, "+when, err, context.Canceled)
		check.Equal(t, "the seconds until Crawl returns, "+when, time.Since(web.start).Seconds(), 2)
		turns.NoLeaks(t, when)
		web.mu.Lock()
		defer web.mu.Unlock()
		check.Equal(t, "the bodies that are still open, "+when, web.inFlight[""], 0)
	})
}

func defaults() Config {
	return Config{Hosts: []string{"a", "b", "c"}, MaxPages: 100, Total: 20, PerHost: 20,
		MaxBytes: 500, Attempts: 5, Backoff: 10 * time.Second}
}

type report struct {
	pages     map[string]Page
	requests  map[string][]float64
	seconds   float64
	bytesRead int
}

// crawl runs a crawl, and checks the rules that hold for every site.
func crawl(t *testing.T, s site, seed string, config Config) report {
	t.Helper()
	web := newWeb(s)
	pages, err := Crawl(context.Background(), web, seed, config)
	check.NoError(t, "Crawl", err)
	turns.NoLeaks(t, "after Crawl returned")
	web.mu.Lock()
	defer web.mu.Unlock()
	check.Equal(t, "the number of bodies that were never closed", web.inFlight[""], 0)
	check.AtMost(t, "the requests in flight", web.peak[""], config.Total)
	for _, host := range config.Hosts {
		check.AtMost(t, "the requests in flight to one host", web.peak[host], config.PerHost)
	}
	check.Equal(t, "the URLs in the result, compared with those requested",
		slices.Sorted(maps.Keys(pages)), slices.Sorted(maps.Keys(web.requests)))
	return report{pages, web.requests, time.Since(web.start).Seconds(), web.bytesRead}
}

func (r report) expectRequests(t *testing.T, situation string, expected ...string) {
	t.Helper()
	var actual []string
	for address, times := range r.requests {
		actual = append(actual, slices.Repeat([]string{address}, len(times))...)
	}
	check.AnyOrder(t, "the requests if "+situation, actual, expected)
}
