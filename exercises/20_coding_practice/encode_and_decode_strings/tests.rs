use super::{decode, encode};
use counted::growth::{LINEAR, grows};
use counted::problem::{expect, large, run};
use seeded::{Rng, cases};

const CHARACTERS: [char; 16] = [
    '0', '1', '2', '9', ':', '#', ',', ';', '|', '/', '\\', '"', '\0', '\n', 'é', '🦀',
];

fn random_text(rng: &mut Rng) -> String {
    (0..rng.below(5)).map(|_| *rng.pick(&CHARACTERS)).collect()
}

fn borrowed(parts: &[String]) -> Vec<&str> {
    parts.iter().map(String::as_str).collect()
}

fn round_trip(parts: &[&str]) {
    let message = run(format_args!("encode({parts:?})"), || encode(parts));
    let expected = parts.iter().map(|part| part.to_string()).collect();
    expect(format_args!("decode({message:?})"), Some(expected), || {
        decode(&message)
    });
}

fn check_untrusted(message: &str) {
    if let Some(parts) = run(format_args!("decode({message:?})"), || decode(message)) {
        let encoded = encode(&borrowed(&parts));
        assert!(
            encoded == message,
            "decode({message:?}) returned {parts:?}, but that list encodes to {encoded:?}"
        );
    }
}

#[test]
fn round_trips_plain_strings() {
    round_trip(&["get", "user", "a somewhat longer string"]);
    round_trip(&[&"x".repeat(300), "y"]);
}

#[test]
fn preserves_empty_strings() {
    round_trip(&[]);
    round_trip(&[""]);
    round_trip(&["", "a", "", ""]);
}

#[test]
fn strings_may_contain_any_character() {
    round_trip(&["3:abc", "1#a", "12"]);
    round_trip(&["a\\", "b"]);
    for c in ('\0'..='\u{ff}').chain(['\u{fffd}', char::MAX]) {
        round_trip(&[&format!("{c}"), &format!("a{c}{c}b")]);
    }
    round_trip(&["a,b"]);
    round_trip(&["a", "b"]);
}

#[test]
fn handles_multibyte_characters() {
    round_trip(&["né", "🦀", "z"]);
}

#[test]
fn random_lists_round_trip() {
    cases(2_000, |rng| {
        round_trip(&borrowed(&rng.vec(1 + rng.size() / 20, random_text)))
    });
}

#[test]
fn rejects_truncated_or_corrupted_messages() {
    let message = encode(&["ab", "🦀", "", "c"]);
    for (i, c) in message.char_indices() {
        let (before, after) = (&message[..i], &message[i + c.len_utf8()..]);
        check_untrusted(before);
        check_untrusted(&format!("{before}{after}"));
        for junk in [
            "0",
            "1",
            "3",
            "+",
            "\\",
            "é",
            "18446744073709551615",
            &"9".repeat(40),
        ] {
            check_untrusted(&format!("{before}{junk}{after}"));
            check_untrusted(&format!("{before}{junk}{c}{after}"));
        }
    }
    cases(2_000, |rng| check_untrusted(&random_text(rng)));
}

#[test]
fn takes_linear_time() {
    grows(LINEAR, 500, 64_000, "strings", |trial| {
        let parts = vec!["abcdefghijklmnopqrst"; trial.size];
        let message = trial.time("encoding strings of 20 bytes", || encode(&parts));
        let decoded = trial.time("decoding strings of 20 bytes", || decode(&message));

        let decoded = decoded.expect("decode rejected the output of encode");
        assert!(
            decoded == parts,
            "the decoded list differs from the original"
        );
    });
}

#[test]
fn handles_a_long_string() {
    large("a string of 70,000 bytes after a short one", || {
        let long = "x".repeat(70_000);
        let parts = ["abc", &long];

        let decoded = decode(&encode(&parts)).expect("decode rejected the output of encode");
        assert!(
            decoded == parts,
            "the decoded list differs from the original"
        );
    });
}
