use super::majority;
use counted::expect;
use counted::growth::{LINEAR, grows};
use std::borrow::Borrow;

/// Calls your function, whether it returns the element or a reference to it.
fn winner(votes: &[i64]) -> Option<i64> {
    fn value(vote: impl Borrow<i64>) -> i64 {
        *vote.borrow()
    }
    majority(votes).map(value)
}

#[track_caller]
fn check(votes: &[i64], expected: Option<i64>) {
    expect!(winner(votes), expected, "majority(&{votes:?})");
}

#[test]
fn more_than_half_is_a_majority() {
    check(&[2, 1, 2, 3, 2], Some(2));
    check(&[7, 7, 7], Some(7));
    check(&[7], Some(7));
    check(&[-1_000_000_000, 0, -1_000_000_000], Some(-1_000_000_000));
    check(&[1, 2, 1], Some(1));
}

#[test]
fn empty_slice_has_no_majority() {
    check(&[], None);
}

#[test]
fn exactly_half_is_not_enough() {
    check(&[1, 2], None);
    check(&[2, 1, 2, 1], None);
    check(&[5, 5, 6, 7], None);
}

#[test]
fn surviving_candidate_may_not_be_a_majority() {
    check(&[1, 2, 3], None);
    check(&[1, 1, 2, 2, 3], None);
}

#[test]
fn a_majority_may_come_late() {
    check(&[1, 2, 3, 3, 3], Some(3));
    check(&[1, 1, 2, 2, 2], Some(2));
}

#[test]
fn majority_elements_need_not_be_adjacent() {
    check(&[1, 2, 1, 3, 3, 1, 2, 1, 1], Some(1));
    check(&[1, 2, 2, 1, 3, 1, 3, 1, 1], Some(1));
    check(&[1, 2, 2, 1, 3, 1, 1], Some(1));
}

#[test]
fn all_short_slices_match_counting() {
    for len in 0..=9 {
        for code in 0..3_usize.pow(len) {
            let votes: Vec<i64> = (0..len)
                .map(|i| (code / 3_usize.pow(i) % 3) as i64)
                .collect();
            let count = |value| votes.iter().filter(|vote| **vote == value).count();
            let expected = (0..3).find(|&value| 2 * count(value) > votes.len());
            check(&votes, expected);
        }
    }
}

#[test]
fn one_vote_decides_a_large_election() {
    grows(LINEAR, 480, 60_000, "elements", |trial| {
        let half = trial.size / 2;
        let cases = [
            (
                "distinct elements, and then -1 for just over half",
                half - 1,
                Some(-1),
            ),
            (
                "distinct elements, and then -1 for exactly half",
                half,
                None,
            ),
        ];

        for (input, others, expected) in cases {
            let mut votes: Vec<i64> = (0..others as i64).collect();
            votes.extend(vec![-1; half]);
            expect!(trial.time(input, || winner(&votes)), expected, "{input}");
        }
    });
}
