// # Twitter home timeline: hybrid fan-out for celebrities
//
// Tweets from regular users are fanned out to their followers' timelines on write. Tweets from celebrities
// are merged in at read time. Readers must not be able to tell the difference.
//
// Implement `Post`, `Follow` and `Home`. Any server can handle the next call, so all data lives in the
// `Store`. Read `store.go` first. Another service handles deleting and unfollowing, and it doesn't update
// any timeline. Tweet IDs are positive and increase over time, and calls never overlap.
//
// 1. The feed that `Home` pages through consists of all undeleted tweets, however old, from the accounts
//    that the reader currently follows.
// 2. A celebrity's tweet isn't written to any timeline.
// 3. Any other tweet causes at most one timeline write per follower.
// 4. A `Follow` causes at most one timeline write.
// 5. A timeline keeps the newest `Cap` IDs that it is given, and older ones are trimmed.
// 6. If the timeline covers the page, `Home` reads only the timeline and one list per followed celebrity,
//    even immediately after a `Follow`.
// 7. A timeline covers the page if it goes back far enough for the page plus one more tweet, or if nothing
//    has ever been trimmed from it or left out of it.
// 8. `Home` asks for at most `limit + 1` IDs from an author's list at a time.
// 9. `Follow` asks for at most `Cap + 1` IDs from an author's list at a time.
//
// Example, with a cap of 2: Zed follows Ann, who posted 2, 4 and 6, and the celebrity Star, who posted 1
// and 5. Zed's timeline holds 4 and 6, and its floor is 3. With a limit of 2, the first page is [6, 5],
// and building it takes two list reads. The next page is [4, 2], not [4, 1].
//
// How it's tested: the tests run examples, then random posts, deletes, follows and unfollows with small
// caps. Pages are compared with a sorted list of all tweets, and reads and writes are counted.

package timeline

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
	panic("step 1: fan out the ID unless the author is a celebrity")
}

// Follow may be called for an author whom the reader already follows.
func (s *Service) Follow(reader, author string) {
	s.Store.AddFollow(reader, author)
	panic("step 2: backfill the timeline, and keep its floor correct")
}

// Home returns the feed's newest limit tweets with an ID less than before, which is Newest for the first
// page. limit is from 1 to 100.
func (s *Service) Home(reader string, before int64, limit int) Page {
	panic("step 3: merge in celebrities, and everyone else below the floor")
}
