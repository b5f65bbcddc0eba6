use super::merge_accounts;
use counted::problem::bounded::{expect, large};
use counted::problem::{equal, same_items};
use seeded::cases;

#[test]
fn solves_the_example() {
    let ann = |addresses: &[u32]| ("Ann".to_string(), addresses.to_vec());
    let accounts = [ann(&[2]), ann(&[1]), ann(&[5]), ann(&[1, 2])];
    expect(
        format_args!("merge_accounts({accounts:?})"),
        vec![ann(&[1, 2]), ann(&[5])],
        || sorted(merge_accounts(&accounts)),
    );
}

#[test]
fn a_shared_address_merges() {
    check(&[("Ann", vec![1]), ("Ann", vec![1, 2])]);
    check(&[(" zoé ", vec![1]), ("Bo", vec![2]), (" zoé ", vec![1])]);
}

#[test]
fn a_shared_name_does_not_merge() {
    check(&[("Ann", vec![2]), ("Ann", vec![1])]);
}

#[test]
fn a_later_account_joins_two_groups() {
    check(&[
        ("Ann", vec![2]),
        ("Ann", vec![1]),
        ("Ann", vec![5]),
        ("Ann", vec![1, 2]),
    ]);
}

#[test]
fn addresses_are_sorted_and_deduplicated() {
    check(&[("Ann", vec![3, 1, 3])]);
}

#[test]
fn handles_no_accounts() {
    check(&[]);
}

#[test]
fn random_cases_match_brute_force() {
    cases(600, |rng| {
        check(&rng.vec(2 + rng.size() / 14, |rng| {
            // Each person has ten possible addresses, and two people share a name.
            let person = rng.below(3);
            let first = 10 * person as u32;
            let n = rng.range(1..4);
            (
                ["Ann", "Bo", "Ann"][person],
                rng.vec(n, |rng| rng.range(first..first + 10)),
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
                            "Ann".to_string(),
                            Vec::from([i, i + 1].map(counted::Counted::new)),
                        )
                    })
                    .collect();
                let merged = merge_accounts(&accounts);
                equal(merged.len(), 1);
                let addresses: Vec<_> = merged[0].1.iter().map(|a| *a.inner()).collect();
                same_items(&addresses, &Vec::from_iter(0..=5_000));
            },
        );
    }
    for people in [1, 2_000] {
        large(
            &format!("2,000 accounts; account i has the address i % {people}"),
            400_000,
            move || {
                let accounts: Vec<_> = (0..2_000)
                    .map(|i| ("Ann".to_string(), vec![counted::Counted::new(i % people)]))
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
        || sorted(merge_accounts(&accounts)),
    );
}

#[test]
fn joins_very_many_groups() {
    let up = Vec::from_iter(0..10_000);
    let down = Vec::from_iter((0..10_000).rev());
    for (how, links) in [
        ("by one account that lists them all in reverse", vec![down]),
        ("pair by pair", up.windows(2).map(<[_]>::to_vec).collect()),
    ] {
        large(
            &format!("10,000 accounts that are joined later, {how}"),
            200 * 30_000,
            move || {
                let lists = (0..10_000)
                    .map(|i| vec![i])
                    .chain(links)
                    .chain([vec![9_999, 0]]);
                let accounts: Vec<_> = lists
                    .map(|list| list.into_iter().map(counted::Counted::new).collect())
                    .map(|list| (String::new(), list))
                    .collect();
                let merged = merge_accounts::<counted::Counted<u32>>(&accounts);
                equal(merged.len(), 1);
                equal(merged[0].1.len(), 10_000);
            },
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
    expect(
        format_args!("merge_accounts({accounts:?})"),
        sorted(all),
        || sorted(merge_accounts(&accounts)),
    );
}

fn sorted<T: Ord>(mut accounts: Vec<T>) -> Vec<T> {
    accounts.sort();
    accounts
}
