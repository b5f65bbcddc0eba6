use super::readings;
use counted::big_stack;
use counted::problem::{equal, expect, large};

#[test]
fn solves_the_example() {
    expect(format_args!("decodings of \"226\""), 3, || readings(b"226"));
}

#[test]
fn numbers_go_up_to_26() {
    for text in ["7", "226", "27"] {
        check(text);
    }
}

#[test]
fn a_zero_can_end_a_number() {
    for text in ["10", "20", "110"] {
        check(text);
    }
}

#[test]
fn rejects_leading_zero() {
    for text in ["0", "06", "100"] {
        check(text);
    }
}

#[test]
fn short_inputs_match_brute_force() {
    for text in [
        lists(3, &Vec::from_iter('0'..='9')),
        lists(5, &['0', '1', '2', '6', '7']),
    ]
    .concat()
    {
        check(&String::from_iter(text));
    }
}

#[test]
fn solves_each_subproblem_once() {
    limited("43 ones", || equal(readings(&[b'1'; 43]), 701_408_733));
    limited("12310 repeated 16 times", || {
        equal(readings("12310".repeat(16).as_bytes()), 43_046_721)
    });
    for (front, back) in [("", "00"), ("0", "")] {
        limited(&format!("{front:?}, 78 ones and {back:?}"), move || {
            let text = [front, &"1".repeat(78), back].concat();
            equal(readings(text.as_bytes()), 0)
        });
    }
}

/// Returns all nonempty lists of up to `most` of these values, shortest first.
fn lists<T: Copy>(most: u32, values: &[T]) -> Vec<Vec<T>> {
    let base = values.len();
    let mut all = Vec::new();
    for len in 1..=most {
        for code in 0..base.pow(len) {
            all.push(
                (0..len)
                    .map(|i| values[code / base.pow(i) % base])
                    .collect(),
            );
        }
    }
    all
}

fn all_cuts(text: &str) -> u64 {
    if text.is_empty() {
        return 1;
    }
    let letter = |part: &str| !part.starts_with('0') && matches!(part.parse(), Ok(1..=26_u8));
    (1..=2)
        .filter(|&n| text.get(..n).is_some_and(letter))
        .map(|n| all_cuts(&text[n..]))
        .sum()
}

fn check(text: &str) {
    expect(
        format_args!("decodings of {text:?}"),
        all_cuts(text),
        || readings(text.as_bytes()),
    );
}

/// Runs a test with a CPU time limit and enough stack for recursion.
fn limited(input: &str, test: impl FnOnce() + Send + 'static) {
    large(input, || big_stack(test));
}
