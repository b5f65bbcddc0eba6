//! Points out what neither the learner nor the tests would notice in a file: invisible characters,
//! its encoding, a repeated JSON key, or that nothing reads it.
//!
//! Whatever depends on a file's meaning, such as an unknown key, is left to the exercise's tests.

use std::collections::BTreeSet;

use backlings_base::invisible;
use backlings_course::project::config::{CONFIG, ProjectConfig};
use backlings_course::{Exercise, ExerciseKind, File, Language, did_you_mean};

use crate::{Sources, Verdict, VerdictKind};

const MAX_NOTES: usize = 4;
/// The formats that are checked wherever they appear. A project may also have documents and data.
const CONFIGURATION: &str = "Dockerfile dockerignore env ini json sql tf tfvars toml yaml";
/// Source code can have a reason for any character, so it is only checked if it fails.
const CODE: &str = "go py rs";

/// Adds the notes about `sources` to their verdict.
pub(crate) fn add(exercise: &Exercise, sources: &Sources, verdict: &mut Verdict) {
    if matches!(verdict.kind, VerdictKind::Environment { .. }) {
        return;
    }
    let mut notes = Vec::from_iter(misspelled_language(&sources.files));
    for file in &sources.files {
        let is_among = |formats: &str| formats.split(' ').any(|it| it == format_of(&file.name));
        if is_among(CODE) {
            if !verdict.passed() {
                notes.extend(about_contents(file));
            }
        } else if exercise.files.contains(&file.name)
            || exercise.edits_project() && is_among(CONFIGURATION)
        {
            notes.extend(about_contents(file));
        } else if matches!(exercise.kind, ExerciseKind::Files)
            && exercise.data.is_empty()
            && is_among(CONFIGURATION)
        {
            let (name, read) = (&file.name, exercise.files.join(", "));
            notes.push(format!("The tests ignore {name}. They only read {read}."));
        }
    }
    verdict.notes.extend(notes.into_iter().take(MAX_NOTES));
}

/// A project can name any language, so a typo isn't an error, but it selects the wrong reference.
fn misspelled_language(files: &[File]) -> Option<String> {
    let Language::Other(name) = ProjectConfig::among(files).ok()?.language? else {
        return None;
    };
    let lowercase = name.to_lowercase();
    let known = did_you_mean(&lowercase, Language::KNOWN.map(Language::name))?;
    // Groovy resembles Go, but a typo rarely changes how a name starts.
    (known.get(..2) == lowercase.get(..2))
        .then(|| format!("{CONFIG} has the unknown language {name:?}. Did you mean {known:?}?"))
}

fn format_of(path: &str) -> &str {
    match path.rsplit(['.', '/']).next().unwrap_or_default() {
        "yml" => "yaml",
        format => format,
    }
}

fn about_contents(File { name, bytes }: &File) -> Vec<String> {
    if let [0xff, 0xfe, ..]
    | [0xfe, 0xff, ..]
    | [1..=0x7f, 0, 1..=0x7f, 0, ..]
    | [0, 1..=0x7f, 0, 1..=0x7f, ..] = bytes[..]
    {
        return vec![format!("{name} is encoded as UTF-16. Save it as UTF-8.")];
    }
    let Ok(text) = str::from_utf8(bytes) else {
        return Vec::new();
    };
    let mut notes = invisible::describe(name, text);
    if format_of(name) == "json"
        && let Some((line, key)) = repeated_json_key(text)
    {
        notes.push(format!(
            "{name}:{line} has the key {key:?} twice in one object. Only the last value counts."
        ));
    }
    notes
}

/// Returns the first key that its object already has, and its line.
fn repeated_json_key(text: &str) -> Option<(usize, String)> {
    let (mut objects, mut rest) = (Vec::new(), text);
    loop {
        rest = &rest[rest.find(['{', '}', '"'])?..];
        if let Some(after) = rest.strip_prefix('{') {
            objects.push(BTreeSet::new());
            rest = after;
        } else if let Some(after) = rest.strip_prefix('}') {
            objects.pop();
            rest = after;
        } else {
            let mut strings = serde_json::Deserializer::from_str(rest).into_iter::<String>();
            let key = strings.next()?.ok()?;
            rest = &rest[strings.byte_offset()..];
            if rest.trim_start().starts_with(':') && !objects.last_mut()?.insert(key.clone()) {
                return Some((text[..text.len() - rest.len()].lines().count(), key));
            }
        }
    }
}
