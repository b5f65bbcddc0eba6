package twitter_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/design_twitter/go"
	"kit/check"
	"kit/problem"
)

func TestAFeedHasTheUsersOwnPosts(t *testing.T) {
	problem.Sequence(t, func(s *problem.Steps) {
		n := newNetwork(s)
		n.feed(1)
		n.post(1, 0)
		n.feed(1)
		n.feed(2)
	})
}

func TestAFeedHasTheTenNewestPosts(t *testing.T) {
	problem.Sequence(t, func(s *problem.Steps) {
		n := newNetwork(s)
		for i := range 12 {
			n.post(1, 20-i)
		}
		n.feed(1)
	})
}

func TestAFeedIncludesEarlierPostsOfFollowees(t *testing.T) {
	problem.Sequence(t, func(s *problem.Steps) {
		n := newNetwork(s)
		n.post(1, 50)
		n.post(2, 7)
		n.follow(1, 2)
		n.feed(1)
		n.feed(2)
	})
}

func TestOneUnfollowUndoesRepeatedFollows(t *testing.T) {
	problem.Sequence(t, func(s *problem.Steps) {
		n := newNetwork(s)
		n.post(2, 7)
		n.follow(1, 2)
		n.follow(1, 2)
		n.feed(1)
		n.unfollow(1, 2)
		n.feed(1)
		n.unfollow(3, 2)
		n.feed(3)
	})
}

func TestLaterCallsLeaveAFeedAlone(t *testing.T) {
	problem.Sequence(t, func(s *problem.Steps) {
		n := newNetwork(s)
		n.post(1, 50)
		first := n.feed(1)
		n.post(1, 7)
		n.feed(1)
		if !slices.Equal(first, []int{50}) {
			problem.Reject("changed the first feed from [50] to %s", check.Show(first))
		}
	})
}

func TestMatchesTheModelOnRandomOperations(t *testing.T) {
	for rng, size := range check.Cases(300, 120) {
		problem.Sequence(t, func(s *problem.Steps) {
			n := newNetwork(s)
			for _, id := range problem.Distinct(rng, size, 0, 199) {
				users := problem.Shuffled(rng, []int{1, 2, 3, 11})
				switch rng.IntN(10) {
				case 0, 1:
					n.follow(users[0], users[1])
				case 2:
					n.unfollow(users[0], users[1])
				case 3, 4:
					n.feed(users[0])
				default:
					n.post(min(users[0], users[1]+1), id)
				}
			}
			n.feed(1)
		})
	}
}

func TestFollowsManyUsers(t *testing.T) {
	problem.Sequence(t, func(s *problem.Steps) {
		n := newNetwork(s)
		for user := 500; user >= 1; user-- {
			n.post(user, user*7%500)
		}
		for user := 1; user < 500; user++ {
			n.follow(500, user)
		}
		n.feed(500)
		for user := 1; user < 495; user++ {
			n.unfollow(500, user)
		}
		n.feed(500)
	})
}

func TestManyPostsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.ConstantPerCall, 500, 70_000, "posts") {
		var twitter answer.Twitter
		newest := problem.Reversed(problem.Range(size-10, size))

		// Recording every call would take longer than the calls themselves.
		read := func(s *problem.Steps, user int, expected []int) {
			if feed := twitter.GetNewsFeed(user); !slices.Equal(feed, expected) {
				s.Call("GetNewsFeed", user).Equal(feed, expected)
			}
		}
		problem.LargeSequence(t, "one post by user 3, and then all the others by users 1 and 2", func(*problem.Steps) {
			twitter = answer.Constructor()
			twitter.Follow(1, 2)
			twitter.PostTweet(3, 0)
			for id := 1; id < size; id++ {
				twitter.PostTweet(1+id%2, id)
			}
		})
		problem.LargeSequence(t, "feeds of a user who follows the authors of nearly all posts", func(s *problem.Steps) {
			twitter.Follow(4, 2)
			for range size / 8 {
				twitter.Follow(4, 1)
				read(s, 4, newest)
				twitter.Unfollow(4, 1)
			}
		})
		problem.LargeSequence(t, "feeds that hold only the oldest post", func(s *problem.Steps) {
			for range size / 8 {
				read(s, 3, []int{0})
			}
		})
	}
}

// A network compares each call with a model.
type network struct {
	steps   *problem.Steps
	actual  answer.Twitter
	posts   []post
	follows map[[2]int]bool
}

type post struct{ author, id int }

func newNetwork(s *problem.Steps) *network {
	s.Call("Constructor")
	return &network{steps: s, actual: answer.Constructor(), follows: map[[2]int]bool{}}
}

func (n *network) post(user, id int) {
	n.steps.Call("PostTweet", user, id)
	n.actual.PostTweet(user, id)
	n.posts = append(n.posts, post{user, id})
}

func (n *network) follow(follower, followee int) {
	n.steps.Call("Follow", follower, followee)
	n.actual.Follow(follower, followee)
	n.follows[[2]int{follower, followee}] = true
}

func (n *network) unfollow(follower, followee int) {
	n.steps.Call("Unfollow", follower, followee)
	n.actual.Unfollow(follower, followee)
	delete(n.follows, [2]int{follower, followee})
}

func (n *network) feed(user int) []int {
	var expected []int
	for _, p := range slices.Backward(n.posts) {
		if len(expected) < 10 && (p.author == user || n.follows[[2]int{user, p.author}]) {
			expected = append(expected, p.id)
		}
	}
	n.steps.Call("GetNewsFeed", user)
	feed := n.actual.GetNewsFeed(user)
	n.steps.Equal(feed, expected)
	return feed
}
