use super::max_score;
use counted::problem::{equal, expect, large};
use seeded::cases;

fn brute_force(balloons: &[u16]) -> u64 {
    let with_first = |i: usize| {
        let nearby = balloons.iter().take(i + 2).skip(i.saturating_sub(1));
        let score: u64 = nearby.map(|&value| u64::from(value)).product();
        score + brute_force(&[&balloons[..i], &balloons[i + 1..]].concat())
    };
    (0..balloons.len()).map(with_first).max().unwrap_or(0)
}

fn check(balloons: &[u16]) {
    expect(
        format_args!("max_score({balloons:?})"),
        brute_force(balloons),
        || max_score(balloons),
    );
}

#[test]
fn handles_zero_and_one_balloon() {
    check(&[]);
    check(&[7]);
}

#[test]
fn neighbors_become_adjacent() {
    check(&[2, 6, 4]);
    check(&[3, 3, 3, 3]);
}

#[test]
fn smallest_first_is_not_always_best() {
    check(&[9, 5, 4, 2]);
    check(&[2, 4, 5, 9]);
}

#[test]
fn handles_zeros() {
    check(&[0]);
    check(&[5, 0, 0, 4]);
}

#[test]
fn handles_large_scores() {
    check(&[u16::MAX; 4]);
}

#[test]
fn random_rows_match_brute_force() {
    cases(100, |rng| {
        check(&rng.vec(rng.size() / 15, |rng| rng.range(0..=9)))
    });
}

#[test]
fn takes_cubic_time() {
    large("120 balloons with the value 10", || {
        equal(max_score(&[10; 120]), 118_110)
    });
    large("120 balloons with the value 0", || {
        equal(max_score(&[0; 120]), 0)
    });
}
