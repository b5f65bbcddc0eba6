use super::Verdict::{self, Good, Wait, Worse};
use super::verdict;
use counted::expect;

#[test]
fn a_slower_canary_is_worse_and_a_faster_one_is_good() {
    check(&[11, 12, 13, 20], &[14, 15, 19, 21], 4, Worse);
    check(&[14, 15, 19, 21], &[11, 12, 13, 20], 4, Good);
    check(&[65_535], &[65_536], 1, Worse);
    check(&[u32::MAX - 1], &[u32::MAX], 1, Worse);
}

#[test]
fn each_group_needs_enough_samples() {
    check(&[], &[], 1, Wait);
    check(&[1, 2], &[9], 2, Wait);
    check(&[9], &[1, 2], 2, Wait);
    check(&[1; 500], &[2; 500], 500, Worse);
    check(&[1; 499], &[2; 500], 500, Wait);
    check(&[1], &[], 1, Wait);
    check(&[], &[1], 1, Wait);
}

#[test]
fn threshold_is_three_quarters() {
    check(&[1, 3], &[2, 4], 1, Worse);
    check(&[1, 2, 4], &[3], 1, Good);
    let old: Vec<u32> = (0..500).collect();
    check(&old, &[374], 1, Good);
    check(&old, &[375; 100], 1, Worse);
    let close = [[374; 250], [375; 250]].concat();
    check(&old, &close, 1, Worse);
    check(&old, &close[..499], 1, Good);
}

#[test]
fn ties_count_as_half() {
    check(&[5, 5], &[5, 5], 1, Good);
    check(&[4, 5], &[5], 1, Worse);
}

#[test]
fn single_outlier_does_not_change_the_verdict() {
    check(&[5, 6, 7], &[4, 5, u32::MAX], 1, Good);
    check(&[1, 2, 3, u32::MAX], &[8, 9], 1, Worse);
}

#[test]
fn random_groups_match_the_pair_count() {
    seeded::cases(300, |rng| {
        let (a, b) = (1 + rng.below(7), 1 + rng.below(7));
        let old: Vec<u32> = rng.vec(a, |rng| rng.range(0..5));
        let canary: Vec<u32> = rng.vec(b, |rng| rng.range(1..7));
        let lead: i32 = canary
            .iter()
            .flat_map(|new| old.iter().map(move |each| new.cmp(each) as i32))
            .sum();
        check(
            &old,
            &canary,
            1,
            if 2 * lead >= (a * b) as i32 {
                Worse
            } else {
                Good
            },
        );
    });
}

#[track_caller]
fn check(old: &[u32], canary: &[u32], least: usize, expected: Verdict) {
    expect!(
        verdict(old, canary, least),
        expected,
        "verdict(old: {}, canary: {}, least: {least})",
        show(old),
        show(canary)
    );
}

fn show(values: &[u32]) -> String {
    match values {
        [first, .., last] if values.len() > 10 => {
            format!("{} values from {first} to {last}", values.len())
        }
        _ => format!("{values:?}"),
    }
}
