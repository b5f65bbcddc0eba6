/// The reason that an expression has no value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CalcError {
    Syntax,
    DivideByZero,
}

/// Evaluates an arithmetic expression.
pub fn evaluate(expression: &str) -> Result<i64, CalcError> {
    let mut values = Vec::new();
    // The operators and opening parentheses that are still waiting for their right side.
    let mut pending = Vec::new();
    let mut expect_operand = true;
    let mut bytes = expression.bytes().peekable();
    while let Some(byte) = bytes.next() {
        match (byte, expect_operand) {
            (b' ', _) => {}
            (b'(', true) => pending.push(byte),
            (b'0'..=b'9', true) => {
                let mut number = i64::from(byte - b'0');
                while let Some(digit) = bytes.next_if(u8::is_ascii_digit) {
                    number = number * 10 + i64::from(digit - b'0');
                }
                values.push(number);
                expect_operand = false;
            }
            (b'+' | b'-' | b'*' | b'/', false) => {
                reduce(&mut values, &mut pending, precedence(byte))?;
                pending.push(byte);
                expect_operand = true;
            }
            (b')', false) => {
                reduce(&mut values, &mut pending, 1)?;
                pending.pop().ok_or(CalcError::Syntax)?;
            }
            _ => return Err(CalcError::Syntax),
        }
    }
    if expect_operand || pending.contains(&b'(') {
        return Err(CalcError::Syntax);
    }
    reduce(&mut values, &mut pending, 1)?;
    Ok(values[0])
}

/// An opening parenthesis has the lowest precedence, so `reduce` stops there.
fn precedence(operator: u8) -> u8 {
    match operator {
        b'*' | b'/' => 2,
        b'+' | b'-' => 1,
        _ => 0,
    }
}

/// Applies the pending operators whose precedence is at least `min`.
fn reduce(values: &mut Vec<i64>, pending: &mut Vec<u8>, min: u8) -> Result<(), CalcError> {
    while let Some(operator) = pending.pop_if(|top| precedence(*top) >= min) {
        let right = values.pop().ok_or(CalcError::Syntax)?;
        let left = values.pop().ok_or(CalcError::Syntax)?;
        values.push(apply(left, operator, right)?);
    }
    Ok(())
}

fn apply(left: i64, operator: u8, right: i64) -> Result<i64, CalcError> {
    match operator {
        b'+' => Ok(left + right),
        b'-' => Ok(left - right),
        b'*' => Ok(left * right),
        _ if right == 0 => Err(CalcError::DivideByZero),
        _ => Ok(left / right),
    }
}

#[cfg(test)]
mod tests;
