//! Loads a file, and resolves `extends`, `!reference` and `default` into complete job definitions.

use super::syntax;
use crate::Texts;
use crate::error::{Result, invalid, unsupported};
use serde_json::{Value, json};
use sim_common::note;
use sim_common::yaml::{self, Node, among, entries, list, or, text, texts};

const GLOBAL: &str =
    "include stages variables workflow default image services cache before_script after_script";
const INHERITED: &str =
    "image services cache before_script after_script artifacts interruptible retry tags timeout";
/// Parts of the names of GitLab's scanning templates, whose jobs can't affect the other jobs.
const SCANNERS: &str = "SAST Secret-Detection Dependency-Scanning Container-Scanning Code-Quality";
const LEVELS: usize = 11;

/// Parses a file that doesn't depend on other files.
pub(super) fn load(source: &str) -> Result<Value> {
    let documents = yaml::documents(source, yaml::Dialect::Ruby)?;
    if documents.len() > 1 && documents[0].get("spec").is_some() {
        return unsupported("a `spec` header", "Use `variables` instead of inputs.");
    }
    if documents.len() > 1 {
        note::ignored("every YAML document after the first, so remove the `---`".into());
    }
    let document = documents.into_iter().next().unwrap_or_default();
    Node::root(&document, source).entries()?;
    for include in list(&document["include"]) {
        let template = text(&include["template"]);
        if !SCANNERS.split(' ').any(|name| template.contains(name)) {
            return unsupported("`include`", "Copy the included definitions into this file.");
        }
        note::ignored(format!("the jobs of the template `{template}`"));
    }
    Ok(document)
}

/// Returns the document with all templates resolved.
pub(super) fn resolve(document: &Value) -> Result<Value> {
    let extended = entries(document)
        .map(|(name, _)| Ok((name.clone(), extend(document, name, 0)?)))
        .collect::<Result<Value>>()?;
    references(&extended, &extended, 0)
}

fn extend(document: &Value, name: &str, depth: usize) -> Result<Value> {
    let Some(own) = document.get(name) else {
        return invalid(format!(
            "`extends` refers to `{name}`, which does not exist"
        ));
    };
    if depth > LEVELS {
        return invalid(format!(
            "`extends` forms a cycle or is nested too deeply at `{name}`"
        ));
    }
    let mut all = json!({});
    for parent in texts(&own["extends"]) {
        merge(&mut all, &extend(document, &parent, depth + 1)?);
    }
    merge(&mut all, own);
    Ok(all)
}

/// Deep-merges maps. All other values are replaced.
fn merge(base: &mut Value, over: &Value) {
    if base.is_object() && over.is_object() {
        entries(over).for_each(|(key, value)| merge(&mut base[key], value));
    } else {
        *base = over.clone();
    }
}

fn references(document: &Value, value: &Value, depth: usize) -> Result<Value> {
    if let Some(path) = value.get("!reference") {
        let found = texts(path).iter().fold(document, |at, key| &at[key]);
        if found.is_null() || depth >= 10 {
            return invalid(format!("`!reference {path}` cannot be resolved"));
        }
        return references(document, found, depth + 1);
    }
    match value {
        Value::Array(items) => items
            .iter()
            .map(|item| references(document, item, depth))
            .collect(),
        Value::Object(map) => map
            .iter()
            .map(|(key, item)| Ok((key.clone(), references(document, item, depth)?)))
            .collect(),
        _ => Ok(value.clone()),
    }
}

/// A job definition with its defaults applied.
#[derive(Clone)]
pub(super) struct Spec {
    pub(super) name: String,
    /// The index of the job's stage.
    pub(super) stage: usize,
    pub(super) keys: Value,
    /// The job's variables in one pipeline.
    pub(super) variables: Texts,
}

pub(super) fn jobs(document: &Value, source: &str) -> Result<Vec<Spec>> {
    let global = entries(document).filter(|(name, _)| among(name, GLOBAL));
    let global = global.map(|(name, it)| (name, it.clone())).collect();
    syntax::check_global(&Node::root(&global, source))?;
    let stages = texts(&json!([
        ".pre",
        or(&document["stages"], &json!(["build", "test", "deploy"])),
        ".post"
    ]));
    let mut jobs = Vec::new();
    for (name, job) in
        entries(document).filter(|(name, _)| !name.starts_with('.') && !among(name, GLOBAL))
    {
        // Without a script, the entry adjusts a job of an included template.
        if !document["include"].is_null() && job["script"].is_null() {
            continue;
        }
        syntax::check_job(&Node::root(document, source).at(name))?;
        let mut keys = job.clone();
        for key in INHERITED
            .split(' ')
            .filter(|key| inherits(&job["inherit"]["default"], key))
        {
            keys[key] = or(&job[key], or(&document["default"][key], &document[key])).clone();
        }
        let stage = job["stage"].as_str().unwrap_or("test");
        let Some(stage) = stages.iter().position(|each| each == stage) else {
            return invalid(format!(
                "the stage `{stage}` of `{name}` is not in `stages`"
            ));
        };
        jobs.push(Spec {
            name: name.clone(),
            stage,
            keys,
            variables: Texts::new(),
        });
    }
    if jobs.is_empty() {
        return invalid("no jobs are defined");
    }
    syntax::check_links(&jobs)?;
    Ok(jobs)
}

/// Applies a setting under `inherit`, which is a boolean or a list of names.
pub(super) fn inherits(setting: &Value, name: &str) -> bool {
    setting.is_null() || *setting == true || list(setting).iter().any(|each| *each == name)
}
