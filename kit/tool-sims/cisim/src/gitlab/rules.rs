//! Evaluates the rules that decide which pipelines are created and which jobs they contain.

use crate::error::{Error, Result, invalid, unsupported};
use crate::lexer::{between, binary, name, selected};
use crate::{Project, Texts};
use serde_json::Value;
use sim_common::yaml::{list, short, text, texts};

/// Returns the first matching rule, unless that rule has `when: never`.
pub(super) fn choose<'a>(
    rules: &'a Value,
    variables: &Texts,
    project: Project,
) -> Result<Option<&'a Value>> {
    for rule in list(rules) {
        if (rule["if"].is_null() || holds(&text(&rule["if"]), variables)?)
            && (rule["changes"].is_null() || has_file(&rule["changes"], &[project.changed_file()])?)
            && (rule["exists"].is_null()
                || has_file(
                    &rule["exists"],
                    &[&project.files()[..], &["Dockerfile"]].concat(),
                )?)
        {
            return Ok((rule["when"] != "never").then_some(rule));
        }
    }
    Ok(None)
}

/// Checks the syntax of every rule's condition.
pub(super) fn check(rules: &Value) -> Result<()> {
    for source in list(rules).iter().filter_map(|rule| rule["if"].as_str()) {
        if let Err(error @ Error::Invalid(_)) = holds(source, &Texts::new()) {
            return Err(error);
        }
    }
    Ok(())
}

/// Returns whether a `changes` or `exists` clause matches one of the `files`.
fn has_file(clause: &Value, files: &[&str]) -> Result<bool> {
    let patterns = texts(short(clause, "paths"));
    if clause.get("regexp").or(clause.get("project")).is_some() || patterns.concat().contains('$') {
        return unsupported(
            "`regexp`, `project` or variables in `changes` and `exists`",
            "List the paths as plain glob patterns.",
        );
    }
    let patterns: Vec<_> = patterns.iter().flat_map(|it| expand_braces(it)).collect();
    Ok(files.iter().any(|file| selected(&patterns, file)))
}

/// Turns `*.{a,b}` into `*.a` and `*.b`.
fn expand_braces(pattern: &str) -> Vec<String> {
    let parts = pattern
        .split_once('{')
        .and_then(|(before, rest)| Some((before, rest.split_once('}')?)));
    let Some((before, (choices, after))) = parts else {
        return vec![pattern.into()];
    };
    choices
        .split(',')
        .flat_map(|choice| expand_braces(&format!("{before}{choice}{after}")))
        .collect()
}

fn holds(source: &str, variables: &Texts) -> Result<bool> {
    let source = source.trim();
    let levels: [&[&str]; 3] = [&["||"], &["&&"], &["==", "!=", "=~", "!~"]];
    Ok(
        match levels.iter().find_map(|level| binary(source, level)) {
            Some((a, "||", b)) => holds(a, variables)? | holds(b, variables)?,
            Some((a, "&&", b)) => holds(a, variables)? & holds(b, variables)?,
            Some((a, sign @ ("==" | "!="), b)) => {
                (value(a, variables)? == value(b, variables)?) == (sign == "==")
            }
            Some((a, sign, b)) => {
                matches(
                    value(b, variables)?.unwrap_or(""),
                    value(a, variables)?.unwrap_or(""),
                )? == (sign == "=~")
            }
            None => match (between(source, "(", ")"), source.strip_prefix('!')) {
                (Some(inner), _) => holds(inner, variables)?,
                (None, Some(rest)) => !holds(rest, variables)?,
                (None, None) => value(source, variables)?.is_some_and(|text| !text.is_empty()),
            },
        },
    )
}

fn value<'a>(source: &'a str, variables: &'a Texts) -> Result<Option<&'a str>> {
    let source = source.trim();
    if let Some((key, "")) = source.strip_prefix('$').map(name) {
        return super::variables::get(variables, key);
    }
    match between(source, "\"", "\"").or(between(source, "'", "'")) {
        None if source.starts_with('/') => Ok(Some(source)),
        None if source != "null" => invalid(format!(
            "expected a $VARIABLE or a quoted string, got `{source}`"
        )),
        found => Ok(found),
    }
}

fn matches(pattern: &str, text: &str) -> Result<bool> {
    let inner = between(pattern, "/", "/").or(between(pattern, "/", "/i"));
    match inner.map(|inner| {
        regex::RegexBuilder::new(inner)
            .case_insensitive(pattern.ends_with('i'))
            .build()
    }) {
        Some(Ok(pattern)) => Ok(pattern.is_match(text)),
        Some(Err(_)) => invalid(format!("`{pattern}` is not a valid RE2 regular expression")),
        None if pattern.is_empty() => Ok(false),
        None => unsupported(
            format!("the pattern `{pattern}`"),
            "Write it between slashes, as in `/^main$/`.",
        ),
    }
}

/// Evaluates each condition of an `only` or `except` clause.
pub(super) fn conditions(clause: &Value, variables: &Texts, project: Project) -> Result<Vec<bool>> {
    let mut results = Vec::new();
    if !short(clause, "refs").is_null() {
        results.push(has_ref(short(clause, "refs"), variables)?);
    }
    if let Some(sources) = clause.get("variables") {
        let each: Result<Vec<_>> = texts(sources)
            .iter()
            .map(|it| holds(it, variables))
            .collect();
        results.push(each?.contains(&true));
    }
    if let Some(patterns) = clause.get("changes") {
        results.push(has_file(patterns, &[project.changed_file()])?);
    }
    results.extend(clause.get("kubernetes").map(|_| false));
    Ok(results)
}

fn has_ref(refs: &Value, variables: &Texts) -> Result<bool> {
    let request = variables.contains_key("CI_MERGE_REQUEST_IID");
    let own = &variables["CI_COMMIT_REF_NAME"];
    let mut found = false;
    for each in texts(refs) {
        found |= match each.trim_end_matches("@acme/shop") {
            "web" => variables["CI_PIPELINE_SOURCE"] == "web",
            "merge_requests" => request,
            "branches" => variables.contains_key("CI_COMMIT_BRANCH"),
            "tags" => variables.contains_key("CI_COMMIT_TAG"),
            "pushes" => variables["CI_PIPELINE_SOURCE"] == "push",
            pattern if pattern.starts_with('/') => !request && matches(pattern, own)?,
            name => !request && name == own,
        };
    }
    Ok(found)
}
