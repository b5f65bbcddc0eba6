use super::Action::{self, Change, Create, Delete};
use super::plan;
use counted::expect;
use std::collections::BTreeMap;

/// A name, its desired size, its ID in the state, the real size for that ID, and the expected
/// action.
type Row = (
    &'static str,
    Option<u32>,
    Option<u64>,
    Option<u32>,
    Option<Action>,
);

#[track_caller]
fn check(rows: &[Row], strangers: &[(u64, u32)]) {
    let wish = rows
        .iter()
        .filter_map(|row| Some((row.0.to_string(), row.1?)))
        .collect();
    let state = rows
        .iter()
        .filter_map(|row| Some((row.0.to_string(), row.2?)))
        .collect();
    let real = rows
        .iter()
        .filter_map(|row| row.2.zip(row.3))
        .chain(strangers.iter().copied())
        .collect();
    let expected: BTreeMap<_, _> = rows
        .iter()
        .filter_map(|row| Some((row.0.to_string(), row.4?)))
        .collect();
    expect!(
        plan(&wish, &state, &real),
        expected,
        "wish {wish:?}, state {state:?}, real {real:?}"
    );
}

#[test]
fn creates_missing_servers() {
    check(&[("web", Some(2), None, None, Some(Create))], &[]);
    check(&[("web", Some(2), Some(1), None, Some(Create))], &[]);
    check(
        &[("web", Some(2), Some((1 << 32) + 1), None, Some(Create))],
        &[(1, 2)],
    );
    check(
        &[("web", Some(2), None, None, Some(Create))],
        &[(0, 2), (u64::MAX, 2)],
    );
    for other in ["Web", "web2", "we", "web ", ""] {
        check(
            &[
                ("web", Some(2), None, None, Some(Create)),
                (other, None, Some(1), Some(2), Some(Delete)),
            ],
            &[],
        );
    }
}

#[test]
fn changes_only_servers_that_differ() {
    check(&[("web", Some(4), Some(1), Some(2), Some(Change))], &[]);
    check(&[("web", Some(4), Some(1), Some(4), None)], &[]);
    for (wish, real) in [(65_538, 2), (u32::MAX, u32::MAX - 1)] {
        check(
            &[("web", Some(wish), Some(u64::MAX), Some(real), Some(Change))],
            &[],
        );
    }
}

#[test]
fn deletes_only_managed_servers() {
    check(&[("old", None, Some(3), Some(8), Some(Delete))], &[]);
    check(&[("old", None, Some(3), None, None)], &[]);
    check(&[], &[(4, 2)]);
}

#[test]
fn all_small_cases_agree_with_the_table() {
    let sizes = [None, Some(0), Some(2)];
    let table = [
        [None, Some(Delete), Some(Delete)],
        [Some(Create), None, Some(Change)],
        [Some(Create), Some(Change), None],
    ];
    let row = |name, id, case: usize| {
        let (wish, real) = (case % 3, case / 3 % 3);
        (
            name,
            sizes[wish],
            (case < 9).then_some(id),
            sizes[real],
            table[wish][real],
        )
    };
    for case in 0..144 {
        check(
            &[row("api", 1, case % 12), row("web", 0, case / 12)],
            &[(4, 2)],
        );
    }
}
