/// Returns whether some choice for the wildcards makes the parentheses balanced.
pub fn can_balance(text: &str) -> bool {
    // Every number of open parentheses from `fewest` to `most` is possible.
    let (mut fewest, mut most) = (0_isize, 0_isize);
    for byte in text.bytes() {
        let (low, high) = match byte {
            b'(' => (1, 1),
            b')' => (-1, -1),
            _ => (-1, 1),
        };
        // A choice that closes more than it has opened is invalid, so it leaves the range.
        fewest = (fewest + low).max(0);
        most += high;
        if most < 0 {
            return false;
        }
    }
    fewest == 0
}

#[cfg(test)]
mod tests;
