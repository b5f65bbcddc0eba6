use super::can_cut;
use counted::Probe;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;
use seeded::cases;

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
}

fn all_cuts(text: &str, words: &[&str]) -> bool {
    text.is_empty()
        || words.iter().any(|word| {
            !word.is_empty()
                && text
                    .strip_prefix(word)
                    .is_some_and(|rest| all_cuts(rest, words))
        })
}

fn check(text: &str, words: &[&str]) {
    let list: Vec<_> = words.iter().map(|word| probes(word.chars())).collect();
    expect(
        format_args!("splitting {text:?} into {words:?}"),
        all_cuts(text, words),
        || can_cut(&probes(text.chars()), &list),
    );
}

#[test]
fn words_can_be_reused() {
    check("bonbon", &["bon"]);
    check(&"ab".repeat(200), &[&"ab".repeat(100)]);
    expect(
        format_args!("splitting 600 a's into words of 300 a's"),
        true,
        || can_cut(&probes(vec!['a'; 600]), &[probes(vec!['a'; 300])]),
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
fn handles_empty_text_list_and_word() {
    check("", &[]);
    check("a", &[]);
    check("ab", &["", "a"]);
    check("a", &["", "a", "a"]);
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
fn words_that_do_not_match_cost_nothing() {
    for (at, letter) in [(0, 'a'), (0, '!'), (1_999, '!')] {
        large(
            &format!("2,000 a's with {letter:?} at index {at}, and 2,000 words"),
            1_000_000,
            move || {
                let mut words: Vec<_> = (0..1_790)
                    .map(|i| probes(format!("a{i:o}").chars()))
                    .collect();
                words.extend((1..=200).map(|n| probes(vec!['b'; n])));
                words.extend((1..=10).map(|n| probes(vec!['a'; n])));
                let mut text = vec!['a'; 2_000];
                text[at] = letter;
                equal(can_cut(&probes(text), &words), letter == 'a');
            },
        );
    }
}

#[test]
fn words_with_other_letters_cost_nothing() {
    large(
        "2,000 identical letters and 2,000 distinct one-letter words",
        1_000_000,
        || {
            let letters: Vec<char> = ('a'..).take(2_000).collect();
            let words: Vec<_> = letters.iter().map(|&letter| probes([letter])).collect();
            equal(can_cut(&probes(vec![letters[1_000]; 2_000]), &words), true);
        },
    );
}
