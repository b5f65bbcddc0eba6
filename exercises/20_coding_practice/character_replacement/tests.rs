use super::longest_run;
use counted::growth::{LINEAR, grows};
use counted::problem::{equal, expect, large};
use seeded::cases;

fn check(text: &str, k: usize) {
    let possible = |part: &[u8]| {
        part.iter()
            .any(|kept| part.iter().filter(|&c| c != kept).count() <= k)
    };
    let expected = (1..=text.len())
        .rev()
        .find(|&len| text.as_bytes().windows(len).any(possible))
        .unwrap_or(0);
    expect(format_args!("longest_run({text:?}, {k})"), expected, || {
        longest_run(text, k)
    });
}

#[test]
fn solves_the_example() {
    expect(format_args!("longest_run(\"BCACCAB\", 1)"), 4, || {
        longest_run("BCACCAB", 1)
    });
}

#[test]
fn handles_zero_replacements() {
    check("", 0);
    check("Z", 0);
    check("AZZZAA", 0);
}

#[test]
fn replacements_join_runs() {
    check("BCACCAB", 1);
    check("BCACCAB", 2);
}

#[test]
fn result_is_limited_by_the_length() {
    check("", 3);
    check("AAB", 3);
    check("XYZ", 1_000_000);
}

#[test]
fn can_replace_first_or_last_letter() {
    check("ABBB", 1);
    check("BBBA", 1);
}

#[test]
fn best_letter_can_change() {
    check("AABABBB", 1);
}

#[test]
fn random_cases_match_brute_force() {
    cases(2_000, |rng| {
        let text: String = (0..2 + rng.size() / 10)
            .map(|_| *rng.pick(&['A', 'B', 'C']))
            .collect();
        check(&text, rng.below(5));
    });
}

#[test]
fn does_not_try_every_substring() {
    grows(LINEAR, 256, 32_000, "letters", |trial| {
        let k = trial.size / 6 * 2;
        let text = "ABC".repeat(k);
        let longest = trial.time("ABCABC..., with a k of a third of the length", || {
            longest_run(&text, k)
        });
        equal(longest, k / 2 * 3 + 1);
    });
}

#[test]
fn handles_long_runs() {
    large("70,000 A's and then a B, k = 0", || {
        equal(longest_run(&("A".repeat(70_000) + "B"), 0), 70_000)
    });
}
