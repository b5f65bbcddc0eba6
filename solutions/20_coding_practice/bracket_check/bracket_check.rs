/// Checks that the brackets are balanced. Returns the byte offset of the error if they aren't.
pub fn check_brackets(text: &str) -> Result<(), usize> {
    // The offset of each open bracket and the character that closes it.
    let mut open: Vec<(usize, char)> = Vec::new();
    for (at, char) in text.char_indices() {
        match char {
            '(' => open.push((at, ')')),
            '[' => open.push((at, ']')),
            '{' => open.push((at, '}')),
            ')' | ']' | '}' => {
                // Only the most recently opened bracket can be closed.
                match open.pop() {
                    Some((_, expected)) if expected == char => {}
                    _ => return Err(at),
                }
            }
            _ => {}
        }
    }

    // The bottom of the stack is the first bracket that was never closed.
    match open.first() {
        Some(&(at, _)) => Err(at),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests;
