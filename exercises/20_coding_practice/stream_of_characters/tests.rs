use super::StreamChecker;
use counted::Probe;
use counted::problem::{equal, expect, large, run, within};
use seeded::{Rng, cases};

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

fn check(words: &[&str], stream: &str) {
    let lists: Vec<Vec<char>> = words.iter().map(|w| w.chars().collect()).collect();
    let mut checker = run(format_args!("new({words:?})"), || {
        StreamChecker::new(&lists)
    });
    let mut seen = String::new();
    for c in stream.chars() {
        seen.push(c);
        let expected = words.iter().any(|w| seen.ends_with(w));
        expect(
            format_args!("words {words:?}, last push of {seen:?}"),
            expected,
            || checker.push(c),
        );
    }
}

#[test]
fn solves_the_example() {
    let words = [vec!['e', 'r', 'r'], vec!['r', 'r']];
    expect(
        format_args!("words {words:?}, pushing e, e, r, r, r and o"),
        [false, false, false, true, true, false],
        || {
            let mut checker = StreamChecker::new(&words);
            ['e', 'e', 'r', 'r', 'r', 'o'].map(|item| checker.push(item))
        },
    );
}

#[test]
fn handles_no_words_and_the_empty_word() {
    check(&[], "ab");
    check(&["", "xy"], "ay");
}

#[test]
fn matches_the_whole_stream() {
    check(&["err"], "err");
    check(&["error"], "err");
}

#[test]
fn matches_later_in_the_stream() {
    check(&["err"], "an error");
}

#[test]
fn finds_overlapping_matches() {
    check(&["aab"], "aaab");
    check(&["aba"], "ababa");
    check(&["err", "rr"], "eerrro");
}

#[test]
fn finds_a_word_inside_another() {
    check(&["abcd", "bc"], "abce");
    check(&["abc", "c"], "xbc");
}

#[test]
fn random_streams_match_ends_with() {
    let all = strings(5, "ab");
    cases(200, |rng| {
        let words = rng.vec(1 + rng.size() / 30, |rng| rng.pick(&all[3..]).as_str());
        check(
            &words,
            &(0..rng.size() / 4)
                .map(|_| *rng.pick(&['a', 'b']))
                .collect::<String>(),
        );
    });
}

#[test]
fn does_not_test_each_word() {
    large(
        "1,000 words of 40 items, mostly a's, and 500 pushes of a",
        || {
            let words = Rng::new(1).vec(1_000, |rng| {
                let mut word = probes(['a'; 40]);
                for _ in 0..3 {
                    word[rng.below(40)] = Probe::new('b');
                }
                word
            });
            let mut checker = StreamChecker::new(&words);
            within(320 * 500, || {
                for _ in 0..500 {
                    equal(checker.push(Probe::new('a')), false);
                }
            });
        },
    );
}

#[test]
fn does_not_test_each_possible_item() {
    large("1,000 words of 4 items, with no item in common", || {
        let words: Vec<_> = (0..1_000).map(|i| probes(4 * i..4 * i + 4)).collect();
        let mut checker = StreamChecker::new(&words);
        within(32 * 4_000, || {
            for item in 0..4_000 {
                equal(checker.push(Probe::new(item)), item % 4 == 3);
            }
        });
    });
}
