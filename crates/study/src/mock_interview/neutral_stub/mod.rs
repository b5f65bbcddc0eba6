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
pub(crate) fn neutral_stub(stub: &str, tests: &str) -> String {
    let mut text = without_nudge(stub);

    // Each pass edits from the end to the start, so that the remaining ranges stay valid.
    let mut edits = blanking_edits(&text, tests);
    edits.sort_by_key(|(range, _)| range.start);
    for (range, body) in edits.into_iter().rev() {
        text.replace_range(range, &body);
    }

    let mut todo_messages = Vec::new();
    todo_arguments(parse(&text), &mut todo_messages);
    for range in todo_messages.into_iter().rev() {
        text.replace_range(range, "()");
    }

    let mut needed_names = needed_by(tests);
    needed_names.extend(names_in_statement(&text));
    while let Some(ranges) = find_unused(&items(parse(&text)), &needed_names) {
        for range in ranges.into_iter().rev() {
            remove_lines(&mut text, range);
        }
    }
    text
}

/// Returns what the problem statement quotes in backticks.
fn names_in_statement(stub: &str) -> Vec<String> {
    stub.lines()
        .filter(|line| line.starts_with("//!"))
        .flat_map(|line| line.split('`').skip(1).step_by(2))
        .map(String::from)
        .collect()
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
fn blanking_edits(text: &str, tests: &str) -> Vec<Edit> {
    let file_items = items(parse(text));

    // A function is unfinished if its body mentions one of these names.
    let mut markers = vec!["todo".to_string()];
    for function in file_items.iter().flat_map(Item::functions) {
        if function.is_private && function.uses.contains("todo") {
            markers.push(function.name.clone());
        }
    }

    let unfinished_types: Vec<&Item> = file_items
        .iter()
        .filter(|item| is_unfinished_type(item, &file_items, tests))
        .collect();
    let mut edits: Vec<Edit> = unfinished_types
        .iter()
        .filter_map(|item| blank_fields(item, text))
        .collect();

    for item in &file_items {
        // A method can't use the fields that its type has just lost.
        let mut item_markers = markers.clone();
        for unfinished_type in &unfinished_types {
            if item.implements(unfinished_type) {
                item_markers.extend(unfinished_type.private_fields());
            }
        }

        for function in item.functions() {
            edits.extend(blank_body(function, text, &item_markers));
        }
    }
    edits
}

/// Returns whether `item` is a public type that has an unfinished method, and private fields that the
/// tests don't read.
fn is_unfinished_type(item: &Item, file_items: &[Item], tests: &str) -> bool {
    let fields = item.private_fields();
    if item.is_private || fields.is_empty() {
        return false;
    }

    let tests_read_fields = fields.iter().any(|field| reads_field(tests, field));
    let has_todo = file_items
        .iter()
        .any(|block| block.implements(item) && block.uses.contains("todo"));
    has_todo && !tests_read_fields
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
    let declaration = &text[item.range.start..body.start];
    let (_, generics) = declaration.rsplit_once(&format!("struct {}", item.name))?;

    let mut lifetimes = Vec::new();
    let mut types = Vec::new();
    for parameter in generics.split(['<', ',', '>']) {
        let without_bounds = parameter.split(':').next().unwrap_or_default().trim();
        if without_bounds.starts_with('\'') {
            lifetimes.push(without_bounds);
        } else if !without_bounds.is_empty() {
            types.push(without_bounds);
        }
    }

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
fn find_unused(file_items: &[Item], needed_names: &HashSet<String>) -> Option<Vec<Range<usize>>> {
    let members = file_items.iter().flat_map(|item| &item.members);
    let items_and_members: Vec<&Item> = file_items.iter().chain(members).collect();

    let is_unused = |item: &Item| {
        let names = item.removable_names();
        let is_used = |name: &String| {
            needed_names.contains(name) || is_used_elsewhere(name, item, file_items)
        };
        !names.is_empty() && !names.into_iter().any(is_used)
    };
    let unused_item = items_and_members.iter().find(|item| is_unused(item))?;

    let parts = items_and_members
        .iter()
        .filter(|other| belongs_to(other, unused_item));
    Some(parts.map(|part| part.range.clone()).collect())
}

/// Returns whether `part` is `item` itself or one of its `impl` blocks.
fn belongs_to(part: &Item, item: &Item) -> bool {
    part.range == item.range || part.implements(item)
}

/// Returns whether anything besides `item` and its `impl` blocks mentions `name`.
fn is_used_elsewhere(name: &str, item: &Item, file_items: &[Item]) -> bool {
    let is_item = |other: &Item| other.range == item.range;
    let uses_name = |user: &Item| !is_item(user) && user.uses.contains(name);

    let mut other_items = file_items.iter().filter(|other| !belongs_to(other, item));
    other_items.any(|other| {
        // A method's own `impl` block mentions it, so only the other methods count.
        if other.members.iter().any(is_item) {
            other.members.iter().any(uses_name)
        } else {
            uses_name(other)
        }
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
