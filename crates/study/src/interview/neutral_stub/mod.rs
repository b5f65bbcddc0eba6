//! Derives the stub for a mock interview from an exercise's own stub, which outlines the approach.

pub mod go;
mod items;
pub mod python;

use std::collections::HashSet;
use std::ops::Range;

use proc_macro2::{TokenStream, TokenTree};

use items::{Item, identifiers, is_punct, items, parse};

/// A range of the source and its replacement.
type Edit = (Range<usize>, String);

/// The start of a paragraph of the problem statement that leads toward the approach.
const NUDGE: &str = "//! Before you start";

/// Returns `stub` without its steps, its partial implementations and the private helpers and
/// collection imports that only those used. Anything that `tests` may need is kept.
pub fn neutral_stub(stub: &str, tests: &str) -> String {
    let mut text = without_nudge(stub);
    let mut edits = implementations(&text, tests);
    edits.sort_by_key(|(range, _)| range.start);
    for (range, body) in edits.into_iter().rev() {
        text.replace_range(range, &body);
    }
    let mut messages = Vec::new();
    todo_arguments(parse(&text), &mut messages);
    for range in messages.into_iter().rev() {
        text.replace_range(range, "()");
    }
    let mut needed = needed_by(tests);
    let statement = text.lines().filter(|line| line.starts_with("//!"));
    needed.extend(statement.flat_map(|line| line.split('`').skip(1).step_by(2).map(String::from)));
    while let Some(unused) = find_unused(&items(parse(&text)), &needed) {
        for range in unused.into_iter().rev() {
            remove_lines(&mut text, range);
        }
    }
    text
}

fn without_nudge(stub: &str) -> String {
    let mut in_nudge = false;
    let lines = stub.split_inclusive('\n').filter(|line| {
        let skip = line.starts_with(NUDGE) || in_nudge && line.starts_with("//!");
        in_nudge = skip && line.trim_end() != "//!";
        !skip
    });
    lines.collect()
}

/// Returns the edits that empty the unfinished functions, their callers, and the unfinished types.
fn implementations(text: &str, tests: &str) -> Vec<Edit> {
    let all = items(parse(text));
    let helpers = all.iter().flat_map(Item::functions);
    let helpers = helpers.filter(|item| item.is_private && item.uses.contains("todo"));
    let mut markers: Vec<String> = helpers.map(|item| item.name.clone()).collect();
    markers.push("todo".into());
    let is_unfinished = |item: &&Item| {
        let mut blocks = all.iter().filter(|block| block.implements(item));
        let fields = item.private_fields();
        !item.is_private
            && !fields.is_empty()
            && !fields.iter().any(|field| reads_field(tests, field))
            && blocks.any(|block| block.uses.contains("todo"))
    };
    let types: Vec<&Item> = all.iter().filter(is_unfinished).collect();
    let mut edits: Vec<Edit> = types
        .iter()
        .filter_map(|item| blank_fields(item, text))
        .collect();
    for item in &all {
        let mut markers = markers.clone();
        let own = types.iter().filter(|own| item.implements(own));
        markers.extend(own.flat_map(|own| own.private_fields()));
        edits.extend(
            item.functions()
                .filter_map(|function| blank_body(function, text, &markers)),
        );
    }
    edits
}

fn reads_field(tests: &str, field: &str) -> bool {
    let continues = |c: char| c.is_alphanumeric() || "_(".contains(c);
    tests
        .split(&format!(".{field}"))
        .skip(1)
        .any(|rest| !rest.starts_with(continues))
}

/// Replaces a struct's fields with a placeholder that uses its generic parameters.
fn blank_fields(item: &Item, text: &str) -> Option<Edit> {
    let body = item.body.as_ref()?.span().byte_range();
    let (_, generics) =
        text[item.range.start..body.start].rsplit_once(&format!("struct {}", item.name))?;
    let parameters = generics
        .split(['<', ',', '>'])
        .filter_map(|one| one.split(':').next());
    let parameters = parameters.map(str::trim).filter(|name| !name.is_empty());
    let (lifetimes, types): (Vec<&str>, Vec<&str>) =
        parameters.partition(|name| name.starts_with('\''));
    let references: String = lifetimes.iter().map(|name| format!("&{name} ")).collect();
    let placeholder = match types.as_slice() {
        [] if lifetimes.is_empty() => String::new(),
        [only] => format!("    _marker: std::marker::PhantomData<{references}{only}>,\n"),
        _ => format!(
            "    _marker: std::marker::PhantomData<{references}({})>,\n",
            types.join(", ")
        ),
    };
    Some((
        body,
        format!("{{\n    // Add your fields here.\n{placeholder}}}"),
    ))
}

/// Empties a function whose body mentions one of `markers`.
fn blank_body(function: &Item, text: &str, markers: &[String]) -> Option<Edit> {
    let body = function.body.as_ref()?;
    let range = body.span().byte_range();
    let used = identifiers(body.stream());
    // `todo!()` alone doesn't compile if the return type is `impl Trait`.
    let is_opaque = text[function.range.start..range.start].contains("-> impl");
    if is_opaque || !markers.iter().any(|marker| used.contains(marker)) {
        return None;
    }
    let last_line = text[..range.end].lines().next_back()?;
    let indent = &last_line[..last_line.len() - last_line.trim_start().len()];
    Some((range, format!("{{\n{indent}    todo!()\n{indent}}}")))
}

/// Returns the names that the tests may take from the stub.
fn needed_by(tests: &str) -> HashSet<String> {
    if tests.contains("super::*") {
        return identifiers(parse(tests));
    }
    let paths = tests
        .split("super::")
        .skip(1)
        .chain(tests.split("crate::").skip(1));
    let paths = paths.filter_map(|rest| rest.split(';').next());
    let words = paths.flat_map(|path| path.split(|c: char| !c.is_alphanumeric() && c != '_'));
    words.map(String::from).collect()
}

/// Collects the range of each `todo!`'s arguments, including the parentheses.
fn todo_arguments(stream: TokenStream, found: &mut Vec<Range<usize>>) {
    let tokens: Vec<TokenTree> = stream.into_iter().collect();
    for (index, token) in tokens.iter().enumerate() {
        match (token, &tokens[..index]) {
            (TokenTree::Group(group), [.., TokenTree::Ident(name), bang])
                if name == "todo" && is_punct(bang, '!') =>
            {
                found.push(group.span().byte_range());
            }
            (TokenTree::Group(group), _) => todo_arguments(group.stream(), found),
            _ => {}
        }
    }
}

/// Finds a private item that nothing else uses. Returns its range and those of its `impl` blocks,
/// in file order.
fn find_unused(all: &[Item], needed: &HashSet<String>) -> Option<Vec<Range<usize>>> {
    let with_members = || all.iter().chain(all.iter().flat_map(|item| &item.members));
    with_members().find_map(|item| {
        let names = item.removable_names();
        let is_part = |other: &&Item| other.range == item.range || other.implements(item);
        let others = all.iter().filter(|other| !is_part(other));
        let mut others = others.flat_map(|other| {
            // A method's own `impl` block mentions it, so only the other methods count.
            let is_parent = other
                .members
                .iter()
                .any(|member| member.range == item.range);
            let users = if is_parent {
                other.members.as_slice()
            } else {
                std::slice::from_ref(other)
            };
            users.iter().filter(|user| user.range != item.range)
        });
        let is_used = names.iter().any(|name| needed.contains(*name))
            || others.any(|other| names.iter().any(|name| other.uses.contains(*name)));
        if names.is_empty() || is_used {
            return None;
        }
        let parts = with_members().filter(is_part);
        Some(parts.map(|part| part.range.clone()).collect())
    })
}

/// Removes an item with its indentation, and the blank line that would be left over.
fn remove_lines(text: &mut String, range: Range<usize>) {
    let before = text[..range.start].trim_end().len();
    let after = text.len() - text[range.end..].trim_start().len();
    let above = &text[before..range.start];
    let below = &text[range.end..after];

    let keep_below = text[after..].starts_with('}') || below.len() > above.len();
    let gap = if keep_below { below } else { above }.to_string();
    text.replace_range(before..after, &gap);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_statement_and_what_the_tests_need_remain() {
        let stub = "//! Find it.\n//!\n//! Before you start: sort\n//! it.\n//!\n//! Tested.\n\n\
            use std::collections::BinaryHeap;\n\n\
            /// Public.\npub fn find() -> u32 {\n    pivot(BinaryHeap::new()) + 1\n}\n\n\
            /// A helper.\nfn pivot(heap: BinaryHeap<u32>) -> u32 {\n    todo!(\"step 1: halve\")\n}\n\n\
            fn tested() -> impl Copy {\n    todo!(\"step 2: \\\"x\\\"\");\n    1\n}\n";
        let neutral = "//! Find it.\n//!\n//! Tested.\n\n\
            /// Public.\npub fn find() -> u32 {\n    todo!()\n}\n\n\
            fn tested() -> impl Copy {\n    todo!();\n    1\n}\n";
        assert_eq!(neutral_stub(stub, "use super::{find, tested};"), neutral);
    }
}
