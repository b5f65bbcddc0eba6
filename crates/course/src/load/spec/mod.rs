//! Validates an `exercise.toml`, and turns it into an [`Exercise`].

#[cfg(test)]
mod tests;
pub(super) mod version;

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::exercise::causes::Causes;
use crate::exercise::paths::STATEMENT;
use crate::exercise::shortcut::Shortcut;
use crate::exercise::{EquivalentMutant, is_error_code};
use crate::manifest::Manifest;
use crate::{
    Bundle, Companion, Complexity, Difficulty, Divisions, Exercise, ExerciseKind, ExerciseLimits,
    Hint, LabServer, Language, Parts, ProjectTests, RealCheck, Runner, Runtime, Stage, Ticket,
    Utility, causes, hints, names,
};

const PROJECT: &str = "`kind = \"stage\"` and `project` must be used together";

/// The values of `kind`.
#[derive(Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum KindKey {
    #[default]
    Rust,
    Files,
    Incident,
    Stage,
    Ticket,
}

/// The contents of `exercise.toml`.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Spec {
    title: String,
    difficulty: Difficulty,
    minutes: u32,
    #[serde(default)]
    concepts: Vec<String>,
    #[serde(default)]
    companies: Vec<String>,
    #[serde(default)]
    covers: Vec<String>,
    #[serde(default)]
    prerequisites: Vec<String>,
    #[serde(default)]
    kind: KindKey,
    language: Option<Language>,
    #[serde(default)]
    files: Vec<String>,
    #[serde(default)]
    given: Vec<String>,
    #[serde(default)]
    data: Vec<String>,
    #[serde(default)]
    features: Vec<String>,
    group: Option<String>,
    #[serde(default)]
    hints: Vec<Hint>,
    #[serde(default)]
    hint_steps: Vec<Vec<u32>>,
    #[serde(default)]
    part: Parts,
    #[serde(default)]
    former_parts: Vec<Vec<usize>>,
    #[serde(default)]
    rules: BTreeMap<String, Vec<u32>>,
    #[serde(default)]
    teaches_errors: Vec<String>,
    #[serde(default)]
    limits: ExerciseLimits,
    #[serde(default)]
    isolate: bool,
    #[serde(default)]
    varies: bool,
    #[serde(default)]
    aliases: Vec<String>,
    #[serde(default)]
    also_known_as: Vec<String>,
    #[serde(default)]
    equivalent_mutants: Vec<EquivalentMutant>,
    complexity: Option<Complexity>,
    real: Option<RealCheck>,
    server: Option<LabServer>,
    #[serde(default)]
    programs: Vec<Utility>,
    project: Option<String>,
    #[serde(default)]
    side: bool,
    #[serde(default)]
    optional: bool,
    runs_in: Option<Runtime>,
    patch: Option<Shortcut>,
    companion: Option<Companion>,
    after: Option<String>,
    #[serde(default)]
    learner_tests: bool,
    #[serde(default)]
    previous_version: bool,
    previous_version_tests: Option<String>,
    #[serde(default)]
    causes: Vec<String>,
}

impl Spec {
    /// Returns the exercise whose files are in `dir`, or says what is wrong with its keys.
    pub(super) fn into_exercise(
        self,
        bundle: &Bundle,
        manifest: &Manifest,
        topic_index: usize,
        name: &str,
        dir: &str,
    ) -> Result<Exercise, String> {
        let kind = self.kind(manifest, name)?;
        let files = self.editable_files(&kind, name)?;
        let data = self.data_files(bundle, dir, &files)?;
        let given = self.given_files(&data)?;
        let group_index = self.group_index(manifest)?;
        self.check_settings()?;
        if let Some(real) = &self.real {
            let file_names: Vec<&String> = files.iter().chain(&given).collect();
            real.validate(&file_names, self.project.is_some())?;
        }

        Ok(Exercise {
            language: self.language(&kind)?,
            has_subdirectory: false,
            name: name.to_string(),
            topic_index,
            group_index,
            topic_dir: manifest.topics[topic_index].dir(),
            title: self.title,
            difficulty: self.difficulty,
            minutes: self.minutes,
            concepts: self.concepts,
            companies: self.companies,
            covers: self.covers,
            prerequisites: self.prerequisites,
            kind,
            files,
            given,
            data,
            features: self.features,
            hints: self.hints,
            hint_steps: self.hint_steps,
            rules: self.rules,
            parts: self.part,
            former_parts: self.former_parts,
            teaches_errors: self.teaches_errors,
            limits: self.limits,
            isolate: self.isolate,
            varies: self.varies,
            since_revision: 0,
            is_repair: false,
            aliases: self.aliases,
            other_titles: self.also_known_as,
            equivalent_mutants: self.equivalent_mutants,
            complexity: self.complexity,
            real: self.real,
            servers: self.server.into_iter().collect(),
            programs: self.programs,
            other_versions: BTreeMap::new(),
        })
    }

    /// Collects the keys that belong to the exercise's kind, and rejects those of other kinds.
    fn kind(&self, manifest: &Manifest, name: &str) -> Result<ExerciseKind, String> {
        const AFTER: &str = "`kind = \"ticket\"` and `after` must be used together";
        if self.optional && !self.side {
            return Err("`optional` needs `side = true`".into());
        }
        if self.runs_in.is_some() && !self.side {
            return Err("`runs_in` needs `side = true`".into());
        }
        if self.runs_in.is_some() && (self.real.is_some() || !self.part.is_empty()) {
            return Err("a stage with `runs_in` can't have `real` or parts".into());
        }
        if self.patch.is_some() && self.kind != KindKey::Stage {
            return Err("only a stage can have `patch`".into());
        }
        if self.companion.is_some() && self.kind != KindKey::Stage {
            return Err("only a stage can have `companion`".into());
        }

        let kind = match (self.kind, &self.after) {
            (KindKey::Ticket, Some(after)) => ExerciseKind::Ticket(self.ticket(manifest, after)?),
            (KindKey::Ticket, None) | (_, Some(_)) => return Err(AFTER.into()),
            (KindKey::Stage, None) => ExerciseKind::Stage(Stage {
                tests: self.project_tests(manifest)?,
                side: self.side,
                optional: self.optional,
                listed_by: manifest.roadmaps_with_step(name),
                companion: self.companion.clone(),
                shortcut: self.patch.clone(),
                runtime: self.runs_in,
            }),
            (KindKey::Incident, None) => {
                self.reject_project_keys()?;
                let listed = self.files.iter().chain(&self.given);
                return Causes::new(self.causes.clone(), listed).map(ExerciseKind::Incident);
            }
            (KindKey::Rust, None) => {
                self.reject_project_keys()?;
                ExerciseKind::Code(Runner::Rust)
            }
            (KindKey::Files, None) => {
                self.reject_project_keys()?;
                ExerciseKind::Files
            }
        };

        if !self.causes.is_empty() {
            return Err("only an incident can have `causes`".into());
        }
        Ok(kind)
    }

    fn reject_project_keys(&self) -> Result<(), String> {
        if self.project.is_some() {
            return Err(PROJECT.into());
        }
        if self.previous_version || self.side || self.learner_tests {
            return Err(
                "only a stage can have `previous_version`, `side` or `learner_tests`".into(),
            );
        }
        Ok(())
    }

    fn language(&self, kind: &ExerciseKind) -> Result<Language, String> {
        let has_rust = self.files.iter().any(|name| name.ends_with(".rs"));
        Ok(match (kind, self.language) {
            (_, Some(Language::Other(name))) => {
                let hint = names::hint(name, Language::KNOWN.map(Language::name));
                return Err(format!("there is no language \"{name}\"{hint}"));
            }
            (ExerciseKind::Files, Some(language)) => language,
            (_, Some(_)) => return Err("only `kind = \"files\"` can have `language`".into()),
            (ExerciseKind::Code(runner), None) => runner.language(),
            (ExerciseKind::Ticket(ticket), None) => ticket.language,
            (ExerciseKind::Incident(_), None) => Language::Rust,
            (ExerciseKind::Files, None) if has_rust => Language::Rust,
            (ExerciseKind::Files | ExerciseKind::Stage(_), None) => Language::Any,
        })
    }

    fn ticket(&self, manifest: &Manifest, after: &str) -> Result<Ticket, String> {
        if self.project.is_none() || self.side {
            return Err("a ticket needs `project`, and can't have `side`".into());
        }
        Ok(Ticket {
            tests: self.project_tests(manifest)?,
            after: after.into(),
            language: Language::default(),
        })
    }

    fn project_tests(&self, manifest: &Manifest) -> Result<ProjectTests, String> {
        let project = self.project.as_ref().ok_or(PROJECT)?;
        let known = || manifest.projects.iter().map(|known| known.name.as_str());
        if !known().any(|name| name == project) {
            let hint = names::hint(project, known());
            return Err(format!(
                "there is no project \"{project}\" in info.toml{hint}"
            ));
        }
        if !self.files.is_empty() || !self.data.is_empty() {
            return Err("a stage can't have `files` or `data`".into());
        }
        Ok(ProjectTests {
            project: project.clone(),
            learner_tests: self.learner_tests,
            previous_version: self.previous_version,
            previous_version_tests: self.previous_version_tests.clone(),
        })
    }

    /// Returns the files that the learner edits. The default is the crate root, if the kind has one.
    fn editable_files(&self, kind: &ExerciseKind, name: &str) -> Result<Vec<String>, String> {
        let root = format!("{name}.rs");
        let mut files = self.files.clone();
        match files.first() {
            None if kind.has_own_root() => files.push(root),
            Some(first) if kind.has_own_root() && *first != root => {
                return Err(format!(
                    "the first entry in `files` must be the crate root, \"{root}\""
                ));
            }
            None if self.project.is_none() => {
                return Err(
                    "`kind = \"files\"` requires `files = [\"…\"]`, the list of files that the \
                     learner edits"
                        .into(),
                );
            }
            _ => {}
        }

        if !self.causes.is_empty() {
            files.push(causes::SEED.into());
        }
        files.iter().try_for_each(|name| check_file_name(name))?;
        Ok(files)
    }

    /// Returns the provided files: a project's statement, those in `given`, and then the `data`.
    fn given_files(&self, data: &[String]) -> Result<Vec<String>, String> {
        let mut given = self.given.clone();
        given.iter().try_for_each(|name| check_file_name(name))?;
        if self.project.is_some() {
            given.retain(|name| name != STATEMENT);
            given.insert(0, STATEMENT.into());
        }
        given.retain(|name| !data.contains(name));
        given.extend_from_slice(data);
        Ok(given)
    }

    fn data_files(
        &self,
        bundle: &Bundle,
        dir: &str,
        files: &[String],
    ) -> Result<Vec<String>, String> {
        let mut data = Vec::new();
        for name in &self.data {
            let found = expand_data(bundle, dir, name.trim_end_matches('/'));
            if found.is_empty() || files.contains(name) {
                return Err(format!(
                    "\"{name}\" is not allowed in `data`: list an additional file or directory that \
                     is next to exercise.toml"
                ));
            }
            data.extend(found);
        }
        Ok(data)
    }

    fn group_index(&self, manifest: &Manifest) -> Result<usize, String> {
        let group = self.group.as_deref().unwrap_or("core");
        let known = || manifest.groups.iter().map(|known| known.name.as_str());
        known().position(|name| name == group).ok_or_else(|| {
            let hint = names::hint(group, known());
            format!("there is no group \"{group}\" in info.toml{hint}")
        })
    }

    fn check_settings(&self) -> Result<(), String> {
        let mut features = self.features.iter();
        if let Some(name) = features.find(|name| !names::is_file_name(name) || *name == "default") {
            return Err(format!(
                "\"{name}\" is not allowed in `features`: list each feature by name, using letters, \
                 digits, - and _"
            ));
        }
        if let Some(code) = self.teaches_errors.iter().find(|code| !is_error_code(code)) {
            return Err(format!(
                "\"{code}\" is not allowed in `teaches_errors`: use rustc's error codes, such as \"E0382\""
            ));
        }
        limits_error(self.minutes, self.limits)
            .or_else(|| hint_steps_error(&self.hints, &self.hint_steps))
            .or_else(|| hints::error(&self.hints, self.part.len(), self.kind == KindKey::Stage))
            .or_else(|| Divisions::new(&self.former_parts, self.part.len()).error())
            .map_or(Ok(()), Err)
    }
}

fn check_file_name(name: &str) -> Result<(), String> {
    if !names::is_file_name(name) || name == "tests.rs" || name == "exercise.toml" {
        return Err(format!(
            "\"{name}\" is not allowed in `files` or `given`: use a plain file name, and list \
             directories under `data`"
        ));
    }
    Ok(())
}

fn limits_error(minutes: u32, limits: ExerciseLimits) -> Option<String> {
    if minutes == 0 || limits.seconds == 0 || limits.memory_mb == 0 {
        return Some(
            "`minutes`, `limits.seconds` and `limits.memory_mb` must be greater than 0".into(),
        );
    }
    None
}

fn hint_steps_error(hints: &[Hint], steps: &[Vec<u32>]) -> Option<String> {
    if !steps.is_empty() && steps.len() != hints.len() {
        return Some("`hint_steps` must have one list of step numbers for each hint".into());
    }
    None
}

/// Expands a `data` entry into file paths relative to the exercise directory.
fn expand_data(bundle: &Bundle, dir: &str, name: &str) -> Vec<String> {
    let path = format!("{dir}/{name}");
    // In a workspace, data files are placed next to a manifest, where these names have a special
    // meaning.
    let taken = ["tests.rs", "exercise.toml", "Cargo.toml", "build.rs", "src"];
    if taken.contains(&name) || !name.split('/').all(names::is_file_name) {
        return Vec::new();
    }
    if bundle.contains(&path) {
        return vec![name.into()];
    }
    let below = bundle.list(&path).unwrap_or_default();
    below
        .iter()
        .map(|path| path[dir.len() + 1..].into())
        .collect()
}
