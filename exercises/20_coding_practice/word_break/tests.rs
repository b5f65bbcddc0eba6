use super::can_cut;
use counted::big_stack;
use counted::problem::{equal, expect, large};
use seeded::cases;

fn chars(text: &str) -> Vec<char> {
    text.chars().collect()
}

fn all_cuts(text: &str, words: &[&str]) -> bool {
    text.is_empty()
        || words.iter().any(|word| {
            text.strip_prefix(word)
                .is_some_and(|rest| all_cuts(rest, words))
        })
}

fn check(text: &str, words: &[&str]) {
    let list: Vec<_> = words.iter().map(|word| chars(word)).collect();
    expect(
        format_args!("splitting {text:?} into {words:?}"),
        all_cuts(text, words),
        || can_cut(&chars(text), &list),
    );
}

#[test]
fn solves_the_example() {
    let words = ["car", "carpets", "pet", "shop"];
    expect(
        format_args!("splitting \"carpetshop\" into {words:?}"),
        true,
        || can_cut(&chars("carpetshop"), &words.map(chars)),
    );
}

#[test]
fn words_can_be_reused() {
    check("bonbon", &["bon"]);
    check(&"ab".repeat(200), &[&"ab".repeat(100)]);
    expect(
        format_args!("splitting 600 a's into words of 300 a's"),
        true,
        || can_cut(&['a'; 600], &[vec!['a'; 300]]),
    );
}

#[test]
fn entire_text_must_split_into_complete_words() {
    for text in ["cars", "scar", "ca"] {
        check(text, &["car"]);
    }
}

#[test]
fn does_not_greedily_take_longest_or_shortest_word() {
    check("carpetshop", &["car", "carpets", "pet", "shop"]);
    check("cart", &["cart", "car"]);
}

#[test]
fn handles_empty_inputs_and_duplicates() {
    check("", &[]);
    check("a", &[]);
    check("ab", &["a"]);
    check("a", &["a", "a"]);
}

#[test]
fn random_cases_match_brute_force() {
    cases(1_500, |rng| {
        let mut text = |most| {
            (0..rng.range(1..=most))
                .map(|_| *rng.pick(&['a', 'é']))
                .collect::<String>()
        };
        check(&text(9), &[&text(2), &text(3), &text(3), &text(4)]);
    });
}

#[test]
fn tries_each_position_once() {
    for (at, letter) in [(0, 'a'), (0, '!'), (149, '!')] {
        limited(
            &format!("150 a's with {letter:?} at index {at}, and 1,000 words"),
            move || {
                let mut words: Vec<_> = (1..=10).map(|n| vec!['a'; n]).collect();
                words.extend((0..990).map(|i| chars(&format!("a{i}"))));
                let mut text = vec!['a'; 150];
                text[at] = letter;
                equal(can_cut(&text, &words), letter == 'a');
            },
        );
    }
}

/// Runs a test with a CPU time limit and enough stack for recursion.
fn limited(input: &str, test: impl FnOnce() + Send + 'static) {
    large(input, || big_stack(test));
}
