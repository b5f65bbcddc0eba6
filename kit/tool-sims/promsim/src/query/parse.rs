//! The PromQL parser.

use super::aggregate::{Aggregate, Grouping, Operator};
use super::binary::{Binary, Matching, Side};
use super::functions::Call;
use super::selector::Selector;
use super::shift::{Anchor, Shift};
use super::subquery::Subquery;
use super::{Expr, Type, duration, limits};
use crate::cursor::Cursor;
use crate::error::{Result, invalid, unsupported};

/// The operators, from lowest to highest precedence.
const OPERATORS: [&[&str]; 6] = [
    &["or"],
    &["and", "unless"],
    &super::binary::COMPARISONS,
    &["+", "-"],
    &["*", "/", "%", "atan2"],
    &["^"],
];
const POWER: usize = 5;

pub(super) fn whole(text: &str) -> Result<Expr> {
    limits::check_size(text)?;
    let mut cursor = Cursor::of_query(text);
    let expr = expression(&mut cursor, 0)?;
    if !cursor.rest().is_empty() {
        return cursor.expected("an operator or end of input");
    }
    expr.must_not_be_range("the result")?;
    Ok(expr)
}

fn expression(cursor: &mut Cursor, least: usize) -> Result<Expr> {
    let mut left = operand(cursor)?;
    while let Some((op, level)) = operator(cursor, least) {
        let matching = matching(cursor)?;
        // Only `^` is right-associative.
        let right = expression(cursor, POWER.min(level + 1))?;
        left = Binary::checked(op, matching, left, right)?;
    }
    Ok(left)
}

fn operator(cursor: &mut Cursor, least: usize) -> Option<(&'static str, usize)> {
    (least..OPERATORS.len()).find_map(|level| {
        let op = OPERATORS[level].iter().find(|op| {
            if op.starts_with(char::is_alphabetic) {
                cursor.keyword(op)
            } else {
                cursor.eat(op)
            }
        })?;
        Some((*op, level))
    })
}

fn matching(cursor: &mut Cursor) -> Result<Matching> {
    let mut matching = Matching {
        as_bool: cursor.keyword("bool"),
        by: grouping(cursor, "on", "ignoring")?,
        ..Matching::default()
    };
    if matching.by.is_some() {
        let mut sides = [("group_left", Side::Left), ("group_right", Side::Right)].into_iter();
        matching.many = sides.find_map(|(word, side)| cursor.keyword(word).then_some(side));
    }
    if matching.many.is_some() && cursor.eat("(") {
        matching.copied = cursor.list(")", Cursor::label_name)?;
    }
    Ok(matching)
}

fn grouping(cursor: &mut Cursor, only: &str, except: &str) -> Result<Option<Grouping>> {
    let keep = cursor.keyword(only);
    if !keep && !cursor.keyword(except) {
        return Ok(None);
    }
    cursor.expect("(")?;
    let names = cursor.list(")", Cursor::label_name)?;
    Ok(Some(Grouping { keep, names }))
}

fn operand(cursor: &mut Cursor) -> Result<Expr> {
    if cursor.eat("-") {
        let negated = expression(cursor, POWER)?;
        return Binary::checked("*", Matching::default(), Expr::Number(-1.0), negated);
    }
    if cursor.eat("+") {
        return expression(cursor, POWER);
    }
    let expr = atom(cursor)?;
    if cursor.eat("[") {
        let range = range(cursor)?;
        if !cursor.eat(":") {
            cursor.expect("]")?;
            return invalid(
                "a range such as [5m] can only follow a metric name or label selector; for any \
                 other expression, write a subquery such as [5m:10s]",
            );
        }
        return subquery(expr, range, cursor);
    }
    Ok(expr)
}

fn atom(cursor: &mut Cursor) -> Result<Expr> {
    if cursor.eat("(") {
        let inner = expression(cursor, 0)?;
        cursor.expect(")")?;
        return Ok(inner);
    }
    if cursor.at_quote() {
        return cursor.string().map(Expr::Text);
    }
    if at_number(cursor) {
        return number(cursor).map(Expr::Number);
    }
    let name = cursor.word();
    let lower = name.to_ascii_lowercase();
    match lower.as_str() {
        "inf" => Ok(Expr::Number(f64::INFINITY)),
        "nan" => Ok(Expr::Number(f64::NAN)),
        "" if !cursor.rest().starts_with('{') => cursor.expected("a metric or a number"),
        _ => {
            let by = grouping(cursor, "by", "without")?;
            if by.is_none() && !cursor.rest().starts_with('(') {
                return selection(name, cursor);
            }
            cursor.expect("(")?;
            match Operator::named(&lower) {
                Some(operator) => {
                    let args = cursor.list(")", argument)?;
                    let by = if by.is_some() {
                        by
                    } else {
                        grouping(cursor, "by", "without")?
                    };
                    Aggregate::checked(name, operator, by, args)
                }
                None if by.is_some() && !matches!(name, "limitk" | "limit_ratio") => invalid(
                    format!("`{name}` is not an aggregation, so it can't have `by` or `without`"),
                ),
                None => Call::checked(name, || cursor.list(")", argument)),
            }
        }
    }
}

fn argument(cursor: &mut Cursor) -> Result<Expr> {
    expression(cursor, 0)
}

fn selection(name: &str, cursor: &mut Cursor) -> Result<Expr> {
    let mut selector = Selector::read(name, cursor)?;
    let mut ahead = cursor.clone();
    let range = ahead.eat("[").then(|| range(&mut ahead)).transpose()?;
    // A range with a colon starts a subquery, which `operand` reads.
    let range = range.filter(|_| !ahead.eat(":"));
    if range.is_some() {
        *cursor = ahead;
        cursor.expect("]")?;
    }
    selector.shift = shift(cursor)?;
    Ok(match range {
        Some(range) => Expr::Range(selector, range),
        None => Expr::Instant(selector),
    })
}

/// Parses the rest of a subquery, after its colon.
fn subquery(inner: Expr, length: u64, cursor: &mut Cursor) -> Result<Expr> {
    inner.must_be(Type::Instant, "subquery")?;
    let has_step = !cursor.rest().starts_with(']');
    let step = has_step.then(|| range(cursor)).transpose()?;
    cursor.expect("]")?;
    Ok(Expr::Subquery(Box::new(Subquery {
        inner,
        range: length,
        step,
        shift: shift(cursor)?,
    })))
}

/// Parses `offset` and `@`, in either order.
fn shift(cursor: &mut Cursor) -> Result<Shift> {
    let mut shift = Shift::default();
    loop {
        if shift.offset.is_none() && cursor.keyword("offset") {
            let sign = if cursor.eat("-") { -1 } else { 1 };
            shift.offset = Some(sign * i64::try_from(length(cursor)?).unwrap_or(i64::MAX));
        } else if shift.anchor.is_none() && cursor.eat("@") {
            shift.anchor = Some(anchor(cursor)?);
        } else {
            return Ok(shift);
        }
    }
}

fn anchor(cursor: &mut Cursor) -> Result<Anchor> {
    for (name, anchor) in [("start", Anchor::Start), ("end", Anchor::End)] {
        if cursor.keyword(name) {
            cursor.expect("(")?;
            cursor.expect(")")?;
            return Ok(anchor);
        }
    }
    if cursor.rest().starts_with(['-', '+']) {
        return unsupported("timestamps with a sign", "Use `offset` instead of `@`.");
    }
    if !at_number(cursor) {
        return cursor.expected("a Unix time, start() or end()");
    }
    length(cursor).map(Anchor::Time)
}

fn range(cursor: &mut Cursor) -> Result<u64> {
    let length = length(cursor)?;
    if operator(cursor, 0).is_some() {
        return duration_expression();
    }
    if length == 0 {
        return invalid("a range must be greater than 0");
    }
    Ok(length)
}

fn length(cursor: &mut Cursor) -> Result<u64> {
    let starts = ["(", "+", "step(", "range(", "min(", "max("];
    if starts.iter().any(|start| cursor.rest().starts_with(start)) {
        return duration_expression();
    }
    if !at_number(cursor) {
        // This reports the word, which would otherwise be a number if it is `inf` or `nan`.
        return duration::parse(cursor.take(|c| c.is_ascii_alphanumeric() || c == '_'));
    }
    Ok((number(cursor)? * 1000.0).round() as u64)
}

fn duration_expression<T>() -> Result<T> {
    unsupported("duration expressions", "Write one duration, such as 30m.")
}

fn at_number(cursor: &mut Cursor) -> bool {
    cursor
        .rest()
        .starts_with(|c: char| c.is_ascii_digit() || c == '.')
}

/// Parses a number. A duration is converted to seconds.
fn number(cursor: &mut Cursor) -> Result<f64> {
    let mut before = ' ';
    let word = cursor.take(|c| {
        let exponent = matches!((before, c), ('e' | 'E', '+' | '-'));
        before = c;
        exponent || c.is_ascii_alphanumeric() || c == '.' || c == '_'
    });
    if matches!(word.as_bytes(), [b'0', b'x' | b'X' | b'0'..=b'9', ..]) {
        return unsupported(
            "hexadecimal and octal numbers",
            "Write a decimal number without leading zeros.",
        );
    }
    match word.replace('_', "").parse() {
        Ok(number) => Ok(number),
        Err(_) => Ok(duration::parse(word)? as f64 / 1000.0),
    }
}
