use super::{Commit, Key, Table};
use counted::{expect, lines_with, no_panic};
use seeded::Rng;
use std::collections::BTreeMap;

/// Builds a table by committing these writes in order. `None` deletes the row.
fn table(commits: &[&[(Key, Option<i64>)]]) -> Table {
    let mut table = Table::default();
    for writes in commits {
        table.commit(writes);
    }
    table
}

/// Returns a row's versions as pairs of value and commit.
fn versions(table: &Table, key: Key) -> Vec<(Option<i64>, Commit)> {
    let versions = table.rows.get(&key).map_or(&[][..], Vec::as_slice);
    versions
        .iter()
        .map(|version| (version.value, version.at))
        .collect()
}

#[track_caller]
fn assert_left(table: &Table, key: Key, expected: &[(Option<i64>, Commit)], what: &str) {
    expect!(
        versions(table, key),
        expected,
        "{what}\nthe versions of row {key} after vacuum, as (value, commit)"
    );
}

const TEN: &[(Key, Option<i64>)] = &[(1, Some(10))];
const TWENTY: &[(Key, Option<i64>)] = &[(1, Some(20))];
const THIRTY: &[(Key, Option<i64>)] = &[(1, Some(30))];
const GONE: &[(Key, Option<i64>)] = &[(1, None)];
const OTHER: &[(Key, Option<i64>)] = &[(2, Some(0))];

#[test]
fn a_snapshot_is_the_last_commit() {
    let mut table = table(&[]);
    expect!(table.open(), 0, "an empty table: open()");
    table.commit(TEN);
    table.commit(OTHER);
    expect!(table.open(), 2, "after two commits: open()");
}

#[test]
fn read_returns_newest_version_at_or_before_snapshot() {
    let table = table(&[OTHER, TEN, OTHER, TWENTY]);
    for (snapshot, expected) in [
        (0, None),
        (1, None),
        (2, Some(10)),
        (3, Some(10)),
        (4, Some(20)),
    ] {
        expect!(
            table.read(1, snapshot),
            expected,
            "row 1 is 10 since commit 2 and 20 since commit 4: read at {snapshot}"
        );
    }
    expect!(table.read(3, 4), None, "there is no row 3: read at 4");
}

#[test]
fn deleted_row_is_not_visible() {
    let table = table(&[TEN, GONE, THIRTY]);
    for (snapshot, expected) in [(1, Some(10)), (2, None), (3, Some(30))] {
        expect!(
            table.read(1, snapshot),
            expected,
            "row 1: 10 at 1, deleted at 2, 30 at 3: read at {snapshot}"
        );
    }
}

#[test]
fn keeps_only_newest_versions_without_snapshots() {
    let mut table = table(&[TEN, TWENTY, OTHER, THIRTY, OTHER]);
    table.vacuum();
    let what = "row 1: 10 at 1, 20 at 2, 30 at 4; row 2: 0 at 3 and at 5; no snapshot is open";
    assert_left(&table, 1, &[(Some(30), 4)], what);
    assert_left(&table, 2, &[(Some(0), 5)], what);
}

#[test]
fn keeps_version_visible_to_an_open_snapshot() {
    let mut table = table(&[TEN, TWENTY]);
    let snapshot = table.open();
    table.commit(OTHER);
    table.commit(THIRTY);
    table.vacuum();
    let what = "row 1: 10 at 1, 20 at 2, 30 at 4; a snapshot is open at 2";
    assert_left(&table, 1, &[(Some(20), 2), (Some(30), 4)], what);
    expect!(table.read(1, snapshot), Some(20), "{what}: read at 2");
    table.close(snapshot);
    table.vacuum();
    assert_left(
        &table,
        1,
        &[(Some(30), 4)],
        "row 1: 10 at 1, 20 at 2, 30 at 4; the only snapshot has been closed",
    );
}

#[test]
fn a_snapshot_sees_versions_that_are_older_than_itself() {
    let mut table = table(&[TEN, OTHER, OTHER]);
    table.open();
    table.commit(TWENTY);
    table.vacuum();
    let what = "row 1: 10 at 1, 20 at 4; a snapshot is open at 3";
    assert_left(&table, 1, &[(Some(10), 1), (Some(20), 4)], what);
}

#[test]
fn removes_versions_between_two_snapshots() {
    let mut table = table(&[TEN]);
    table.open();
    for value in 2..=5 {
        table.commit(&[(1, Some(10 * value))]);
    }
    table.open();
    table.commit(&[(1, Some(60))]);
    table.commit(&[(1, Some(70))]);
    table.vacuum();
    assert_left(
        &table,
        1,
        &[(Some(10), 1), (Some(50), 5), (Some(70), 7)],
        "row 1: 10 at 1, 20 at 2 ... 70 at 7; snapshots are open at 1 and 5",
    );
}

#[test]
fn snapshot_stays_open_until_every_reader_closes_it() {
    let mut table = table(&[TEN]);
    let (first, second) = (table.open(), table.open());
    expect!(first, second, "two snapshots without a commit between them");
    table.commit(TWENTY);
    table.close(first);
    table.vacuum();
    let what = "row 1: 10 at 1, 20 at 2; snapshot 1 was opened twice and closed once";
    assert_left(&table, 1, &[(Some(10), 1), (Some(20), 2)], what);
    table.close(second);
    table.vacuum();
    let what = "row 1: 10 at 1, 20 at 2; snapshot 1 was opened twice and closed twice";
    assert_left(&table, 1, &[(Some(20), 2)], what);
}

#[test]
fn keeps_deletion_that_hides_an_older_version() {
    let mut table = table(&[TEN]);
    let snapshot = table.open();
    table.commit(GONE);
    table.vacuum();
    let what = "row 1: 10 at 1, deleted at 2; a snapshot is open at 1";
    assert_left(&table, 1, &[(Some(10), 1), (None, 2)], what);
    expect!(table.read(1, 2), None, "{what}: read at 2");
    expect!(table.read(1, snapshot), Some(10), "{what}: read at 1");
}

#[test]
fn removes_deletion_that_hides_nothing() {
    let mut table = table(&[TEN, GONE]);
    table.open();
    table.commit(THIRTY);
    table.vacuum();
    let what = "row 1: 10 at 1, deleted at 2, 30 at 3; a snapshot is open at 2";
    assert_left(&table, 1, &[(Some(30), 3)], what);
}

#[test]
fn removes_consecutive_leading_deletions() {
    let mut table = table(&[TEN, GONE]);
    table.open();
    table.commit(GONE);
    table.vacuum();
    let what = "row 1: 10 at 1, deleted at 2 and again at 3; a snapshot is open at 2";
    assert_left(&table, 1, &[], what);
}

#[test]
fn keeps_visible_version_even_if_value_is_unchanged() {
    let mut again = table(&[TEN]);
    again.open();
    again.commit(TEN);
    again.vacuum();
    let what = "row 1: 10 at 1 and again at 2; a snapshot is open at 1";
    assert_left(&again, 1, &[(Some(10), 1), (Some(10), 2)], what);

    let mut deleted = table(&[TEN]);
    for _ in 0..2 {
        deleted.open();
        deleted.commit(GONE);
    }
    deleted.vacuum();
    let what = "row 1: 10 at 1, deleted at 2 and again at 3; snapshots are open at 1 and 2";
    assert_left(&deleted, 1, &[(Some(10), 1), (None, 2), (None, 3)], what);
}

#[test]
fn a_row_without_versions_is_removed() {
    let mut table = table(&[TEN, GONE, OTHER]);
    table.vacuum();
    let keys: Vec<&Key> = table.rows.keys().collect();
    expect!(
        keys,
        [&2],
        "row 1: 10 at 1, deleted at 2; row 2: 0 at 3; no snapshot is open: the rows left after vacuum"
    );
}

#[test]
fn handles_large_counts_and_commit_numbers() {
    let start: Commit = (1 << 63) - 150;
    let mut table = table(&[&Vec::from_iter((0..2_000).map(|key| (key, None)))]);
    table.last_commit = start;
    let mut snapshots = Vec::new();
    for i in 0..300 {
        table.commit(&[(Key::MAX, None)]);
        table.commit(&[(Key::MAX, Some(i64::MIN + i))]);
        snapshots.push(table.open());
    }
    for _ in 0..65_536 {
        table.open();
    }
    for _ in 0..65_536 {
        table.close(start + 600);
    }
    table.commit(&[(Key::MAX, None)]);
    table.vacuum();
    let what = "2,000 deleted rows; near commit 2^63, another row is deleted and then set 300 times, \
        with a snapshot for each value; the last snapshot is opened and closed 65,536 more \
        times; the row is deleted; vacuum";
    expect!(
        (table.rows.len(), versions(&table, Key::MAX).len()),
        (1, 301),
        "{what}: the number of rows and the number of versions"
    );
    for (value, snapshot) in (i64::MIN..).zip(snapshots) {
        expect!(
            table.read(Key::MAX, snapshot),
            Some(value),
            "{what}: read at {snapshot}"
        );
    }
}

#[test]
fn random_histories_match_the_model() {
    seeded::cases(300, |rng| {
        let mut table = Table::default();
        let mut states = vec![BTreeMap::new()];
        // Every version that each row has ever had.
        let mut history: [Vec<(Option<i64>, Commit)>; 4] = Default::default();
        let mut open: Vec<Commit> = Vec::new();
        let mut done = Vec::new();
        for _ in 0..rng.size() {
            match rng.weighted(&[6, 2, 2, 3]) {
                0 => {
                    let writes = random_writes(rng);
                    done.push(format!("commit({writes:?})"));
                    table.commit(&writes);
                    let mut state: BTreeMap<Key, i64> = states[states.len() - 1].clone();
                    for (key, value) in writes {
                        history[key as usize].push((value, states.len() as Commit));
                        match value {
                            Some(value) => state.insert(key, value),
                            None => state.remove(&key),
                        };
                    }
                    states.push(state);
                }
                1 => {
                    done.push("open()".to_string());
                    open.push(table.open());
                }
                2 if !open.is_empty() => {
                    let snapshot = open.remove(rng.below(open.len()));
                    done.push(format!("close({snapshot})"));
                    table.close(snapshot);
                }
                _ => {
                    done.push("vacuum()".to_string());
                    no_panic!(table.vacuum(), "{}", lines_with(&done, String::clone));
                    check_left(&table, &history, &open, &done);
                }
            }
            let last = states.len() as Commit - 1;
            for snapshot in open.iter().copied().chain([last]) {
                for key in 0..4 {
                    expect!(
                        table.read(key, snapshot),
                        states[snapshot as usize].get(&key).copied(),
                        "{}\nread({key}, {snapshot})",
                        lines_with(&done, String::clone)
                    );
                }
            }
        }
    });
}

/// Uses only a few distinct values, so a write often repeats the row's current value.
fn random_writes(rng: &mut Rng) -> Vec<(Key, Option<i64>)> {
    let keys = (0..4).filter(|_| rng.chance(0.4)).collect::<Vec<Key>>();
    keys.into_iter()
        .map(|key| (key, rng.chance(0.7).then(|| rng.range(0..3))))
        .collect()
}

/// Checks that every remaining version is visible to some reader, that no row starts with a
/// deletion, and that every other visible version remains.
fn check_left(
    table: &Table,
    history: &[Vec<(Option<i64>, Commit)>],
    open: &[Commit],
    done: &[String],
) {
    for (key, row) in &table.rows {
        let done = done.join("\n");
        assert!(
            !row.is_empty(),
            "{done}\nrow {key} has no versions and must be removed"
        );
        let oldest = row[0];
        assert!(
            oldest.value.is_some(),
            "{done}\nthe oldest version of row {key} is a deletion, which hides nothing: {:?}",
            versions(table, *key)
        );
        for (i, version) in row.iter().enumerate() {
            // A version is visible from its own commit until the next version's commit.
            let until = row.get(i + 1).map_or(Commit::MAX, |next| next.at);
            let mut readers = open.iter().copied().chain([table.last_commit]);
            assert!(
                readers.any(|reader| (version.at..until).contains(&reader)),
                "{done}\nsnapshots are open at {open:?} and the latest commit is {}; no reader \
                 can see the version at {} of row {key}: {:?}",
                table.last_commit,
                version.at,
                versions(table, *key)
            );
        }
    }
    for (key, all) in (0..).zip(history) {
        let seen = |i: usize| {
            let until = all.get(i + 1).map_or(Commit::MAX, |next| next.1);
            let mut readers = open.iter().copied().chain([table.last_commit]);
            readers.any(|reader| (all[i].1..until).contains(&reader))
        };
        let seen = (0..all.len()).filter(|i| seen(*i)).map(|i| all[i]);
        let expected: Vec<_> = seen.skip_while(|oldest| oldest.0.is_none()).collect();
        let what = format!("{}\nsnapshots are open at {open:?}", done.join("\n"));
        assert_left(table, key, &expected, &what);
    }
}
