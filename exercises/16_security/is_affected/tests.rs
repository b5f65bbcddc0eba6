use super::{Advisory, Range, Version, affected};
use counted::expect;

const EARLY: Range = Range {
    from: (0, 0, 0),
    below: Some((0, 8, 0)),
};
const MIDDLE: Range = Range {
    from: (0, 9, 5),
    below: Some((0, 10, 0)),
};
const LATE: Range = Range {
    from: (1, 0, 2),
    below: None,
};

#[test]
fn without_ranges_every_version_is_affected() {
    check(&[], &[], &[(0, 0, 0), (1, 0, 2)], true);
}

#[test]
fn a_range_includes_its_start() {
    check(&[LATE], &[], &[(1, 0, 2), (1, 0, 3)], false);
    check(&[LATE], &[], &[(1, 0, 1)], true);
}

#[test]
fn a_range_does_not_include_its_end() {
    check(&[EARLY], &[], &[(0, 7, 9)], false);
    check(&[EARLY], &[], &[(0, 8, 0), (0, 8, 1)], true);
}

#[test]
fn versions_are_compared_number_by_number() {
    check(
        &[LATE],
        &[],
        &[
            (1, 0, 10),
            (1, 0, 1 << 32),
            (1, 1 << 32, 0),
            (1 << 32, 0, 0),
            (1, 1, 0),
            (2, 0, 0),
            (u64::MAX, u64::MAX, u64::MAX),
        ],
        false,
    );
    check(&[LATE], &[], &[(0, 20_240_101, 7)], true);
}

#[test]
fn version_in_unaffected_range_is_not_affected() {
    check(&[LATE], &[EARLY], &[(0, 7, 2)], false);
    check(&[LATE], &[LATE], &[(1, 0, 2)], false);
}

#[test]
fn checks_every_range_in_both_lists() {
    for ranges in [[EARLY, MIDDLE, LATE], [LATE, MIDDLE, EARLY]] {
        for cut in 0..=3 {
            let (patched, unaffected) = ranges.split_at(cut);
            check(
                patched,
                unaffected,
                &[
                    (0, 0, 0),
                    (0, 7, u64::MAX),
                    (0, 9, 5),
                    (0, 9, 12),
                    (1, 0, 2),
                ],
                false,
            );
            check(
                patched,
                unaffected,
                &[(0, 8, 0), (0, 9, 3), (0, 9, 4), (0, 10, 0), (1, 0, 1)],
                true,
            );
        }
    }
}

#[test]
fn ranges_may_be_empty_or_nested() {
    let ascending = [
        (0, 0, 0),
        (1, 2, 3),
        (1, 2, 4),
        (1, 2, u64::MAX),
        (1, 3, 0),
        (2, 0, 1),
        (u64::MAX, u64::MAX, u64::MAX),
    ];
    let all = Range {
        below: None,
        ..EARLY
    };
    for (start, &from) in ascending.iter().enumerate() {
        for (end, &below) in ascending.iter().enumerate() {
            let range = Range {
                from,
                below: Some(below),
            };
            for (at, &version) in ascending.iter().enumerate() {
                let outside = !(start..end).contains(&at);
                check(&[range], &[], &[version], outside);
                check(&[], &[range], &[version], outside);
            }
            check(&[all, range], &[], &ascending, false);
            check(&[range], &[range, all], &ascending, false);
        }
    }
}

#[track_caller]
fn check(patched: &[Range], unaffected: &[Range], versions: &[Version], expected: bool) {
    let advisory = Advisory {
        patched: patched.to_vec(),
        unaffected: unaffected.to_vec(),
    };
    for &version in versions {
        expect!(
            affected(version, &advisory),
            expected,
            "version {version:?}\n  patched:    {patched:?}\n  unaffected: {unaffected:?}"
        );
    }
}
