/// Returns the number of decodings.
pub fn readings(text: &[u8]) -> u64 {
    // `ways[i]` is the number of decodings of the first `i` digits.
    let mut ways = vec![0; text.len() + 1];
    ways[0] = 1;

    for i in 1..=text.len() {
        // The last letter is either this digit alone, or this digit and the previous one.
        let ones = text[i - 1] - b'0';
        if ones != 0 {
            ways[i] += ways[i - 1];
        }

        if i >= 2 {
            let tens = text[i - 2] - b'0';
            if (10..=26).contains(&(10 * tens + ones)) {
                ways[i] += ways[i - 2];
            }
        }
    }
    ways[text.len()]
}

#[cfg(test)]
mod tests;
