//! Parses big O notation as people type it, such as `O(N*logN)`, `n²` or `linear`.

use super::growth::Growth;

/// The maximum length of an expression, in characters.
pub const MAX_LENGTH: usize = 60;

/// Why a string isn't a valid complexity.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NotationError {
    /// The string isn't big O notation.
    #[error("expected big O notation, such as O(n log n) or O(n^2)")]
    Syntax,
    /// The string is too long.
    #[error("expected at most {MAX_LENGTH} characters")]
    TooLong,
    /// The string uses a variable that the problem doesn't define.
    #[error("expected big O notation with this problem's variables, and {0} isn't one of them")]
    UnknownVariable(char),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Token {
    Number(f64),
    Variable(char),
    Log,
    Root,
    Min,
    Max,
    /// An operator, a parenthesis or a comma.
    Symbol(char),
}

/// Words and symbols, with their plain spellings. They are replaced in this order.
const SPELLINGS: &[(&str, &str)] = &[
    ("linearithmic", "n log n"),
    ("log-linear", "n log n"),
    ("loglinear", "n log n"),
    ("logarithmic", "log n"),
    ("linear", "n"),
    ("constant", "1"),
    ("quadratic", "n^2"),
    ("cubic", "n^3"),
    ("squared", "^2"),
    ("cubed", "^3"),
    ("amortized", ""),
    ("on average", ""),
    ("average", ""),
    ("expected", ""),
    ("auxiliary", ""),
    ("extra", ""),
    ("times", "*"),
    ("time", ""),
    ("space", ""),
    ("theta", "o"),
    ("θ", "o"),
    ("big-o", "o"),
    ("big o", "o"),
    ("log_2", "log"),
    ("log₂", "log"),
    ("log2", "log"),
    ("sqrt", "√"),
    ("**", "^"),
    ("²", "^2"),
    ("³", "^3"),
    ("ⁿ", "^n"),
    ("·", "*"),
    ("⋅", "*"),
    ("×", "*"),
    ("|", ""),
];

/// Splits `text` into tokens, ignoring case. Every letter outside a keyword is a variable.
pub(super) fn tokens(text: &str) -> Result<Vec<Token>, NotationError> {
    const KEYWORDS: [(&str, Token); 6] = [
        ("log", Token::Log),
        ("lg", Token::Log),
        ("ln", Token::Log),
        ("min", Token::Min),
        ("max", Token::Max),
        ("√", Token::Root),
    ];
    if text.chars().count() > MAX_LENGTH {
        return Err(NotationError::TooLong);
    }

    let mut text = text.to_lowercase();
    for (spelling, replacement) in SPELLINGS {
        text = text.replace(spelling, replacement);
    }

    let mut unread = text.trim_end().trim_end_matches('.');
    let mut tokens = Vec::new();
    while let Some(first) = unread.chars().next() {
        if let Some((word, token)) = KEYWORDS.iter().find(|(word, _)| unread.starts_with(word)) {
            tokens.push(*token);
            unread = &unread[word.len()..];
            continue;
        }

        let mut token_length = first.len_utf8();
        let after = &unread[token_length..];
        match first {
            // The O of `O(…)` is not a variable.
            'o' if after.trim_start().starts_with('(') => {}
            'a'..='z' => {
                tokens.push(Token::Variable(first));
                // `n2` is `n²` without its formatting.
                if after.starts_with(|next: char| next.is_ascii_digit()) {
                    tokens.push(Token::Symbol('^'));
                }
            }
            '0'..='9' => {
                let end = unread.find(|next: char| !next.is_ascii_digit() && next != '.');
                token_length = end.unwrap_or(unread.len());
                let number = unread[..token_length]
                    .parse()
                    .map_err(|_| NotationError::Syntax)?;
                tokens.push(Token::Number(number));
            }
            '+' | '-' | '*' | '/' | '^' | '!' | '(' | ')' | ',' => {
                tokens.push(Token::Symbol(first));
            }
            _ if first.is_whitespace() => {}
            _ => return Err(NotationError::Syntax),
        }
        unread = &unread[token_length..];
    }
    Ok(tokens)
}

/// Parses a whole expression.
pub(super) fn parse(tokens: &[Token]) -> Result<Growth, NotationError> {
    let mut parser = Parser { rest: tokens };
    match parser.sum() {
        Some(value) if parser.rest.is_empty() => Ok(value.growth),
        _ => Err(NotationError::Syntax),
    }
}

/// A subexpression. Its constant factor only matters in a power, as in `n^2` or `2^(2n)`.
struct Value {
    factor: f64,
    growth: Growth,
}

impl From<Growth> for Value {
    fn from(growth: Growth) -> Self {
        Self {
            factor: 1.0,
            growth,
        }
    }
}

/// A recursive descent parser. Its methods return `None` on a syntax error.
struct Parser<'a> {
    rest: &'a [Token],
}

impl Parser<'_> {
    fn eat(&mut self, symbol: char) -> bool {
        let found = self.rest.first() == Some(&Token::Symbol(symbol));
        if found {
            self.rest = &self.rest[1..];
        }
        found
    }

    fn sum(&mut self) -> Option<Value> {
        let mut value = self.product()?;
        loop {
            if self.eat('+') {
                value.growth = value.growth.plus(self.product()?.growth);
            } else if self.eat('-') {
                // `n - k` is at most `n`.
                self.product()?;
            } else {
                return Some(value);
            }
        }
    }

    fn product(&mut self) -> Option<Value> {
        let mut value = self.power()?;
        loop {
            if self.eat('/') {
                let divisor = self.power()?;
                value.factor /= divisor.factor;
                value.growth = value.growth.over(&divisor.growth)?;
            } else if self.eat('*') || self.starts_operand() {
                let other = self.power()?;
                value.factor *= other.factor;
                value.growth = value.growth.times(&other.growth)?;
            } else {
                return Some(value);
            }
        }
    }

    fn starts_operand(&self) -> bool {
        match self.rest.first() {
            Some(Token::Symbol(symbol)) => *symbol == '(',
            next => next.is_some(),
        }
    }

    fn power(&mut self) -> Option<Value> {
        let mut base = self.operand()?;
        if self.eat('!') {
            base = base.growth.factorial().into();
        }
        Some(if self.eat('^') {
            raise(base, self.power()?)
        } else {
            base
        })
    }

    /// Parses a number, a variable, a function call or an expression in parentheses.
    fn operand(&mut self) -> Option<Value> {
        let (&token, rest) = self.rest.split_first()?;
        self.rest = rest;
        Some(match token {
            Token::Number(factor) => Value {
                factor,
                growth: Growth::constant(),
            },
            Token::Variable(name) => Growth::variable(name).into(),
            Token::Log => {
                // The exponent in `log² n` comes before the argument.
                let has_exponent = self.eat('^');
                if has_exponent {
                    let exponent = self.operand()?;
                    raise(self.argument()?.log().into(), exponent)
                } else {
                    self.argument()?.log().into()
                }
            }
            Token::Root => self.argument()?.pow(0.5).into(),
            Token::Min => self.arguments(Growth::smaller)?.into(),
            Token::Max => self.arguments(Growth::plus)?.into(),
            Token::Symbol('(') => {
                let value = self.sum()?;
                if !self.eat(')') {
                    return None;
                }
                value
            }
            Token::Symbol(_) => return None,
        })
    }

    /// Parses a function's argument. `log n^2` is `log(n²)`, but `log(n)^2` is `(log n)²`.
    fn argument(&mut self) -> Option<Growth> {
        let value = match self.rest.first() {
            Some(Token::Symbol('(')) => self.operand(),
            _ => self.power(),
        };
        value.map(|value| value.growth)
    }

    fn arguments(&mut self, combine: fn(Growth, Growth) -> Growth) -> Option<Growth> {
        if !self.eat('(') {
            return None;
        }

        let mut growth = self.sum()?.growth;
        while self.eat(',') {
            growth = combine(growth, self.sum()?.growth);
        }
        self.eat(')').then_some(growth)
    }
}

fn raise(base: Value, exponent: Value) -> Value {
    let factor = base.factor.powf(exponent.factor);
    match (base.growth.is_constant(), exponent.growth.is_constant()) {
        (_, true) => Value {
            factor,
            growth: base.growth.pow(exponent.factor),
        },
        (true, false) => Growth::exponential(factor, exponent.growth).into(),
        (false, false) => {
            let base = base.growth.pow(exponent.factor);
            base.raised_to(exponent.growth).into()
        }
    }
}
