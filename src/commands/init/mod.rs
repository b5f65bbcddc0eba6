//! `backlings init`: creates a workspace.

mod questions;

use std::path::{Path, PathBuf};

use backlings_base::exit::{Exit, UsageError};
use backlings_base::text::count;
use backlings_course::{Course, FULL_ROADMAP, Language};
use backlings_report::{language, plan};
use backlings_ui::{Style, Tone, invocation, markdown, output, prompt, terminal};
use backlings_workspace::{Context, InitError, InitOptions, Workspace};
use clap_complete::engine::ArgValueCandidates;

use super::shared::language::LanguageOptions;
use super::shared::open::{self, DEFAULT_WORKSPACE_DIR};
use super::shared::options::Global;
use super::shared::{candidates, load_course};
use questions::FirstStep;

/// Options for `backlings init`.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// Directory to create
    #[arg(default_value = DEFAULT_WORKSPACE_DIR, value_hint = clap::ValueHint::DirPath)]
    dir: PathBuf,
    /// Roadmap to follow: junior, mid, senior or full [default: prompt if interactive,
    /// otherwise full]
    #[arg(long, value_name = "NAME", add = ArgValueCandidates::new(candidates::roadmaps))]
    roadmap: Option<String>,
    #[command(flatten)]
    language: LanguageOptions,
    /// Start with the course's warm-up exercises
    #[arg(long)]
    warm_up: bool,
    /// Don't initialize a Git repository
    #[arg(long)]
    no_git: bool,
    /// Install only the exercises in your languages, and others when you open them [default if
    /// interactive]
    #[arg(long)]
    minimal: bool,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            dir: DEFAULT_WORKSPACE_DIR.into(),
            roadmap: None,
            language: LanguageOptions::default(),
            warm_up: false,
            no_git: false,
            minimal: false,
        }
    }
}

/// A new workspace.
pub(super) struct NewWorkspace {
    exercises: usize,
    git: bool,
    /// What the learner should know about their languages, followed by a blank line.
    language_note: Vec<String>,
    /// The overview of their interview plan or of the missing servers, followed by a blank line.
    pub(super) overview: Vec<String>,
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    let course = load_course::from_options(global)?;
    let welcome = course.messages().welcome.clone();
    let Some(created) = create(global, course, options)? else {
        return Ok(Exit::Passed);
    };
    let dir = &options.dir;
    let style = Style::stdout();
    let shown = dir.display().to_string();
    let mut lines = vec![
        format!(
            "Created {} with {}{}.",
            style.strong(Tone::Info, &shown),
            count(created.exercises, "exercise"),
            if created.git {
                " and a Git repository"
            } else {
                ""
            }
        ),
        String::new(),
    ];
    let welcome = markdown::lines(&welcome, output::page(), &style);
    if !welcome.is_empty() {
        lines.extend(welcome);
        lines.push(String::new());
    }
    lines.extend(created.language_note);
    lines.extend(created.overview);
    lines.push("To get started, run:".to_string());
    for command in next_commands(dir) {
        lines.push(format!("  {}", style.paint(Tone::Info, command)));
    }
    output::lines(lines)?;
    Ok(Exit::Passed)
}

/// Returns the commands that start watch mode in a new workspace, or that run the first exercise if
/// the terminal doesn't support watch mode.
fn next_commands(dir: &Path) -> Vec<String> {
    let run = if terminal::is_dumb() { " run" } else { "" };
    let shown = invocation::quoted(dir);
    if !invocation::is_cargo_run() {
        let start = invocation::command(&format!("backlings{run}")).into_owned();
        return vec![format!("cd {shown}"), start];
    }
    // After a `cd`, cargo would use the workspace's manifest instead of ours.
    let line = if dir == Path::new(DEFAULT_WORKSPACE_DIR) {
        format!("backlings{run}")
    } else {
        format!("backlings -C {shown}{run}")
    };
    vec![invocation::command(&line).into_owned()]
}

/// Says which servers the roadmap is waiting for. Each paragraph is followed by a blank line.
fn server_notes(context: &Context) -> Vec<String> {
    let Some(waiting) =
        backlings_study::servers::waiting(&context.course, context.store.progress())
    else {
        return Vec::new();
    };
    let summary = format!("{} You can start now and do that later.", waiting.summary());
    let notes = [summary].into_iter().chain(waiting.instructions());
    notes
        .flat_map(|it| [output::paragraph(&it), vec![String::new()]].concat())
        .collect()
}

/// Fails if the course has no warm-up.
pub(super) fn require_warm_up(course: &Course) -> Result<(), UsageError> {
    match course.warm_up() {
        Some(_) => Ok(()),
        None => Err(UsageError(
            "this course has no warm-up; run the command without --warm-up".into(),
        )),
    }
}

/// Turns the errors that the arguments caused into usage errors.
fn classify(error: InitError) -> anyhow::Error {
    match error {
        InitError::Failed { .. } => error.into(),
        error => UsageError(error.to_string()).into(),
    }
}

/// Asks the questions and creates a workspace. Returns `None` if the learner cancels.
pub(super) fn create(
    global: &Global,
    mut course: Course,
    options: &Options,
) -> anyhow::Result<Option<NewWorkspace>> {
    if options.warm_up {
        require_warm_up(&course)?;
    }
    Workspace::check_new(&options.dir).map_err(classify)?;
    let Some(choices) = questions::ask(&course, options)? else {
        output::lines(["Canceled. No workspace was created."])?;
        return Ok(None);
    };
    let languages = &choices.languages;
    course.select_languages(|it| languages.version_of(it));
    let init = InitOptions {
        roadmap: choices.roadmap.clone(),
        git: !options.no_git,
        languages: languages.clone(),
        minimal: options.minimal || prompt::possible(),
    };
    let created = Workspace::init(&options.dir, &course, &init).map_err(classify)?;
    let mut language_note = Vec::new();
    let mut overview = Vec::new();
    let is_default = |it: Language| it == Language::default();
    let has_other_language =
        !languages.project().is_none_or(is_default) || !is_default(languages.problems());
    if choices.first != FirstStep::Roadmap
        || languages.project().is_some()
        || choices.roadmap != FULL_ROADMAP
    {
        let mut context = open::created(created.workspace, course, global)?;
        if has_other_language {
            let mut sentences = context.switch_starters()?;
            if choices.first == FirstStep::Roadmap {
                sentences.extend(language::roadmap_note(&context, &choices.roadmap));
            }
            language_note = output::paragraph(&sentences.join(" "));
            language_note.push(String::new());
        }
        let (course, store) = (&context.course, &mut context.store);
        match &choices.first {
            FirstStep::Roadmap => {}
            FirstStep::WarmUp => {
                store.update(|progress| backlings_study::set_warm_up(course, progress, true))?
            }
            FirstStep::Project(name) => store.update(|progress| {
                backlings_study::set_first_project(course, progress, Some(name))
            })?,
            FirstStep::Interview(plan) => context.workspace.rebuild_plan(course, store, plan)?,
        }
        open::write_index(&context);
        if let Some(stored) = &context.store.progress().interview_plan {
            let guide = context.course.guide()?;
            overview = plan::text::overview(&plan::Report::new(&context, &guide, stored)?);
            overview.push(String::new());
        }
        overview.extend(server_notes(&context));
    }
    Ok(Some(NewWorkspace {
        exercises: created.exercises,
        git: created.git,
        language_note,
        overview,
    }))
}
