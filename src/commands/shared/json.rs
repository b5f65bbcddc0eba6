//! JSON output types shared by several commands (format version 1). Fields may be added, but
//! existing ones must never change.

use std::collections::HashMap;

use backlings_base::logging::LogError;
use backlings_course::{Exercise, LabServer, Language};
use backlings_diagnosis::ExplainedFailure;
use backlings_judge::VerdictKind;
use backlings_progress::Activity;
use backlings_study::unfinished::is_started;
use backlings_study::{is_optional, is_skipped, passed_parts};
use backlings_ui::verdict::{View, summary};
use backlings_workspace::{Context, projects};
use serde::Serialize;

/// An exercise in the output of `list` and `show`.
#[derive(Serialize)]
pub(crate) struct ExerciseJson<'a> {
    name: &'a str,
    topic: &'a str,
    section: Option<&'a str>,
    title: &'a str,
    aliases: &'a [String],
    difficulty: &'a str,
    minutes: u32,
    kind: &'a str,
    /// The language of the selected version or, for a stage, the one that its project names.
    language: Option<Language>,
    /// The selected version. Unlike `language`, it is `any` for SQL, configuration and stages.
    version: Language,
    versions: Vec<Language>,
    status: &'a str,
    /// Whether the learner has marked the exercise as known, or it is a lab that has no server. Its
    /// status is still `pending`.
    skipped: bool,
    /// Whether the learner has worked on it without passing. Its status is still `pending`.
    started: bool,
    parts_passed: usize,
    /// Whether the exercise has no version in the learner's languages.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    optional: bool,
    /// The server that the exercise needs, if it is a lab.
    server: Option<&'a str>,
    /// The project's directory, relative to the workspace root, if the exercise is a stage.
    project: Option<String>,
    current: bool,
    concepts: &'a [String],
    companies: &'a [String],
    /// Paths relative to the workspace root.
    files: Vec<String>,
}

impl<'a> ExerciseJson<'a> {
    pub(crate) fn new(context: &'a Context, exercise: &'a Exercise) -> Self {
        let language = projects::language_of(&context.workspace, exercise);
        let activity = context
            .activity()
            .log_error("reading the history")
            .unwrap_or_default();
        Self::in_language(
            context,
            &activity,
            exercise,
            context.is_current(exercise),
            language,
        )
    }

    /// Describes several exercises, and reads each project only once.
    pub(crate) fn list(context: &'a Context, exercises: &[&'a Exercise]) -> Vec<Self> {
        let current = context.current();
        let activity = context
            .activity()
            .log_error("reading the history")
            .unwrap_or_default();
        let mut languages = HashMap::new();

        let mut described = Vec::new();
        for &exercise in exercises {
            let language = *languages
                .entry(exercise.code_dir())
                .or_insert_with(|| projects::language_of(&context.workspace, exercise));
            let is_current = current.is_some_and(|it| it.name == exercise.name);
            described.push(Self::in_language(
                context, &activity, exercise, is_current, language,
            ));
        }
        described
    }

    fn in_language(
        context: &'a Context,
        activity: &Activity,
        exercise: &'a Exercise,
        current: bool,
        language: Option<Language>,
    ) -> Self {
        let progress = context.store.progress();
        let course = &context.course;
        Self {
            name: &exercise.name,
            topic: &course.topic(exercise).id,
            section: course
                .section_of(exercise)
                .map(|section| section.id.as_str()),
            title: &exercise.title,
            aliases: &exercise.other_titles,
            difficulty: exercise.difficulty.name(),
            minutes: exercise.minutes,
            kind: exercise.kind.name(),
            language: language.map(Language::listed),
            version: exercise.language(),
            versions: exercise.languages(),
            status: context.status(exercise).name(),
            skipped: is_skipped(progress, exercise),
            started: is_started(progress, activity, &exercise.name),
            parts_passed: passed_parts(&context.store, exercise),
            optional: is_optional(progress, exercise),
            server: exercise.lab_server().map(LabServer::name),
            project: exercise.edits_project().then(|| exercise.code_dir()),
            current,
            concepts: &exercise.concepts,
            companies: &exercise.companies,
            files: exercise
                .files
                .iter()
                .map(|file| format!("{}/{file}", exercise.dir()))
                .collect(),
        }
    }
}

/// A verdict in the output of `run` and `check`.
#[derive(Default, Serialize)]
pub(crate) struct VerdictJson {
    exercise: String,
    verdict: &'static str,
    passed: usize,
    failed: usize,
    failures: Vec<FailureJson>,
    /// The number of the first part that doesn't pass, if the exercise has parts.
    #[serde(skip_serializing_if = "Option::is_none")]
    part: Option<usize>,
    compile_ms: u128,
    run_ms: u128,
    /// The hint for the known mistake that the failures match, if any.
    misconception: Option<String>,
    /// Everything other than test failures: compiler diagnostics, errors and notes.
    messages: Vec<String>,
}

#[derive(Serialize)]
struct FailureJson {
    test: String,
    message: String,
    location: Option<String>,
    /// The input that the test was checking, if it reported one.
    #[serde(skip_serializing_if = "Option::is_none")]
    context: Option<String>,
    /// For a stage: the request, the response, the service's log and how to reproduce the failure.
    /// For Python: the traceback.
    #[serde(skip_serializing_if = "String::is_empty")]
    details: String,
}

impl FailureJson {
    fn new(failure: &ExplainedFailure) -> Self {
        Self {
            test: failure.test.clone(),
            message: failure.message.clone(),
            location: failure.location.as_ref().map(ToString::to_string),
            context: failure.context().map(str::to_string),
            details: failure.details.clone(),
        }
    }
}

impl VerdictJson {
    /// Returns the verdict for an exercise that hasn't changed since it passed.
    pub(crate) fn unchanged(exercise: &str, passed: usize) -> Self {
        Self {
            exercise: exercise.into(),
            verdict: "passed",
            passed,
            ..Self::default()
        }
    }

    /// Returns the verdict for an exercise that couldn't be judged.
    pub(crate) fn environment_error(exercise: &str, message: String) -> Self {
        Self {
            exercise: exercise.into(),
            verdict: "environment",
            messages: vec![message],
            ..Self::default()
        }
    }

    pub(crate) fn new(view: &View<'_>) -> Self {
        let verdict = view.verdict;
        let mut messages = Vec::new();
        // After a timeout or a crash, for example, only the summary says what went wrong.
        let has_details = !verdict.failures.is_empty() || !verdict.diagnostics.is_empty();
        let exceeded_limit = matches!(
            verdict.kind,
            VerdictKind::TimedOut { .. }
                | VerdictKind::OutOfMemory { .. }
                | VerdictKind::TooMuchOutput { .. }
        );
        if exceeded_limit || (!verdict.passed() && !has_details) {
            messages.push(summary(verdict));
        }
        if let VerdictKind::Environment { help, .. } = &verdict.kind
            && !help.is_empty()
        {
            messages.push(help.clone());
        }
        for diagnostic in &verdict.diagnostics {
            let plain = console::strip_ansi_codes(&diagnostic.rendered);
            messages.push(plain.trim_end().to_string());
        }
        messages.extend(verdict.remedy().cloned());
        messages.extend(view.note_texts());

        Self {
            exercise: verdict.exercise.clone(),
            verdict: verdict.kind.name(),
            passed: verdict.passed.len(),
            failed: verdict.failures.len(),
            failures: verdict
                .reported_failures
                .iter()
                .map(FailureJson::new)
                .collect(),
            part: verdict.failing_part(),
            compile_ms: verdict.compile.as_millis(),
            run_ms: verdict.run.as_millis(),
            misconception: view.known_mistake().map(|it| it.hint.clone()),
            messages,
        }
    }
}
