use super::store::Store;
use super::{Page, follow, home, post};
use Call::{Delete, Follow, Post, Unfollow};
use counted::{expect, expect_at_most, lines_with, no_panic};

#[derive(Clone, Copy, Debug)]
enum Call {
    Post(u32, u64),
    Delete(u64),
    Follow(u32, u32),
    Unfollow(u32, u32),
}

fn describe(call: &Call) -> String {
    match call {
        Post(author, id) => format!("user {author} posts tweet {id}"),
        Delete(id) => format!("tweet {id} is deleted"),
        Follow(reader, author) => format!("user {reader} follows user {author}"),
        Unfollow(reader, author) => format!("user {reader} unfollows user {author}"),
    }
}

#[test]
fn home_merges_tweets_from_followed_authors() {
    play(
        9,
        &[
            Follow(0, 1),
            Follow(0, 2),
            Post(1, 1),
            Post(2, 2),
            Post(3, 3),
            Post(1, 4),
        ],
    );
    play(9, &[Post(0, 1), Follow(0, 0), Post(0, 2), Post(5, 3)]);
}

#[test]
fn a_new_follower_sees_old_tweets() {
    for cap in [9, 2] {
        play(
            cap,
            &[
                Post(1, 1),
                Post(1, 2),
                Post(1, 3),
                Follow(0, 1),
                Follow(0, 1),
            ],
        );
    }
}

#[test]
fn ids_can_be_huge() {
    for cap in [9, 1] {
        play(
            cap,
            &[
                Follow(0, 1),
                Post(1, 1 << 32),
                Post(2, 1 << 63),
                Post(2, u64::MAX - 1),
                Follow(0, 2),
            ],
        );
    }
}

#[test]
fn a_page_can_hold_a_hundred_tweets() {
    for (cap, threshold) in [(800, 9), (2, 9), (2, 1)] {
        let mut store = Store::new(cap, threshold);
        (1..=101).for_each(|id| post(&mut store, 1, id));
        follow(&mut store, 0, 1);
        let got = home(&store, 0, None, 100);
        assert!(
            got.tweets == Vec::from_iter((2..=101).rev()) && got.next == Some(2),
            "cap {cap}, threshold {threshold}, 101 tweets, then a follow: expected 101 down to \
             2 and next Some(2), got {got:?}"
        );
    }
}

#[test]
fn new_celebrity_has_no_missing_or_duplicate_tweets() {
    play(
        9,
        &[
            Follow(0, 1),
            Post(1, 1),
            Follow(2, 1),
            Follow(3, 1),
            Post(1, 2),
            Unfollow(3, 1),
            Post(1, 3),
        ],
    );
}

#[test]
fn deletes_and_unfollows_leave_no_gaps_in_a_page() {
    play(
        9,
        &[
            Follow(0, 1),
            Follow(0, 2),
            Post(1, 1),
            Post(2, 2),
            Post(1, 3),
            Post(1, 4),
            Delete(3),
            Unfollow(0, 2),
        ],
    );
}

#[test]
fn feed_continues_past_end_of_timeline() {
    play(
        2,
        &[
            Follow(0, 1),
            Follow(0, 2),
            Follow(1, 2),
            Follow(3, 2),
            Post(2, 1),
            Post(1, 2),
            Post(1, 4),
            Post(2, 5),
            Post(1, 6),
        ],
    );
}

#[test]
fn follow_does_not_restore_trimmed_tweets() {
    let mut calls = vec![Follow(0, 3), Follow(5, 3), Follow(6, 3), Follow(0, 1)];
    calls.extend(
        [2, 2, 2, 3, 3, 1, 1, 1]
            .into_iter()
            .zip(1..)
            .map(|(by, id)| Post(by, id)),
    );
    calls.push(Follow(0, 2));
    play(2, &calls);
}

#[test]
fn page_reads_only_timeline_and_celebrity_lists() {
    for (follows_first, cap) in [(true, 20), (false, 20), (true, 800), (false, 800)] {
        let mut store = Store::new(cap, 2);
        let follows = |store: &mut Store| {
            follow(store, 99, 1);
            follow(store, 99, 2);
            (1..=10).for_each(|author| follow(store, 0, author));
        };
        if follows_first {
            follows(&mut store);
        }
        (1..=100).for_each(|id| post(&mut store, 1 + id % 10, id.into()));
        if !follows_first {
            follows(&mut store);
        }
        store.delete(98);
        store.unfollow(0, 7);
        for before in [None, Some(95), Some(if cap == 20 { 85 } else { 3 })] {
            store.reads.set(0);
            home(&store, 0, before, 5);
            let got = store.reads.get();
            assert!(
                got <= 3,
                "100 tweets, a cap of {cap}, 2 celebrities, 5 tweets before {before:?}: expected at most 3 lists read, got {got}"
            );
        }
    }
}

#[test]
fn timeline_that_barely_covers_page_is_enough() {
    // With a cap of 2, the tweet after the page is the oldest in the timeline. With a cap of 3,
    // nothing is trimmed.
    for (cap, limit) in [(2, 2), (3, 100)] {
        for follows_first in [true, false] {
            let mut store = Store::new(cap, 2);
            follow(&mut store, 9, 2);
            follow(&mut store, 0, 2);
            if follows_first {
                follow(&mut store, 0, 1);
            }
            for (author, id) in [(2, 1), (1, 2), (1, 4), (2, 5), (1, 6)] {
                post(&mut store, author, id);
            }
            if !follows_first {
                follow(&mut store, 0, 1);
            }
            store.reads.set(0);
            home(&store, 0, None, limit);
            let got = store.reads.get();
            let when = if follows_first { "before" } else { "after" };
            assert!(
                got <= 2,
                "the example from the problem statement with a cap of {cap}, Zed follows Ann \
                 {when} her tweets, first page of {limit}: expected at most 2 lists read, got \
                 {got}"
            );
        }
    }
}

#[test]
fn random_histories_match_sorting_all_tweets() {
    seeded::cases(300, |rng| {
        let calls: Vec<_> = (1..5 + rng.size() as u64 / 3)
            .map(|id| {
                let (reader, author) = (*rng.pick(&[0, 0, 5, 6]), rng.range(1..4));
                [
                    Post(author, id),
                    Follow(reader, author),
                    Unfollow(reader, author),
                    Delete(rng.range(1..=id)),
                ][rng.weighted(&[5, 4, 1, 2])]
            })
            .collect();
        let fans = &[Follow(0, 3), Follow(5, 3), Follow(6, 3)][..rng.range(2..=3)];
        play(rng.range(1..5), &[fans, &calls].concat());
    });
}

/// Makes the calls, then reads from every cursor. The celebrity threshold is three followers.
#[track_caller]
fn play(cap: usize, calls: &[Call]) {
    let (mut store, mut truth) = (Store::new(cap, 3), Store::new(cap, 3));
    let setup = format!("the timeline cap is {cap}, and the celebrity threshold is 3");
    for (i, &call) in calls.iter().enumerate() {
        let done = format_args!("{setup}\n{}", lines_with(&calls[..=i], describe));
        store.writes = 0;
        let allowed = match call {
            Post(author, id) => {
                no_panic!(post(&mut store, author, id), "{done}");
                truth.add_tweet(author, id);
                if truth.is_celebrity(author) {
                    0
                } else {
                    truth.followers(author).len()
                }
            }
            Follow(reader, author) => {
                no_panic!(follow(&mut store, reader, author), "{done}");
                truth.add_follow(reader, author);
                1
            }
            Unfollow(reader, author) => {
                store.unfollow(reader, author);
                truth.unfollow(reader, author);
                0
            }
            Delete(id) => {
                store.delete(id);
                truth.delete(id);
                0
            }
        };
        expect_at_most!(
            store.writes,
            allowed,
            "timeline writes in the last step",
            "{done}"
        );
        expect_at_most!(
            store.timeline(0).ids.len(),
            cap,
            "IDs in user 0's timeline",
            "{done}"
        );
    }
    let posts = calls.iter().filter(|call| matches!(call, Post(..))).count();
    for reader in [0, 5] {
        let mut stars = truth.followed(reader);
        stars.retain(|&by| truth.is_celebrity(by));
        let mut all: Vec<u64> = truth
            .followed(reader)
            .iter()
            .flat_map(|&by| truth.tweets_by(by, u64::MAX, 99))
            .collect();
        all.sort_by(|a, b| b.cmp(a));
        for start in 0..=all.len() {
            for limit in [1, 2, 5] {
                // Some cursors refer to a tweet that isn't in the feed.
                let before = if limit == 2 {
                    all.get(start).map(|id| id + 1).or(Some(0))
                } else {
                    all[..start].last().copied()
                };
                let rest = &all[start..];
                let expected = Page {
                    tweets: rest[..limit.min(rest.len())].to_vec(),
                    next: (rest.len() > limit).then(|| rest[limit - 1]),
                };
                store.longest.set(0);
                store.reads.set(0);
                let done = format_args!(
                    "{setup}\n{}\nhome(reader: {reader}, before: {before:?}, limit: {limit})",
                    lines_with(calls, describe)
                );
                expect!(home(&store, reader, before, limit), expected, "{done}");
                if posts <= cap {
                    expect_at_most!(
                        store.reads.get(),
                        1 + stars.len(),
                        "lists read, because nothing has been trimmed",
                        "{done}"
                    );
                }
                let taken = store.longest.get();
                assert!(
                    taken <= limit + 1,
                    "a page of {limit}: expected at most {} IDs read from an author's list, got \
                     {taken}",
                    limit + 1
                );
            }
        }
    }
}
