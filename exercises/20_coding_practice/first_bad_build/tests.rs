use super::first_bad;
use counted::{Budget, expect, expect_at_most};

/// Returns your result and the number of builds tested when builds `first` and later are bad.
#[track_caller]
fn search(builds: u64, first: Option<u64>) -> (Option<u64>, u64) {
    let tests = Budget::new(1_000, "calls to `is_bad`");
    let is_bad = |build: u64| {
        tests.spend();
        assert!(
            (1..=builds).contains(&build),
            "you tested build {build}, which does not exist"
        );
        first.is_some_and(|first| first <= build)
    };
    (first_bad(builds, is_bad), tests.used())
}

#[track_caller]
fn check(builds: u64, first: Option<u64>) {
    let input = match first {
        Some(first) => format!("{builds} builds, where build {first} is the first bad one"),
        None => format!("{builds} builds, all good"),
    };
    expect!(search(builds, first).0, first, "{input}");
    expect_at_most!(search(builds, first).1, 130, "calls to `is_bad`", "{input}");
}

#[test]
fn finds_first_bad_build() {
    check(10, Some(7));
    check(3, Some(2));
    check(2, Some(2));
    check(2, Some(1));
}

#[test]
fn all_builds_may_be_bad() {
    check(10, Some(1));
    check(1, Some(1));
}

#[test]
fn only_the_last_build_may_be_bad() {
    check(10, Some(10));
    check(9, Some(9));
}

#[test]
fn returns_none_when_all_builds_are_good() {
    check(10, None);
    check(1, None);
}

#[test]
fn returns_none_for_zero_builds() {
    check(0, None);
}

#[test]
fn handles_all_small_build_counts() {
    for builds in 0..=20 {
        check(builds, None);
        (1..=builds).for_each(|first| check(builds, Some(first)));
    }
}

#[test]
fn builds_are_not_tested_one_by_one() {
    const MANY: u64 = 1 << 40;
    for first in [MANY / 2, MANY / 2 + 1, MANY] {
        check(MANY, Some(first));
    }
    check(MANY, None);
}

#[test]
fn the_midpoint_does_not_overflow() {
    const MOST: u64 = 10_000_000_000_000_000_000;
    for first in [1, 2, 1_000, MOST / 2, MOST / 2 + 1, MOST - 1, MOST] {
        check(MOST, Some(first));
    }
    check(MOST, None);
}
