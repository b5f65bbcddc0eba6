//! Finds the test functions in a `tests.rs`, so that the judge can add code to them.

use std::ops::Range;

use proc_macro2::{Delimiter, Group, TokenStream, TokenTree};

/// Returns the tests in source order. Source that can't be tokenized has none, and the compiler reports
/// the error.
pub(crate) fn find(source: &str) -> Vec<Test> {
    let mut tests = Vec::new();
    let stream = source.parse().unwrap_or_default();
    visit(stream, source, Scope::Module(""), &mut tests);

    // proc-macro2 would otherwise keep a copy of every source.
    proc_macro2::extra::invalidate_current_thread_spans();
    tests
}

/// Where a test is defined.
#[derive(Clone, Copy)]
enum Scope<'a> {
    /// In the module with this path prefix.
    Module(&'a str),
    /// In a `macro_rules!` definition.
    Macro,
}

/// Adds the tests in `stream`. The arguments of macro calls are left alone, because a macro can give
/// them any meaning.
fn visit(stream: TokenStream, source: &str, scope: Scope<'_>, tests: &mut Vec<Test>) {
    let tokens = Vec::from_iter(stream);
    let mut rest = tokens.as_slice();
    while !rest.is_empty() {
        if let Some((test, after)) = Test::parse(rest, source, scope) {
            tests.push(test);
            rest = after;
            continue;
        }

        match (scope, rest) {
            (Scope::Macro, [TokenTree::Group(group), ..]) => {
                visit(group.stream(), source, scope, tests);
            }
            (Scope::Module(path), [keyword, name, TokenTree::Group(body), ..])
                if is(keyword, "mod") =>
            {
                let path = format!("{path}{name}::");
                visit(body.stream(), source, Scope::Module(&path), tests);
            }
            (Scope::Module(_), [keyword, _, _, TokenTree::Group(rules), ..])
                if is(keyword, "macro_rules") =>
            {
                visit(rules.stream(), source, Scope::Macro, tests);
            }
            _ => {}
        }
        rest = &rest[1..];
    }
}

/// How a test function shows that it has passed.
#[derive(Clone, Copy)]
pub(crate) enum Success {
    Returns,
    ReturnsOk,
    Panics,
}

/// A test function without parameters.
pub(crate) struct Test {
    /// An identifier, or a macro's metavariable.
    pub(crate) name: String,
    /// The name in a verdict. If a macro generates the test, only the compiler knows it.
    pub(crate) path: Option<String>,
    pub(crate) is_async: bool,
    pub(crate) success: Success,
    /// The byte offset after the last attribute.
    pub(crate) start: usize,
    /// The byte offsets of the body.
    pub(crate) body: Range<usize>,
}

impl Test {
    /// Parses the test at the start of `tokens`, and returns it with the remaining tokens.
    fn parse<'a>(
        mut tokens: &'a [TokenTree],
        source: &str,
        scope: Scope<'_>,
    ) -> Option<(Self, &'a [TokenTree])> {
        let mut is_test = false;
        let mut should_panic = false;
        let mut start = 0;

        while let [hash, TokenTree::Group(attribute), rest @ ..] = tokens
            && is(hash, "#")
        {
            let span = attribute.span().byte_range();
            // Doc comments are also tokenized as attributes.
            if source.get(span.clone())?.starts_with('[') {
                start = span.end;
                is_test |= attribute_name(attribute) == "test";
                should_panic |= attribute_name(attribute) == "should_panic";
            }
            tokens = rest;
        }
        if !is_test {
            return None;
        }

        let is_qualifier = |token: &&TokenTree| {
            is(token, "pub") || is(token, "async") || is_group(token, Delimiter::Parenthesis)
        };
        let qualifier_count = tokens.iter().take_while(is_qualifier).count();
        let (qualifiers, tokens) = tokens.split_at(qualifier_count);

        // In a macro, the name and the body may be metavariables, such as `$name`.
        let (name, tokens) = match tokens {
            [keyword, ..] if !is(keyword, "fn") => return None,
            [_, dollar, name, rest @ ..] if is(dollar, "$") => (format!("${name}"), rest),
            [_, name, rest @ ..] => (name.to_string(), rest),
            _ => return None,
        };
        let [TokenTree::Group(parameters), tokens @ ..] = tokens else {
            return None;
        };
        if !parameters.stream().is_empty() {
            return None;
        }

        let is_body = |token: &TokenTree| is_group(token, Delimiter::Brace);
        let (body_index, success) = match tokens {
            [first, ..] if is_body(first) => (0, Success::Returns),
            [dollar, _, ..] if is(dollar, "$") => (1, Success::Returns),
            [arrow, ..] if is(arrow, "-") => (tokens.iter().position(is_body)?, Success::ReturnsOk),
            _ => return None,
        };

        let path = match scope {
            Scope::Module(module) => Some(format!("{module}{name}")),
            Scope::Macro => None,
        };
        let body_start = match success {
            Success::ReturnsOk => &tokens[body_index],
            _ => &tokens[0],
        };
        let body = body_start.span().byte_range().start..tokens[body_index].span().byte_range().end;

        let test = Self {
            name,
            path,
            is_async: qualifiers.iter().any(|token| is(token, "async")),
            success: if should_panic {
                Success::Panics
            } else {
                success
            },
            start,
            body,
        };
        Some((test, &tokens[body_index + 1..]))
    }
}

/// Returns the last segment of an attribute's path, such as `test` for `[tokio::test(…)]`.
fn attribute_name(attribute: &Group) -> String {
    let tokens = attribute.stream().into_iter();
    let path = tokens.take_while(|token| matches!(token, TokenTree::Ident(_)) || is(token, ":"));
    path.last().map(|name| name.to_string()).unwrap_or_default()
}

/// Returns whether `token` is the identifier or punctuation character `text`.
fn is(token: &TokenTree, text: &str) -> bool {
    match token {
        TokenTree::Ident(ident) => ident == text,
        TokenTree::Punct(punct) => text.chars().eq([punct.as_char()]),
        TokenTree::Group(_) | TokenTree::Literal(_) => false,
    }
}

fn is_group(token: &TokenTree, delimiter: Delimiter) -> bool {
    matches!(token, TokenTree::Group(group) if group.delimiter() == delimiter)
}
