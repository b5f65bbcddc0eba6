use super::longest_unique;
use counted::Probe;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect, large, run, within};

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

fn check(text: &str) {
    let items: Vec<char> = text.chars().collect();
    let unique = |part: &[char]| (0..part.len()).all(|i| !part[..i].contains(&part[i]));
    let expected = (1..=items.len())
        .rev()
        .find_map(|len| {
            items
                .windows(len)
                .position(unique)
                .map(|start| start..start + len)
        })
        .unwrap_or(0..0);

    run(format_args!("longest_unique({text:?})"), || {
        let got = longest_unique(&items);
        let is_tied = got.len() == expected.len() && items.get(got.clone()).is_some_and(unique);
        if !is_tied {
            equal(got, expected);
        }
    });
}

#[test]
fn finds_the_longest_range() {
    expect(format_args!("longest_unique(\"aabcb\")"), 1..4, || {
        longest_unique(&['a', 'a', 'b', 'c', 'b'])
    });
}

#[test]
fn handles_empty_input() {
    check("");
}

#[test]
fn returns_one_of_several_longest_ranges() {
    check("aaa");
    check("teammate");
}

#[test]
fn range_can_end_at_the_last_element() {
    check("abc");
    check("aabc");
}

#[test]
fn range_can_start_before_a_repeat() {
    check("abacdd");
}

#[test]
fn ignores_repeats_outside_the_range() {
    check("noon");
}

#[test]
fn short_strings_match_brute_force() {
    for text in strings(7, "abc") {
        check(&text);
    }
}

#[test]
fn makes_a_linear_number_of_operations() {
    large("the numbers 0 to 1,999, twice", || {
        let items = probes((0..4_000).map(|i| i % 2_000));
        let range = within(16 * 4_000, || longest_unique(&items));
        equal(items[range].len(), 2_000);
    });
}

#[test]
fn a_repeat_does_not_scan_the_window() {
    grows(LINEAR, 800, 100_000, "elements", |trial| {
        let half = trial.size / 2;
        let items = Vec::from_iter((0..trial.size).map(|i| i % half));
        let range = trial.time("a run of distinct numbers, twice", || {
            longest_unique(&items)
        });
        equal(items[range].len(), half);
    });
}
