package twitter

import (
	"container/heap"
	"maps"
	"slices"
)

const feedSize = 10

type Twitter struct {
	// clock counts the posts, because their IDs say nothing about their order.
	clock     int
	timelines map[int]timeline
	followees map[int]map[int]bool
}

type post struct {
	id, time int
}

// A timeline holds one author's posts, oldest first.
type timeline []post

func (posts timeline) newest() post { return posts[len(posts)-1] }

func Constructor() Twitter {
	return Twitter{timelines: map[int]timeline{}, followees: map[int]map[int]bool{}}
}

func (t *Twitter) PostTweet(userId int, tweetId int) {
	t.clock++
	t.timelines[userId] = append(t.timelines[userId], post{id: tweetId, time: t.clock})
}

func (t *Twitter) GetNewsFeed(userId int) []int {
	// This copies only the slice headers, so shortening them later doesn't affect the stored timelines.
	var unread newestFirst
	for _, author := range append(slices.Collect(maps.Keys(t.followees[userId])), userId) {
		if posts := t.timelines[author]; len(posts) > 0 {
			unread = append(unread, posts)
		}
	}
	heap.Init(&unread)

	// This is a k-way merge that stops as soon as the feed is full.
	var feed []int
	for len(feed) < feedSize && len(unread) > 0 {
		posts := heap.Pop(&unread).(timeline)
		feed = append(feed, posts.newest().id)
		if older := posts[:len(posts)-1]; len(older) > 0 {
			heap.Push(&unread, older)
		}
	}
	return feed
}

func (t *Twitter) Follow(followerId int, followeeId int) {
	if t.followees[followerId] == nil {
		t.followees[followerId] = map[int]bool{}
	}
	t.followees[followerId][followeeId] = true
}

func (t *Twitter) Unfollow(followerId int, followeeId int) {
	// Deleting a missing key does nothing, even in a nil map.
	delete(t.followees[followerId], followeeId)
}

// newestFirst is a heap of nonempty timelines. The one with the newest post is on top.
type newestFirst []timeline

func (h newestFirst) Len() int           { return len(h) }
func (h newestFirst) Less(i, j int) bool { return h[i].newest().time > h[j].newest().time }
func (h newestFirst) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }
func (h *newestFirst) Push(x any)        { *h = append(*h, x.(timeline)) }

func (h *newestFirst) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}
