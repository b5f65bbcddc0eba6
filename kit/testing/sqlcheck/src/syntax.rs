//! The little that the checker needs to know about SQL's grammar.

use learner_files::{Sql, Token};

/// Returns the tokens outside of parentheses and their indexes, up to an unmatched `)`.
pub(crate) fn top_level(tokens: &[Token]) -> impl Iterator<Item = (usize, &Token)> {
    let depths = tokens.iter().scan(0, |depth, token| {
        let before = *depth;
        *depth += i32::from(token.text == "(") - i32::from(token.text == ")");
        (*depth >= 0).then_some(before.min(*depth))
    });
    tokens
        .iter()
        .enumerate()
        .zip(depths)
        .filter_map(|(token, depth)| (depth == 0).then_some(token))
}

/// Returns whether a statement has one of the keywords outside of parentheses.
pub(crate) fn has_clause(sql: Sql, keywords: &str) -> bool {
    top_level(&sql.tokens()).any(|(_, token)| token.is(keywords))
}

/// Returns whether a statement starts with one of the keywords.
pub(crate) fn starts_with(sql: Sql, keywords: &str) -> bool {
    sql.tokens().first().is_some_and(|it| it.is(keywords))
}
