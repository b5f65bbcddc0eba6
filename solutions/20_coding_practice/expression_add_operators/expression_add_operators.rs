/// Returns all expressions over the digits that evaluate to `target`.
pub fn add_operators(digits: &str, target: i64) -> Vec<String> {
    let mut search = Search {
        target,
        expression: String::new(),
        found: Vec::new(),
    };
    if !digits.is_empty() {
        search.extend(digits, 0, 0);
    }

    search.found
}

struct Search {
    target: i64,
    expression: String,
    found: Vec<String>,
}

impl Search {
    /// The expression so far equals `sum + term`, where `term` is its last product.
    fn extend(&mut self, rest: &str, sum: i64, term: i64) {
        if rest.is_empty() {
            if sum + term == self.target {
                self.found.push(self.expression.clone());
            }
            return;
        }
        let start = self.expression.len();
        let mut operand = 0;
        for (i, digit) in rest.bytes().enumerate() {
            operand = operand * 10 + i64::from(digit - b'0');
            let (text, rest) = rest.split_at(i + 1);
            let choices: &[_] = if start == 0 {
                &[("", 0, operand)]
            } else {
                &[
                    ("+", sum + term, operand),
                    ("-", sum + term, -operand),
                    ("*", sum, term * operand),
                ]
            };
            for &(operator, sum, term) in choices {
                self.expression.push_str(operator);
                self.expression.push_str(text);
                self.extend(rest, sum, term);
                self.expression.truncate(start);
            }
            // A longer operand would have a leading zero.
            if operand == 0 {
                break;
            }
        }
    }
}

#[cfg(test)]
mod tests;
