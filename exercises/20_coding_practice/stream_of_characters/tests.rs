use super::StreamChecker;
use counted::problem::{equal, expect, large, run};
use counted::{Probe, allocations, at_most, counts};
use seeded::{Rng, cases};

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

/// Checks that a call makes at most `limit` comparisons and hash computations.
#[track_caller]
fn within<T>(limit: u64, call: impl FnOnce() -> T) -> T {
    let (got, did) = counts(|| at_most(4 * limit + 1_000, call));
    let used = did.comparisons + did.hashes;
    assert!(
        used <= limit,
        "expected at most {limit} operations on elements, got {used}"
    );
    got
}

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

#[test]
fn memory_does_not_grow_with_the_stream() {
    large("30,000 pushes", || {
        let mut checker = StreamChecker::new(&[vec![1_u64, 2, 3]]);
        let ((), used) = allocations(|| {
            for i in 0..30_000 {
                checker.push(i % 5);
            }
        });
        assert!(
            used.peak <= 4_096,
            "expected at most 4,096 more bytes, got {}",
            used.peak
        );
    });
}

#[test]
fn memory_does_not_grow_whatever_matches() {
    for words in [vec![], vec![vec![]], vec![vec![0, 0]], vec![vec![0, 0, 1]]] {
        for (stream, step) in [("equal", 0), ("distinct", 1)] {
            let words: Vec<Vec<u64>> = words.clone();
            large(
                &format!("words {words:?} and 10,000 {stream} items, starting at 0"),
                move || {
                    let mut checker = StreamChecker::new(&words);
                    let ((), used) = allocations(|| {
                        for i in 0..10_000 {
                            checker.push(i * step);
                        }
                    });
                    assert!(
                        used.peak <= 4_096,
                        "expected at most 4,096 more bytes, got {}",
                        used.peak
                    );
                },
            );
        }
    }
}
