//! Compares Rust source files, ignoring the changes that rustfmt makes under different settings.

use std::iter::Peekable;

use proc_macro2::{Delimiter, Group, Punct, Spacing, Span, TokenStream, TokenTree};

use super::tokens::{canonical, is_punct};

/// How many blocks a formatter may have added or removed.
const MAX_EXTRA_BRACES: usize = 200;

/// Returns whether two sources with LF line endings have the same code and comments.
pub fn is_equivalent(one: &str, other: &str) -> bool {
    // Almost every edit fails this cheap check, which also bounds the recursion below.
    let (letters, braces) = census(one);
    let (other_letters, other_braces) = census(other);
    if letters != other_letters || braces.abs_diff(other_braces) > MAX_EXTRA_BRACES {
        return false;
    }
    let one = essence(one);
    let other = essence(other);
    // Otherwise proc-macro2 keeps a copy of every source until the thread ends.
    proc_macro2::extra::invalidate_current_thread_spans();
    one.is_some() && one == other
}

/// Counts each byte value that formatting preserves, and the opening braces.
fn census(source: &str) -> ([usize; 256], usize) {
    let mut counts = [0; 256];
    for byte in source.bytes() {
        counts[usize::from(byte)] += 1;
    }
    let braces = counts[usize::from(b'{')];
    for byte in b" \t\r\n,;{}" {
        counts[usize::from(*byte)] = 0;
    }
    (counts, braces)
}

/// Returns the normalized code and the comments, or `None` if the source can't be tokenized.
fn essence(source: &str) -> Option<(String, Vec<(usize, &str)>)> {
    let tokens: TokenStream = source.parse().ok()?;
    let mut comments = Comments {
        source,
        position: 0,
        words: 0,
        lines: Vec::new(),
    };
    comments.visit(tokens.clone());
    comments.collect_until(source.len());
    Some((canonical(undo_style(tokens)), comments.lines))
}

/// Collects comments, which are the text between the tokens.
struct Comments<'a> {
    source: &'a str,
    /// The byte offset of the end of the last token.
    position: usize,
    /// The number of identifiers and keywords so far.
    words: usize,
    /// Each line of a comment, with the number of words before it.
    lines: Vec<(usize, &'a str)>,
}

impl Comments<'_> {
    fn visit(&mut self, tokens: TokenStream) {
        for token in tokens {
            // A doc comment is tokenized as an attribute whose tokens all span the comment.
            let text = &self.source[token.span().byte_range()];
            if text.starts_with("//") || text.starts_with("/*") {
                continue;
            }
            if let TokenTree::Group(group) = &token {
                self.skip(group.span_open());
                self.visit(group.stream());
                self.skip(group.span_close());
            } else {
                self.skip(token.span());
                self.words += usize::from(matches!(token, TokenTree::Ident(_)));
            }
        }
    }

    fn skip(&mut self, token: Span) {
        let range = token.byte_range();
        self.collect_until(range.start);
        self.position = range.end;
    }

    fn collect_until(&mut self, end: usize) {
        let gap = self.source.get(self.position..end).unwrap_or_default();
        let lines = gap.lines().map(str::trim).filter(|line| !line.is_empty());
        self.lines.extend(lines.map(|line| (self.words, line)));
    }
}

/// Sorts imports, and removes the braces and punctuation that depend on where lines are broken.
fn undo_style(tokens: TokenStream) -> TokenStream {
    let mut output: Vec<TokenTree> = Vec::new();
    let mut tokens = tokens.into_iter().peekable();
    while let Some(token) = tokens.next() {
        let next = tokens.peek();
        let precedes_generics = next.is_some_and(|next| is_punct(next, '<'));
        let ends_generics = next.is_some_and(|next| is_punct(next, '>'));
        let precedes_comma = next.is_some_and(|next| is_punct(next, ','));

        match token {
            // `use<...>` is a bound on captured generics, not an import.
            TokenTree::Ident(word) if word == "use" && !precedes_generics => {
                let imports = take_imports(&mut tokens);
                output.extend([word.into(), sorted_list(imports)]);
            }
            TokenTree::Group(block) if block.delimiter() == Delimiter::Brace => {
                let is_arm = ends_with(&output, "=>");
                let is_closure_body = ends_with(&output, "|");
                let inner = without_optional_semicolon(undo_style(block.stream()));

                let is_expression = !inner.iter().any(|token| is_punct(token, ';'));
                if is_expression && (is_arm || is_closure_body) {
                    output.extend(inner);
                } else {
                    output.push(Group::new(Delimiter::Brace, inner.into_iter().collect()).into());
                }

                if is_arm && !precedes_comma {
                    output.push(comma());
                }
            }
            TokenTree::Group(group) => {
                let mut inner: Vec<TokenTree> = undo_style(group.stream()).into_iter().collect();
                let follows_arrow = ends_with(&output, "->") || ends_with(&output, "=>");
                // After generics, `(a,)` is a list of parameters or arguments rather than a tuple.
                if ends_with(&output, ">") && !follows_arrow {
                    inner.pop_if(|last| is_punct(last, ','));
                }
                output.push(Group::new(group.delimiter(), inner.into_iter().collect()).into());
            }
            // Older style editions write `pair.0.1`, which ends in a float, as `pair.0 .1`.
            TokenTree::Literal(fields) if ends_with(&output, ".") => {
                output.extend(split_tuple_indexes(fields));
            }
            token if is_punct(&token, ',') && ends_generics => {}
            token => output.push(token),
        }
    }
    output.into_iter().collect()
}

/// Consumes consecutive imports, starting after the first one's `use`.
fn take_imports(tokens: &mut Peekable<impl Iterator<Item = TokenTree>>) -> Vec<TokenStream> {
    let mut imports = Vec::new();
    loop {
        let path: Vec<TokenTree> = tokens
            .by_ref()
            .take_while(|token| !is_punct(token, ';'))
            .collect();
        imports.push(sort_import(&path));

        let next_keyword = tokens.next_if(|token| is_word(token, "use"));
        if next_keyword.is_none() {
            return imports;
        }
    }
}

/// Turns a literal such as `0.1` into the tokens of `0 .1`. Any other literal is unchanged.
fn split_tuple_indexes(literal: proc_macro2::Literal) -> TokenStream {
    let spaced = literal.to_string().replace('.', " .");
    let is_indexes = spaced
        .chars()
        .all(|c| c.is_ascii_digit() || " .".contains(c));

    match spaced.parse() {
        Ok(tokens) if is_indexes => tokens,
        _ => TokenTree::Literal(literal).into(),
    }
}

/// Removes the semicolon from a block that consists of a `return`, `break` or `continue`.
fn without_optional_semicolon(block: TokenStream) -> Vec<TokenTree> {
    let mut block: Vec<TokenTree> = block.into_iter().collect();
    let jumps = ["return", "break", "continue"];
    let is_jump = |first| jumps.iter().any(|jump| is_word(first, jump));
    if block.first().is_some_and(is_jump) {
        block.pop_if(|last| is_punct(last, ';'));
    }
    block
}

/// Sorts the lists in braces in the path of a `use` declaration.
fn sort_import(path: &[TokenTree]) -> TokenStream {
    let sort = |token: &TokenTree| match token {
        TokenTree::Group(list) => {
            let list: Vec<TokenTree> = list.stream().into_iter().collect();
            let items = list.split(|token| is_punct(token, ','));
            sorted_list(items.filter(|it| !it.is_empty()).map(sort_import).collect())
        }
        token => token.clone(),
    };
    path.iter().map(sort).collect()
}

fn sorted_list(mut items: Vec<TokenStream>) -> TokenTree {
    items.sort_by_cached_key(TokenStream::to_string);
    let items = items.into_iter();
    let tokens = items.flat_map(|item| item.into_iter().chain([comma()]));
    Group::new(Delimiter::Brace, tokens.collect()).into()
}

fn comma() -> TokenTree {
    Punct::new(',', Spacing::Alone).into()
}

fn ends_with(tokens: &[TokenTree], punctuation: &str) -> bool {
    let mut tokens = tokens.iter().rev();
    let mut marks = punctuation.chars().rev();
    marks.all(|wanted| tokens.next().is_some_and(|it| is_punct(it, wanted)))
}

fn is_word(token: &TokenTree, wanted: &str) -> bool {
    matches!(token, TokenTree::Ident(word) if word == wanted)
}
