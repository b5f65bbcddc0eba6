//! Splits Rust source into items, without parsing their contents.

use std::collections::HashSet;
use std::ops::Range;

pub(super) use backlings_judge::rust_source::is_punct;
use proc_macro2::{Delimiter, Group, TokenStream, TokenTree};

/// Source that can't be tokenized has no items, so it is left as it is.
pub(super) fn parse(source: &str) -> TokenStream {
    source.parse().unwrap_or_default()
}

/// A function, type, import or `impl` block, including its attributes and documentation.
pub(super) struct Item {
    pub(super) range: Range<usize>,
    keyword: String,
    /// The item's name. For an `impl` block, it is empty.
    pub(super) name: String,
    pub(super) is_private: bool,
    /// The identifiers before the body.
    header: Vec<String>,
    pub(super) body: Option<Group>,
    /// The identifiers anywhere in the item.
    pub(super) uses: HashSet<String>,
    /// The items in an `impl` block.
    pub(super) members: Vec<Item>,
}

impl Item {
    /// Describes the item that consists of `tokens`. Returns `None` if they have no identifier.
    fn new(tokens: &[TokenTree]) -> Option<Self> {
        const KEYWORDS_WITH_NAME: [&str; 5] = ["fn", "struct", "enum", "type", "trait"];

        let header: Vec<String> = tokens
            .iter()
            .filter(|token| matches!(token, TokenTree::Ident(_)))
            .map(ToString::to_string)
            .collect();
        let is_keyword = |word: &String| {
            KEYWORDS_WITH_NAME.contains(&word.as_str()) || word == "impl" || word == "use"
        };
        let keyword_index = header.iter().position(is_keyword).unwrap_or(0);
        let keyword = header.get(keyword_index)?.clone();
        let name = if KEYWORDS_WITH_NAME.contains(&keyword.as_str()) {
            header.get(keyword_index + 1)
        } else {
            None
        };

        let body = tokens.last().and_then(braces).cloned();
        let mut members = match &body {
            Some(body) if keyword == "impl" => items(body.stream()),
            _ => Vec::new(),
        };
        if header.iter().any(|word| word == "for") {
            // A trait's methods are public without saying so.
            for member in &mut members {
                member.is_private = false;
            }
        }

        let start = tokens.first()?.span().byte_range().start;
        let end = tokens.last()?.span().byte_range().end;
        Some(Self {
            range: start..end,
            name: name.cloned().unwrap_or_default(),
            is_private: header[0] != "pub",
            uses: identifiers(tokens.iter().cloned().collect()),
            keyword,
            header,
            body,
            members,
        })
    }

    pub(super) fn functions(&self) -> impl Iterator<Item = &Self> {
        std::iter::once(self)
            .chain(&self.members)
            .filter(|item| item.keyword == "fn")
    }

    /// Returns whether this is an `impl` block that mentions the struct `other`.
    pub(super) fn implements(&self, other: &Self) -> bool {
        self.keyword == "impl" && other.keyword == "struct" && self.header.contains(&other.name)
    }

    /// Returns the names of a struct's fields, unless one of them is public.
    pub(super) fn private_fields(&self) -> Vec<String> {
        if self.keyword != "struct" {
            return Vec::new();
        }

        let tokens: Vec<TokenTree> = self.body.iter().flat_map(Group::stream).collect();
        if tokens.iter().any(|token| token.to_string() == "pub") {
            return Vec::new();
        }

        let fields = tokens.windows(3).filter_map(|window| match window {
            [TokenTree::Ident(name), colon, next]
                if is_punct(colon, ':') && !is_punct(next, ':') =>
            {
                Some(name.to_string())
            }
            _ => None,
        });
        fields.collect()
    }

    /// Returns the names that the item provides, if it can be removed once they are unused.
    pub(super) fn removable_names(&self) -> Vec<&String> {
        if !self.is_private || self.uses.contains("cfg") {
            return Vec::new();
        }

        let is_collection = self.uses.contains("collections") || self.uses.contains("Reverse");
        let is_type = |name: &&String| name.starts_with(char::is_uppercase);
        match self.keyword.as_str() {
            "use" if is_collection => self.uses.iter().filter(is_type).collect(),
            "fn" | "struct" | "enum" | "type" if self.name != "main" => vec![&self.name],
            _ => Vec::new(),
        }
    }
}

fn braces(token: &TokenTree) -> Option<&Group> {
    match token {
        TokenTree::Group(group) if group.delimiter() == Delimiter::Brace => Some(group),
        _ => None,
    }
}

/// Splits a file or the body of an `impl` block into items.
pub(super) fn items(stream: TokenStream) -> Vec<Item> {
    let tokens: Vec<TokenTree> = stream.into_iter().collect();
    let mut tokens = tokens.as_slice();
    // The problem statement consists of inner attributes.
    while let [hash, bang, _, rest @ ..] = tokens
        && is_punct(hash, '#')
        && is_punct(bang, '!')
    {
        tokens = rest;
    }
    let same_item = |last: &TokenTree, next: &TokenTree| {
        !is_punct(last, ';') && (braces(last).is_none() || is_punct(next, ';'))
    };
    tokens.chunk_by(same_item).filter_map(Item::new).collect()
}

pub(super) fn identifiers(stream: TokenStream) -> HashSet<String> {
    let each = stream.into_iter().flat_map(|token| match token {
        TokenTree::Ident(name) => HashSet::from([name.to_string()]),
        TokenTree::Group(group) => identifiers(group.stream()),
        _ => HashSet::new(),
    });
    each.collect()
}
