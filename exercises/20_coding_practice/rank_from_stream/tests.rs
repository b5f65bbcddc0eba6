use super::RankTree;
use counted::Probe;
use counted::growth::{LOG_N_PER_CALL, grows};
use counted::problem::{equal, expect, within};
use seeded::{Rng, cases};
use std::collections::BTreeSet;

#[test]
fn handles_empty_tree() {
    check(&[]);
}

#[test]
fn rank_excludes_the_key_itself() {
    check(&[5]);
}

#[test]
fn finds_keys_in_the_left_subtree() {
    check(&[9, 5, 2]);
}

#[test]
fn finds_keys_in_the_right_subtree() {
    check(&[5, 2, 9, 7, 12]);
    check(&[50, 20, 70]);
}

#[test]
fn duplicate_changes_nothing() {
    check(&[9, 5, 2, 2, 5, 9]);
}

#[test]
fn random_insertions_match_a_sorted_list() {
    cases(200, |rng| {
        check(&rng.vec(rng.size() / 3, |rng| rng.range(0..=20)))
    });
}

#[test]
fn each_operation_follows_one_path() {
    grows(LOG_N_PER_CALL, 256, 32_000, "keys", |trial| {
        let mut keys = probes(0..trial.size);
        Rng::new(trial.seed).shuffle(&mut keys);
        let mut tree = RankTree::new();

        trial.time("keys in random order, with queries in between", || {
            for key in keys {
                equal(within(200, || tree.insert(key)), true);
                let rank = within(200, || tree.rank(&key));
                equal(within(0, || tree.kth(rank)), Some(&key));
            }
        });
        equal(tree.rank(&Probe::new(trial.size / 3)), trial.size / 3);
    });
}

#[test]
fn duplicates_and_missing_keys_follow_one_path() {
    grows(LOG_N_PER_CALL, 256, 32_000, "keys", |trial| {
        let mut keys = Vec::from_iter((0..trial.size).map(|i| 2 * i));
        Rng::new(trial.seed).shuffle(&mut keys);
        let mut tree = RankTree::new();

        trial.time(
            "even keys in random order, then each again, and the odd keys' ranks",
            || {
                for &key in &keys {
                    tree.insert(Probe::new(key));
                }
                for key in keys {
                    equal(within(200, || tree.insert(Probe::new(key))), false);
                    equal(within(200, || tree.rank(&Probe::new(key + 1))), key / 2 + 1);
                }
            },
        );
    });
}

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
}

fn check(keys: &[i32]) {
    let (mut tree, mut model) = (RankTree::new(), BTreeSet::new());
    for (i, &key) in keys.iter().enumerate() {
        expect(
            format_args!("insert({key}) after inserting {:?}", &keys[..i]),
            model.insert(key),
            || tree.insert(key),
        );
    }
    for k in (0..=model.len()).chain([usize::MAX]) {
        expect(
            format_args!("kth({k}) after inserting {keys:?}"),
            model.iter().nth(k),
            || tree.kth(k),
        );
    }
    for key in (-1..=21).chain([50, 60]) {
        expect(
            format_args!("rank(&{key}) after inserting {keys:?}"),
            model.range(..key).count(),
            || tree.rank(&key),
        );
    }
}
