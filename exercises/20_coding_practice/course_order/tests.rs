use super::order;
use counted::problem::bounded::expect;
use counted::{at_most, ends, small_stack};
use seeded::cases;
use std::fmt::Debug;

#[test]
fn prerequisites_come_first() {
    check(0, &[]);
    check(2, &[(0, 1)]);
}

#[test]
fn takes_lowest_available_course_next() {
    check(3, &[(0, 1)]);
    check(3, &[(0, 2)]);
}

#[test]
fn handles_duplicate_pairs() {
    check(2, &[(1, 0), (1, 0)]);
}

#[test]
fn diamond_dependency_is_not_a_cycle() {
    check(4, &[(1, 0), (2, 0), (3, 1), (3, 2)]);
}

#[test]
fn reports_all_blocked_courses() {
    check(2, &[(1, 1)]);
    check(4, &[(0, 1), (1, 0), (3, 1)]);
}

#[test]
fn random_cases_match_brute_force() {
    cases(1_000, |rng| {
        let n = 2 + rng.size() / 14;
        let m = rng.below(n + 3);
        check(n, &rng.vec(m, |rng| (rng.below(n), rng.below(n))));
    });
}

#[test]
fn very_many_courses_need_no_scans() {
    large("70,000 courses in one cycle", 700_000, || {
        let needs = (0..70_000).map(|i| (i, (i + 1) % 70_000)).collect();
        equal_lists(
            order(70_000, &needs).err().unwrap_or_default(),
            (0..70_000).collect(),
        )
    });
    large(
        "40,000 courses, each of which needs the next",
        399_990,
        || {
            equal_lists(
                order(40_000, &(1..40_000).map(|i| (i - 1, i)).collect()).unwrap_or_default(),
                (0..40_000).rev().collect(),
            )
        },
    );
    large("40,000 courses that need only course 0", 399_990, || {
        equal_lists(
            order(40_000, &(1..40_000).map(|i| (i, 0)).collect()).unwrap_or_default(),
            (0..40_000).collect(),
        )
    });
    large(
        "course 0 needs 65,536 others, of which the last needs itself",
        655_370,
        || {
            let needs = (1..=65_536)
                .map(|i| (0, i))
                .chain([(65_536, 65_536)])
                .collect();
            equal_lists(
                order(65_537, &needs).err().unwrap_or_default(),
                vec![0, 65_536],
            )
        },
    );
}

/// Runs a test on a large input and aborts it after `steps` counted operations.
fn large(what: &str, steps: u64, test: impl FnOnce() + Send + 'static) {
    let what = what.to_string();
    ends(move |doing| {
        doing.note(|| what.clone());
        small_stack(256, || at_most(steps, test));
    });
}

#[track_caller]
fn equal_lists<T: PartialEq + Debug>(got: Vec<T>, expected: Vec<T>) {
    for at in 0..got.len().max(expected.len()) {
        let (got, expected) = (got.get(at), expected.get(at));
        assert!(
            got == expected,
            "index {at}: expected {expected:?}, got {got:?}"
        );
    }
}

fn check(n: usize, needs: &[(usize, usize)]) {
    let (mut done, mut rest) = (Vec::new(), Vec::from_iter(0..n));
    while let Some(at) = rest
        .iter()
        .position(|course| needs.iter().all(|(a, b)| a != course || done.contains(b)))
    {
        done.push(rest.remove(at));
    }
    expect(
        format_args!("order({n}, {needs:?})"),
        if rest.is_empty() { Ok(done) } else { Err(rest) },
        || order(n, &needs.to_vec().into()),
    );
}
