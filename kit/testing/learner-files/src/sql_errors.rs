//! Explains the mistakes that both SQLite and PostgreSQL reject with a terse error.

use std::cmp::Ordering;

use crate::{Sql, Token};

const KEYWORDS: &str = "SELECT DISTINCT FROM WHERE GROUP HAVING ORDER LIMIT OFFSET JOIN INNER LEFT \
    UNION BETWEEN PARTITION RECURSIVE INSERT VALUES UPDATE DELETE RETURNING CREATE TABLE INDEX BEGIN \
    COMMIT LOCKED CONCURRENTLY DESC WHEN THEN";
const CLAUSES: [&str; 7] = [
    "FROM",
    "JOIN INNER LEFT",
    "WHERE",
    "GROUP",
    "HAVING",
    "ORDER",
    "LIMIT",
];
const STATEMENTS: &str =
    "SELECT WITH INSERT UPDATE DELETE CREATE ALTER DROP EXPLAIN ANALYZE BEGIN COMMIT";
const MAX_QUOTED_CHARS: usize = 100;

/// Parts of error messages, separated by `|`, and how to fix them.
#[rustfmt::skip]
const MESSAGES: [(&str, &str); 4] = [
    ("misuse of window function|misuse of aliased window function|window functions are not allowed",
        "A window function needs `OVER (...)`, and is computed after WHERE, GROUP BY and HAVING. To filter on it or aggregate it, compute it in a subquery or a CTE first."),
    ("misuse of aggregate|misuse of aliased aggregate|aggregate functions are not allowed|aggregate function calls cannot be nested",
        "An aggregate is computed after ON, WHERE and GROUP BY, and can't contain another one. Filter groups with HAVING, or compute the aggregate in a subquery."),
    ("ambiguous column name|is ambiguous",
        "Several tables have that column, so put a table's name or alias before it, as in `t.id`."),
    ("HAVING clause on a non-aggregate", "HAVING filters groups. Add GROUP BY, or filter rows with WHERE."),
];

impl Sql {
    /// Returns the line of this statement that has a byte offset, for an error message.
    pub fn quote_line(&self, offset: usize) -> String {
        let line = self.text.lines().nth(self.line_at(offset) - self.line);
        let line = line.unwrap_or_default().trim();
        match line.char_indices().nth(MAX_QUOTED_CHARS) {
            Some((end, _)) => format!("  {}...", &line[..end]),
            None => format!("  {line}"),
        }
    }

    /// Returns advice if a common mistake caused the database's error at a byte offset.
    pub fn common_mistake(&self, message: &str, offset: Option<usize>) -> Option<String> {
        let says = |parts: &str| parts.split('|').any(|it| message.contains(it));
        let tokens = self.tokens();
        if let Some((_, advice)) = MESSAGES.iter().find(|(parts, _)| says(parts)) {
            return Some(advice.to_string());
        }

        // backlings names pasted punctuation, and it makes every other symptom misleading.
        if tokens
            .iter()
            .any(|token| token.text.starts_with(|first: char| !first.is_ascii()))
        {
            return None;
        }
        if !says("syntax error|incomplete input|unrecognized token|unterminated quoted") {
            return None;
        }

        let at = offset.map_or(tokens.len(), |at| {
            tokens.partition_point(|token| token.offset < at)
        });
        let misspelled = || {
            // An unknown word is taken for an alias, so the error can be at the next token.
            let mut suspects = tokens.iter().take(at + 1).skip(at.saturating_sub(1));
            suspects.find_map(|suspect| misspelled_keyword(suspect, &tokens))
        };
        unbalanced(&tokens)
            .map(String::from)
            .or_else(misspelled)
            .or_else(|| self.misplaced(&tokens, at))
    }

    fn misplaced(&self, tokens: &[Token], at: usize) -> Option<String> {
        let before = &tokens[..at];
        let token = tokens.get(at);
        let is = |words| token.is_some_and(|token| token.is(words));
        let follows = |words| before.last().is_some_and(|previous| previous.is(words));

        let clause = token.and_then(clause_of);
        let level = same_level(before);
        let in_select = level.iter().any(|it| it.is("SELECT"));
        let last_clause = level
            .iter()
            .take_while(|it| !it.is("SELECT"))
            .find_map(clause_of);
        let starts_line = token.is_some_and(|token| self.starts_line(token));

        let advice = if is("/") && (follows("/") || self.text[token?.offset..].starts_with("//")) {
            "Start a comment with `--`."
        } else if at == 0 && (clause.is_some_and(|it| it > 0) || is("AND OR UNION RETURNING FOR")) {
            "A semicolon ends a statement, so remove the one before this clause."
        } else if follows(",")
            && (token.is_none() || clause.is_some() || is(") ; SELECT RETURNING"))
        {
            "Remove the comma after the last item of the list."
        } else if follows("ORDER GROUP PARTITION") {
            return Some(format!(
                "Write `{} BY`.",
                before.last()?.text.to_uppercase()
            ));
        } else if follows("AS FROM JOIN") && is("ORDER GROUP INDEX TABLE LIMIT END TO") {
            return Some(format!(
                "`{}` is a keyword, so it can't be used as a name here.",
                token?.text
            ));
        } else if is("SELECT") && follows("= < > IN EXISTS FROM JOIN AS") {
            "Put parentheses around the subquery."
        } else if is("WITH") && tokens[0].is("WITH") && follows(") ,") && !in_select {
            "Write WITH only once, and separate the CTEs with commas."
        } else if at > 0
            && is(STATEMENTS)
            && (starts_line || follows(")"))
            && count(before, "(") == count(before, ")")
        {
            "End the previous statement with a semicolon."
        } else if count(tokens, "CASE") > count(tokens, "END") {
            "Every CASE needs an END."
        } else if is("WHERE ,") && last_clause.is_some_and(|it| CLAUSES[it] == "WHERE") {
            "Combine conditions with AND or OR, in one WHERE clause."
        } else if in_select && clause.is_some() && clause < last_clause {
            "The clauses go in this order: SELECT, FROM, JOIN, WHERE, GROUP BY, HAVING, ORDER BY, LIMIT."
        } else if is("< >") && follows("=") {
            "Write `<=` or `>=`, with the equals sign last."
        } else if in_select
            && last_clause.is_none()
            && is("( .")
            && tokens[at..].iter().any(|it| it.is("FROM"))
        {
            "Is a comma missing between two columns?"
        } else {
            return None;
        };
        Some(advice.into())
    }

    fn starts_line(&self, token: &Token) -> bool {
        self.text[..token.offset]
            .trim_end_matches([' ', '\t'])
            .ends_with('\n')
    }
}

/// Returns the index in [`CLAUSES`] of the clause that a token starts.
fn clause_of(token: &Token) -> Option<usize> {
    CLAUSES.iter().position(|words| token.is(words))
}

fn count(tokens: &[Token], word: &str) -> usize {
    tokens.iter().filter(|it| it.is(word)).count()
}

fn unbalanced(tokens: &[Token]) -> Option<&'static str> {
    let is_open_string =
        |token: &Token| token.text.starts_with('\'') && token.text.matches('\'').count() == 1;
    if tokens.iter().any(is_open_string) {
        return Some("A string has no closing quote. It may start on an earlier line.");
    }

    match count(tokens, "(").cmp(&count(tokens, ")")) {
        Ordering::Greater => Some("A `(` is still open where the statement ends."),
        Ordering::Less => Some("A `)` has no matching `(`."),
        Ordering::Equal => None,
    }
}

/// Returns the tokens back to the enclosing `(`, last first, without those in nested parentheses.
fn same_level(before: &[Token]) -> Vec<Token> {
    let mut depth = 0;
    let mut level = Vec::new();
    for token in before.iter().rev() {
        depth += i32::from(token.is(")")) - i32::from(token.is("("));
        match depth {
            ..0 => break,
            0 => level.push(*token),
            _ => {}
        }
    }
    level
}

fn misspelled_keyword(token: &Token, tokens: &[Token]) -> Option<String> {
    // Names such as `orders`, `created` and `value` also resemble keywords.
    let previous = tokens.iter().rfind(|earlier| earlier.offset < token.offset);
    let is_name = previous.is_some_and(|previous| {
        previous.is("SELECT FROM JOIN ON AS BY INTO UPDATE TABLE SET WHERE AND OR . , = < >")
    });
    let word = token.text.to_uppercase();
    if is_name || token.is(KEYWORDS) || token.is("ORDERS CREATED") {
        return None;
    }

    let keyword = match word.as_str() {
        "GROUPBY" => "GROUP BY",
        "ORDERBY" => "ORDER BY",
        _ => KEYWORDS
            .split(' ')
            .find(|it| is_typo(word.as_bytes(), it.as_bytes()))?,
    };
    Some(format!(
        "Did you mean `{keyword}` instead of `{}`?",
        token.text
    ))
}

/// Returns whether one letter is missing, added or replaced, or two are swapped.
fn is_typo(word: &[u8], keyword: &[u8]) -> bool {
    let same = word.iter().zip(keyword).take_while(|(a, b)| a == b).count();
    match (&word[same..], &keyword[same..]) {
        ([a, b, rest @ ..], [c, d, other @ ..]) if (a, b, rest) == (d, c, other) => true,
        (rest, other) => {
            rest.get(1..) == Some(other)
                || other.get(1..) == Some(rest)
                || rest.get(1..) == other.get(1..)
        }
    }
}
