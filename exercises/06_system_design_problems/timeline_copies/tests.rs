use super::Feed;
use Call::{Follow, Post};
use counted::{expect, lines_with, no_panic};

#[derive(Debug, PartialEq)]
enum Call {
    Follow(u32, u32),
    Post(u32, u64),
}

#[test]
fn a_post_goes_to_the_followers_of_its_author() {
    check(&[Follow(2, 1), Follow(3, 1), Follow(0, 2), Post(1, 10)]);
    check(&[Follow(1, 1), Post(1, 10)]);
}

#[test]
fn a_new_follower_gets_no_old_posts() {
    check(&[Post(1, 10), Follow(2, 1), Post(1, 11)]);
    check(&[Follow(2, 1), Post(65_537, 10), Post(1, u64::MAX)]);
    check(&[Follow(2, 1), Post(1, 0)]);
}

#[test]
fn timeline_keeps_newest_five_posts() {
    let mut calls = vec![Follow(2, 1)];
    calls.extend((10..17).map(|id| Post(1, id)));
    check(&calls);
}

#[test]
fn following_twice_does_not_duplicate_posts() {
    check(&[Follow(2, 1), Follow(2, 1), Post(1, 10)]);
}

#[test]
fn random_sequences_follow_the_rules() {
    seeded::cases(300, |rng| {
        let calls: Vec<_> = (0..rng.size() as u64 / 3)
            .map(|id| {
                let user = rng.range(0..4);
                if rng.chance(0.3) {
                    Follow(user, (user + rng.range(1..4)) % 4)
                } else {
                    Post(user, id)
                }
            })
            .collect();
        check(&calls);
    });
}

#[track_caller]
fn check(calls: &[Call]) {
    let (mut feed, mut all) = (Feed::default(), vec![vec![]; 4]);
    for (i, call) in calls.iter().enumerate() {
        let done = &calls[..=i];
        let steps = lines_with(done, |call| match call {
            Follow(reader, author) => format!("follow(reader: {reader}, author: {author})"),
            Post(author, id) => format!("post(author: {author}, id: {id})"),
        });
        match *call {
            Follow(reader, author) => no_panic!(feed.follow(reader, author), "{steps}"),
            Post(author, id) => no_panic!(feed.post(author, id), "{steps}"),
        }
        for (reader, ids) in (0..).zip(&mut all) {
            if let Post(author, id) = *call
                && done.contains(&Follow(reader, author))
            {
                ids.insert(0, id);
            }
            let expected = &ids[..ids.len().min(5)];
            expect!(
                feed.home(reader),
                expected,
                "{steps}\nhome(reader: {reader})"
            );
            let kept = feed.lists.get(&reader).map_or(0, |list| list.len());
            expect!(
                kept,
                expected.len(),
                "{steps}\nthe number of IDs stored in lists[{reader}]"
            );
        }
    }
}
