//! Detects tests that depend on the learner's imports.
//!
//! `use super::*` also brings in whatever the learner's file imports. A different solution may not
//! need those imports, and removing one must not break the tests.

use std::collections::BTreeSet;

/// Returns the standard library names that the tests use but only the learner's file imports, in
/// sorted order.
pub(crate) fn borrowed(learner: &str, tests: &str) -> Vec<String> {
    let learner_imports = imports(learner, |path| {
        ["std", "core", "alloc"].contains(&path.split("::").next().unwrap_or_default())
    });
    let own = imports(tests, |_| true);
    let used = used(tests);
    learner_imports
        .into_iter()
        .filter(|name| used.contains(name) && !own.contains(name))
        .collect()
}

/// Returns the names imported by `use` statements whose path satisfies `accept`.
fn imports(source: &str, accept: impl Fn(&str) -> bool) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    let mut lines = source.lines().map(str::trim);
    while let Some(line) = lines.next() {
        let line = line.strip_prefix("pub ").unwrap_or(line);
        let Some(first) = line.strip_prefix("use ") else {
            continue;
        };
        let mut path = first.to_string();
        while !path.contains(';')
            && let Some(more) = lines.next()
        {
            path.push_str(more);
        }
        let path = path.split(';').next().unwrap_or_default();
        if accept(path) {
            leaves(path, &mut names);
        }
    }
    names
}

/// Collects the names that a use tree imports. For example, `a::{self, b::C, D as E}` imports `a`,
/// `C` and `E`.
fn leaves(path: &str, names: &mut BTreeSet<String>) {
    const ENDS: [char; 3] = ['{', '}', ','];
    let mut parents = Vec::new();
    for chunk in path.split_inclusive(ENDS) {
        let text = chunk.trim_end_matches(ENDS).trim();
        let name = match text.split_once(" as ") {
            Some((_, name)) => name.trim(),
            None => text
                .trim_end_matches("::")
                .rsplit("::")
                .next()
                .unwrap_or_default(),
        };
        if chunk.ends_with('{') {
            parents.push(name);
            continue;
        }
        let name = match name {
            "self" => parents.last().copied().unwrap_or_default(),
            _ => name,
        };
        if !["", "*", "_"].contains(&name) {
            names.insert(name.to_string());
        }
        if chunk.ends_with('}') {
            parents.pop();
        }
    }
}

/// Returns the identifiers that appear on their own or at the start of a path, ignoring comments
/// and strings.
fn used(source: &str) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    let mut word = String::new();
    // Whether the next identifier follows a `.` or `::`.
    let mut qualified = false;
    let mut before = ' ';
    let mut chars = source.chars().peekable();
    while let Some(each) = chars.next() {
        if each.is_alphanumeric() || each == '_' {
            word.push(each);
            continue;
        }
        if !word.is_empty() {
            let word = std::mem::take(&mut word);
            if !qualified {
                names.insert(word);
            }
            qualified = false;
        }
        match each {
            '/' if chars.peek() == Some(&'/') => drop(chars.by_ref().find(|next| *next == '\n')),
            '"' => skip_string(&mut chars),
            // Skip attributes. The names in `#[derive(…)]` are macros that are always in scope.
            '#' if chars.peek() == Some(&'[') => drop(chars.by_ref().find(|next| *next == ']')),
            '.' => qualified = true,
            ':' => qualified = before == ':',
            _ if each.is_whitespace() => {}
            _ => qualified = false,
        }
        before = each;
    }
    names
}

fn skip_string(chars: &mut impl Iterator<Item = char>) {
    while let Some(each) = chars.next() {
        match each {
            '\\' => drop(chars.next()),
            '"' => return,
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reports_names_that_only_the_learner_imports() {
        let learner = "use std::cmp::Ordering;\nuse std::collections::{HashMap, hash_map::Entry as Place, BTreeMap};\nuse std::io::{self, Read};\nuse counted::Probe;\n";
        let borrowed = |tests: &str| borrowed(learner, tests);
        assert_eq!(
            borrowed("fn f(a: Ordering, m: HashMap<Probe, io::Error>, p: Place) {}"),
            ["HashMap", "Ordering", "Place", "io"]
        );
        assert!(borrowed("use std::cmp::Ordering;\nfn f(a: Ordering) {}").is_empty());
        assert!(borrowed("use std::collections::{\n    BTreeMap,\n    HashMap,\n};\nfn f(a: HashMap<u8, BTreeMap<u8, u8>>) {}").is_empty());
        assert!(borrowed("fn f(a: std::cmp::Ordering) {} // Ordering").is_empty());
        assert!(borrowed("fn f() { panic!(\"an \\\" Ordering\"); x.io(); }").is_empty());
        assert!(borrowed("#[derive(Ordering)]\nstruct S;").is_empty());
        assert_eq!(borrowed("fn f() { Ordering::Less }"), ["Ordering"]);
    }
}
