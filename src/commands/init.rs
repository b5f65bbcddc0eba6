//! `backlings init`: creates a workspace.

use std::path::{Path, PathBuf};

use backlings_base::exit::{Exit, UsageError};
use backlings_base::text::{self, count};
use backlings_course::{Course, Exercise, FULL_ROADMAP, Language, Roadmap, Section};
use backlings_progress::Progress;
use backlings_report::language;
use backlings_ui::table::{Column, Table};
use backlings_ui::terminal::{self, Terminal};
use backlings_ui::{Style, Tone, invocation, markdown, output, prompt};
use backlings_workspace::{InitError, InitOptions, LanguageChoice, Workspace};
use clap_complete::engine::ArgValueCandidates;

use super::shared::language::LanguageOptions;
use super::shared::open::{self, DEFAULT_WORKSPACE_DIR};
use super::shared::options::Global;
use super::shared::{candidates, load_course};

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
}

impl Default for Options {
    fn default() -> Self {
        Self {
            dir: DEFAULT_WORKSPACE_DIR.into(),
            roadmap: None,
            language: LanguageOptions::default(),
            warm_up: false,
            no_git: false,
        }
    }
}

/// What a new learner has chosen to work on.
struct Choices<'a> {
    roadmap: &'a str,
    /// `None` if the learner wasn't asked.
    languages: Option<LanguageChoice>,
    first: FirstStep,
}

/// Where a new learner starts.
#[derive(Clone, Copy, PartialEq, Eq)]
enum FirstStep {
    WarmUp,
    Project,
    Roadmap,
}

/// A new workspace.
pub(super) struct NewWorkspace {
    git: bool,
    /// What the learner should know about their languages, followed by a blank line.
    pub(super) language_note: Vec<String>,
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    let course = load_course::from_options(global)?;
    let Some(created) = create(global, &course, options)? else {
        return Ok(Exit::Passed);
    };
    let dir = &options.dir;
    let style = Style::stdout();
    let shown = dir.display().to_string();
    let mut lines = vec![
        format!(
            "Created {} with {}{}.",
            style.strong(Tone::Info, &shown),
            count(course.exercises().len(), "exercise"),
            if created.git {
                " and a Git repository"
            } else {
                ""
            }
        ),
        String::new(),
    ];
    let welcome = markdown::lines(&course.messages().welcome, output::page(), &style);
    if !welcome.is_empty() {
        lines.extend(welcome);
        lines.push(String::new());
    }
    lines.extend(shortcuts(&course));
    lines.extend(created.language_note);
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
        return vec![format!("cd {shown}"), format!("backlings{run}")];
    }
    // After a `cd`, cargo would use the workspace's manifest instead of ours.
    let line = if dir == Path::new(DEFAULT_WORKSPACE_DIR) {
        format!("backlings{run}")
    } else {
        format!("backlings -C {shown}{run}")
    };
    vec![invocation::command(&line).into_owned()]
}

/// Tells a new learner that they don't have to work in order. It ends with a blank line.
pub(super) fn shortcuts(course: &Course) -> Vec<String> {
    let mut tip =
        "You can jump to any topic: press l for the list, or run `backlings watch NAME`. \
                   Use `backlings skip` for what you already know."
            .to_string();
    if has_project(course) {
        tip += " Tab switches between your roadmap and the project.";
    }
    if course.guide().is_ok_and(|guide| guide.plan.is_some()) {
        tip += " If you have an interview coming up, run `backlings plan`.";
    }
    let mut lines = output::paragraph(&tip);
    lines.push(String::new());
    lines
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

/// Asks for what the options leave open. With `--roadmap`, the defaults apply instead. Returns
/// `None` if the learner cancels.
fn choose<'a>(course: &'a Course, options: &'a Options) -> anyhow::Result<Option<Choices<'a>>> {
    let may_ask = options.roadmap.is_none() && prompt::possible();
    let roadmap = match &options.roadmap {
        Some(name) => Some(course.require_roadmap(name)?.name.as_str()),
        None => prompt_roadmap(course)?,
    };
    let Some(roadmap) = roadmap else {
        return Ok(None);
    };
    let mut choices = Choices {
        roadmap,
        languages: None,
        first: if options.warm_up {
            FirstStep::WarmUp
        } else {
            FirstStep::Roadmap
        },
    };
    if options.language.is_given() || (may_ask && LanguageChoice::all(course).len() > 1) {
        let Some(choice) = options.language.choice(course, Language::default())? else {
            return Ok(None);
        };
        choices.languages = Some(choice);
    }
    if !may_ask || options.warm_up {
        return Ok(Some(choices));
    }
    let first = prompt_first_step(course, choices.languages.as_ref())?;
    Ok(first.map(|first| Choices { first, ..choices }))
}

/// Whether the course has a project that can run on this machine.
fn has_project(course: &Course) -> bool {
    backlings_study::open_stage(course, &Progress::default()).is_some()
}

/// Offers the project to a learner who builds it in another language than Rust, and the warm-up to
/// one who will write Rust. Returns `None` if the learner cancels.
fn prompt_first_step(
    course: &Course,
    languages: Option<&LanguageChoice>,
) -> anyhow::Result<Option<FirstStep>> {
    let other = languages.filter(|it| !it.project.is_rust());
    if let Some(choice) = other.filter(|_| has_project(course)) {
        let project = format!("The project, in {}", choice.project);
        let answers = [
            (project.as_str(), FirstStep::Project),
            (
                "An interview plan, or my roadmap (which is partly in Rust)",
                FirstStep::Roadmap,
            ),
        ];
        let picked = pick_step("What comes first?", &answers)?;
        if picked != Some(FirstStep::Roadmap) {
            return Ok(picked);
        }
    }
    let writes_rust = languages.is_none_or(|it| it.problems.is_rust());
    let Some(topic) = course.warm_up().filter(|_| writes_rust) else {
        return Ok(Some(FirstStep::Roadmap));
    };
    let offer = format!(
        "\"{}\" is optional ({}). You can add it later with `backlings roadmap --warm-up`, or drop \
         it with --no-warm-up.",
        topic.title,
        size(course, &course.warm_up_exercises().collect::<Vec<_>>())
    );
    output::lines(output::paragraph(&offer))?;
    let mut answers = vec![
        ("Yes, start with the warm-up", FirstStep::WarmUp),
        ("No, go straight to my roadmap", FirstStep::Roadmap),
    ];
    if other.is_none() && has_project(course) {
        answers.push(("No, build the project first", FirstStep::Project));
    }
    pick_step("Take the warm-up?", &answers)
}

fn pick_step(question: &str, answers: &[(&str, FirstStep)]) -> anyhow::Result<Option<FirstStep>> {
    let rows = Vec::from_iter(answers.iter().map(|(row, _)| row.to_string()));
    Ok(prompt::pick(question, &rows)?.map(|index| answers[index].1))
}

/// Prompts for a roadmap. Returns `None` if the learner cancels, and the full roadmap if the
/// session isn't interactive.
fn prompt_roadmap(course: &Course) -> anyhow::Result<Option<&str>> {
    let roadmaps = course.roadmaps();
    if roadmaps.len() < 2 || !prompt::possible() {
        return Ok(Some(FULL_ROADMAP));
    }
    // List the full course last, because beginners are better served by a focused roadmap.
    let (full, mut roadmaps): (Vec<&Roadmap>, Vec<&Roadmap>) = roadmaps
        .iter()
        .partition(|roadmap| roadmap.name == FULL_ROADMAP);
    roadmaps.extend(full);
    let mut table = Table::new([
        ("", Column::Left),
        ("", Column::Flexible),
        ("", Column::Right),
    ]);
    // The prompt can't redraw lines that wrap, so the descriptions are printed above it.
    let mut descriptions = Vec::new();
    for roadmap in &roadmaps {
        let Roadmap {
            name, title, goal, ..
        } = roadmap;
        let mut exercises = course.exercises_in_order(name);
        exercises.retain(|exercise| !course.is_warm_up(exercise));
        table.row([name.clone(), title.clone(), size(course, &exercises)]);
        if !goal.is_empty() {
            let description = format!("{title}: {goal}");
            descriptions.extend(text::wrap(&description, output::page(), "", "  "));
        }
    }
    if !descriptions.is_empty() {
        descriptions.push(String::new());
    }
    output::lines(descriptions)?;
    // Leave room for the selection marker.
    let columns = Terminal::size().width.saturating_sub(3);
    let lines = table.lines(Some(columns), &Style::plain());
    let picked = prompt::pick("Which roadmap?", &lines[1..])?;
    Ok(picked.map(|index| roadmaps[index].name.as_str()))
}

/// Describes the number of exercises and the estimated hours, including reading.
fn size(course: &Course, ordered: &[&Exercise]) -> String {
    if ordered.is_empty() {
        return "no exercises yet".into();
    }
    let mut sections: Vec<&Section> = Vec::new();
    for section in ordered
        .iter()
        .filter_map(|exercise| course.section_of(exercise))
    {
        if !sections.iter().any(|known| known.id == section.id) {
            sections.push(section);
        }
    }
    let exercises: u32 = ordered.iter().map(|exercise| exercise.minutes).sum();
    let chapters: u32 = sections.iter().map(|section| section.minutes).sum();
    let hours = (exercises + chapters).div_ceil(60);
    format!("{}, {hours} h", count(ordered.len(), "exercise"))
}

/// Asks the questions and creates a workspace. Returns `None` if the learner cancels. Errors caused
/// by the arguments are reported as usage errors.
pub(super) fn create(
    global: &Global,
    course: &Course,
    options: &Options,
) -> anyhow::Result<Option<NewWorkspace>> {
    if options.warm_up {
        require_warm_up(course)?;
    }
    let Some(choices) = choose(course, options)? else {
        output::lines(["Canceled. No workspace was created."])?;
        return Ok(None);
    };
    let init = InitOptions {
        roadmap: choices.roadmap.to_string(),
        git: !options.no_git,
    };
    let created = Workspace::init(&options.dir, course, &init).map_err(|error| match error {
        InitError::Failed { .. } => anyhow::Error::from(error),
        error => UsageError(error.to_string()).into(),
    })?;
    let mut language_note = Vec::new();
    if choices.first != FirstStep::Roadmap || choices.languages.is_some() {
        let mut context = open::again(&created.workspace, global)?;
        context.store.update(|progress| match choices.first {
            FirstStep::WarmUp => backlings_study::set_warm_up(course, progress, true),
            FirstStep::Project => backlings_study::set_project_first(course, progress, true),
            FirstStep::Roadmap => {}
        })?;
        if let Some(choice) = &choices.languages {
            let mut sentences = context.choose_languages(choice)?;
            if choices.first != FirstStep::Project {
                sentences.extend(language::roadmap_note(&context, choices.roadmap));
            }
            if !choice.project.is_rust() || !choice.problems.is_rust() {
                language_note = output::paragraph(&sentences.join(" "));
                language_note.push(String::new());
            }
        }
    }
    Ok(Some(NewWorkspace {
        git: created.git,
        language_note,
    }))
}
