use super::{from_roman, to_roman};
use counted::{ends, expect};
use std::collections::HashMap;

/// Builds the standard form with a lookup for each decimal digit.
fn standard(n: u16) -> String {
    const ONES: [&str; 10] = ["", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX"];
    const TENS: [&str; 10] = ["", "X", "XX", "XXX", "XL", "L", "LX", "LXX", "LXXX", "XC"];
    const HUNDREDS: [&str; 10] = ["", "C", "CC", "CCC", "CD", "D", "DC", "DCC", "DCCC", "CM"];
    let digit = |power: u16| usize::from(n / power % 10);
    [
        "M".repeat(digit(1000)),
        [HUNDREDS[digit(100)], TENS[digit(10)], ONES[digit(1)]].concat(),
    ]
    .concat()
}

#[track_caller]
fn check_reads(text: &str, expected: Option<u16>) {
    expect!(from_roman(text), expected, "from_roman({text:?})");
}

#[test]
fn formats_small_numbers() {
    for (n, text) in [
        (1, "I"),
        (2, "II"),
        (3, "III"),
        (5, "V"),
        (8, "VIII"),
        (17, "XVII"),
    ] {
        expect!(to_roman(n), Some(text.to_string()), "to_roman({n})");
    }
}

#[test]
fn fours_and_nines_are_subtractions() {
    for (n, text) in [
        (4, "IV"),
        (9, "IX"),
        (40, "XL"),
        (90, "XC"),
        (400, "CD"),
        (1994, "MCMXCIV"),
    ] {
        expect!(to_roman(n), Some(text.to_string()), "to_roman({n})");
    }
}

#[test]
fn formats_only_1_to_3999() {
    expect!(
        to_roman(3999),
        Some("MMMCMXCIX".to_string()),
        "to_roman(3999)"
    );
    for n in [0, 4000, 4001, 10_000, u16::MAX] {
        expect!(to_roman(n), None, "to_roman({n})");
    }
}

#[test]
fn parses_standard_forms() {
    for (n, text) in [(1, "I"), (4, "IV"), (1994, "MCMXCIV"), (3999, "MMMCMXCIX")] {
        check_reads(text, Some(n));
    }
}

#[test]
fn rejects_nonstandard_forms() {
    for text in [
        "IIII",
        "VV",
        "XXXX",
        "IC",
        "VX",
        "IXI",
        "IIX",
        "IVI",
        "CMC",
        "LC",
        "XCX",
        "MMMDCCCLXXXVIIII",
        "MCMXCIVI",
    ] {
        check_reads(text, None);
    }
}

#[test]
fn accepts_only_the_seven_letters() {
    for text in [
        "iv", "Iv", "A", "XA", "AX", " X", "X ", "1", "Ⅳ", "Xé", "X\n", "X\0", "X I", "X.", "+X",
        "N", "Ř",
    ] {
        check_reads(text, None);
    }
}

#[test]
fn rejects_empty_string() {
    check_reads("", None);
}

#[test]
fn rejects_numerals_above_3999() {
    check_reads("MMMM", None);
    check_reads("MMMMI", None);
    check_reads(&"M".repeat(20), None);
}

#[test]
fn formats_all_numbers_in_standard_form() {
    for n in 1..=3999 {
        expect!(to_roman(n), Some(standard(n)), "to_roman({n})");
    }
}

#[test]
fn accepts_exactly_the_standard_forms() {
    ends(|doing| {
        let values: HashMap<String, u16> = (1..=3999).map(|n| (standard(n), n)).collect();
        for n in 1..=3999 {
            let text = &standard(n);
            doing.note(|| format!("from_roman({text:?})"));
            check_reads(text, Some(n));
        }
        for len in 0..=5 {
            for code in 0..7_usize.pow(len) {
                let letters = (0..len).map(|i| char::from(b"IVXLCDM"[code / 7_usize.pow(i) % 7]));
                let text: String = letters.collect();
                doing.note(|| format!("from_roman({text:?})"));
                check_reads(&text, values.get(&text).copied());
            }
        }
    });
}
