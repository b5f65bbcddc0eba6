//! Splits SQL into tokens and statements, for SQLite or PostgreSQL.

/// A part of a SQL file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Sql {
    /// The name of the file.
    pub file: &'static str,
    /// The line of the file on which `text` starts, counting from 1.
    pub line: usize,
    /// The SQL, with its comments.
    pub text: &'static str,
}

/// A word, a number, a quoted string or name, or a single punctuation character.
#[derive(Clone, Copy, Debug)]
pub struct Token {
    /// The byte offset in [`Sql::text`].
    pub offset: usize,
    /// The token as it was written, including any quotes.
    pub text: &'static str,
}

impl Token {
    /// Returns whether this is one of the space-separated `words`, ignoring case.
    pub fn is(&self, words: &str) -> bool {
        words
            .split(' ')
            .any(|it| self.text.eq_ignore_ascii_case(it))
    }

    /// Returns the token as an identifier: in lowercase and without quotes.
    pub fn name(&self) -> String {
        self.text.trim_matches(['"', '`', '\'']).to_lowercase()
    }
}

impl Sql {
    /// Wraps the text of a whole file.
    pub const fn new(file: &'static str, text: &'static str) -> Self {
        Self {
            file,
            line: 1,
            text,
        }
    }

    /// Returns the `file:line` of a byte offset in the text.
    pub fn location(&self, offset: usize) -> String {
        format!("{}:{}", self.file, self.line_at(offset))
    }

    pub(crate) fn line_at(&self, offset: usize) -> usize {
        self.line
            + self
                .text
                .bytes()
                .take(offset)
                .filter(|it| *it == b'\n')
                .count()
    }

    pub(crate) fn slice(&self, start: usize, end: usize) -> Self {
        Self {
            file: self.file,
            line: self.line_at(start),
            text: &self.text[start..end],
        }
    }

    /// Returns the tokens, without comments.
    pub fn tokens(&self) -> Vec<Token> {
        let mut tokens = Vec::new();
        let mut rest = self.text.trim_ascii_start();
        while let Some(first) = rest.chars().next() {
            let length = token_length(rest, first);
            let offset = self.text.len() - rest.len();
            let text = &rest[..length];
            if !text.starts_with("--") && !text.starts_with("/*") {
                tokens.push(Token { offset, text });
            }
            rest = rest[length..].trim_ascii_start();
        }
        tokens
    }

    /// Returns the statements, without their semicolons and the comments between them.
    pub fn statements(&self) -> Vec<Self> {
        let tokens = self.tokens();
        let mut statements = Vec::new();
        let mut start = 0;
        for end in 0..=tokens.len() {
            let statement = &tokens[start..end];
            let continues = tokens
                .get(end)
                .is_some_and(|token| token.text != ";" || is_open_trigger(statement));
            if continues {
                continue;
            }

            if let Some((first, last)) = statement.first().zip(statement.last()) {
                statements.push(self.slice(first.offset, last.offset + last.text.len()));
            }
            start = end + 1;
        }
        statements
    }

    /// Finds the first `-- TODO` comment that continues with `prefix`, and returns what follows
    /// `TODO`.
    pub fn todo(&self, prefix: &str) -> Option<Self> {
        self.text.lines().zip(self.line..).find_map(|(text, line)| {
            let text = text.trim().strip_prefix("-- TODO ")?;
            text.starts_with(prefix).then_some(Self {
                file: self.file,
                line,
                text,
            })
        })
    }

    /// Reports an unfinished step while [`Self::todo`] finds its comment.
    #[track_caller]
    pub fn require_done(&self, prefix: &str) {
        if let Some(todo) = self.todo(prefix) {
            panic!(
                "not yet implemented: {} (when it's done, delete the TODO comment at {})",
                todo.text,
                todo.location(0)
            );
        }
    }
}

/// Returns the length of the token or comment at the start of `rest`, which begins with `first`.
fn token_length(rest: &str, first: char) -> usize {
    let is_word = |character: char| character.is_alphanumeric() || character == '_';
    let through = |skip: usize, end: &str| {
        rest[skip..]
            .find(end)
            .map_or(rest.len(), |at| skip + at + end.len())
    };

    match first {
        '-' if rest.starts_with("--") => through(2, "\n"),
        '/' if rest.starts_with("/*") => through(2, "*/"),
        '\'' | '"' | '`' => through(1, &rest[..1]),
        '$' => match rest[1..].split_once('$') {
            Some((tag, _)) if tag.chars().all(is_word) => {
                through(tag.len() + 2, &rest[..tag.len() + 2])
            }
            _ => 1,
        },
        _ if is_word(first) => rest.find(|it| !is_word(it)).unwrap_or(rest.len()),
        _ => first.len_utf8(),
    }
}

/// The body of a trigger in SQLite contains semicolons, and ends with `; END`.
fn is_open_trigger(statement: &[Token]) -> bool {
    statement.iter().take(3).any(|it| it.is("TRIGGER"))
        && statement.iter().any(|it| it.is("BEGIN"))
        && !matches!(statement, [.., before, last] if before.is(";") && last.is("END"))
}

#[cfg(test)]
mod tests {
    use super::Sql;

    #[test]
    fn only_top_level_semicolons_end_a_statement() {
        let text = "-- it's; a comment\nSELECT 'é;''' /* ; */, $1, $2;;
            CREATE TRIGGER t BEGIN SELECT CASE WHEN 1 THEN 2 END; END;
            DO $x$ a; b $x$;
            SELECT 'unclosed;";
        let statements = Sql::new("a.sql", text).statements();
        assert_eq!(
            Vec::from_iter(statements.iter().map(|it| it.line)),
            [2, 3, 4, 5]
        );
    }
}
