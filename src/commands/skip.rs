//! `backlings skip`: marks exercises as known, so that watch mode and plans pass over them.

use backlings_base::text::{self, count};
use backlings_course::standard_names;
use backlings_study::is_skipped;
use backlings_ui::{Style, Tone, output, prompt};
use backlings_workspace::{Context, planning};
use clap_complete::engine::ArgValueCandidates;
use serde::Serialize;

use super::shared::options::{Format, FormatOption, Global};
use super::shared::{candidates, open};

/// Options for `backlings skip`.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// Exercises, sections, topics or filters; omit them to list what you have skipped
    #[arg(value_name = "WHAT", add = ArgValueCandidates::new(candidates::filters))]
    what: Vec<String>,
    /// Stop skipping these exercises
    #[arg(long, requires = "what")]
    undo: bool,
    /// Stop skipping all exercises
    #[arg(long, conflicts_with_all = ["what", "undo"])]
    clear: bool,
    #[command(flatten)]
    format: FormatOption,
}

#[derive(Serialize)]
struct SkipJson<'a> {
    /// The exercises that this command skipped or stopped skipping.
    changed: &'a [String],
    skipped: &'a [String],
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<()> {
    let context = &mut *open::context(global)?;
    let skip = !(options.undo || options.clear);
    let names = match options.what.as_slice() {
        [] if options.clear => planning::marked_as_skipped(&context.course, &context.store),
        [] => Vec::new(),
        words => planning::select_to_skip(context, words, skip)?,
    };

    let may_ask = skip && options.format.format == Format::Text && prompt::possible();
    if may_ask
        && planning::skipping_leaves_nothing(&context.course, &context.store, &names)
        && !prompt::confirm("This leaves nothing to do. Skip anyway?")?
    {
        return output::lines(["Canceled. Nothing was skipped."]);
    }

    let changed = planning::set_skipped(
        &context.workspace,
        &context.course,
        &mut context.store,
        &names,
        skip,
    )?;
    let skipped = planning::marked_as_skipped(&context.course, &context.store);
    if options.format.format == Format::Json {
        return output::json(&SkipJson {
            changed: &changed,
            skipped: &skipped,
        });
    }

    let lines = if !skip {
        vec![match changed.len() {
            0 => "Nothing changed: those exercises aren't skipped.".into(),
            number => format!("No longer skipping {}.", count(number, "exercise")),
        }]
    } else if options.what.is_empty() {
        [list(context, &skipped), bypassed_note(context)].concat()
    } else if changed.is_empty() {
        vec!["Nothing changed: those exercises are already done or skipped.".into()]
    } else {
        confirmation(context, &changed)
    };
    output::lines(lines)
}

/// Joins the titles of exercises with semicolons, because a title may contain commas.
pub(super) fn titles(context: &Context, names: &[String]) -> String {
    let exercises = names
        .iter()
        .filter_map(|name| context.course.exercise(name));
    let titles: Vec<&str> = exercises.map(|exercise| exercise.title.as_str()).collect();
    titles.join("; ")
}

/// Describes the exercises that were just skipped, and how to undo that.
pub(super) fn confirmation(context: &Context, changed: &[String]) -> Vec<String> {
    /// Longer lists are left to `backlings skip`.
    const MAX_NAMED: usize = 12;
    let style = Style::stdout();
    let width = output::page();

    let mut amount = count(changed.len(), "exercise");
    let roadmap = backlings_study::roadmap_exercises(&context.course, context.store.progress());
    let in_roadmap = roadmap
        .iter()
        .filter(|it| changed.contains(&it.name))
        .count();
    if in_roadmap < changed.len() {
        amount += &format!(" ({in_roadmap} in your roadmap)");
    }

    let summary = match changed.len() {
        ..=MAX_NAMED => format!("Skipped {amount}: {}.", titles(context, changed)),
        _ => format!("Skipped {amount}. `backlings skip` lists them."),
    };
    let mut lines = text::wrap(&summary, width, "", "  ");

    let hint = "Skipping doesn't count as passing. Reverse it with `backlings undo`, or later with \
                `backlings skip --undo WHAT`.";
    let hint = text::wrap(hint, width, "", "");
    lines.extend(hint.iter().map(|line| style.paint(Tone::Dim, line)));

    if let Some(current) = context.current()
        && !is_skipped(context.store.progress(), current)
    {
        let label = standard_names::label(&current.name, &current.title);
        lines.push(format!("current: {}", style.strong(Tone::Info, &label)));
    }
    lines
}

/// Mentions the stages that the learner went past, which other screens count apart from these skips.
fn bypassed_note(context: &Context) -> Vec<String> {
    let progress = context.store.progress();
    let bypassed = progress.bypassed.iter();
    match bypassed.filter(|it| progress.is_bypassed(it)).count() {
        0 => Vec::new(),
        stages => output::paragraph(&format!(
            "Separately, the starting code that you took covers {}.",
            count(stages, "project stage")
        )),
    }
}

/// Lists the skipped exercises by section.
fn list(context: &Context, skipped: &[String]) -> Vec<String> {
    let course = &context.course;
    let width = output::page();
    if skipped.is_empty() {
        let message = "You haven't skipped anything. Name an exercise, a section or a topic to \
                       skip it, or run `backlings placement` for suggestions.";
        return output::paragraph(message);
    }

    let style = Style::stdout();
    let mut lines = Vec::new();
    let mut previous_id = None;
    for exercise in skipped.iter().filter_map(|name| course.exercise(name)) {
        let topic = course.topic(exercise);
        let (title, id) = match course.section_of(exercise) {
            Some(section) => (&section.title, &section.id),
            None => (&topic.title, &topic.id),
        };
        if previous_id != Some(id) {
            previous_id = Some(id);
            let heading = text::wrap(&format!("{title} ({id})"), width, "", "");
            lines.extend(heading.iter().map(|line| style.strong(Tone::Strong, line)));
        }

        let row = format!("{} ({})", exercise.title, exercise.name);
        lines.extend(text::wrap(&row, width, "  ", "    "));
    }

    lines.push(String::new());
    lines.push(format!("{} skipped", count(skipped.len(), "exercise")));
    lines
}
