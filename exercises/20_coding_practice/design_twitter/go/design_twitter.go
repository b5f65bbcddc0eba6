// # Design Twitter
//
// A small social network shows each user the latest posts from the people that they follow. Implement
// `Twitter`.
//
// 1. `PostTweet` publishes a post. Post IDs are unique but arbitrary, so only the order of the calls
//    determines which post is newer.
// 2. `GetNewsFeed` returns the IDs of the ten newest posts by the user and by everyone they currently
//    follow, newest first, or fewer if there aren't ten. Posts from before a `Follow` count too.
// 3. Following someone twice is the same as following them once, and unfollowing someone you don't
//    follow has no effect. Users never follow or unfollow themselves.
// 4. User IDs are 1 to 500, and users don't have to register. There are up to 70,000 posts.
// 5. The time for a call may depend on the number of users, but not on the number of posts.
// 6. Later calls don't change a slice that you have returned.
//
// Example: after `PostTweet(1, 50)`, `PostTweet(2, 7)` and `Follow(1, 2)`, `GetNewsFeed(1)` returns
// `[7, 50]`.
//
// How it's tested: sequences of operations are compared with a model. The time per operation with
// 70,000 posts is compared with that in a small network.

package twitter

type Twitter struct {
	// Add your fields here.
}

func Constructor() Twitter {
	panic("step 1: store each user's posts and followees")
}

func (t *Twitter) PostTweet(userId int, tweetId int) {
	panic("step 2: record the post and when it was made")
}

func (t *Twitter) GetNewsFeed(userId int) []int {
	panic("step 3: merge the newest posts of each author")
}

func (t *Twitter) Follow(followerId int, followeeId int) {
	panic("step 4: add the followee")
}

func (t *Twitter) Unfollow(followerId int, followeeId int) {
	panic("step 5: remove the followee if present")
}
