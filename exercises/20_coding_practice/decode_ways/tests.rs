use super::readings;
use counted::Probe;
use counted::problem::bounded::{expect, large};
use counted::problem::equal;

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
fn empty_input_has_one_decoding() {
    check("");
}

#[test]
fn non_digits_have_no_decoding() {
    for text in [
        "a", "1:", "2/", "+1", "1 1", " 1", "1\n", "1\0", "\x01", "é",
    ] {
        check(text);
    }
    for byte in (0..=u8::MAX).filter(|byte| !byte.is_ascii_digit()) {
        for text in [
            vec![byte],
            vec![byte, b'0'],
            vec![byte, b'1'],
            vec![b'1', byte],
            vec![b'2', byte],
        ] {
            expect(format_args!("decodings of the bytes {text:?}"), 0, || {
                readings(&probes(text.clone()))
            });
        }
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
fn reduces_large_counts_by_modulus() {
    for n in [44, 45, 46, 47, 50_000] {
        large(&format!("{n} ones"), 20 * n, move || {
            let fibonacci = (0..n)
                .fold((1, 1), |(a, b), _| (b, (a + b) % 1_000_000_007))
                .0;
            equal(readings(&probes((0..n).map(|_| b'1'))), fibonacci);
        });
    }
    large("12310 repeated 200 times", 20_000, || {
        equal(readings(&probes("12310".repeat(200).bytes())), 136_318_165)
    });
}

#[test]
fn undecodable_input_takes_linear_time() {
    for (front, back) in [("", "00"), ("0", ""), ("", "x")] {
        large(
            &format!("{front:?}, 200 ones and {back:?}"),
            20 * 202,
            move || {
                let text = [front, &"1".repeat(200), back].concat();
                equal(readings(&probes(text.bytes())), 0)
            },
        );
    }
}

fn probes<T>(values: impl IntoIterator<Item = T>) -> Vec<Probe<T>> {
    values.into_iter().map(Probe::new).collect()
}

/// Returns all lists of up to `most` of these values, shortest first.
fn lists<T: Copy>(most: u32, values: &[T]) -> Vec<Vec<T>> {
    let base = values.len();
    let mut all = Vec::new();
    for len in 0..=most {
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
    let letter =
        |part: &str| !part.starts_with(['0', '+']) && matches!(part.parse(), Ok(1..=26_u8));
    (1..=2)
        .filter(|&n| text.get(..n).is_some_and(letter))
        .map(|n| all_cuts(&text[n..]))
        .sum()
}

fn check(text: &str) {
    expect(
        format_args!("decodings of {text:?}"),
        all_cuts(text),
        || readings(&probes(text.bytes())),
    );
}
