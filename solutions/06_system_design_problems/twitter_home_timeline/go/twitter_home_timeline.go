package timeline

import "slices"

type Service struct {
	Store Store
	Cap   int // The maximum number of IDs in a timeline, which is at least 1.
}

type Page struct {
	Tweets []int64 // Newest first, without duplicates.
	Next   int64   // The last ID on the page if the feed has an older tweet, and 0 otherwise.
}

// Post publishes a new tweet.
func (s *Service) Post(author string, id int64) {
	s.Store.AddTweet(author, id)

	// A celebrity has too many followers to write to, so Home merges these tweets in instead.
	if s.Store.IsCelebrity(author) {
		return
	}

	// Fan-out on write.
	for _, reader := range s.Store.Followers(author) {
		s.addToTimeline(reader, id)
	}
}

// Follow may be called for an author whom the reader already follows.
func (s *Service) Follow(reader, author string) {
	s.Store.AddFollow(reader, author)
	if !s.Store.IsCelebrity(author) {
		// Backfill the timeline. The extra tweet, if there is one, is trimmed and raises the floor.
		s.addToTimeline(reader, s.Store.TweetsBy(author, Newest, s.Cap+1)...)
	}
}

// Home returns the feed's newest limit tweets with an ID less than before, which is Newest for the first
// page. limit is from 1 to 100.
func (s *Service) Home(reader string, before int64, limit int) Page {
	// One extra tweet reveals whether there is a next page.
	needed := limit + 1

	// Fan-out on read, for celebrities only.
	var ids []int64
	regular := map[string]bool{}
	for _, author := range s.Store.Followed(reader) {
		if s.Store.IsCelebrity(author) {
			ids = append(ids, s.Store.TweetsBy(author, before, needed)...)
		} else {
			regular[author] = true
		}
	}

	// Deleting and unfollowing don't update timelines, so skip the stale entries.
	timeline := s.Store.Timeline(reader)
	for _, id := range timeline.IDs {
		if author, ok := s.Store.AuthorOf(id); ok && regular[author] && id < before {
			ids = append(ids, id)
		}
	}
	ids = newestFirst(ids)

	// Below the floor, tweets from regular authors may be missing. If the page reaches that far back,
	// fall back to the authors' own lists.
	neverTrimmed := timeline.Floor == 0
	filledAboveFloor := len(ids) >= needed && ids[needed-1] >= timeline.Floor
	covered := neverTrimmed || filledAboveFloor
	if !covered {
		for author := range regular {
			ids = append(ids, s.Store.TweetsBy(author, before, needed)...)
		}
		ids = newestFirst(ids)
	}

	if len(ids) <= limit {
		return Page{Tweets: ids}
	}
	return Page{Tweets: ids[:limit], Next: ids[limit-1]}
}

func (s *Service) addToTimeline(reader string, ids ...int64) {
	timeline := s.Store.Timeline(reader)
	timeline.IDs = newestFirst(append(timeline.IDs, ids...))

	if len(timeline.IDs) > s.Cap {
		// A backfill can trim very old IDs, which must not lower the floor.
		timeline.Floor = max(timeline.Floor, timeline.IDs[s.Cap]+1)
		timeline.IDs = timeline.IDs[:s.Cap]
	}

	s.Store.SaveTimeline(reader, timeline)
}

// newestFirst sorts ids in place and removes the duplicates.
func newestFirst(ids []int64) []int64 {
	slices.Sort(ids)
	slices.Reverse(ids)
	return slices.Compact(ids)
}
