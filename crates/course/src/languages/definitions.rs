//! Divides one of the course's source files into its definitions: functions, methods, types, constants
//! and imports in Rust, Python and Go, and named queries in SQL. It relies on their standard formatting.

use std::ops::Range;

use backlings_base::text::is_word_break;

const QUERY_HEADING: &str = "-- name: ";
const MEMBER_INDENT: &str = "    ";

const MODIFIERS: [&str; 4] = ["pub", "crate", "async", "unsafe"];
const NAMING_KEYWORDS: [&str; 12] = [
    "class",
    "const",
    "def",
    "enum",
    "fn",
    "macro_rules",
    "mod",
    "static",
    "struct",
    "trait",
    "type",
    "var",
];

/// A definition, with the comments and attributes above it.
#[derive(Debug)]
pub(crate) struct Definition<'s> {
    /// The name by which other code uses it. Imports have none, and an `impl` block has its type's.
    pub(crate) name: Option<&'s str>,
    /// The type that it is a method of.
    pub(crate) owner: Option<&'s str>,
    /// The trait that its `impl` block implements.
    pub(crate) implements: Option<&'s str>,
    /// The index of its `impl` or `class`, whose own lines end at its first method.
    pub(crate) parent: Option<usize>,
    /// The indices of its lines.
    pub(crate) lines: Range<usize>,
}

/// Returns the definitions in a file's lines, in order.
pub(crate) fn find<'s>(lines: &[&'s str]) -> Vec<Definition<'s>> {
    let is_sql = lines.iter().any(|line| line.starts_with(QUERY_HEADING));

    let mut found: Vec<Definition<'_>> = Vec::new();
    let mut block = None;
    for (index, line) in lines.iter().enumerate() {
        let definition = if is_sql {
            let name = line.strip_prefix(QUERY_HEADING);
            name.map(|name| Definition::named(Some(name.trim())))
        } else if let Some(member) = line.strip_prefix(MEMBER_INDENT) {
            block.and_then(|parent: usize| method(member, parent, &found[parent]))
        } else {
            top_level(line)
        };
        let Some(mut definition) = definition else {
            continue;
        };

        if definition.parent.is_none() {
            let has_methods = matches!(words(line).next(), Some("impl" | "class"));
            block = has_methods.then_some(found.len());
        }

        let above = lines[..index].iter().rev();
        let start = index - above.take_while(|it| is_comment_or_attribute(it)).count();
        if let Some(previous) = found.last_mut() {
            previous.lines.end = start;
        }
        definition.lines = start..lines.len();
        found.push(definition);
    }
    found
}

/// Returns the text of the `selected` definitions. A method's parent must be selected too.
pub(crate) fn excerpt(
    lines: &[&str],
    definitions: &[Definition<'_>],
    selected: &[usize],
) -> String {
    let mut text = String::new();
    for (index, definition) in definitions.iter().enumerate() {
        let own_lines = &lines[definition.lines.clone()];
        let is_in_selected_block = definition.parent.is_some_and(|it| selected.contains(&it));

        if selected.contains(&index) {
            let follows_gap = index > 0 && !selected.contains(&(index - 1));
            if follows_gap && definition.parent.is_none() && definition.name.is_some() {
                text = format!("{}\n\n", text.trim_end());
            }
            text += &(own_lines.join("\n") + "\n");
        } else if is_in_selected_block && own_lines.contains(&"}") {
            // The last method's lines include the end of its block.
            text = format!("{}\n}}\n\n", text.trim_end());
        }
    }
    format!("{}\n", text.trim())
}

fn is_comment_or_attribute(line: &str) -> bool {
    let line = line.trim_start();
    line.starts_with("//") || line.starts_with(['#', '@'])
}

impl<'s> Definition<'s> {
    fn named(name: Option<&'s str>) -> Self {
        Self {
            name,
            owner: None,
            implements: None,
            parent: None,
            lines: 0..0,
        }
    }
}

fn words(line: &str) -> impl Iterator<Item = &str> {
    let words = line.split(is_word_break).filter(|word| !word.is_empty());
    words.skip_while(|word| MODIFIERS.contains(word))
}

fn starts_with_word(line: &str) -> bool {
    line.starts_with(|first| !is_word_break(first))
}

fn method<'s>(line: &'s str, parent: usize, block: &Definition<'s>) -> Option<Definition<'s>> {
    let mut words = words(line).skip_while(|word| *word == "const");
    if !starts_with_word(line) || !matches!(words.next()?, "fn" | "def") {
        return None;
    }

    Some(Definition {
        owner: block.name,
        implements: block.implements,
        parent: Some(parent),
        ..Definition::named(words.next())
    })
}

fn top_level(line: &str) -> Option<Definition<'_>> {
    if !starts_with_word(line) {
        return None;
    }
    if let Some(go_method) = line.strip_prefix("func (") {
        let (receiver, rest) = go_method.split_once(')')?;
        return Some(Definition {
            owner: words(receiver.split('[').next()?).last(),
            ..Definition::named(words(rest).next())
        });
    }

    let mut words = words(line);
    let name = match words.next()? {
        "use" | "import" | "from" => None,
        "impl" => return Some(impl_block(line)),
        "func" => words.next(),
        keyword if NAMING_KEYWORDS.contains(&keyword) => words.find(|word| *word != "fn"),
        variable if line.contains(" = ") => Some(variable),
        _ => return None,
    };
    Some(Definition::named(name))
}

/// Parses a line such as `impl<K: Ord> Drop for Tree<K> {`.
fn impl_block(line: &str) -> Definition<'_> {
    let mut block = Definition::named(None);
    let mut depth = 0;
    for word in line.split_whitespace().filter(|word| *word != "->") {
        if depth == 0 && word == "for" {
            block.implements = block.name;
        } else if depth == 0 && starts_with_word(word) {
            block.name = word.split('<').next().and_then(|path| words(path).last());
        }
        depth += word.matches('<').count();
        depth = depth.saturating_sub(word.matches('>').count());
    }
    block
}
