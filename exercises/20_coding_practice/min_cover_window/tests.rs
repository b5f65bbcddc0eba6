use super::min_cover;
use counted::Probe;
use counted::problem::bounded::{expect, large, run};
use counted::problem::equal;
use seeded::cases;
use std::fmt::Debug;

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
}

fn check(text: &str, need: &str) {
    let covers = |piece: &str| {
        need.chars()
            .all(|c| piece.matches(c).count() >= need.matches(c).count())
    };
    let expected = (need.len()..=text.len())
        .flat_map(|len| (len..=text.len()).map(move |end| end - len..end))
        .find(|range| covers(&text[range.clone()]));

    run(format_args!("covering {need:?} in {text:?}"), || {
        let got = min_cover(&probes(text.chars()), &probes(need.chars()));
        let is_tied = match (&got, &expected) {
            (Some(got), Some(expected)) if !need.is_empty() => {
                got.len() == expected.len() && text.get(got.clone()).is_some_and(covers)
            }
            _ => false,
        };
        if !is_tied {
            equal(got, expected);
        }
    });
}

#[test]
fn solves_the_example() {
    let text = ['a', 'b', 'x', 'x', 'b', 'a', 'b'];
    let need = ['a', 'b', 'b'];
    expect(
        format_args!("covering {need:?} in {text:?}"),
        Some(4..7),
        || min_cover(&probes(text), &probes(need)),
    );
}

#[test]
fn range_is_minimal() {
    check("xbxax", "ab");
    check("aaab", "ab");
    check("ab", "ab");
}

#[test]
fn counts_duplicates_in_need() {
    check("abxbxxab", "abb");
}

#[test]
fn returns_one_of_several_shortest_ranges() {
    check("axbab", "ab");
}

#[test]
fn returns_none_for_missing_element() {
    check("", "a");
    check("abc", "aa");
}

#[test]
fn returns_empty_range_for_empty_need() {
    check("", "");
    check("ab", "");
}

#[test]
fn random_cases_match_brute_force() {
    cases(1_500, |rng| {
        let (n, m) = (2 + rng.size() / 9, rng.range(1..=4));
        let mut text = |len| {
            (0..len)
                .map(|_| *rng.pick(&['a', 'b', 'c']))
                .collect::<String>()
        };
        check(&text(n), &text(m));
    });
}

#[test]
fn does_not_check_all_counts_per_step() {
    large(
        "the items 0 to 1,999 repeated four times; all are needed",
        2_000_000,
        || {
            let text = probes((0..8_000).map(|i| i % 2_000));
            let window = min_cover(&text, &probes(0..2_000));
            equal(
                window.and_then(|range| text.get(range)).map(<[_]>::len),
                Some(2_000),
            );
        },
    );
    large(
        "7,999 zeros and a one; 1,999 zeros and the one are needed",
        2_000_000,
        || {
            let text = probes((1..=8_000).map(|i| i / 8_000));
            equal(min_cover(&text, &text[6_000..]), Some(6_000..8_000));
        },
    );
    large(
        "the items 1 to 8,000; 0 to 1,999 are needed",
        2_000_000,
        || equal(min_cover(&probes(1..=8_000), &probes(0..2_000)), None),
    );
    large(
        "the items 1 to 8,000; the first and the last are needed",
        1_600_400,
        || {
            equal(
                min_cover(&probes(1..=8_000), &probes([8_000, 1])),
                Some(0..8_000),
            )
        },
    );
}

/// A number whose hash collides with every other number's.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Clash(u8);

impl std::hash::Hash for Clash {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        state.write_u8(0);
    }
}

#[test]
fn handles_hash_collisions() {
    expect(
        format_args!("covering [2] in [1, 2] when all hashes collide"),
        Some(1..2),
        || min_cover(&[Clash(1), Clash(2)], &[Clash(2)]),
    );
}
