//! Reduces Python code to what Ruff, Black and isort leave alone.

use backlings_base::syntax::Syntax;
use backlings_base::syntax::Token::{self, Quoted, Symbol, Word};

use super::tokens::{Line, logical_lines, normalize_indents, tokenize};

/// The keywords after which a formatter may put parentheses around an expression.
const KEYWORDS: &str = "assert del elif else for if import in return while with yield";

pub(super) fn normalize(text: &str) -> Vec<Line> {
    let mut lines = logical_lines(tokenize(text, Syntax::SCRIPT));
    normalize_indents(&mut lines);
    for line in &mut lines {
        line.code = without_optional_punctuation(&with_plain_strings(&line.code));
    }

    let is_import = |line: &Line| line.indent == 0 && is_among(line.code.first(), "from import");
    for imports in lines.split_mut(|line| !is_import(line)) {
        imports.sort();
    }
    lines
}

fn is_among(token: Option<&Token>, words: &str) -> bool {
    matches!(token, Some(Word(word)) if words.split(' ').any(|it| it == word))
}

/// Ignores the choice of quotes, the indentation of a docstring, and where a string is split.
fn with_plain_strings(code: &[Token]) -> Vec<Token> {
    let mut tokens = Vec::new();
    for token in code {
        let Quoted(_, contents) = token else {
            tokens.push(token.clone());
            continue;
        };

        let mut contents = contents.replace("\\'", "'").replace("\\\"", "\"");
        let is_docstring = code.len() == 1;
        if is_docstring {
            contents = contents.split_whitespace().collect::<Vec<_>>().join(" ");
        }

        // Every string is normalized to the contents that it would have as an f-string.
        let is_f_string = is_among(tokens.last(), "f");
        if is_f_string {
            tokens.pop();
            // A replacement field uses whichever quotes the f-string doesn't.
            contents = contents.replace('\'', "\"");
        } else {
            contents = contents.replace('{', "{{").replace('}', "}}");
        }

        // Python concatenates adjacent strings.
        match tokens.last_mut() {
            Some(Quoted(_, previous_string)) => *previous_string += &contents,
            _ => tokens.push(Quoted("\"", contents)),
        }
    }
    tokens
}

/// A matching pair of brackets in a line of code.
struct Brackets {
    open: usize,
    close: usize,
    /// The number of commas directly inside them.
    commas: usize,
    is_nested: bool,
}

impl Brackets {
    /// Returns whether these are parentheses that don't belong to a call.
    fn is_group(&self, code: &[Token]) -> bool {
        code[self.close] == Symbol(')') && !is_callable(code[..self.open].last())
    }

    fn has_optional_comma(&self, code: &[Token]) -> bool {
        // The comma in `(a,)` makes it a tuple.
        let is_import = is_among(code[..self.open].last(), "import");
        let needs_comma = self.is_group(code) && self.commas == 1 && !is_import;

        code[self.close - 1] == Symbol(',') && !needs_comma
    }

    fn are_optional(&self, code: &[Token]) -> bool {
        let before = &code[..self.open];
        let after = code.get(self.close + 1);

        let is_empty = self.close == self.open + 1;
        let is_next_to_comma = [before.last(), after].contains(&Some(&Symbol(',')));
        let is_inner_tuple = self.commas > 0 && (self.is_nested || is_next_to_comma);

        self.is_group(code) && !is_empty && !is_inner_tuple && is_whole_expression(before, after)
    }
}

fn matching_brackets(code: &[Token]) -> Vec<Brackets> {
    let mut pairs = Vec::new();
    let mut stack: Vec<Brackets> = Vec::new();

    for (index, token) in code.iter().enumerate() {
        match token {
            Symbol('(' | '[' | '{') => {
                let is_nested = !stack.is_empty();
                stack.push(Brackets {
                    open: index,
                    close: index,
                    commas: 0,
                    is_nested,
                });
            }
            Symbol(',') => {
                if let Some(innermost) = stack.last_mut() {
                    innermost.commas += 1;
                }
            }
            Symbol(')' | ']' | '}') => {
                if let Some(mut innermost) = stack.pop() {
                    innermost.close = index;
                    pairs.push(innermost);
                }
            }
            _ => {}
        }
    }
    pairs
}

/// Removes trailing commas, and the parentheses around a whole expression.
fn without_optional_punctuation(code: &[Token]) -> Vec<Token> {
    let mut is_kept = vec![true; code.len()];
    for brackets in matching_brackets(code) {
        if brackets.has_optional_comma(code) {
            is_kept[brackets.close - 1] = false;
        }
        if brackets.are_optional(code) {
            is_kept[brackets.open] = false;
            is_kept[brackets.close] = false;
        }
    }

    code.iter()
        .zip(is_kept)
        .filter(|(_, is_kept)| *is_kept)
        .map(|(token, _)| token.clone())
        .collect()
}

fn is_callable(token: Option<&Token>) -> bool {
    matches!(token, Some(Word(_) | Symbol(')' | ']'))) && !is_among(token, KEYWORDS)
}

/// Returns whether there is no operator on either side of an expression.
fn is_whole_expression(before: &[Token], after: Option<&Token>) -> bool {
    let starts = match before {
        [.., Symbol('=' | '!' | '<' | '>'), Symbol('=')] => false,
        [] | [.., Symbol('=' | ':' | ',' | '(' | '[')] | [.., Symbol('-'), Symbol('>')] => true,
        [.., Word(word)] if word == "in" => before.contains(&Word("for".into())),
        [.., last] => is_among(Some(last), KEYWORDS),
    };
    let ends = matches!(after, None | Some(Symbol(':' | ',' | ')' | ']' | '}')));

    let is_loop_target = is_among(before.last(), "for") && is_among(after, "in");
    let is_assignment_target =
        matches!(before, [] | [.., Symbol(':')]) && after == Some(&Symbol('='));

    (starts && ends) || is_loop_target || is_assignment_target
}
