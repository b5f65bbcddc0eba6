/// The seven symbols and the six subtractive pairs, in descending order of value.
const SYMBOLS: [(u16, &str); 13] = [
    (1000, "M"),
    (900, "CM"),
    (500, "D"),
    (400, "CD"),
    (100, "C"),
    (90, "XC"),
    (50, "L"),
    (40, "XL"),
    (10, "X"),
    (9, "IX"),
    (5, "V"),
    (4, "IV"),
    (1, "I"),
];

/// Formats a number from 1 to 3999 in standard form.
pub fn to_roman(n: u16) -> Option<String> {
    if !(1..=3999).contains(&n) {
        return None;
    }

    let mut rest = n;
    let mut text = String::new();
    for (value, symbol) in SYMBOLS {
        while rest >= value {
            rest -= value;
            text.push_str(symbol);
        }
    }
    Some(text)
}

/// Parses a Roman numeral in standard form.
pub fn from_roman(s: &str) -> Option<u16> {
    let mut rest = s;
    let mut n = 0;
    for (value, symbol) in SYMBOLS {
        while let Some(shorter) = rest.strip_prefix(symbol) {
            rest = shorter;
            n += value;
        }
    }

    // Each number has only one standard form, so check that the value round-trips.
    if to_roman(n)? == s { Some(n) } else { None }
}

#[cfg(test)]
mod tests;
