//! `backlings list`: lists and searches exercises.

use std::io::{IsTerminal, stdout};

use backlings_course::Filter;
use backlings_report::list;
use backlings_ui::output;
use backlings_workspace::planning;

use super::shared::json::ExerciseJson;
use super::shared::open;
use super::shared::options::{Format, Global};

pub(crate) fn run(
    global: &Global,
    filters: &[String],
    all: bool,
    format: Format,
) -> anyhow::Result<()> {
    let context = open::for_report(global)?;
    context.course.require_intact(filters)?;

    // A person who asks for nothing in particular gets an overview. Scripts get every exercise.
    let is_for_person = format == Format::Text && stdout().is_terminal();
    let wants_overview = is_for_person && filters.is_empty() && !all;
    if wants_overview && let Some(lines) = list::by_week(&context) {
        return output::lines(lines);
    }

    let filter = planning::own_filter(&context, Filter::search(filters, &context.course)?)?;
    let mut selected = planning::select(&context, &[])?;
    selected.retain(|exercise| filter.matches(exercise, context.status(exercise)));
    match format {
        Format::Json => output::json_field("exercises", &ExerciseJson::list(&context, &selected)),
        Format::Text if filter.asks_for_weeks() || filter.asks_for_started() => {
            output::lines(list::filtered_by_week(&context, &filter, &selected))
        }
        Format::Text => output::lines(list::search_results(&context, filters, selected)?),
    }
}
