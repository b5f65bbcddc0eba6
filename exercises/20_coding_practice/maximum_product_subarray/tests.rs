use super::max_product;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect};
use seeded::cases;

fn check(gains: &[i64]) {
    let expected: Option<i64> = (0..=gains.len())
        .flat_map(|end| (0..end).map(move |start| gains[start..end].iter().product()))
        .max();
    expect(format_args!("max_product({gains:?})"), expected, || {
        max_product(gains)
    });
}

#[test]
fn empty_list_has_no_product() {
    check(&[]);
}

#[test]
fn result_may_be_zero_or_negative() {
    check(&[-2]);
    check(&[0]);
    check(&[-2, 0, -3]);
}

#[test]
fn excludes_a_single_negative() {
    check(&[3, -1, 4]);
    check(&[2, 3, -1, 4]);
}

#[test]
fn two_negatives_cancel_out() {
    check(&[-2, 5, -3, 0, 7]);
}

#[test]
fn handles_three_negatives() {
    check(&[-4, -3, -2]);
    check(&[-2, -3, -4]);
}

#[test]
fn handles_large_products() {
    check(&[-3_000_000_001, 3_000_000_001, -1]);
    check(&[i64::MIN]);
    check(&[i64::MIN, 1]);
    check(&[1, i64::MAX]);
}

#[test]
fn random_lists_match_brute_force() {
    cases(300, |rng| {
        check(&rng.vec(rng.size() / 8, |rng| rng.range(-3..=3)))
    });
}

#[test]
fn takes_linear_time() {
    grows(LINEAR, 1_000, 128_000, "gains", |trial| {
        let gains = [vec![2], [-1, -1].repeat(trial.size / 2), vec![3, 0, -2, 2]].concat();
        let input = "2, then -1 an even number of times, then 3, 0, -2, 2";
        equal(trial.time(input, || max_product(&gains)), Some(6));
    });
}
