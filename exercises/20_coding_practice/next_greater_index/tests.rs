use super::next_greater;
use counted::{Case, Probe, at_most, counts, expect, expect_at_most};

#[track_caller]
fn check(xs: &[u8]) {
    let ahead = |at: usize| {
        xs[at..]
            .iter()
            .position(|x| *x > xs[at])
            .map(|steps| at + steps)
    };
    let expected: Vec<Option<usize>> = (0..xs.len()).map(ahead).collect();
    expect!(next_greater(xs), expected, "next_greater({xs:?})");
}

#[test]
fn finds_next_greater_element() {
    check(&[1, 2]);
    check(&[4, 2, 3, 6]);
    check(&[5, 1, 2, 3, 9]);
}

#[test]
fn returns_none_without_greater_element() {
    check(&[]);
    check(&[7]);
    check(&[3, 2, 1]);
}

#[test]
fn returns_nearest_not_greatest() {
    check(&[1, 2, 9]);
    check(&[3, 1, 4, 8, 5]);
}

#[test]
fn an_equal_item_is_not_greater() {
    check(&[2, 2]);
    check(&[2, 2, 3]);
    check(&[5, 1, 5, 6]);
}

#[test]
fn equal_elements_get_separate_answers() {
    check(&[2, 3, 2, 4]);
    check(&[1, 5, 1, 6, 1, 7]);
}

#[test]
fn all_short_slices_match_brute_force() {
    for len in 0..=6 {
        for code in 0..1_usize << (2 * len) {
            let xs: Vec<u8> = (0..len).map(|i| (code >> (2 * i) & 3) as u8).collect();
            check(&xs);
        }
    }
}

#[test]
fn uses_at_most_two_comparisons_per_element() {
    let falling = (0..9_999).rev();
    let orders: [(&str, Vec<u32>); 6] = [
        ("2, 1, 0, 3 repeated", [2, 1, 0, 3].repeat(2_500)),
        (
            "decreasing, with the maximum at the end",
            falling.clone().chain([77_777]).collect(),
        ),
        ("falling", falling.clone().collect()),
        (
            "decreasing, then increasing",
            falling.step_by(2).chain((0..9_999).step_by(2)).collect(),
        ),
        ("rising", (0..10_000).collect()),
        ("all equal", vec![7; 10_000]),
    ];
    for (order, values) in orders {
        let xs: Vec<Probe<u32>> = values.into_iter().map(Probe::new).collect();
        let len = xs.len();
        let call = || at_most(1_000_000, || next_greater(&xs)).len();
        let (_, did) =
            counts(|| expect!(call(), len, "the result's length for {len} items, {order}"));
        expect_at_most!(
            did.comparisons,
            2 * len as u64,
            "comparisons",
            "{len} items, {order}"
        );
    }
}

#[test]
fn the_greater_item_may_be_far_away() {
    let values = (0..70_000).rev().chain([77_777]);
    let xs: Vec<Probe<u32>> = values.map(Probe::new).collect();
    let case = Case {
        input: format_args!("70,000 decreasing elements, then the maximum"),
        expected: format_args!("Some(70000) for every element but the last"),
    };
    let answer = case.run(|| at_most(1_000_000, || next_greater(&xs)));
    for (at, got) in answer.into_iter().enumerate() {
        expect!(
            got,
            (at < 70_000).then_some(70_000),
            "70,000 decreasing elements, then the maximum: entry {at}"
        );
    }
}
