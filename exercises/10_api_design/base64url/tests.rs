use super::{decode, encode};
use counted::expect;

const LETTERS: &str = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
const RFC_4648: [&str; 7] = ["", "Zg", "Zm8", "Zm9v", "Zm9vYg", "Zm9vYmE", "Zm9vYmFy"];

/// Reference implementation of rules 1 and 2, one bit at a time.
fn model(bytes: &[u8]) -> String {
    let bit = |at: usize| {
        bytes
            .get(at / 8)
            .map_or(0, |byte| usize::from(byte >> (7 - at % 8)) & 1)
    };
    let letter = |from: usize| {
        LETTERS.as_bytes()[(from..from + 6).fold(0, |sum, at| sum * 2 + bit(at))] as char
    };
    (0..bytes.len() * 8).step_by(6).map(letter).collect()
}

#[track_caller]
fn encodes(bytes: &[u8], expected: &str) {
    expect!(encode(bytes), expected, "encode({bytes:?})");
}

#[track_caller]
fn decodes(text: &str, expected: Option<&[u8]>) {
    expect!(
        decode(text),
        expected.map(<[u8]>::to_vec),
        "decode({text:?})"
    );
}

#[test]
fn encodes_rfc_examples() {
    for (length, text) in RFC_4648.iter().enumerate() {
        encodes(&b"foobar"[..length], text);
    }
}

#[test]
fn decodes_rfc_examples() {
    for (length, text) in RFC_4648.iter().enumerate() {
        decodes(text, Some(&b"foobar"[..length]));
    }
}

#[test]
fn arbitrary_bytes_round_trip() {
    let check = |bytes: &[u8]| {
        let text = model(bytes);
        encodes(bytes, &text);
        decodes(&text, Some(bytes));
    };
    (0..=u8::MAX).for_each(|byte| check(&[byte]));
    (0..=u16::MAX).for_each(|pair| check(&pair.to_be_bytes()));
    seeded::cases(100, |rng| check(&rng.bytes(rng.size())));
}

#[test]
fn rejects_characters_outside_the_alphabet() {
    for text in ["Zg==", "Zm8="] {
        decodes(text, None);
    }
    for other in ('\0'..='\u{17f}').filter(|&letter| !LETTERS.contains(letter)) {
        for text in [
            format!("AAA{other}"),
            format!("{other}AAA"),
            format!("AAAA{other}"),
        ] {
            decodes(&text, None);
        }
    }
}

#[test]
fn rejects_single_trailing_character() {
    for text in ["A", "Q", "Zm9vA", "Zm9vYmFyA"] {
        decodes(text, None);
    }
}

#[test]
fn rejects_nonzero_padding_bits() {
    for (start, step) in [("Z", 16), ("SG", 4), ("Zm9vY", 16), ("Zm9vYm", 4)] {
        for (position, last) in LETTERS.char_indices() {
            if position % step != 0 {
                decodes(&format!("{start}{last}"), None);
            }
        }
    }
}
