use super::insert;
use counted::growth::{LINEAR, grows};
use counted::problem::{expect, same_items};

type Interval = (i64, i64);

fn check(intervals: &[Interval], new: Interval, expected: &[Interval]) {
    expect(
        format_args!("insert({intervals:?}, {new:?})"),
        expected.to_vec(),
        || insert(intervals, new),
    );
}

/// Finds the runs of covered points in 0..7, in steps of one half.
fn brute_force(intervals: &[Interval]) -> Vec<Interval> {
    let covered = |half| {
        intervals
            .iter()
            .any(|&(start, end)| 2 * start <= half && half <= 2 * end)
    };
    let starts = (0..7).filter(|x| covered(2 * x) && !covered(2 * x - 1));
    starts
        .zip((0..7).filter(|x| covered(2 * x) && !covered(2 * x + 1)))
        .collect()
}

fn intervals_from(first: i64) -> impl Iterator<Item = Interval> {
    (first..7).flat_map(|start| (start..7).map(move |end| (start, end)))
}

fn lists_from(first: i64) -> Vec<Vec<Interval>> {
    let mut all = vec![vec![]];
    for head in intervals_from(first) {
        all.extend(
            lists_from(head.1 + 1)
                .into_iter()
                .map(|rest| [vec![head], rest].concat()),
        );
    }
    all
}

#[test]
fn solves_the_example() {
    check(
        &[(0, 1), (3, 5), (10, 12), (15, 16)],
        (4, 10),
        &[(0, 1), (3, 12), (15, 16)],
    );
}

#[test]
fn inserts_into_a_gap() {
    check(&[(1, 2), (5, 6)], (3, 4), &[(1, 2), (3, 4), (5, 6)]);
    check(&[(5, 6)], (1, 2), &[(1, 2), (5, 6)]);
}

#[test]
fn inserts_at_the_end() {
    check(&[(1, 2)], (5, 6), &[(1, 2), (5, 6)]);
    check(&[], (5, 6), &[(5, 6)]);
}

#[test]
fn widens_on_both_sides() {
    check(&[(0, 3), (5, 9), (11, 12)], (2, 6), &[(0, 9), (11, 12)]);
    check(&[(0, 9), (11, 12)], (2, 6), &[(0, 9), (11, 12)]);
}

#[test]
fn shared_endpoints_merge() {
    check(&[(0, 2), (4, 6), (8, 9)], (2, 4), &[(0, 6), (8, 9)]);
}

#[test]
fn handles_extreme_values() {
    let all = (i64::MIN, i64::MAX);
    check(&[(0, 1)], all, &[all]);
    check(&[all], (0, 1), &[all]);
}

#[test]
fn all_small_inputs_match_brute_force() {
    for list in lists_from(0) {
        for new in intervals_from(0) {
            check(&list, new, &brute_force(&[&list[..], &[new]].concat()));
        }
    }
}

#[test]
fn absorbs_many_intervals_in_linear_time() {
    grows(LINEAR, 1_000, 128_000, "intervals", |trial| {
        let count = trial.size as i64;
        let intervals: Vec<Interval> = (0..count).map(|i| (3 * i, 3 * i + 1)).collect();
        let new = (-1, 5 * count);

        let merged = trial.time("the new interval covers all the others", || {
            insert(&intervals, new)
        });
        same_items(&merged, &[new]);
    });
}

#[test]
fn keeps_many_intervals_in_linear_time() {
    grows(LINEAR, 1_000, 128_000, "intervals", |trial| {
        let expected: Vec<Interval> = (0..=trial.size as i64)
            .map(|i| (3 * i, 3 * i + 1))
            .collect();

        for (place, index) in [
            ("first", 0),
            ("in the middle", trial.size / 2),
            ("last", trial.size),
        ] {
            let mut intervals = expected.clone();
            let new = intervals.remove(index);
            let input = format!("the new interval overlaps nothing, and belongs {place}");
            same_items(&trial.time(&input, || insert(&intervals, new)), &expected);
        }
    });
}
