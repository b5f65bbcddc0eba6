package timeline

import "math"

// Newest is a cursor that is greater than every tweet ID.
const Newest int64 = math.MaxInt64

// A Timeline is one reader's precomputed feed. It starts out as the zero value.
type Timeline struct {
	IDs   []int64 // In whichever order you save them.
	Floor int64   // The low-water mark, which you maintain: no ID at or above it is missing.
}

// A Store stands for the databases behind the feed. It never fails, and it copies every slice that it
// takes or returns.
type Store interface {
	AddFollow(reader, author string)
	// Followers returns the users who follow this author.
	Followers(author string) []string
	// Followed returns the authors that this reader follows.
	Followed(reader string) []string
	// IsCelebrity becomes true once an author has enough followers, and then stays true.
	IsCelebrity(author string) bool

	// AddTweet adds a tweet to its author's own list.
	AddTweet(author string, id int64)
	// AuthorOf returns false if the tweet was deleted.
	AuthorOf(id int64) (author string, ok bool)
	// TweetsBy returns the author's newest count undeleted tweets with an ID less than before, newest
	// first. This is a list read.
	TweetsBy(author string, before int64, count int) []int64

	// Timeline is a list read too.
	Timeline(reader string) Timeline
	// SaveTimeline replaces the reader's timeline. This is a timeline write.
	SaveTimeline(reader string, timeline Timeline)
}
