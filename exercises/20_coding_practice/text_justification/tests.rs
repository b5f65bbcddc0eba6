use super::justify;
use counted::allocations;
use counted::growth::{LINEAR, grows};
use counted::problem::{expect, large, same_items};
use seeded::cases;

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

/// Pads each line one space at a time, cycling through its gaps from the left.
fn model(words: &[&str], width: usize) -> Vec<String> {
    let mut lines: Vec<Vec<String>> = Vec::new();
    for word in words {
        match lines.last_mut() {
            Some(line) if format!("{} {word}", line.join(" ")).chars().count() <= width => {
                line.push(word.to_string())
            }
            _ => lines.push(vec![word.to_string()]),
        }
    }
    let count = lines.len();
    for (line, number) in lines.iter_mut().zip(1..) {
        let gaps = line.len() - 1;
        for i in 0..width - line.join(" ").chars().count() {
            line[if number == count || gaps == 0 {
                gaps
            } else {
                i % gaps
            }]
            .push(' ');
        }
    }
    lines.iter().map(|line| line.join(" ")).collect()
}

fn check(text: &str, width: usize) {
    let words: Vec<&str> = text.split_whitespace().collect();
    expect(
        format_args!("justify({words:?}, {width})"),
        Some(model(&words, width)),
        || justify(&words, width),
    );
}

#[test]
fn no_words_produce_no_lines() {
    check("", 5);
    check("", 0);
}

#[test]
fn fills_each_line() {
    check("ab cd ef gh", 5);
    check("abcde fghij", 5);
}

#[test]
fn leftmost_gaps_get_extra_spaces() {
    check("a b c defghijk", 8);
    check("a b c d efghijklm", 9);
}

#[test]
fn last_line_is_left_aligned() {
    check("a b", 6);
    check("ab", 6);
}

#[test]
fn single_word_line_is_left_aligned() {
    check("abc defg hijkl", 5);
    check("we ship it a little earlier each week or so", 13);
}

#[test]
fn counts_characters_not_bytes() {
    check("né à été là où", 5);
    check("日本語", 3);
}

#[test]
fn rejects_empty_or_overlong_words() {
    for (words, width) in [
        (["a", "bcde"], 3),
        (["bcde", "a"], 3),
        (["a", ""], 3),
        (["a", "b"], 0),
    ] {
        expect(format_args!("justify({words:?}, {width})"), None, || {
            justify(&words, width)
        });
    }
}

#[test]
fn random_paragraphs_match_model() {
    cases(1_500, |rng| {
        let words = rng.vec(1 + rng.size() / 8, |rng| {
            let len = rng.range(1..=5);
            rng.word(len)
        });
        check(&words.join(" "), rng.range(5..=16));
    });
}

#[test]
fn allocates_in_proportion_to_output() {
    large("40,000 words of three letters at a width of 80", || {
        let words = vec!["abc"; 40_000];
        let (lines, did) = allocations(|| justify(&words, 80));
        let limit = 50 * 80 * 2_000;
        assert!(
            did.bytes <= limit,
            "expected at most {limit} bytes allocated, got {}",
            did.bytes
        );
        let mut expected = vec![format!("abc {}", " abc".repeat(19)); 1_999];
        expected.push("abc ".repeat(20));
        same_items(&lines.unwrap_or_default(), &expected);
    });
}

#[test]
fn takes_linear_time_for_wide_lines() {
    grows(LINEAR, 400, 60_000, "words", |trial| {
        let per_line = trial.size / 4;
        let width = 4 * per_line;
        let words = vec!["abc"; 4 * per_line];
        let (lines, did) = trial.time("words of three letters that fill four lines", || {
            allocations(|| justify(&words, width))
        });

        let limit = 50 * 4 * width as u64;
        assert!(
            did.bytes <= limit,
            "expected at most {limit} bytes allocated, got {}",
            did.bytes
        );

        let mut expected = vec![format!("abc {}", " abc".repeat(per_line - 1)); 3];
        expected.push("abc ".repeat(per_line));
        let characters = |lines: Vec<String>| Vec::from_iter(lines.join("\n").chars());
        same_items(
            &characters(lines.unwrap_or_default()),
            &characters(expected),
        );
    });
}
