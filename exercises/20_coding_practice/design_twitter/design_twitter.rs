//! # Design Twitter
//!
//! A small social network shows each user the latest posts from the people that they follow.
//! Implement `Twitter`.
//!
//! 1. `post` publishes a post. Post IDs are unique but arbitrary, so only the order of the calls
//!    determines which post is newer.
//! 2. `feed` returns the IDs of the ten newest posts by the user and by everyone they currently
//!    follow, newest first, or fewer if there aren't ten. Posts from before a `follow` count too.
//! 3. Following someone twice is the same as following them once. Following or unfollowing yourself
//!    has no effect, and neither does unfollowing someone you don't follow. Users don't have to
//!    register.
//! 4. The time for `feed` may depend on the number of followed users, but not on the number of
//!    posts.
//!
//! Example: user 1 posts 70, user 2 posts 30, and then user 1 follows user 2. The feed of user 1 is
//! `[30, 70]`, and the feed of user 2 is `[30]`.
//!
//! How it's tested: the tests cover examples and random sequences of calls, checked against one
//! list of all posts. The time for a feed among about 100,000 posts is compared with that among a
//! thousand. A peak memory measurement checks that `feed` doesn't copy all posts.

/// Users, their posts and who follows whom.
#[derive(Debug, Default)]
pub struct Twitter {
    // Add your fields here.
}

impl Twitter {
    /// Creates a network without posts or followers.
    pub fn new() -> Self {
        Self::default()
    }

    /// Publishes a post by `user`.
    pub fn post(&mut self, user: u32, id: u64) {
        todo!("step 1: store the post")
    }

    /// Makes `follower` follow `followee`.
    pub fn follow(&mut self, follower: u32, followee: u32) {
        todo!("step 2: record the relationship")
    }

    /// Makes `follower` stop following `followee`.
    pub fn unfollow(&mut self, follower: u32, followee: u32) {
        todo!("step 3: remove the relationship")
    }

    /// Returns the IDs of the ten newest posts that `user` can see, newest first.
    pub fn feed(&self, user: u32) -> Vec<u64> {
        todo!("step 4: return the newest posts")
    }
}

#[cfg(test)]
mod tests;
