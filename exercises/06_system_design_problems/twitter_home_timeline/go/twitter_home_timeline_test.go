package timeline_test

import (
	"slices"
	"strings"
	"testing"

	. "exercises/06_system_design_problems/twitter_home_timeline/go"
	"kit/check"
)

func TestHomeMergesTweetsFromFollowedAuthors(t *testing.T) {
	newWorld(t, 9).post("ann").allPages()
	newWorld(t, 9).follow("zed", "ann bob").follow("yan", "ann").post("ann bob cy zed ann").allPages()
	w := newWorld(t, 2)
	w.lastID = 1 << 62
	w.follow("zed", "ann star zed").post("star ann zed star ann").allPages()
}

func TestANewFollowerSeesOldTweets(t *testing.T) {
	for _, cap := range []int{9, 3, 2, 1} {
		newWorld(t, cap).post("ann ann ann").follow("zed", "ann").allPages().follow("zed", "ann").allPages()
	}
}

func TestANewCelebrityHasNoMissingOrDuplicateTweets(t *testing.T) {
	w := newWorld(t, 9).follow("zed", "ann").post("ann ann").follow("cy", "ann").follow("yan", "ann")
	w.post("ann").unfollow("cy", "ann").post("ann").allPages()
}

func TestDeletesAndUnfollowsLeaveNoGapsInAPage(t *testing.T) {
	for _, cap := range []int{9, 3} {
		w := newWorld(t, cap).follow("zed", "ann bob").post("ann ann bob ann ann")
		w.delete(4).unfollow("zed", "bob").allPages().post("bob").follow("zed", "bob").allPages()
	}
}

func TestTheFeedContinuesPastTheEndOfTheTimeline(t *testing.T) {
	newWorld(t, 2).follow("zed", "ann star").post("star ann cy ann star ann").allPages()
	newWorld(t, 2).follow("zed", "ann star").post("star star star ann ann ann").allPages()
}

func TestABackfillDoesNotHideTrimmedTweets(t *testing.T) {
	w := newWorld(t, 2).follow("zed", "ann star").post("bob bob bob star star ann ann ann")
	w.follow("zed", "bob").allPages()
}

func TestACoveredPageReadsOnlyTheTimelineAndCelebrities(t *testing.T) {
	for _, build := range []func(cap int, followed, posts string) *world{
		func(cap int, f, p string) *world { return newWorld(t, cap).follow("zed", f).post(p) },
		func(cap int, f, p string) *world { return newWorld(t, cap).post(p).follow("zed", f) },
		func(cap int, f, p string) *world { return newWorld(t, cap).follow("zed", f).post(p).follow("zed", f) },
	} {
		w := build(2, "ann bob star", "star ann cy ann star ann")
		check.AnyOrder(t, w.history.Add("zed's timeline"), w.timelines["zed"].IDs, []int64{4, 6})
		w.coveredPage(Newest, 2)
		build(3, "ann bob star", "star ann cy ann star ann").coveredPage(Newest, 100)
		build(2, "ann bob", "ann ann ann").coveredPage(Newest, 1)
		build(2, "ann bob star", "ann ann ann star star star").coveredPage(Newest, 4)
		w = build(9, "ann bob cy star", strings.Repeat("ann bob cy star ", 4)).delete(15).unfollow("zed", "bob")
		for _, before := range []int64{Newest, 14, 11} {
			w.coveredPage(before, 2)
		}
	}
}

func TestMatchesTheModelOnRandomHistories(t *testing.T) {
	for rng, size := range check.Cases(400, 40) {
		w := newWorld(t, 1+rng.IntN(5))
		for range size {
			reader, author := check.Pick(rng, "zed", "zed", "yan", "cy"), check.Pick(rng, "ann", "anna", "bob", "star")
			switch n := rng.IntN(13); {
			case n < 6:
				w.post(author)
			case n < 10:
				w.follow(reader, author)
			case n == 10:
				w.unfollow(reader, author)
			case n == 11:
				w.delete(rng.Int64N(w.lastID + 1))
			case len(w.posted) <= w.cap:
				w.coveredPage(Newest, 2)
			default:
				w.page(reader, Newest, 2)
			}
		}
		w.allPages()
	}
}

type world struct {
	*fakeStore
	t       *testing.T
	cap     int
	lastID  int64
	history check.History
}

func newWorld(t *testing.T, cap int) *world {
	w := &world{fakeStore: newFakeStore(), t: t, cap: cap}
	w.history.Add("Cap = %d (star is a celebrity, as is anyone who reaches 3 followers)", cap)
	return w
}

// server resets the counters, and returns a new server for the next call.
func (w *world) server() *Service {
	w.reads, w.writes, w.largestCount = 0, 0, 0
	return &Service{Store: w.fakeStore, Cap: w.cap}
}

func (w *world) checkTimelines(what string) {
	for _, reader := range []string{"zed", "yan", "cy"} {
		ids := w.timelines[reader].IDs
		check.AtMost(w.t, "the number of IDs in "+reader+"'s timeline after "+what, len(ids), w.cap)
		if slices.ContainsFunc(ids, func(id int64) bool { return w.authors[id] == "star" }) {
			check.Fail(w.t, reader+"'s timeline after "+what, "none of star's tweets", check.Show(ids))
		}
	}
}

// post publishes one tweet for each name in authors.
func (w *world) post(authors string) *world {
	defer w.history.ReportPanic(w.t)
	for author := range strings.FieldsSeq(authors) {
		w.lastID++
		what, allowed := w.history.Add("Post(%s, %d)", author, w.lastID), 0
		w.server().Post(author, w.lastID)
		check.Equal(w.t, "the tweet's author in the store after "+what, w.authors[w.lastID], author)
		if !w.IsCelebrity(author) {
			allowed = len(w.Followers(author))
		}
		check.AtMost(w.t, "timeline writes in "+what, w.writes, allowed)
		w.checkTimelines(what)
	}
	return w
}

func (w *world) follow(reader, authors string) *world {
	defer w.history.ReportPanic(w.t)
	for author := range strings.FieldsSeq(authors) {
		what := w.history.Add("Follow(%s, %s)", reader, author)
		w.server().Follow(reader, author)
		check.Equal(w.t, "whether the store knows of "+what, slices.Contains(w.Followed(reader), author), true)
		check.AtMost(w.t, "timeline writes in "+what, w.writes, 1)
		check.AtMost(w.t, "IDs requested at a time in "+what, w.largestCount, w.cap+1)
		w.checkTimelines(what)
	}
	return w
}

func (w *world) unfollow(reader, author string) *world {
	w.history.Add("%s unfollows %s", reader, author)
	w.follows = slices.DeleteFunc(w.follows, func(e edge) bool { return e == edge{reader, author} })
	return w
}

func (w *world) delete(id int64) *world {
	w.history.Add("%d is deleted", id)
	delete(w.authors, id)
	return w
}

// page checks a page, and returns a description of the call.
func (w *world) page(reader string, before int64, limit int) string {
	expected := Page{Tweets: w.feed(before, w.Followed(reader)...)}
	if feed := expected.Tweets; len(feed) > limit {
		expected = Page{Tweets: feed[:limit], Next: feed[limit-1]}
	}
	var cursor any = before
	if before == Newest {
		cursor = "Newest"
	}
	history := w.history // A copy, so that reads don't crowd out the writes.
	defer history.ReportPanic(w.t)
	what := history.Add("Home(%s, before %v, limit %d)", reader, cursor, limit)
	check.Equal(w.t, what, w.server().Home(reader, before, limit), expected)
	check.AtMost(w.t, "IDs requested at a time in "+what, w.largestCount, limit+1)
	return what
}

func (w *world) coveredPage(before int64, limit int) {
	what, allowed := w.page("zed", before, limit), 1
	for _, author := range w.Followed("zed") {
		if w.IsCelebrity(author) {
			allowed++
		}
	}
	check.AtMost(w.t, "list reads for a page that the timeline covers (rule 6): "+what, w.reads, allowed)
}

func (w *world) allPages() *world {
	for _, before := range append([]int64{Newest}, w.posted...) {
		for _, limit := range []int{1, 2, 5} {
			w.page("zed", before, limit)
			w.page("yan", before, limit)
		}
	}
	w.checkTimelines(w.history.Add("calls to Home"))
	return w
}
