use super::top_k_frequent;
use counted::growth::{N_LOG_N, grows};
use counted::problem::{expect, large, same_items};
use seeded::cases;
use std::cmp::Reverse;

fn check(words: &[&str], k: usize) {
    let mut expected: Vec<(&str, usize)> = words
        .iter()
        .map(|&word| (word, words.iter().filter(|&&other| other == word).count()))
        .collect();
    expected.sort_by_key(|&(word, count)| (Reverse(count), word));
    expected.dedup();
    expected.truncate(k);
    expect(
        format_args!("top_k_frequent({words:?}, {k})"),
        expected,
        || top_k_frequent(words, k),
    );
}

#[test]
fn solves_the_example() {
    let words = ["tea", "rye", "oat", "rye", "fig"];
    expect(
        format_args!("top_k_frequent({words:?}, 2)"),
        vec![("rye", 2), ("fig", 1)],
        || top_k_frequent(&words, 2),
    );
}

#[test]
fn orders_by_descending_count() {
    check(&["a", "c", "b", "c", "b", "c"], 2);
}

#[test]
fn ties_are_in_ascending_order() {
    check(&["tea", "fig", "rye", "oat"], 4);
    check(&["é", "a", "A", "ab"], 4);
}

#[test]
fn ties_decide_the_cut() {
    check(&["tea", "rye", "oat", "rye", "fig"], 2);
}

#[test]
fn handles_any_k() {
    check(&["a", "b", "b"], 5);
    check(&["a", "b", "b"], 1_000);
    check(&["a"], 0);
    check(&[], 2);
}

#[test]
fn random_lists_match_brute_force() {
    cases(200, |rng| {
        let len = rng.below(41);
        check(
            &rng.vec(len, |rng| *rng.pick(&["a", "ab", "b", "B", "c", ""])),
            rng.below(8),
        );
    });
}

#[test]
fn handles_large_counts() {
    large("a 65,536 times, and b once", || {
        let mut words = vec!["a"; 65_536];
        words.push("b");
        same_items(&top_k_frequent(&words, 2), &[("a", 65_536), ("b", 1)]);
    });
}

#[test]
fn handles_many_distinct_words() {
    grows(N_LOG_N, 500, 100_000, "words", |trial| {
        let distinct: Vec<String> = (0..trial.size / 2).map(|i| format!("w{i}")).collect();
        let twice = distinct.iter().chain(&distinct).map(String::as_str);
        let words: Vec<&str> = twice.chain(["w7"]).collect();

        let got = trial.time("w0, w1 and so on, twice each, and one more w7", || {
            top_k_frequent(&words, 4)
        });
        same_items(&got, &[("w7", 3), ("w0", 2), ("w1", 2), ("w10", 2)]);
    });
}

#[test]
fn handles_large_k() {
    grows(N_LOG_N, 50, 30_000, "words", |trial| {
        let distinct: Vec<String> = (0..trial.size).map(|i| format!("w{i:05}")).collect();
        let words: Vec<&str> = distinct.iter().rev().map(String::as_str).collect();
        let k = trial.size * 5 / 6;

        let got = trial.time(
            "distinct words in descending order, with k close to n",
            || top_k_frequent(&words, k),
        );
        let expected = distinct[..k].iter().map(|word| (word.as_str(), 1));
        same_items(&got, &Vec::from_iter(expected));
    });
}
