use super::longest_palindrome;
use counted::Probe;
use counted::problem::{equal, expect, large, run, same_items, within};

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
    let expected = (1..=items.len())
        .rev()
        .flat_map(|len| items.windows(len))
        .find(|part| part.iter().eq(part.iter().rev()))
        .unwrap_or_default();

    run(format_args!("longest_palindrome({text:?})"), || {
        let got = longest_palindrome(&items);
        let is_tied = got.len() == expected.len()
            && got.iter().eq(got.iter().rev())
            && text.contains(&String::from_iter(got));
        if !is_tied {
            equal(String::from_iter(got), String::from_iter(expected));
        }
    });
}

#[test]
fn solves_the_example() {
    let items: Vec<char> = "afternoons".chars().collect();
    expect(
        format_args!("longest_palindrome(\"afternoons\")"),
        "noon".to_string(),
        || String::from_iter(longest_palindrome(&items)),
    );
}

#[test]
fn handles_empty_input_and_single_element() {
    check("");
    check("x");
}

#[test]
fn finds_odd_length_palindrome() {
    check("levels");
    check("xaaa");
}

#[test]
fn finds_even_length_palindrome() {
    check("xabbay");
    check("all");
}

#[test]
fn returns_one_of_several_longest_palindromes() {
    check("dadmom");
    check("abc");
}

#[test]
fn reversed_copy_elsewhere_is_not_a_palindrome() {
    check("stopxyypots");
}

#[test]
fn short_strings_match_brute_force() {
    for text in strings(10, "ab") {
        check(&text);
    }
}

#[test]
fn does_not_check_every_substring() {
    large("200 a's, b, 200 a's, c and 199 a's", || {
        let a = "a".repeat(200);
        let items = probes(format!("{a}b{a}c{}", &a[1..]).chars());
        same_items(
            within(601 * 601, || longest_palindrome(&items)),
            &items[..401],
        );
    });
    large("600 a's", || {
        let items = probes(['a'; 600]);
        same_items(within(600 * 600, || longest_palindrome(&items)), &items);
    });
}
