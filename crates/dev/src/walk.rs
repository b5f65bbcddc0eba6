//! Tests a roadmap end to end the way a learner would work through it: runs watch mode in a
//! pseudo-terminal and saves each solution in turn.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::Context as _;
use backlings_base::fs_util::save;
use backlings_course::{Course, Exercise};
use backlings_judge::unavailable;
use backlings_workspace::Workspace;
use backlings_workspace::projects::TicketRepository;
use backlings_workspace::setup::{self, InitOptions};

use super::check::Progress;
use super::pty::Terminal;

/// The timeout for a verdict. It is long because the first exercise of a dependency group has to
/// build its crates.
const VERDICT_TIMEOUT: Duration = Duration::from_secs(900);
/// How much watch mode's memory may grow after warm-up, in MiB.
const MAX_GROWTH_MIB: f64 = 4.0;
/// The number of warm-up exercises, during which memory is expected to grow.
const WARM_UP_EXERCISES: usize = 8;

/// Specifies which part of a roadmap to test.
#[derive(Clone, Debug)]
pub struct WalkOptions {
    /// The roadmap's name.
    pub roadmap: String,
    /// The exercise to start at, or `None` for the first one.
    pub from: Option<String>,
    /// The number of exercises to test, or `None` for all remaining ones.
    pub count: Option<usize>,
    /// The state directory of `dev check`, to reuse its built dependencies. If `None`, they are
    /// built on demand, as they are for a learner.
    pub built: Option<PathBuf>,
}

/// The result of testing a roadmap.
#[derive(Clone, Copy, Debug, Default)]
pub struct WalkReport {
    /// The number of exercises that passed.
    pub exercises: usize,
    /// The number of chapters that were opened.
    pub chapters: usize,
    /// Whether the roadmap was completed and the final recheck passed.
    pub end: bool,
    /// Watch mode's resident memory in MiB after warm-up and at the end, if the OS reports it.
    pub memory: Option<(f64, f64)>,
}

impl WalkReport {
    /// Returns whether memory growth stayed within the limit.
    pub fn memory_is_stable(&self) -> bool {
        self.memory
            .is_none_or(|(first, last)| last - first <= MAX_GROWTH_MIB)
    }

    /// Notes the memory in use after the exercise at `index`. The baseline stops changing once the
    /// warm-up is over.
    fn record_memory(&mut self, index: usize, memory: f64) {
        let (mut baseline, _) = self.memory.unwrap_or_default();
        if index < WARM_UP_EXERCISES {
            baseline = memory;
        }
        self.memory = Some((baseline, memory));
    }
}

/// Works through the roadmap in a new workspace, calling `on` before each exercise.
///
/// # Errors
/// Fails if a learner with a correct solution would get stuck at any point.
pub fn walk(
    program: &Path,
    dir: &Path,
    course: &Course,
    walk_options: &WalkOptions,
    on: &mut dyn FnMut(Progress),
) -> anyhow::Result<WalkReport> {
    let mut exercises = course.exercises_in_order(&walk_options.roadmap);
    // The warm-up comes first.
    exercises.sort_by_key(|exercise| !course.is_warm_up(exercise));
    exercises.retain(|exercise| exercise.has_solution() && unavailable(exercise).is_none());

    let options = InitOptions::for_roadmap(&walk_options.roadmap);
    let temp_dir = tempfile::TempDir::with_prefix("backlings-walk-")?;
    let workspace = setup::init(&temp_dir.path().join("workspace"), course, &options)?.workspace;
    let (mut store, _) = backlings_progress::Store::open(&workspace.state())?;
    if exercises.iter().any(|exercise| course.is_warm_up(exercise)) {
        store.update(|progress| backlings_study::set_warm_up(course, progress, true))?;
    }
    // Watch mode passes over the exercises for other languages.
    exercises.retain(|exercise| !backlings_study::is_optional(store.progress(), exercise));
    drop(store);
    let steps = selected_steps(&exercises, walk_options)?;
    if let Some(built) = &walk_options.built {
        copy_built_dependencies(built, &workspace)?;
    }

    let first_exercise = steps.first().context("no exercises were selected")?;
    let course_dir = dir.to_str().context("the course path is not valid UTF-8")?;
    let args = ["--track", course_dir, "watch", &first_exercise.name];
    let mut terminal = Terminal::spawn(program, workspace.root(), &args)?;

    let mut report = WalkReport::default();
    for (index, exercise) in steps.iter().enumerate() {
        on(Progress {
            done: index,
            total: steps.len(),
            name: exercise.name.clone(),
        });

        let step = Step {
            exercise,
            previous: index.checked_sub(1).map(|previous| steps[previous]),
            is_last: index + 1 == exercises.len(),
        };
        complete(&mut terminal, &workspace, course, &step, &mut report)
            .with_context(|| format!("failed at {} (exercise {})", exercise.name, index + 1))?;

        if let Some(memory) = terminal.memory() {
            report.record_memory(index, memory);
        }
    }

    terminal.send("q")?;
    Ok(report)
}

/// Returns the exercises that `from` and `count` select.
fn selected_steps<'a, 'c>(
    exercises: &'a [&'c Exercise],
    walk_options: &WalkOptions,
) -> anyhow::Result<&'a [&'c Exercise]> {
    let start = match &walk_options.from {
        Some(name) => {
            let at = exercises.iter().position(|exercise| exercise.name == *name);
            at.with_context(|| {
                format!("{name} is not on the \"{}\" roadmap", walk_options.roadmap)
            })?
        }
        None => 0,
    };

    let rest = &exercises[start..];
    let count = walk_options.count.unwrap_or(rest.len()).min(rest.len());
    Ok(&rest[..count])
}

fn copy_built_dependencies(built: &Path, workspace: &Workspace) -> anyhow::Result<()> {
    // The cache entries refer to crates by absolute path, so copying the entries is enough.
    let records = workspace.state().join("cache/groups");
    std::fs::create_dir_all(&records)?;

    let known = std::fs::read_dir(built.join("cache/groups"));
    for record in
        known.context("no dependencies have been built yet: run `backlings dev check --sample`")?
    {
        let record = record?;
        std::fs::copy(record.path(), records.join(record.file_name()))?;
    }
    Ok(())
}

/// An exercise and its place in the walk.
struct Step<'a> {
    exercise: &'a Exercise,
    previous: Option<&'a Exercise>,
    /// Whether passing it completes the roadmap.
    is_last: bool,
}

/// Completes one exercise: waits for its screen, opens the chapter if a new section starts, saves
/// the solution, waits for the pass and advances.
fn complete(
    terminal: &mut Terminal,
    workspace: &Workspace,
    course: &Course,
    step: &Step<'_>,
    report: &mut WalkReport,
) -> anyhow::Result<()> {
    let exercise = step.exercise;
    let heading = format!("· {}", exercise.name);
    terminal.wait_for(&[&heading])?;

    let section_id = |exercise| course.section_of(exercise).map(|section| &section.id);
    let section = section_id(exercise);
    let previous_section = step.previous.and_then(section_id);
    if section.is_some() && section != previous_section {
        terminal.clear();
        terminal.send("t")?;
        terminal.wait_for(&["Chapter, "])?;
        terminal.clear();
        terminal.send("q")?;
        terminal.wait_for(&[&heading])?;
        report.chapters += 1;
    }

    terminal.clear();
    if let Some(ticket) = TicketRepository::new(workspace, course, exercise) {
        ticket.open()?;
    }
    for file in course.solution(exercise)? {
        let path = workspace.root().join(exercise.code_dir()).join(&file.name);
        save(&path, &file.bytes)?;
    }

    terminal.wait_for_within(&["Passed:"], VERDICT_TIMEOUT)?;
    report.exercises += 1;
    if step.is_last {
        terminal.wait_for_within(&["checked again: all pass"], VERDICT_TIMEOUT)?;
        report.end = true;
    }
    terminal.clear();
    terminal.send("\r")
}
