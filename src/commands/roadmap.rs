//! `backlings roadmap`: shows, switches and schedules the learner's roadmap.

use backlings_base::exit::{Exit, bail_usage};
use backlings_course::{DaysOff, Hours};
use backlings_report::roadmap::{RoadmapJson, ics, text};
use backlings_ui::{output, prompt};
use backlings_workspace::Context;
use jiff::civil::Date;

use super::shared::language::LanguageOptions;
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
    /// Schedule the roadmap to start on this date (YYYY-MM-DD)
    #[arg(long, value_name = "DATE", value_parser = parse_date)]
    start: Option<Date>,
    /// Hours you can study per week, which determines the length of the schedule
    #[arg(long, value_name = "N")]
    hours: Option<Hours>,
    /// Days of the week on which you don't study, such as sat,sun, or none
    #[arg(long, value_name = "DAYS")]
    days_off: Option<DaysOff>,
    /// Clear the schedule
    #[arg(long, conflicts_with_all = ["start", "hours", "days_off"])]
    no_plan: bool,
    #[command(flatten)]
    language: LanguageOptions,
    /// If you write Python or Go, also do the exercises that only exist in Rust
    #[arg(long)]
    rust: bool,
    /// Make those exercises optional again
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

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    let mut context = open::context(global)?;
    let name = options.name.as_deref().unwrap_or(context.roadmap());
    let name = context.course.require_roadmap(name)?.name.clone();
    let confirmation = if options.show {
        None
    } else {
        if options.language.is_given() {
            if !options.language.switch(&mut context, options.format)? {
                return Ok(Exit::Passed);
            }
            context
                .workspace
                .rebuild_active_plan(&context.course, &mut context.store)?;
        }
        apply_rust(&mut context, options)?;
        apply_project_first(&mut context, options)?;
        apply_warm_up(&mut context, options)?;
        if options.rust || options.no_rust || options.warm_up {
            context.follow_languages()?;
        }
        let confirmation = apply_changes(&mut context, &name, options)?;
        open::write_index(&context);
        confirmation
    };
    let roadmap = || RoadmapJson::new(&context, &name);
    match options.format {
        CalendarFormat::Ics => output::text(&ics::calendar(&context, &name)?)?,
        CalendarFormat::Json => output::json(&roadmap())?,
        CalendarFormat::Text => output::lines(text::lines(&context, &roadmap(), confirmation))?,
    }
    Ok(Exit::Passed)
}

/// Adds or drops the exercises that only exist in Rust, if that was requested. A learner who adds
/// them is offered the warm-up.
fn apply_rust(context: &mut Context, options: &Options) -> anyhow::Result<()> {
    let (course, store) = (&context.course, &mut context.store);
    let languages = &store.progress().languages;
    if options.no_rust && languages.prefers_rust() {
        bail_usage!(
            "your exercises are in Rust; to switch, run `backlings roadmap --language python \
             --no-rust`"
        );
    }
    let is_added = options.rust && !languages.writes_rust();
    if !is_added && !options.no_rust {
        return Ok(());
    }
    let may_ask = is_added
        && !(options.warm_up || options.no_warm_up)
        && options.format == CalendarFormat::Text
        && prompt::possible();
    let warm_up = match course.warm_up().filter(|_| may_ask) {
        Some(topic) => prompt::confirm(&format!("Start with \"{}\"?", topic.title))?,
        None => false,
    };
    store.update(|progress| {
        backlings_study::set_rust_exercises(course, progress, is_added);
        if warm_up {
            backlings_study::set_warm_up(course, progress, true);
        }
    })?;
    Ok(())
}

/// Puts the main project first or returns to the roadmap's order, if that was requested.
fn apply_project_first(context: &mut Context, options: &Options) -> anyhow::Result<()> {
    let (course, store, wanted) = (&context.course, &mut context.store, options.project_first);
    let project = backlings_study::main_project(course).filter(|_| wanted);
    if wanted && project.is_none() {
        bail_usage!("this course has no project; run the command without --project-first");
    }
    if wanted || options.no_project_first {
        store.update(|progress| backlings_study::set_first_project(course, progress, project))?;
    }
    Ok(())
}

/// Adds or drops the warm-up, if that was requested.
fn apply_warm_up(context: &mut Context, options: &Options) -> anyhow::Result<()> {
    let (workspace, course, store) = (&context.workspace, &context.course, &mut context.store);
    if options.warm_up {
        super::init::require_warm_up(course)?;
    }
    if options.warm_up || options.no_warm_up {
        store.update(|progress| backlings_study::set_warm_up(course, progress, options.warm_up))?;
        workspace.rebuild_active_plan(course, store)?;
    }
    Ok(())
}

/// Applies the requested roadmap and schedule changes. Returns a confirmation message if the
/// roadmap was switched.
fn apply_changes(
    context: &mut Context,
    name: &str,
    options: &Options,
) -> anyhow::Result<Option<String>> {
    let choose = options.name.is_some() && name != context.store.progress().roadmap;
    let plan = options.start.is_some()
        || options.hours.is_some()
        || options.days_off.is_some()
        || options.no_plan;
    if !choose && !plan {
        return Ok(None);
    }
    let Context { course, store, .. } = context;
    store.update(|progress| {
        if choose {
            progress.set_roadmap(name);
            backlings_study::follow_sequence(course, progress);
        }
        if options.no_plan {
            progress.plan = None;
        } else if plan {
            backlings_study::reschedule(
                progress,
                options.start,
                options.hours,
                options.days_off.clone(),
            );
        }
    })?;
    let today = backlings_study::today();
    let note = match store.progress().active_interview_plan(today) {
        Some(_) => "Your interview plan comes first.",
        None => "Your completed exercises still count.",
    };
    Ok(choose.then(|| format!("Switched to the {name} roadmap. {note}")))
}
