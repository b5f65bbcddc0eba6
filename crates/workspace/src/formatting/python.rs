//! Reduces Python code to what Ruff, Black and isort leave alone.

use super::tokens::Token::{self, Quoted, Symbol, Word};
use super::tokens::{Line, Syntax, logical_lines, normalize_indents, tokenize};

/// The keywords after which a formatter may put parentheses around an expression.
const KEYWORDS: &str = "assert del elif else for if import in return while with yield";

pub(super) fn normalize(text: &str) -> Vec<Line> {
    let mut lines = logical_lines(tokenize(text, Syntax::with_comments("#")));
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
    let mut plain = Vec::new();
    for token in code {
        let Quoted(_, contents) = token else {
            plain.push(token.clone());
            continue;
        };
        let mut contents = contents.replace("\\'", "'").replace("\\\"", "\"");
        if code.len() == 1 {
            contents = Vec::from_iter(contents.split_whitespace()).join(" ");
        }
        if plain.pop_if(|last| is_among(Some(last), "f")).is_some() {
            // A replacement field uses whichever quotes the f-string doesn't.
            contents = contents.replace('\'', "\"");
        } else {
            contents = contents.replace('{', "{{").replace('}', "}}");
        }
        match plain.last_mut() {
            Some(Quoted(_, start)) => *start += &contents,
            _ => plain.push(Quoted("\"", contents)),
        }
    }
    plain
}

/// Removes trailing commas, and the parentheses around a whole expression.
fn without_optional_punctuation(code: &[Token]) -> Vec<Token> {
    let mut is_kept = vec![true; code.len()];
    // Each open bracket's index, and the number of commas directly inside it.
    let mut open: Vec<(usize, usize)> = Vec::new();
    for (at, token) in code.iter().enumerate() {
        match (token, open.last_mut()) {
            (Symbol('(' | '[' | '{'), _) => open.push((at, 0)),
            (Symbol(','), Some((_, commas))) => *commas += 1,
            (Symbol(close @ (')' | ']' | '}')), Some(&mut (start, commas))) => {
                open.pop();
                let (before, after) = (&code[..start], code.get(at + 1));
                let is_group = *close == ')' && !is_callable(before.last());
                // The comma in `(a,)` makes it a tuple.
                let needs_comma = is_group && commas == 1 && !is_among(before.last(), "import");
                is_kept[at - 1] &= code[at - 1] != Symbol(',') || needs_comma;
                let is_item =
                    !open.is_empty() || [before.last(), after].contains(&Some(&Symbol(',')));
                let is_tuple = at == start + 1 || commas > 0 && is_item;
                if is_group && !is_tuple && is_whole_expression(before, after) {
                    (is_kept[start], is_kept[at]) = (false, false);
                }
            }
            _ => {}
        }
    }
    let kept = code.iter().zip(is_kept).filter(|(_, is_kept)| *is_kept);
    kept.map(|(token, _)| token.clone()).collect()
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
    starts && matches!(after, None | Some(Symbol(':' | ',' | ')' | ']' | '}')))
        || is_among(before.last(), "for") && is_among(after, "in")
        || matches!(before, [] | [.., Symbol(':')]) && after == Some(&Symbol('='))
}
