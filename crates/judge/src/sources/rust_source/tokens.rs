//! Reduces Rust source to its tokens, so that comments and formatting don't affect a fingerprint.

use std::fmt::Write as _;

use proc_macro2::{Delimiter, Group, Spacing, TokenStream, TokenTree};

/// Keywords after which `(x,)` is a tuple. After any other identifier it is an argument list.
const BEFORE_TUPLE: [&str; 13] = [
    "as", "break", "const", "dyn", "for", "if", "impl", "in", "let", "match", "mut", "return",
    "while",
];

/// Pairs of punctuation characters whose meaning changes if a space separates them.
const OPERATORS: [&str; 21] = [
    "&&", "||", "==", "!=", "<=", ">=", "->", "=>", "::", "..", ".=", "<<", ">>", "+=", "-=", "*=",
    "/=", "%=", "^=", "&=", "|=",
];

/// Returns the tokens of `source` without comments, doc comments and trailing commas, or `None` if
/// it cannot be tokenized.
pub(crate) fn normalize(source: &str) -> Option<String> {
    source.parse().ok().map(canonical)
}

/// Like [`normalize`], for source that has been tokenized.
pub(super) fn canonical(tokens: TokenStream) -> String {
    let mut code = String::new();
    write(&mut code, &trees(tokens));
    code
}

/// Collects a stream, dropping the `#[doc = "…"]` attributes that doc comments turn into.
fn trees(stream: TokenStream) -> Vec<TokenTree> {
    let mut trees: Vec<TokenTree> = Vec::new();
    for tree in stream {
        let prefix = match trees.as_slice() {
            [.., pound, bang] if is_punct(pound, '#') && is_punct(bang, '!') => 2,
            [.., pound] if is_punct(pound, '#') => 1,
            _ => 0,
        };
        match &tree {
            TokenTree::Group(group) if prefix > 0 && is_doc(group) => {
                trees.truncate(trees.len() - prefix);
            }
            _ => trees.push(tree),
        }
    }
    trees
}

fn write(code: &mut String, all: &[TokenTree]) {
    for (index, tree) in all.iter().enumerate() {
        match tree {
            TokenTree::Group(group) => write_group(code, group, all[..index].last()),
            TokenTree::Punct(punct) => {
                code.push(punct.as_char());
                if punct.spacing() == Spacing::Joint
                    && let Some(TokenTree::Punct(next)) = all.get(index + 1)
                    && OPERATORS.contains(&format!("{punct}{next}").as_str())
                {
                    continue;
                }
            }
            _ => drop(write!(code, "{tree}")),
        }
        code.push(' ');
    }
}

fn write_group(code: &mut String, group: &Group, before: Option<&TokenTree>) {
    let mut inner = trees(group.stream());
    let is_call = match before {
        Some(TokenTree::Ident(name)) => !BEFORE_TUPLE.iter().any(|keyword| name == keyword),
        Some(other) => is_punct(other, '!'),
        None => false,
    };
    let commas = inner.iter().filter(|tree| is_punct(tree, ',')).count();
    let may_be_one_tuple = group.delimiter() == Delimiter::Parenthesis && commas == 1 && !is_call;
    // rustfmt adds a trailing comma when it breaks a list into lines.
    inner.pop_if(|last| is_punct(last, ',') && !may_be_one_tuple);
    let (open, close) = match group.delimiter() {
        Delimiter::Brace => ('{', '}'),
        Delimiter::Bracket => ('[', ']'),
        Delimiter::Parenthesis | Delimiter::None => ('(', ')'),
    };
    code.push(open);
    write(code, &inner);
    code.push(close);
}

pub fn is_punct(tree: &TokenTree, wanted: char) -> bool {
    matches!(tree, TokenTree::Punct(punct) if punct.as_char() == wanted)
}

fn is_doc(attribute: &Group) -> bool {
    let first = attribute.stream().into_iter().next();
    matches!(first, Some(TokenTree::Ident(name)) if name == "doc")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ignores_comments_and_formatting() {
        let compact = "fn f(a: u8) -> [i8; 2] { let x=-1; g!(x); [x, h(a)] }";
        let spread = "//! Docs.\n/// More.\nfn f(\n    a: u8, // why\n) -> [i8; 2] {\n    /* note */ let x = -1;\n    g!(\n x,\n );\n    [\n x,\n h(a,),\n ]\n}\n";
        assert_eq!(normalize(compact).unwrap(), normalize(spread).unwrap());
    }

    #[test]
    fn distinguishes_code_that_only_looks_alike() {
        for (one, other) in [
            ("f(\"a // b\")", "f(\"a // c\")"),
            ("f(\"a b\")", "f(\"a  b\")"),
            ("let x = (1,);", "let x = (1);"),
            ("return (1,);", "return (1);"),
            ("a && b", "a & &b"),
            ("a b", "ab"),
            ("#[test] fn f() {}", "fn f() {}"),
            ("docs[doc]", "docs[other]"),
        ] {
            assert_ne!(normalize(one).unwrap(), normalize(other).unwrap(), "{one}");
        }
    }
}
