use super::Twitter;
use Call::{Follow, Post, Unfollow};
use counted::allocations;
use counted::growth::{Complexity, grows};
use counted::problem::{equal, expect, large, run};
use seeded::cases;
use std::fmt::Debug;

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

#[derive(Clone, Copy, Debug)]
enum Call {
    Post(u32, u64),
    Follow(u32, u32),
    Unfollow(u32, u32),
}

/// Checks the feeds of users 0 to 3 after every call.
fn check(calls: &[Call]) {
    let (mut twitter, mut posts, mut follows) = (Twitter::new(), Vec::new(), Vec::new());
    for (i, &call) in calls.iter().enumerate() {
        let done = &calls[..=i];
        run(format_args!("{done:?}"), || match call {
            Post(user, id) => {
                posts.push((user, id));
                twitter.post(user, id);
            }
            Follow(a, b) => {
                follows.push((a, b));
                twitter.follow(a, b);
            }
            Unfollow(a, b) => {
                follows.retain(|&pair| pair != (a, b));
                twitter.unfollow(a, b);
            }
        });
        for user in 0..4 {
            let visible = posts
                .iter()
                .rev()
                .filter(|post| post.0 == user || follows.contains(&(user, post.0)));
            expect(
                format_args!("feed({user}) after {done:?}"),
                visible.take(10).map(|post| post.1).collect(),
                || twitter.feed(user),
            );
        }
    }
}

#[test]
fn shows_own_and_followed_posts() {
    check(&[
        Follow(1, 2),
        Post(1, 10),
        Post(2, 20),
        Post(3, 30),
        Post(1, 40),
    ]);
}

#[test]
fn orders_by_time_rather_than_id() {
    check(&[Follow(1, 2), Post(1, 70), Post(2, 30), Post(1, 50)]);
    check(&[Follow(1, 70_000), Post(70_000, u64::MAX), Post(1, 0)]);
}

#[test]
fn includes_posts_from_before_the_follow() {
    check(&[Post(2, 10), Follow(1, 2)]);
    check(&[Post(1, 70), Post(2, 30), Follow(1, 2)]);
}

#[test]
fn one_unfollow_undoes_repeated_follows() {
    check(&[
        Unfollow(1, 2),
        Follow(1, 2),
        Follow(1, 2),
        Post(2, 10),
        Unfollow(1, 2),
    ]);
}

#[test]
fn following_yourself_has_no_effect() {
    check(&[Post(1, 10), Follow(1, 1), Unfollow(1, 1)]);
}

#[test]
fn shows_at_most_ten_posts() {
    check(&Vec::from_iter((0..12).map(|id| Post(1, id))));
}

#[test]
fn random_calls_match_model() {
    cases(60, |rng| {
        let calls = (0..rng.size() as u64 / 2 + 1).map(|i| {
            let (a, b) = (rng.range(0..4), rng.range(0..4));
            *rng.pick(&[
                Post(a, i * 37 % 101),
                Post(b, i * 37 % 101),
                Follow(a, b),
                Unfollow(a, b),
            ])
        });
        check(&Vec::from_iter(calls));
    });
}

#[test]
fn feed_does_not_read_every_post() {
    let constant = Complexity::new("O(1)", |_| 1.0);

    grows(constant, 800, 100_000, "more posts", |trial| {
        let mut twitter = Twitter::new();
        for user in 1..=20 {
            twitter.follow(0, user);
        }

        // Every followed user starts with ten posts, so a feed is the same work at any size.
        let followed = 200 + trial.size as u64 / 2;
        for id in 0..followed {
            twitter.post(id as u32 % 20 + 1, id);
        }
        for id in followed..200 + trial.size as u64 {
            twitter.post(99, id);
        }

        let newest = Vec::from_iter((followed - 10..followed).rev());
        trial.time("100 feeds of 20 followed users", || {
            for _ in 0..100 {
                equal(&twitter.feed(0), &newest);
            }
        });
    });
}

#[test]
fn feed_does_not_copy_every_post() {
    large(
        "the feed of a user with 20,000 posts who follows a user with 20,000 more",
        || {
            let mut twitter = Twitter::new();
            twitter.follow(0, 1);
            for id in 0..40_000 {
                twitter.post(id as u32 % 2, id);
            }
            let (feed, heap) = allocations(|| twitter.feed(0));
            equal(feed, (39_990..40_000).rev().collect());
            assert!(
                heap.peak <= 64 * 1024,
                "expected `feed` to copy only the newest posts, but it used {} bytes of memory",
                heap.peak
            );
        },
    );
}
