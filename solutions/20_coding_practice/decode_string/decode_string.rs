/// The reason that a string can't be decoded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DecodeError {
    Syntax,
    TooLong,
}

/// Expands every `count[content]` in `encoded`, producing at most `max_len` bytes.
pub fn decode_string(encoded: &str, max_len: usize) -> Result<String, DecodeError> {
    let mut output = String::new();
    // For each open group: its count, and where its content starts in the output.
    let mut open: Vec<(usize, usize)> = Vec::new();
    // Nothing is written while a group with a count of 0 is open.
    let mut open_zeros = 0;
    let mut count: Option<usize> = None;
    for c in encoded.chars() {
        if let Some(digit) = c.to_digit(10) {
            count = Some(count.unwrap_or(0) * 10 + digit as usize);
        } else if c == '[' {
            let times = count.take().ok_or(DecodeError::Syntax)?;
            if times == 0 {
                open_zeros += 1;
            }
            open.push((times, output.len()));
        } else if count.is_some() {
            return Err(DecodeError::Syntax);
        } else if c == ']' {
            let (times, start) = open.pop().ok_or(DecodeError::Syntax)?;
            if times == 0 {
                open_zeros -= 1;
            }
            let end = output.len();
            let new_len = start + (end - start) * times;
            if new_len > max_len {
                return Err(DecodeError::TooLong);
            }
            while output.len() < new_len {
                output.extend_from_within(start..end);
            }
        } else if open_zeros == 0 {
            if output.len() + c.len_utf8() > max_len {
                return Err(DecodeError::TooLong);
            }
            output.push(c);
        }
    }
    if count.is_some() || !open.is_empty() {
        return Err(DecodeError::Syntax);
    }
    Ok(output)
}

#[cfg(test)]
mod tests;
