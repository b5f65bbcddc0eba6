package timeline_test

import (
	"slices"

	. "exercises/06_system_design_problems/twitter_home_timeline/go"
)

// fakeStore makes an author with three followers a celebrity, and "star" is one from the start.
type fakeStore struct {
	follows     []edge
	celebrities map[string]bool
	posted      []int64 // Oldest first, including deleted tweets.
	authors     map[int64]string
	timelines   map[string]Timeline

	reads, writes, largestCount int
}

type edge struct{ reader, author string }

func newFakeStore() *fakeStore {
	return &fakeStore{
		celebrities: map[string]bool{"star": true},
		authors:     map[int64]string{},
		timelines:   map[string]Timeline{},
	}
}

func (s *fakeStore) AddFollow(reader, author string) {
	if !slices.Contains(s.follows, edge{reader, author}) {
		s.follows = append(s.follows, edge{reader, author})
	}
	if len(s.Followers(author)) >= 3 {
		s.celebrities[author] = true
	}
}

func (s *fakeStore) Followers(author string) (readers []string) {
	for _, e := range s.follows {
		if e.author == author {
			readers = append(readers, e.reader)
		}
	}
	return readers
}

func (s *fakeStore) Followed(reader string) (authors []string) {
	for _, e := range s.follows {
		if e.reader == reader {
			authors = append(authors, e.author)
		}
	}
	return authors
}

func (s *fakeStore) IsCelebrity(author string) bool { return s.celebrities[author] }

func (s *fakeStore) AddTweet(author string, id int64) {
	if s.authors[id] == "" {
		s.posted, s.authors[id] = append(s.posted, id), author
	}
}

func (s *fakeStore) AuthorOf(id int64) (string, bool) { return s.authors[id], s.authors[id] != "" }

func (s *fakeStore) TweetsBy(author string, before int64, count int) []int64 {
	s.reads++
	s.largestCount = max(s.largestCount, count)
	ids := s.feed(before, author)
	return slices.Clone(ids[:min(count, len(ids))])
}

func (s *fakeStore) feed(before int64, authors ...string) (ids []int64) {
	for _, id := range slices.Backward(s.posted) {
		if id < before && slices.Contains(authors, s.authors[id]) {
			ids = append(ids, id)
		}
	}
	return ids
}

func (s *fakeStore) Timeline(reader string) Timeline {
	s.reads++
	return Timeline{IDs: slices.Clone(s.timelines[reader].IDs), Floor: s.timelines[reader].Floor}
}

func (s *fakeStore) SaveTimeline(reader string, timeline Timeline) {
	s.writes++
	s.timelines[reader] = Timeline{IDs: slices.Clone(timeline.IDs), Floor: timeline.Floor}
}
