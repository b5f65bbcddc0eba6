use super::ladder;
use counted::Budget;
use counted::problem::bounded::expect;
use seeded::cases;

#[test]
fn both_ends_are_counted() {
    check("cat", "dog", "cat cot cog dog");
}

#[test]
fn start_need_not_be_in_dictionary() {
    check("cat", "cot", "cot");
    check("cat", "cat", "");
}

#[test]
fn target_must_be_in_dictionary() {
    check("cat", "cog", "cat cot");
}

#[test]
fn returns_none_without_sequence() {
    check("cat", "dog", "cat cot dog");
    check("cat", "cats", "cats");
    check("cats", "cat", "cat");
    check("ab", "ba", "ba");
    check("b", "ab", "ab");
    check("aa", "bb", "a b bb");
}

#[test]
fn every_letter_is_tried() {
    for letter in 'a'..='z' {
        check("aa", "bb", &format!("{letter}a {letter}b bb"));
    }
}

#[test]
fn handles_long_and_short_words() {
    check("a", "z", "z");
    let words: Vec<_> = (0..=30)
        .map(|i| "z".repeat(i) + &"a".repeat(30 - i))
        .collect();
    check(&words[0], &words[30], &words.join(" "));
}

#[test]
fn finds_shortest_sequence_in_random_dictionaries() {
    cases(200, |rng| {
        let words = rng.vec(3 + rng.size() / 6, |rng| {
            (0..3)
                .map(|_| *rng.pick(&['a', 'b', 'c']))
                .collect::<String>()
        });
        check(&words[0], &words[1], &words[1..].join(" "));
    });
}

#[test]
fn each_word_is_tried_once() {
    expect(
        format_args!("from aaaaaa to cccccc with all 729 words of a, b and c"),
        Some(7),
        || {
            ask("aaaaaa", "cccccc", 729, &|word| {
                word.len() == 6 && word.bytes().all(|b| matches!(b, b'a'..=b'c'))
            })
        },
    );
}

#[test]
fn handles_long_sequences() {
    // Each step advances one of the twelve letters, in round-robin order.
    let word = |step: usize| -> String {
        (0..12)
            .map(|at| char::from(b'a' + ((step + at) / 12) as u8))
            .collect()
    };
    let words: std::collections::BTreeSet<_> = (0..=260).map(word).collect();
    expect(
        format_args!("from end to end of a dictionary that forms one sequence of 261 words"),
        Some(261),
        || ask(&word(0), &word(260), 261, &|word| words.contains(word)),
    );
}

fn ask(from: &str, to: &str, words: usize, known: &dyn Fn(&str) -> bool) -> Option<usize> {
    let budget = Budget::new((26 * from.len() * (words + 2)) as u64, "calls to is_word");
    ladder(from, to, &mut |word| {
        budget.spend();
        known(word)
    })
}

fn check(from: &str, to: &str, words: &str) {
    let words: Vec<&str> = words.split_whitespace().collect();
    let step = |a: &str, b: &str| {
        a.len() == b.len() && a.bytes().zip(b.bytes()).filter(|(x, y)| x != y).count() == 1
    };
    let mut last = vec![from];
    let expected = (1..=words.len() + 1).find(|_| {
        let there = last.contains(&to);
        last = words
            .iter()
            .copied()
            .filter(|b| last.iter().any(|a| step(a, b)))
            .collect();
        there
    });
    expect(
        format_args!("from {from} to {to} with {words:?}"),
        expected,
        || ask(from, to, words.len(), &|word| words.contains(&word)),
    );
}
