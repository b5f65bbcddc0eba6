/// Returns every balanced string with this many pairs of parentheses.
pub fn generate_parentheses(pairs: usize) -> Vec<String> {
    let mut all = Vec::new();
    extend(&mut String::new(), pairs, pairs, &mut all);
    all
}

/// `open` and `close` are the numbers of parentheses that are still to be placed.
fn extend(prefix: &mut String, open: usize, close: usize, all: &mut Vec<String>) {
    if close == 0 {
        all.push(prefix.clone());
        return;
    }

    if open > 0 {
        prefix.push('(');
        extend(prefix, open - 1, close, all);
        prefix.pop();
    }

    // A closing parenthesis needs an earlier opening one that is still unmatched.
    if close > open {
        prefix.push(')');
        extend(prefix, open, close - 1, all);
        prefix.pop();
    }
}

#[cfg(test)]
mod tests;
