//! Reads a state file that Git or Jujutsu has merged line by line.
//!
//! A workspace asks Git for a *union merge* of these files, which keeps the lines of both sides.
//! Without that attribute, Git puts conflict markers around the same lines. Jujutsu always
//! does, and by default writes all sides but one as a diff against their common ancestor.

use std::collections::HashMap;
use std::io;

const MIN_MARKER_LENGTH: usize = 7;

/// What the lines after a conflict marker are.
#[derive(Clone, Copy)]
enum Section {
    /// One side's lines, or those that both sides share.
    Plain,
    Ancestor,
    /// A diff from the ancestor to one side.
    Diff,
}

/// Returns the section that a line begins, if it is a conflict marker.
fn section_after(line: &[u8]) -> Option<Section> {
    let marker = line.trim_ascii_end().split(|byte| *byte == b' ').next()?;
    if marker.len() < MIN_MARKER_LENGTH || marker.iter().any(|byte| *byte != marker[0]) {
        return None;
    }

    match marker[0] {
        b'<' | b'=' | b'+' | b'>' => Some(Section::Plain),
        b'|' | b'-' => Some(Section::Ancestor),
        b'%' | b'\\' => Some(Section::Diff),
        _ => None,
    }
}

/// Returns whether a line is a conflict marker.
pub fn is_marker(line: &[u8]) -> bool {
    section_after(line).is_some()
}

/// Returns a line of a JSON Lines log without the sign that a conflict's diff gives it. A line that
/// the diff removes is empty.
pub(crate) fn without_diff_sign(line: &[u8]) -> &[u8] {
    match line {
        [b'+', b'{', ..] => &line[1..],
        [b'-', b'{', ..] | [b'+' | b'-'] => &[],
        _ => line,
    }
}

/// The error for a file with a conflict that this module can't read.
pub(crate) fn unknown_form() -> io::Error {
    io::Error::other(
        "its conflict is in a form that backlings can't read, and was left as it is; resolve it \
         by keeping the lines of both sides",
    )
}

pub(crate) fn has_markers(text: &str) -> bool {
    text.lines().any(|line| is_marker(line.as_bytes()))
}

/// Returns the lines of both sides, without the markers and the common ancestor's lines.
pub(crate) fn union(text: &str) -> Vec<&str> {
    let mut lines = Vec::new();
    let mut section = Section::Plain;
    for line in text.lines() {
        if let Some(next) = section_after(line.as_bytes()) {
            section = next;
            continue;
        }

        match section {
            Section::Plain => lines.push(line),
            Section::Ancestor => {}
            Section::Diff if line.starts_with('-') => {}
            Section::Diff => lines.push(line.strip_prefix(['+', ' ']).unwrap_or(line)),
        }
    }
    lines
}

/// Splits a merged TOML file that backlings wrote into our side and their side. Where a key is
/// repeated, ours has its first value and theirs its last. Returns `None` if the file wasn't merged.
pub fn toml_sides(text: &str) -> Option<[String; 2]> {
    let sides = sides(text, |_| None);
    (sides[0] != sides[1] || has_markers(text)).then_some(sides)
}

/// Returns the header of the only table that a key can be in. That of the root table is empty.
pub(crate) type Home = fn(key: &str) -> Option<&'static str>;

/// Like [`toml_sides`], for a file that is known to be merged. If our side adds a table, their next
/// lines follow its header, so `home` moves those back.
pub(crate) fn sides(text: &str, home: Home) -> [String; 2] {
    let tables = tables(&union(text), home);
    let ours = render(&tables, |values| values[0]);
    let theirs = render(&tables, |values| values[values.len() - 1]);
    [ours, theirs]
}

#[derive(Default)]
struct Table<'a> {
    header: &'a str,
    /// The lines that assign each key. A comment is its own key.
    keys: Vec<(&'a str, Vec<&'a str>)>,
}

/// Groups the lines by table and key. backlings writes every value on one line.
fn tables<'a>(lines: &[&'a str], home: Home) -> Vec<Table<'a>> {
    let mut tables = vec![Table::default()];
    let mut index_by_header = HashMap::from([("", 0)]);
    let mut current_index = 0;

    for &line in lines {
        if line.starts_with('[') {
            // Each `[[header]]` adds an element to an array, so it never continues an earlier table.
            let continues_table = index_by_header.contains_key(line) && !line.starts_with("[[");
            if !continues_table {
                index_by_header.insert(line, tables.len());
                tables.push(Table {
                    header: line,
                    keys: Vec::new(),
                });
            }
            current_index = index_by_header[line];
            continue;
        }

        let key = line.split_once(" = ").map_or(line, |(key, _)| key);
        let home_index = home(key).and_then(|header| index_by_header.get(header).copied());
        let table = &mut tables[home_index.unwrap_or(current_index)];
        match table.keys.iter_mut().find(|(name, _)| *name == key) {
            Some((_, values)) => values.push(line),
            None => table.keys.push((key, vec![line])),
        }
    }
    tables
}

fn render<'a>(tables: &[Table<'a>], choose: fn(&[&'a str]) -> &'a str) -> String {
    let mut lines = Vec::new();
    for table in tables {
        lines.push(table.header);
        lines.extend(table.keys.iter().map(|(_, values)| choose(values)));
    }
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sides(text: &str) -> Option<[toml::Table; 2]> {
        Some(toml_sides(text)?.map(|side| side.parse().unwrap()))
    }

    #[test]
    fn a_union_and_conflict_markers_give_the_same_sides() {
        let expected = ["a = 1\n[t]\nb = 2\nc = 4", "a = 5\n[t]\nb = 3\nc = 4"];
        let expected = Some(expected.map(|side| side.parse().unwrap()));

        assert_eq!(
            sides("a = 1\na = 5\n[t]\nb = 2\n[t]\nb = 3\nc = 4"),
            expected
        );
        let marked = "<<<<<<< HEAD\r\na = 1\r\n||||||| base\r\na = 0\r\n=======\r\na = 5\r\n\
                      >>>>>>> theirs\r\n[t]\r\nb = 2\r\nb = 3\r\nc = 4";
        assert_eq!(sides(marked), expected);
    }

    #[test]
    fn an_array_of_tables_is_not_a_merge() {
        assert_eq!(sides("[[t]]\na = 1\n\n[[t]]\na = 2\n"), None);
    }

    #[test]
    fn every_style_of_conflict_gives_the_lines_of_both_sides() {
        for conflict in [
            r"<<<<<<< 1;%%%%%%% diff from: x;\\\\\\\  to: y; a;-old;+b;+++++++ z;c;>>>>>>> 1 ends",
            "<<<<<<<;+++++++;a;b;%%%%%%%;-old;+c;>>>>>>>",
            "<<<<<<< 1;+++++++ y;a;b;------- x;old;+++++++ z;c;>>>>>>> 1 ends",
            "<<<<<<<<<< y;a;b;|||||||||| x;old;==========;c;>>>>>>>>>> z",
        ] {
            let text = conflict.replace(';', "\n") + "\n-d";
            assert_eq!(union(&text), ["a", "b", "c", "-d"], "{conflict}");
        }
    }
}
