//! Finds a misspelled key in YAML. Some formats ignore it, so that only a note about the file reports it.

use backlings_base::iter::only;
use backlings_judge::RunNote;

use super::has_extension;
use super::search::{Line, Text, quoted_terms};

/// Finds the key in a note that starts with a file's name and quotes a path, such as `info.titel`.
pub(super) fn find<'t>(notes: &[RunNote], texts: &'t [Text]) -> Option<Line<'t>> {
    notes.iter().find_map(|note| {
        let RunNote::Remark(note) = note else {
            return None;
        };
        let (name, remark) = note.split_once(": ")?;
        let text = texts.iter().find(|text| text.name == name);
        let text = text.filter(|_| has_extension(name, &[".yaml", ".yml"]))?;

        let path = *quoted_terms(remark).first()?;
        let key = path.rsplit('.').next()?;
        let mut lines = text.code().filter(|line| line.has(key));
        let in_block = lines.find(|line| path_of(*line) == path);
        in_block.or_else(|| only(text.code().filter(|line| line.has(&format!("{key}:")))))
    })
}

/// Joins a line's key with the keys that it is indented under. A list's index isn't part of the path.
fn path_of(line: Line<'_>) -> String {
    let mut keys = Vec::new();
    let mut depth = usize::MAX;
    for outer in line
        .file
        .code()
        .rev()
        .skip_while(|it| it.number > line.number)
    {
        let entry = outer.text.trim_start_matches([' ', '-']);
        let indentation = outer.text.len() - entry.len();
        if let Some((key, _)) = entry.split_once(':')
            && indentation < depth
        {
            keys.push(key.trim_matches(['"', '\'']));
            depth = indentation;
        }
    }

    keys.reverse();
    keys.join(".")
}
