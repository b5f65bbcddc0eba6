//! The integer expressions of `$((…))` and `((…))`.

use crate::lexer::name;
use crate::{Result, Shell, failed, unsupported};

/// The binary operators, from the lowest precedence to the highest.
const LEVELS: [&[&str]; 6] = [
    &["||"],
    &["&&"],
    &["==", "!="],
    &["<=", ">=", "<", ">"],
    &["+", "-"],
    &["*", "/", "%"],
];

pub(crate) fn evaluate(expression: &str, shell: &mut Shell) -> Result<i64> {
    let text: String = expression.split_whitespace().collect();
    let value = |shell: &Shell, name: &str| {
        shell
            .get(name)
            .and_then(|it| it.parse::<i64>().ok())
            .unwrap_or(0)
    };
    let (variable, rest) = name(&text);
    if let "++" | "--" = rest {
        let old = value(shell, variable);
        shell.set(
            variable,
            old.wrapping_add(if rest == "++" { 1 } else { -1 })
                .to_string(),
        );
        return Ok(old);
    }
    for level in LEVELS {
        let mut depth = 0;
        for (at, c) in text.char_indices().rev() {
            depth += i32::from(c == ')') - i32::from(c == '(');
            let (left, rest) = text.split_at(at);
            if depth == 0
                && left.ends_with(|c: char| c.is_ascii_alphanumeric() || c == ')')
                && let Some(operator) = level.iter().find(|each| rest.starts_with(**each))
            {
                let left = evaluate(left, shell)?;
                return apply(left, operator, evaluate(&rest[operator.len()..], shell)?);
            }
        }
    }
    if rest.is_empty() {
        return Ok(text.parse().unwrap_or(value(shell, variable)));
    }
    if let Some(inner) = text.strip_prefix('(').and_then(|it| it.strip_suffix(')')) {
        return evaluate(inner, shell);
    }
    if let Some(operand) = text.strip_prefix('-').filter(|it| !it.starts_with('-')) {
        return Ok(evaluate(operand, shell)?.wrapping_neg());
    }
    let rewrite = "Use only comparisons and `+ - * / %`, and assign as in `i=$((i + 1))`.";
    unsupported(format!("the arithmetic in `{expression}`"), rewrite)
}

fn apply(left: i64, operator: &str, right: i64) -> Result<i64> {
    Ok(match operator {
        "||" => i64::from(left != 0 || right != 0),
        "&&" => i64::from(left != 0 && right != 0),
        "==" => i64::from(left == right),
        "!=" => i64::from(left != right),
        "<=" => i64::from(left <= right),
        ">=" => i64::from(left >= right),
        "<" => i64::from(left < right),
        ">" => i64::from(left > right),
        "+" => left.wrapping_add(right),
        "-" => left.wrapping_sub(right),
        "*" => left.wrapping_mul(right),
        _ if right == 0 => return failed("sh: division by zero"),
        "/" => left.wrapping_div(right),
        _ => left.wrapping_rem(right),
    })
}
