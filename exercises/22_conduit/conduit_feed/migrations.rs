//! Reads the numbers in the names of the project's migration files.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// The directories with build output or dependencies, apart from hidden ones.
const GENERATED: [&str; 4] = ["target", "node_modules", "site-packages", "vendor"];

/// The last words of the files that make up one reversible migration, as in `0001_users.up.sql`.
const DIRECTIONS: [&str; 4] = ["up", "down", "undo", "rollback"];

/// Returns two migrations that have the same number, and are in one directory at or below `dir`.
pub fn with_the_same_number(dir: &Path) -> Option<[String; 2]> {
    let entries = fs::read_dir(dir).into_iter().flatten().flatten();
    let mut entries = Vec::from_iter(entries);
    entries.sort_by_key(fs::DirEntry::file_name);

    let mut seen = BTreeMap::new();
    for entry in entries {
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.starts_with('.') || GENERATED.contains(&name.as_str()) {
            continue;
        }

        if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            if let Some(pair) = with_the_same_number(&entry.path()) {
                return Some(pair);
            }
        } else if let Some((number, subject)) = parse(&name) {
            let (first, first_subject) = seen
                .entry(number)
                .or_insert((name.clone(), subject.clone()));
            if *first_subject != subject {
                return Some([first.clone(), name]);
            }
        }
    }
    None
}

/// Splits a name such as `003_comments.sql` or `V1.2__tags.sql` into its number and its subject.
fn parse(name: &str) -> Option<(Vec<u64>, String)> {
    let stem = name.strip_suffix(".sql")?.trim_start_matches(['V', 'v']);
    let words = Vec::from_iter(stem.split(['_', '-', '.']));
    let number = Vec::from_iter(words.iter().map_while(|word| word.parse().ok()));

    let mut subject = &words[number.len()..];
    if let [rest @ .., last] = subject
        && DIRECTIONS.contains(last)
    {
        subject = rest;
    }
    (!number.is_empty()).then(|| (number, subject.join("_")))
}
