//! Points out what neither the learner nor the tests would notice in a file: invisible characters,
//! pasted punctuation, its encoding, a repeated JSON key, a query in a schema, or that nothing reads it.
//!
//! Whatever depends on a file's meaning, such as an unknown key, is left to the exercise's tests.

mod left_out;

use std::collections::HashSet;
use std::path::Path;

use backlings_base::encoding::decode;
use backlings_base::syntax::{Syntax, Token, file_type};
use backlings_base::{invisible, punctuation};
use backlings_course::project::config::{CONFIG, ProjectConfig};
use backlings_course::{
    Course, Exercise, ExerciseKind, File, Language, did_you_mean, is_schema_file, problem_text,
};
use backlings_judge::prebuilt::has_decoder;
use backlings_judge::{Location, Request, Verdict, VerdictKind};

use crate::{Explained, FileNote};

const MAX_NOTES: usize = 4;
/// The formats that are checked wherever they appear. A project may also have documents and data.
const CONFIGURATION: &str = "Dockerfile dockerignore env ini json sql tf tfvars toml yaml";
/// Source code can have a reason for any character, so it is only checked if it fails.
const CODE: &str = "go py rs";
/// Other formats in which typographic punctuation is a mistake.
const SCRIPTS: &str = "graphql lua sh";
/// Real tools read these paths, but an exercise's sources never include hidden files.
const HIDDEN: [&str; 4] = [".dockerignore", ".env", ".github", ".gitlab-ci.yml"];

/// What one of the learner's files is to the tests.
enum Role {
    Code,
    TestedFile,
    UntestedConfiguration,
    Other,
}

fn role(exercise: &Exercise, file: &File) -> Role {
    if has_format(file, CODE) {
        Role::Code
    } else if exercise.files.contains(&file.name) {
        Role::TestedFile
    } else if !has_format(file, CONFIGURATION) {
        Role::Other
    } else if exercise.edits_project() {
        Role::TestedFile
    } else {
        Role::UntestedConfiguration
    }
}

/// Returns the notes about the files that a verdict is for.
pub(crate) fn find(request: &Request<'_>, verdict: &Explained) -> Vec<FileNote> {
    if matches!(verdict.kind, VerdictKind::Environment { .. }) {
        return Vec::new();
    }
    let Request {
        course,
        exercise,
        sources,
        ..
    } = *request;

    let dir = request.judge.dir().join(exercise.dir());
    let mut notes = Vec::new();
    notes.extend(misspelled_language(&sources.files));
    notes.extend(left_out::notes(&dir, exercise, sources, verdict));

    let mut ignored_paths = added_hidden_paths(&dir, exercise);
    for file in &sources.files {
        notes.extend(about_punctuation(file, verdict));

        match role(exercise, file) {
            // Code that passes can't have a problem with its contents.
            Role::Code if verdict.passed() => {}
            Role::Code | Role::TestedFile => {
                notes.extend(about_encoding(course, exercise, file));
                notes.extend(about_contents(file));
            }
            Role::UntestedConfiguration => ignored_paths.push(&file.name),
            Role::Other => {}
        }
    }

    let reads_only_its_files = matches!(exercise.kind, ExerciseKind::Files)
        && exercise.data.is_empty()
        && exercise.needs().programs.is_empty();
    if reads_only_its_files {
        for name in ignored_paths {
            notes.push(FileNote::IgnoredFile {
                file: name.into(),
                tested: exercise.files.clone(),
            });
        }
    }

    notes.truncate(MAX_NOTES);
    notes
}

/// Returns the [`HIDDEN`] paths that exist in `dir` and don't come from the course.
fn added_hidden_paths(dir: &Path, exercise: &Exercise) -> Vec<&'static str> {
    let is_from_course = |name: &str| {
        let mut known = exercise.files.iter().chain(&exercise.given);
        known.any(|file| Path::new(file).starts_with(name))
    };

    HIDDEN
        .into_iter()
        .filter(|name| dir.join(name).exists() && !is_from_course(name))
        .collect()
}

/// Describes typographic punctuation, if it may be why the tests failed.
fn about_punctuation(file: &File, verdict: &Verdict) -> Option<FileNote> {
    let may_be_at_fault = if has_format(file, CODE) {
        // A project's syntax error may only show when its service starts.
        verdict.passed.is_empty()
    } else {
        (has_format(file, CONFIGURATION) || has_format(file, SCRIPTS)) && !verdict.passed()
    };
    if !may_be_at_fault || file.bytes.is_ascii() {
        return None;
    }

    let text = file.text();
    let header_lines = problem_text::header(&file.name, &text).lines().count();
    punctuation::describe(&file.name, &text, header_lines).map(FileNote::Characters)
}

fn has_format(file: &File, formats: &str) -> bool {
    formats
        .split(' ')
        .any(|format| format == format_of(&file.name))
}

/// A project can name any language, so a typo isn't an error, but it selects the wrong reference.
fn misspelled_language(files: &[File]) -> Option<FileNote> {
    let Language::Other(name) = ProjectConfig::among(files).ok()?.language? else {
        return None;
    };
    let lowercase = name.to_lowercase();
    let known = did_you_mean(&lowercase, Language::KNOWN.map(Language::name))?;
    // Groovy resembles Go, but a typo rarely changes how a name starts.
    let is_typo = known.get(..2) == lowercase.get(..2);
    is_typo.then(|| FileNote::MisspelledLanguage {
        name: name.to_string(),
        known,
    })
}

fn format_of(path: &str) -> &str {
    match file_type(path) {
        "yml" => "yaml",
        format => format,
    }
}

/// Points out UTF-16, which compilers and most other tools reject with an obscure error.
fn about_encoding(course: &Course, exercise: &Exercise, file: &File) -> Option<FileNote> {
    let is_decoded_by_us = if exercise.edits_project() {
        file.name == CONFIG
    } else {
        !has_format(file, CODE) && has_decoder(course, exercise)
    };
    (!is_decoded_by_us && file.bytes.contains(&0)).then(|| FileNote::Utf16 {
        file: file.name.clone(),
    })
}

/// Returns notes about problems that are hard to see in an editor, such as invisible characters.
fn about_contents(File { name, bytes }: &File) -> Vec<FileNote> {
    let Ok(text) = decode(bytes) else {
        return Vec::new();
    };

    let descriptions = invisible::describe(name, &text).into_iter();
    let mut notes = Vec::from_iter(descriptions.map(FileNote::Characters));
    if format_of(name) == "json"
        && let Some((line, key)) = repeated_json_key(&text)
    {
        let location = Location::new(name, line);
        notes.push(FileNote::RepeatedKey { location, key });
    }
    if is_schema_file(name)
        && let Some(line) = first_query(&text)
    {
        notes.push(FileNote::IgnoredQuery(Location::new(name, line)));
    }
    notes
}

/// Returns the line of the first `SELECT` or `EXPLAIN` statement that isn't in a trigger's body
/// or among the scratch queries.
fn first_query(sql: &str) -> Option<usize> {
    let mut rest = sql;
    let mut starts_statement = true;
    let mut in_trigger = false;

    loop {
        let (token, after) = Syntax::SQL.next_token(rest.trim_start())?;
        rest = after;

        match &token {
            Token::Comment(comment) => {
                let compact: String = comment.split_whitespace().collect();
                if compact.eq_ignore_ascii_case("name:scratch") {
                    return None;
                }
                continue;
            }
            // The rest of the file is in a string that is never closed.
            Token::Symbol('\'' | '"' | '`') => return None,
            Token::Word(word) => match word.to_uppercase().as_str() {
                "SELECT" | "EXPLAIN" if starts_statement && !in_trigger => {
                    return Some(sql[..sql.len() - rest.len()].lines().count());
                }
                // A `BEGIN` that starts a statement opens a transaction, not a trigger's body.
                "BEGIN" if !starts_statement => in_trigger = true,
                "END" if starts_statement => in_trigger = false,
                _ => {}
            },
            _ => {}
        }
        starts_statement = token == Token::Symbol(';');
    }
}

/// Returns the first key that its object already has, and its line.
fn repeated_json_key(text: &str) -> Option<(usize, String)> {
    // The keys so far of each object that is still open, with the innermost last.
    let mut objects = Vec::new();
    let mut rest = text;
    loop {
        rest = &rest[rest.find(['{', '}', '"'])?..];
        if let Some(after) = rest.strip_prefix('{') {
            objects.push(HashSet::new());
            rest = after;
        } else if let Some(after) = rest.strip_prefix('}') {
            objects.pop();
            rest = after;
        } else {
            let mut strings = serde_json::Deserializer::from_str(rest).into_iter::<String>();
            let string = strings.next()?.ok()?;
            rest = &rest[strings.byte_offset()..];
            let is_key = rest.trim_start().starts_with(':');
            if !is_key {
                continue;
            }

            let keys = objects.last_mut()?;
            if keys.contains(&string) {
                let line = text[..text.len() - rest.len()].lines().count();
                return Some((line, string));
            }
            keys.insert(string);
        }
    }
}
