//! `backlings roadmap`: shows, switches and schedules the learner's roadmap.

use backlings_base::exit::bail_usage;
use backlings_course::{DaysOff, Hours, Language};
use backlings_progress::{Languages, Progress};
use backlings_report::roadmap::{RoadmapJson, ics, text};
use backlings_ui::{agenda, output, prompt};
use backlings_workspace::{Context, languages, planning};
use jiff::civil::Date;

use super::shared::language::{self, LanguageOptions};
use super::shared::open;
use super::shared::options::{CalendarFormat, Global, parse_date};

/// Options for `backlings roadmap`.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// Roadmap to switch to; omit it to show your current roadmap
    #[arg(add = clap_complete::engine::ArgValueCandidates::new(super::shared::candidates::roadmaps))]
    name: Option<String>,
    /// Show the roadmap without switching to it
    #[arg(long, requires = "name", conflicts_with_all = ["start", "hours", "days_off", "no_plan", "warm_up", "no_warm_up", "project_first", "no_project_first", "language", "rust", "no_rust"])]
    show: bool,
    /// Show every block in detail, which is the default without a terminal
    #[arg(long)]
    all: bool,
    /// Schedule the roadmap to start on this date (YYYY-MM-DD)
    #[arg(long, value_name = "DATE", value_parser = parse_date)]
    start: Option<Date>,
    /// Hours you can study per week, which determines the length of the schedule
    #[arg(long, value_name = "N")]
    hours: Option<Hours>,
    /// Days of the week on which you don't study, such as sat,sun, or none
    #[arg(long, value_name = "DAYS")]
    days_off: Option<DaysOff>,
    /// Move the schedule so that it continues from today, for example after a break
    #[arg(long, conflicts_with_all = ["name", "start", "hours", "days_off", "no_plan"])]
    resume: bool,
    /// Clear the schedule
    #[arg(long, conflicts_with_all = ["start", "hours", "days_off"])]
    no_plan: bool,
    #[command(flatten)]
    language: LanguageOptions,
    /// If you write Python or Go, also do the exercises that only exist in Rust
    #[arg(long)]
    rust: bool,
    /// Make the exercises that only exist in Rust optional again
    #[arg(long, conflicts_with_all = ["rust", "warm_up"])]
    no_rust: bool,
    /// Take the course's warm-up exercises before the rest of your roadmap
    #[arg(long)]
    warm_up: bool,
    /// Drop the warm-up
    #[arg(long, conflicts_with = "warm_up")]
    no_warm_up: bool,
    /// Do all of the main project's stages before the rest of your roadmap
    #[arg(long)]
    project_first: bool,
    /// Return to the roadmap's own order
    #[arg(long, conflicts_with = "project_first")]
    no_project_first: bool,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: CalendarFormat,
}

impl Options {
    fn sets_schedule(&self) -> bool {
        self.start.is_some() || self.hours.is_some() || self.days_off.is_some()
    }

    fn reschedule(&self, progress: &mut Progress) {
        if self.no_plan {
            progress.plan = None;
        } else if self.sets_schedule() {
            backlings_study::reschedule(progress, self.start, self.hours, self.days_off.clone());
        }
    }
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<()> {
    let context = &mut *open::context(global)?;
    let name = options.name.as_deref().unwrap_or(context.roadmap());
    let name = context.course.require_roadmap(name)?.name.clone();

    let mut confirmation = None;
    if !options.show {
        let mut new_languages = None;
        if options.language.is_given() {
            let Some(languages) = options.language.ask(context)? else {
                return Ok(());
            };
            new_languages = Some(languages);
        }
        validate(context, &name, options, new_languages.as_ref())?;
        confirmation = apply(context, &name, options, new_languages)?;
    }

    let shows_all = options.all || output::columns().is_none();
    let roadmap = || RoadmapJson::new(context, &name);
    match options.format {
        CalendarFormat::Ics => output::text(&ics::calendar(context, &name)?)?,
        CalendarFormat::Json => output::json(&roadmap())?,
        CalendarFormat::Text if options.resume && !options.all => {
            output::lines(output::paragraph(&confirmation.unwrap_or_default()))?
        }
        CalendarFormat::Text => {
            output::lines(text::lines(context, &roadmap(), confirmation, shows_all))?
        }
    }
    Ok(())
}

/// Makes every requested change. Returns a confirmation message, if there is one.
fn apply(
    context: &mut Context,
    name: &str,
    options: &Options,
    choice: Option<Languages>,
) -> anyhow::Result<Option<String>> {
    if let Some(choice) = choice {
        language::switch(context, choice, options.format)?;
    }
    let accepted_warm_up = apply_rust(context, options)?;
    let warm_up = accepted_warm_up || options.warm_up;
    apply_order(context, options, warm_up)?;

    // Both of these change which exercises an interview plan can draw on.
    let changes_languages = options.language.is_given() || options.rust || options.no_rust;
    let changes_warm_up = warm_up || options.no_warm_up;
    if changes_languages || changes_warm_up {
        planning::rebuild_active_plan(&context.workspace, &context.course, &mut context.store)?;
    }

    if options.resume {
        return Ok(Some(resume(context)?));
    }
    apply_changes(context, name, options)
}

/// Rejects options that can't be applied, before any of them is.
fn validate(
    context: &Context,
    name: &str,
    options: &Options,
    choice: Option<&Languages>,
) -> anyhow::Result<()> {
    let progress = context.store.progress();
    let languages = choice.unwrap_or(&progress.languages);
    if options.no_rust && languages.first().is_rust() {
        bail_usage!(
            "your exercises are in Rust; to switch, run `backlings roadmap --language python \
             --no-rust`"
        );
    }
    if options.project_first && backlings_study::main_project(&context.course).is_none() {
        bail_usage!("this course has no project; run the command without --project-first");
    }
    if options.warm_up {
        super::init::require_warm_up(&context.course)?;
    }

    if options.resume {
        ics::require_schedule(&context.course, name, progress.plan.as_ref())?;
    }
    if options.format == CalendarFormat::Ics {
        let mut preview = progress.clone();
        options.reschedule(&mut preview);
        ics::require_schedule(&context.course, name, preview.plan.as_ref())?;
    }
    Ok(())
}

/// Adds or drops the exercises that only exist in Rust, if that was requested. A learner who adds
/// them is offered the warm-up. Returns whether they accept it.
fn apply_rust(context: &mut Context, options: &Options) -> anyhow::Result<bool> {
    let language = Language::Rust;
    if options.no_rust {
        languages::remove(context, language)?;
    }
    if !options.rust || context.store.progress().languages.accepts(language) {
        return Ok(false);
    }

    let may_ask = !(options.warm_up || options.no_warm_up)
        && options.format == CalendarFormat::Text
        && prompt::possible();
    let mut warm_up = false;
    if may_ask && let Some(topic) = context.course.warm_up() {
        warm_up = prompt::confirm(&format!("Start with \"{}\"?", topic.title))?;
    }

    languages::add(context, language)?;
    Ok(warm_up)
}

/// Changes what comes before the roadmap, if that was requested: the main project or the warm-up.
fn apply_order(context: &mut Context, options: &Options, warm_up: bool) -> anyhow::Result<()> {
    if warm_up {
        languages::add(context, backlings_study::warm_up_language(&context.course))?;
    }

    let Context { course, store, .. } = context;
    if options.project_first || options.no_project_first {
        let project = if options.project_first {
            backlings_study::main_project(course)
        } else {
            None
        };
        store.update(|progress| backlings_study::set_first_project(course, progress, project))?;
    }
    if warm_up || options.no_warm_up {
        store.update(|progress| backlings_study::set_warm_up(course, progress, warm_up))?;
    }
    Ok(())
}

/// Moves the schedule, and returns a confirmation message.
fn resume(context: &mut Context) -> anyhow::Result<String> {
    let last_day = planning::resume_schedule(&context.course, &mut context.store)?;

    let mut message = agenda::resumed(last_day);
    if last_day.is_some() {
        message = format!("{message} {}", super::reset::WAY_BACK);
    }
    Ok(message)
}

/// Applies the requested roadmap and schedule changes. Returns a confirmation message if the
/// roadmap was switched.
fn apply_changes(
    context: &mut Context,
    name: &str,
    options: &Options,
) -> anyhow::Result<Option<String>> {
    let selected = context.store.progress().selected_roadmap.as_deref();
    let switches_roadmap = options.name.is_some() && selected != Some(name);
    let changes_schedule = options.sets_schedule() || options.no_plan;
    if !switches_roadmap && !changes_schedule {
        return Ok(None);
    }

    let Context { course, store, .. } = context;
    store.update(|progress| {
        if switches_roadmap {
            progress.set_roadmap(name);
            backlings_study::follow_sequence(course, progress);
        }
        options.reschedule(progress);
    })?;
    if !switches_roadmap {
        return Ok(None);
    }

    let today = backlings_study::today();
    let note = match store.progress().active_interview_plan(today) {
        Some(_) => "Your interview plan comes first.",
        None => "Your completed exercises still count.",
    };
    Ok(Some(format!("Switched to the {name} roadmap. {note}")))
}
