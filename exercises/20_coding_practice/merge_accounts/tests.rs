use super::merge_accounts;
use counted::problem::bounded::expect;
use counted::problem::equal;
use counted::{at_most, ends, small_stack};
use seeded::cases;
use std::fmt::Debug;

#[test]
fn a_shared_address_merges_under_the_first_name() {
    check(&[("Bo", vec![1]), ("Ann", vec![1, 2])]);
    check(&[("", vec![1]), ("Ann", vec![1]), (" zoé ", vec![2])]);
}

#[test]
fn a_shared_name_does_not_merge() {
    check(&[("Ann", vec![2]), ("Ann", vec![1])]);
}

#[test]
fn a_later_account_joins_two_groups() {
    check(&[
        ("Ann", vec![2]),
        ("Bo", vec![1]),
        ("Ann", vec![5]),
        ("Cy", vec![1, 2]),
    ]);
}

#[test]
fn addresses_are_sorted_and_deduplicated() {
    check(&[("Ann", vec![3, 1, 3])]);
}

#[test]
fn keeps_account_without_addresses() {
    check(&[]);
    check(&[("Bo", vec![]), ("Ann", vec![])]);
}

#[test]
fn random_cases_match_brute_force() {
    cases(600, |rng| {
        check(&rng.vec(2 + rng.size() / 14, |rng| {
            let n = rng.below(4);
            (
                *rng.pick(&["Ann", "Bo", "Cy", "Di"]),
                rng.vec(n, |rng| rng.range(0..12)),
            )
        }))
    });
}

#[test]
fn very_long_chains_are_not_compared_pair_by_pair() {
    for (how, step) in [("in order", 1), ("mixed", 1_237)] {
        large(
            &format!("a chain of 5,000 accounts, {how}"),
            2_000_000,
            move || {
                let accounts: Vec<_> = (0..5_000)
                    .map(|i| i * step % 5_000)
                    .map(|i| {
                        (
                            i.to_string(),
                            Vec::from([i, i + 1].map(counted::Counted::new)),
                        )
                    })
                    .collect();
                let merged = merge_accounts(&accounts);
                equal(merged.len(), 1);
                equal_lists(
                    merged[0].1.iter().map(|a| *a.inner()).collect(),
                    (0..=5_000).collect(),
                );
            },
        );
    }
    for people in [1, 2_000] {
        large(
            &format!("2,000 accounts; account i has the address i % {people}"),
            400_000,
            move || {
                let accounts: Vec<_> = (0..2_000)
                    .map(|i| (i.to_string(), vec![counted::Counted::new(i % people)]))
                    .collect();
                equal(merge_accounts(&accounts).len(), people as usize);
            },
        );
    }
    large("one account with 3,000 addresses", 600_000, || {
        let list = (0..3_000).rev().map(counted::Counted::new).collect();
        equal(merge_accounts(&[(String::new(), list)])[0].1.len(), 3_000);
    });
}

/// A number whose hash collides with every other number's.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Clash(u8);

impl std::hash::Hash for Clash {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        state.write_u8(0);
    }
}

#[test]
fn handles_hash_collisions() {
    let accounts = [1, 2].map(|i| (i.to_string(), vec![Clash(i)]));
    expect(
        format_args!("merge_accounts({accounts:?}) when all hashes collide"),
        accounts.to_vec(),
        || merge_accounts(&accounts),
    );
}

#[test]
fn very_many_groups_are_joined_without_recursion() {
    let up = Vec::from_iter(0..10_000);
    let down = Vec::from_iter((0..10_000).rev());
    for (how, links) in [
        ("by one account that lists them all in reverse", vec![down]),
        ("pair by pair", up.windows(2).map(<[_]>::to_vec).collect()),
    ] {
        large(
            &format!("10,000 accounts that are joined later, {how}"),
            u64::MAX,
            move || {
                let lists = (0..10_000)
                    .map(|i| vec![i])
                    .chain(links)
                    .chain([vec![9_999, 0]]);
                let accounts: Vec<_> = lists.map(|list| (String::new(), list)).collect();
                let merged = merge_accounts::<u32>(&accounts);
                equal(merged.len(), 1);
                equal(merged[0].1.len(), 10_000);
            },
        );
    }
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

fn check(accounts: &[(&str, Vec<u32>)]) {
    let accounts: Vec<_> = accounts
        .iter()
        .map(|(name, list)| (name.to_string(), list.clone()))
        .collect();
    let mut all = accounts.clone();
    while let Some((a, b)) = (0..all.len())
        .flat_map(|b| (0..b).map(move |a| (a, b)))
        .find(|&(a, b)| all[a].1.iter().any(|x| all[b].1.contains(x)))
    {
        let later = all.remove(b);
        all[a].1.extend(later.1);
    }
    for (_, list) in &mut all {
        list.sort();
        list.dedup();
    }
    expect(format_args!("merge_accounts({accounts:?})"), all, || {
        merge_accounts(&accounts)
    });
}
