use super::{
    Part::{self, Hash, Star, Word},
    fits, topic_matches,
};
use counted::expect;
use std::cell::Cell;

fn check(pattern: &str, yes: &[&str], no: &[&str]) {
    for key in yes.iter().chain(no) {
        expect!(
            topic_matches(pattern, key),
            yes.contains(key),
            "pattern {pattern:?}, key {key:?}"
        );
    }
}

#[test]
fn literal_word_matches_itself() {
    check("a.b", &["a.b"], &["a", "a.b.c", "b.a", "a.*"]);
}

#[test]
fn star_matches_exactly_one_word() {
    check("order.*", &["order.paid"], &["order", "order.paid.eu"]);
    for words in [44, 299, 300, 301] {
        expect!(
            fits(&[Star; 300], &vec![0; words]),
            words == 300,
            "300 * wildcards against {words} words"
        );
    }
}

#[test]
fn hash_matches_zero_or_more_words() {
    check(
        "*.stock.#",
        &["usd.stock", "eur.stock.db"],
        &["stock.nasdaq"],
    );
    check("#.eu", &["eu", "eu.new.eu"], &["eu.new"]);
    check("a.a.#.a.a", &["a.a.a.a"], &["a.a", "a.a.a"]);
    check(
        "#.a.*.b.#",
        &["a.a.c.b", "a.c.a.c.b.c"],
        &["a.b", "a.c.c.b"],
    );
    check("#.a.a.b.#.b.#", &["a.a.a.b.b"], &["b.a.a.b"]);
    expect!(fits(&[Hash], &[0; 300]), true, "# against 300 words");
}

fn definition(pattern: &[Part<usize>], key: &[usize]) -> bool {
    match pattern {
        [] => key.is_empty(),
        [Hash, rest @ ..] => (0..=key.len()).any(|n| definition(rest, &key[n..])),
        [part, rest @ ..] => {
            !key.is_empty() && [Star, Word(key[0])].contains(part) && definition(rest, &key[1..])
        }
    }
}

#[test]
fn all_short_patterns_follow_the_definition() {
    let rows = |base: usize, longest| -> Vec<Vec<usize>> {
        (0..=longest)
            .flat_map(|len| {
                (0..base.pow(len))
                    .map(move |code| (0..len).map(|i| code / base.pow(i) % base).collect())
            })
            .collect()
    };
    let keys = rows(2, 5);
    for row in rows(4, 4) {
        let pattern: Vec<_> = row
            .iter()
            .map(|&i| [Word(0), Word(1), Star, Hash][i])
            .collect();
        for key in &keys {
            let expected = definition(&pattern, key);
            expect!(fits(&pattern, key), expected, "fits({pattern:?}, {key:?})");
        }
    }
}

#[derive(Clone, Copy, Debug)]
struct Counting<'a>(char, &'a Cell<usize>);
impl PartialEq for Counting<'_> {
    fn eq(&self, other: &Self) -> bool {
        assert!(
            self.1.get() > 0,
            "a pattern with twenty # wildcards: more comparisons than rule 3 allows"
        );
        self.1.set(self.1.get() - 1);
        self.0 == other.0
    }
}

#[test]
fn many_hashes_need_few_comparisons() {
    for last in ['a', 'b'] {
        let left = Cell::new(4 * 42 * 131);
        let a = Counting('a', &left);
        let mut pattern = [Hash, Word(a)].repeat(20);
        pattern.insert(20, Word(Counting(last, &left)));
        expect!(
            fits(&pattern, &[a; 130]),
            last == 'a',
            "#.a repeated 20 times with {last} in the middle, against a repeated 130 times"
        );
    }
    // The key contains every word in the pattern, and both ends match. Only the order is wrong.
    let left = Cell::new(4 * 41 * 131);
    let [a, b] = ['a', 'b'].map(|word| Counting(word, &left));
    let (mut pattern, mut key) = ([Hash, Word(a)].repeat(20), [a; 130]);
    (pattern[21], key[1]) = (Word(b), b);
    expect!(
        fits(&pattern, &key),
        false,
        "#.a repeated 20 times with b in the middle, against a.b followed by a repeated 128 times"
    );
}
