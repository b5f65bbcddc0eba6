//! Rewrites `tests.rs` so that each test writes a [receipt](crate::context::untrusted::receipts) when it passes.
//!
//! A test's function is nested, unchanged, in a wrapper with the same name and attributes. No line
//! breaks are added, so messages keep their line numbers.

use proc_macro2::{Delimiter, Group, TokenStream, TokenTree};

/// The result of rewriting `tests.rs`.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Instrumented {
    pub(crate) source: String,
    /// The wrapped tests, named as in a verdict. Some may be disabled by `#[cfg]`.
    pub(crate) tests: Vec<String>,
    /// Whether a macro generates more wrapped tests, whose names only the compiler knows.
    pub(crate) has_generated: bool,
}

/// Wraps the tests in `source`. `signer` is the path of the module that writes the receipts.
/// Source that can't be tokenized is returned unchanged, so that the compiler reports the error.
pub(crate) fn instrument(source: &str, signer: &str) -> Instrumented {
    let mut rewriter = Rewriter {
        source,
        signer,
        copied: 0,
        result: Instrumented::default(),
    };
    rewriter.visit(source.parse().unwrap_or_default(), Scope::Module(""));
    // proc-macro2 would otherwise keep a copy of the source for every submission.
    proc_macro2::extra::invalidate_current_thread_spans();
    rewriter.insert(source.len(), "");
    rewriter.result
}

/// Where a test is defined.
#[derive(Clone, Copy)]
enum Scope<'a> {
    /// In the module with this path prefix.
    Module(&'a str),
    /// In a `macro_rules!` definition.
    Macro,
}

struct Rewriter<'a> {
    source: &'a str,
    signer: &'a str,
    /// How many bytes of `source` are already in `result`.
    copied: usize,
    result: Instrumented,
}

impl Rewriter<'_> {
    /// Wraps the tests in `stream`. The arguments of macro calls are left alone, because a macro
    /// can give them any meaning.
    fn visit(&mut self, stream: TokenStream, scope: Scope<'_>) {
        let tokens = Vec::from_iter(stream);
        let mut rest = tokens.as_slice();
        while !rest.is_empty() {
            if let Some((test, after)) = Test::parse(rest, self.source) {
                self.wrap(&test, scope);
                rest = after;
                continue;
            }
            match (scope, rest) {
                (Scope::Macro, [TokenTree::Group(group), ..]) => self.visit(group.stream(), scope),
                (Scope::Module(path), [keyword, name, TokenTree::Group(body), ..])
                    if is(keyword, "mod") =>
                {
                    self.visit(body.stream(), Scope::Module(&format!("{path}{name}::")));
                }
                (Scope::Module(_), [keyword, _, _, TokenTree::Group(rules), ..])
                    if is(keyword, "macro_rules") =>
                {
                    self.visit(rules.stream(), Scope::Macro);
                }
                _ => {}
            }
            rest = &rest[1..];
        }
    }

    /// Nests a test in a function of the same name, which signs a receipt if the test succeeds.
    fn wrap(&mut self, test: &Test, scope: Scope<'_>) {
        let name = &test.name;
        let signer = self.signer;
        let test_id = format!("{signer}::module_path!(), {signer}::stringify!({name})");
        let (keyword, call) = if test.is_async {
            ("async fn", format!("{name}().await"))
        } else {
            ("fn", format!("{name}()"))
        };

        let wrapper = match test.success {
            Success::Returns => format!("{{ {call}; {signer}::sign({test_id});"),
            Success::ReturnsOk => {
                format!("-> {signer}::ExitCode {{ return {signer}::sign_if_ok({call}, {test_id});")
            }
            Success::Panics => format!("{{ let _guard = {signer}::SignOnPanic({test_id}); {call};"),
        };

        self.insert(test.start, &format!(" {keyword} {name}() {wrapper}"));
        self.insert(test.end, " }");
        match scope {
            Scope::Module(path) => self.result.tests.push(format!("{path}{name}")),
            Scope::Macro => self.result.has_generated = true,
        }
    }

    fn insert(&mut self, offset: usize, text: &str) {
        self.result
            .source
            .push_str(&self.source[self.copied..offset]);
        self.result.source.push_str(text);
        self.copied = offset;
    }
}

/// How a test function shows that it has passed.
#[derive(Clone, Copy)]
enum Success {
    Returns,
    ReturnsOk,
    Panics,
}

/// A test function without parameters.
struct Test {
    /// An identifier, or a macro's metavariable.
    name: String,
    is_async: bool,
    success: Success,
    /// The byte offset after the last attribute.
    start: usize,
    /// The byte offset after the body.
    end: usize,
}

impl Test {
    /// Parses the test at the start of `tokens`, and returns it with the remaining tokens.
    fn parse<'a>(mut tokens: &'a [TokenTree], source: &str) -> Option<(Self, &'a [TokenTree])> {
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

        let test = Self {
            name,
            is_async: qualifiers.iter().any(|token| is(token, "async")),
            success: if should_panic {
                Success::Panics
            } else {
                success
            },
            start,
            end: tokens[body_index].span().byte_range().end,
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
