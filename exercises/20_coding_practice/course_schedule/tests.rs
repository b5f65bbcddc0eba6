use super::can_finish;
use counted::growth::{LINEAR, grows};
use counted::{big_stack, ends};
use seeded::cases;
use std::fmt::Debug;

/// Runs a test with a CPU time limit and a large stack, and reports `what` if it fails.
fn limited(what: &str, test: impl FnOnce() + Send + 'static) {
    let what = what.to_string();
    ends(move |doing| {
        doing.note(|| what.clone());
        big_stack(test);
    });
}

#[track_caller]
fn equal<T: PartialEq + Debug>(got: T, expected: T) {
    assert!(got == expected, "expected {expected:?}, got {got:?}");
}

fn check(courses: usize, needs: &[(usize, usize)], expected: bool) {
    let needs = needs.to_vec();
    limited(&format!("can_finish({courses}, {needs:?})"), move || {
        equal(can_finish(courses, &needs), expected)
    });
}

/// Runs as many semesters as there are courses, and takes every available course in each.
fn brute_force(courses: usize, needs: &[(usize, usize)]) -> bool {
    let mut taken = vec![false; courses];
    for _ in 0..courses {
        let available = |course| needs.iter().all(|&(a, b)| a != course || taken[b]);
        taken = (0..courses).map(available).collect();
    }
    !taken.contains(&false)
}

#[test]
fn courses_without_prerequisites_can_be_taken() {
    check(0, &[], true);
    check(3, &[], true);
}

#[test]
fn follows_a_chain_of_prerequisites() {
    check(3, &[(0, 1), (1, 2)], true);
}

#[test]
fn cycle_makes_it_impossible() {
    check(2, &[(0, 1), (1, 0)], false);
    check(3, &[(0, 1), (1, 2), (2, 0)], false);
}

#[test]
fn course_cannot_require_itself() {
    check(1, &[(0, 0)], false);
}

#[test]
fn finds_a_cycle_among_other_courses() {
    check(3, &[(1, 2), (2, 1)], false);
    check(3, &[(1, 0), (1, 2), (2, 1)], false);
}

#[test]
fn shared_prerequisite_is_not_a_cycle() {
    check(4, &[(0, 1), (0, 2), (1, 3), (2, 3)], true);
    check(2, &[(0, 1), (0, 1)], true);
}

#[test]
fn random_cases_match_brute_force() {
    cases(200, |rng| {
        let n = 2 + rng.size() / 15;
        let pairs = rng.below(n + 3);
        let needs = rng.vec(pairs, |rng| {
            let a = rng.below(n);
            (a, (a + rng.range(1..n)) % n)
        });
        check(n, &needs, brute_force(n, &needs));
    });
}

#[test]
fn uses_linear_time() {
    limited("100 courses that each require the next two", || {
        let needs = Vec::from_iter((0..98).flat_map(|a| [(a, a + 1), (a, a + 2)]));
        equal(can_finish(100, &needs), true);
    });

    grows(LINEAR, 500, 64_000, "courses", |trial| {
        let n = trial.size;
        let forward = Vec::from_iter((1..n).map(|b| (b - 1, b)));
        let backward = Vec::from_iter((1..n).map(|a| (a, a - 1)));
        let cycle = Vec::from_iter((0..n).map(|a| (a, (a + 1) % n)));

        for (input, needs, expected) in [
            ("each course requires the next", forward, true),
            ("each course requires the previous one", backward, true),
            ("one long cycle", cycle, false),
        ] {
            equal(trial.time(input, || can_finish(n, &needs)), expected);
        }
    });
}
