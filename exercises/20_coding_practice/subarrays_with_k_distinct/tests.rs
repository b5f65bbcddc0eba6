use super::count_subarrays;
use counted::Probe;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect, large, within};

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
}

/// Returns all strings of up to `max_len` of these characters, shortest first.
fn strings(max_len: u32, alphabet: &str) -> Vec<String> {
    let letters: Vec<char> = alphabet.chars().collect();
    let base = letters.len();
    let mut all = Vec::new();
    for len in 0..=max_len {
        for code in 0..base.pow(len) {
            all.push(
                (0..len)
                    .map(|i| letters[code / base.pow(i) % base])
                    .collect(),
            );
        }
    }
    all
}

fn check(text: &str, k: usize) {
    let items: Vec<char> = text.chars().collect();
    let distinct = |part: &[char]| {
        (0..part.len())
            .filter(|&i| !part[..i].contains(&part[i]))
            .count()
    };
    let expected = (1..=items.len())
        .flat_map(|len| items.windows(len))
        .filter(|part| distinct(part) == k)
        .count();
    expect(
        format_args!("count_subarrays({text:?}, {k})"),
        expected as u64,
        || count_subarrays(&items, k),
    );
}

#[test]
fn counts_subarrays_of_distinct_elements() {
    check("abcd", 1);
    check("abcd", 2);
    check("abcd", 4);
}

#[test]
fn counts_every_start_for_the_same_end() {
    check("xxyz", 2);
    check("aaa", 1);
}

#[test]
fn returns_zero_when_k_is_zero() {
    check("", 0);
    check("ab", 0);
}

#[test]
fn returns_zero_when_k_is_too_large() {
    check("", 1);
    check("abab", 3);
    check("ab", usize::MAX);
}

#[test]
fn short_strings_match_brute_force() {
    for text in strings(6, "abc") {
        for k in 1..=3 {
            check(&text, k);
        }
    }
}

#[test]
fn makes_a_linear_number_of_operations() {
    large("the numbers 0 to 3,999, twice; k = 2,000", || {
        let items = probes((0..8_000).map(|i| i % 4_000));
        equal(within(40 * 8_000, || count_subarrays(&items, 2_000)), 6_001);
    });
}

#[test]
fn handles_large_count() {
    large("93,000 equal elements, k = 1", || {
        let items = probes(vec![7_u8; 93_000]);
        equal(
            within(40 * 93_000, || count_subarrays(&items, 1)),
            4_324_546_500,
        );
    });
}

#[test]
fn time_does_not_depend_on_k() {
    grows(LINEAR, 100, 30_000, "elements", |trial| {
        let items = Vec::from_iter(0..trial.size);
        let k = trial.size / 2;
        let got = trial.time("distinct elements, with k = n / 2", || {
            count_subarrays(&items, k)
        });
        equal(got, (trial.size - k + 1) as u64);
    });
}
