/// Returns whether two recordings leave the same text.
pub fn same_after_edits(a: &[u8], b: &[u8]) -> bool {
    remaining(a) == remaining(b)
}

/// Returns the bytes that remain after the edits.
fn remaining(text: &[u8]) -> Vec<u8> {
    let mut stack = Vec::new();
    for &byte in text {
        if byte == b'#' {
            // A backspace removes the most recent byte. On an empty stack, `pop` does nothing.
            stack.pop();
        } else {
            stack.push(byte);
        }
    }

    stack
}

#[cfg(test)]
mod tests;
