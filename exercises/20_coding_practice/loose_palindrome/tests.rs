use super::is_loose_palindrome;
use counted::expect;
use counted::growth::{LINEAR, grows};
use counted::problem::equal;

#[track_caller]
fn check(s: &str, expected: bool) {
    expect!(
        is_loose_palindrome(s),
        expected,
        "is_loose_palindrome({s:?})"
    );
}

#[test]
fn a_palindrome_reads_the_same_from_both_ends() {
    check("abba", true);
    check("aba", true);
    check("a", true);
    check("ab", false);
    check("abca", false);
    check("12321", true);
    check("12", false);
    check("", true);
}

#[test]
fn skips_spaces_and_punctuation() {
    check("A man, a plan, a canal: Panama", true);
    check("race a car", false);
    check(",, a b - a", true);
    check("a.", true);
    check(".a", true);
    check("ab .", false);
    check("a_ba", true);
    check("€ a", true);
    check("a – b … a", true);
}

#[test]
fn case_does_not_matter() {
    check("Aa", true);
    check("aBcCbA", true);
    check("zZ", true);
    check("Ab", false);
}

#[test]
fn string_without_alphanumerics_is_a_palindrome() {
    check("", true);
    check(" ", true);
    check(".,!?", true);
    check("...", true);
}

#[test]
fn a_digit_equals_only_itself() {
    check("0P", false);
    check("P0", false);
    check("1Q", false);
    check("1a1", true);
}

#[test]
fn other_letters_are_skipped() {
    check("éa", true);
    check("aé", true);
    check("ñabéa", true);
    check("éaàbé", false);
    check("日a本", true);
    // In UTF-8, the micro sign ends with byte B5 and the superscript two with B2.
    check("µ1²1", true);
    // Its code point has the same low byte as the letter a: U+0161 and U+0061.
    check("šb", true);
}

#[test]
fn other_digits_are_skipped() {
    for s in ["m²", "²m", "1３", "３1"] {
        check(s, true);
    }
}

#[test]
fn a_letter_whose_other_case_is_ascii_is_skipped() {
    // The Kelvin sign lowercases to k, and ß uppercases to SS.
    check("\u{212A}a", true);
    check("ßa", true);
}

#[test]
fn random_strings_match_reference() {
    seeded::cases(3_000, |rng| {
        let len = rng.below(10);
        let s: String = rng
            .vec(len, |rng| {
                *rng.pick(&[
                    'a', 'A', 'b', '0', 'P', ' ', ',', '_', '€', 'é', 'š', 'ß', '\u{212A}',
                ])
            })
            .into_iter()
            .collect();
        let counts = s.chars().filter(char::is_ascii_alphanumeric);
        let clean: Vec<char> = counts.map(|char| char.to_ascii_lowercase()).collect();
        check(&s, clean.iter().eq(clean.iter().rev()));
    });
}

#[test]
fn takes_linear_time() {
    grows(LINEAR, 4_000, 1_000_000, "characters", |trial| {
        let half = "Some, words é".repeat(trial.size / 26);
        let s: String = half.chars().chain(half.chars().rev()).collect();
        let input = "a phrase followed by its reverse";
        equal(trial.time(input, || is_loose_palindrome(&s)), true);

        for side in ["a", "."] {
            let s = format!("{0}Xy{0}", side.repeat(trial.size / 10));
            let input = format!("\"Xy\" with many repetitions of {side:?} on each side");
            equal(trial.time(&input, || is_loose_palindrome(&s)), false);
        }
    });
}

#[test]
fn each_ascii_character_counts_or_is_skipped() {
    for x in '\0'..='\u{7f}' {
        for y in '\0'..='\u{7f}' {
            let both_count = x.is_ascii_alphanumeric() && y.is_ascii_alphanumeric();
            check(
                &format!("{x}{y}"),
                !both_count || x.eq_ignore_ascii_case(&y),
            );
        }
    }
}
