//! Adapts a source file that assumes a crate of its own, or that embeds the learner's files.
//!
//! Paths that start with `crate::` get the exercise's module. For courses that don't use
//! `kit/testing/learner-files`, `include_str!` of an answer is deferred with the macros in `embedded.rs.in`.
//! This works on tokens, so strings and comments never change, and it adds no lines.

use std::ops::Range;

use proc_macro2::{TokenStream, TokenTree};

use crate::sources::rust_source::tokens::is_punct;

/// Makes `source` work inside `module`, and read the files of the `answer` at run time. Source that
/// can't be tokenized is returned unchanged, so that the compiler reports the error.
pub(super) fn adapt(source: &str, module: &str, answer: &[String]) -> String {
    let mut source = source.to_string();
    let mut adapter = Adapter {
        module,
        answer,
        edits: Vec::new(),
    };
    adapter.visit(source.parse().unwrap_or_default());
    adapter.edits.sort_by_key(|(range, _)| range.start);
    for (range, text) in adapter.edits.into_iter().rev() {
        source.replace_range(range, &text);
    }
    source
}

/// Returns whether `tokens` start with a call such as `crate::name!(...)`.
fn is_exported_macro_call(tokens: &[TokenTree]) -> bool {
    let [
        TokenTree::Ident(root),
        _colon,
        _second_colon,
        _name,
        bang,
        TokenTree::Group(_),
        ..,
    ] = tokens
    else {
        return false;
    };
    root == "crate" && is_punct(bang, '!')
}

struct Adapter<'a> {
    module: &'a str,
    answer: &'a [String],
    edits: Vec<(Range<usize>, String)>,
}

impl Adapter<'_> {
    /// Records the edits that make the tests work as a module, and read the answer at run time.
    fn visit(&mut self, stream: TokenStream) {
        let tokens: Vec<TokenTree> = stream.into_iter().collect();
        for (index, token) in tokens.iter().enumerate() {
            // These characters precede `'static`, `*const` and const generics, which aren't items.
            let follows = |character| index > 0 && is_punct(&tokens[index - 1], character);
            let is_item = !"'*<,".chars().any(follows);

            match &tokens[index..] {
                [TokenTree::Group(group), ..] => self.visit(group.stream()),
                // `#[macro_export]` puts a macro at the root of the whole crate.
                call if is_exported_macro_call(call) => {}
                [TokenTree::Ident(word), next, ..] if word == "crate" && is_punct(next, ':') => {
                    self.replace(token, format!("crate::{}", self.module));
                }
                // The new macros' names are as long as the old ones, which preserves the columns.
                call if self.is_include(call) => match token.to_string().as_str() {
                    "include_str" => self.replace(token, "read_answer"),
                    _ => self.replace(token, "read_as_bytes"),
                },
                [TokenTree::Ident(word), bang, TokenTree::Group(parts), ..]
                    if word == "concat"
                        && is_punct(bang, '!')
                        && self.has_include(&Vec::from_iter(parts.stream())) =>
                {
                    self.replace(token, "joined");
                }
                [TokenTree::Ident(word), _name, colon, rest @ ..]
                    if (word == "const" || word == "static") && is_item && is_punct(colon, ':') =>
                {
                    self.defer_constant(colon, rest);
                }
                _ => {}
            }
        }
    }

    /// Makes a constant lazy if its value includes an answer. `rest` starts with its type.
    fn defer_constant(&mut self, colon: &TokenTree, rest: &[TokenTree]) {
        if let Some(end) = rest.iter().position(|it| is_punct(it, ';'))
            && let Some(equals) = rest[..end].iter().position(|it| is_punct(it, '='))
            && self.has_include(&rest[equals..end])
        {
            let value_type = TokenStream::from_iter(rest[..equals].iter().cloned());
            self.replace(colon, ": &crate::Lazy<");
            self.replace(&rest[equals], format!("> = lazy_constant!({value_type},"));
            self.replace(&rest[end], ");");
        }
    }

    fn has_include(&self, tokens: &[TokenTree]) -> bool {
        (0..tokens.len()).any(|index| match &tokens[index] {
            TokenTree::Group(group) => self.has_include(&Vec::from_iter(group.stream())),
            _ => self.is_include(&tokens[index..]),
        })
    }

    /// Returns whether `tokens` start with a macro that embeds one of the answer's files.
    fn is_include(&self, tokens: &[TokenTree]) -> bool {
        let [TokenTree::Ident(name), _, TokenTree::Group(path), ..] = tokens else {
            return false;
        };
        let is_path = |file| path.stream().to_string() == format!("{file:?}");
        (name == "include_str" || name == "include_bytes") && self.answer.iter().any(is_path)
    }

    fn replace(&mut self, token: &TokenTree, text: impl Into<String>) {
        self.edits.push((token.span().byte_range(), text.into()));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_code_changes() {
        let unchanged = r##"// é: use crate::db;
pub(crate) const TEXT: &str = r#"
use crate::db;
include_str!("a.txt")"#;
const GIVEN: &str = concat!(include_str!("given.txt"), "!");
fn f<const N: usize>(_: &'static std::path::Path) "##;
        let source = format!("{unchanged}{{ crate::g(include_str!(\"a.txt\")) }} type T = u8;");
        assert_eq!(
            adapt(&source, "m", &["a.txt".into()]),
            format!("{unchanged}{{ crate::m::g(read_answer!(\"a.txt\")) }} type T = u8;")
        );
    }
}
