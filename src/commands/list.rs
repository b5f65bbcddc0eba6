//! `backlings list`: lists and searches exercises.

use std::collections::HashMap;

use backlings_base::exit::Exit;
use backlings_base::text::{self, count};
use backlings_course::{Course, Exercise, ExerciseKind, Filter, Language, Level, Status};
use backlings_judge::needs::missing_server;
use backlings_study::plan::rank;
use backlings_study::today;
use backlings_ui::table::{Column, Table};
use backlings_ui::{Mark, Style, Tone, output};
use backlings_workspace::Context;

use super::shared::json::ExerciseJson;
use super::shared::open;
use super::shared::options::{Format, Global};

/// The heading for exercises that fit a company but aren't interview preparation.
const UNRANKED: &str = "Beyond the interview";

pub(crate) fn run(global: &Global, filters: &[String], format: Format) -> anyhow::Result<Exit> {
    let context = open::context(global)?;
    context.course.require_intact(filters)?;
    let filter = Filter::search(filters, &context.course)?;
    let mut selected = context.select(&[])?;
    selected.retain(|exercise| filter.matches(exercise, context.status(exercise)));
    if format == Format::Json {
        output::json_field("exercises", &ExerciseJson::list(&context, &selected))?;
        return Ok(Exit::Passed);
    }
    let current = context.current().map(|exercise| exercise.name.clone());
    let is_current = |name: &str| current.as_deref() == Some(name);
    let headings = rank_for_company(&context, filters, &mut selected)?;
    // List interview problems first and separately, because their chapter would reveal the pattern.
    let unsolved = context.unsolved_problems();
    selected.sort_by_key(|exercise| !unsolved.contains(&exercise.name));
    let style = Style::stdout();
    let mut table = Table::new([
        ("  exercise", Column::Left),
        ("title", Column::Flexible),
        ("level", Column::Left),
        ("time", Column::Right),
    ]);
    let mut done = 0;
    let mut chapters = Vec::new();
    for exercise in &selected {
        let status = context.status(exercise);
        done += usize::from(status == Status::Done);
        let mark = match status {
            Status::Done => Mark::Passed,
            Status::Pending if is_current(&exercise.name) => Mark::Current,
            Status::Pending => Mark::Pending,
        };
        let time = match status {
            Status::Done => status.name().to_string(),
            Status::Pending if context.is_skipped(exercise) => "skipped".into(),
            Status::Pending => format!("{} min", exercise.minutes),
        };
        table.row([
            format!("{} {}", style.sign(mark), exercise.name),
            match label(exercise) {
                Some(label) => format!("[{label}] {}", exercise.title),
                None => exercise.title.clone(),
            },
            exercise.difficulty.name().to_string(),
            time,
        ]);
        chapters.push(if unsolved.contains(&exercise.name) {
            "Mock interview"
        } else {
            match &headings {
                Some(headings) => headings.get(&*exercise.name).unwrap_or(&UNRANKED),
                None => chapter(&context.course, exercise),
            }
        });
    }
    let mut lines = emphasis(&context.course, filters, &style)?;
    let mut rows = table.lines(output::columns(), &style).into_iter();
    lines.extend(rows.next());
    let mut previous = None;
    for (row, chapter) in rows.zip(&chapters) {
        if previous.replace(chapter) != Some(chapter) {
            lines.extend([String::new(), style.strong(Tone::Strong, chapter)]);
        }
        lines.push(row);
    }
    lines.push(String::new());
    let mut summary = format!("{}, {done} done", count(selected.len(), "exercise"));
    let skipped = selected.iter().filter(|of| context.is_skipped(of)).count();
    if skipped > 0 {
        summary += &format!(", {skipped} skipped");
    }
    lines.push(summary);
    if selected.iter().any(|it| missing_server(it).is_some()) {
        let note = "A lab or project stage is skipped until its servers are installed. \
                    `backlings doctor` shows the install commands.";
        lines.extend(text::wrap(note, output::page(), "", ""));
    }
    if headings.is_some() {
        let note = "These exercises fit the company's emphasis, which doesn't mean that it asks \
                    these questions. `backlings plan` picks the ones that you have time for.";
        lines.extend(text::wrap(note, output::page(), "", ""));
    }
    output::lines(lines)?;
    Ok(Exit::Passed)
}

/// If the filters name one company, sorts the exercises by their value for its interviews and
/// returns the heading for each ranked exercise.
fn rank_for_company<'c>(
    context: &'c Context,
    filters: &[String],
    exercises: &mut [&Exercise],
) -> anyhow::Result<Option<HashMap<&'c str, &'static str>>> {
    let [company] = &companies(filters)[..] else {
        return Ok(None);
    };
    let guide = context.course.guide()?;
    if guide.plan.is_none() {
        return Ok(None);
    }
    let plan = context.store.progress().active_interview_plan(today());
    let level = plan.map_or_else(|| Level::of_roadmap(context.roadmap()), |plan| plan.level);
    let ranking = rank(
        &context.course,
        &guide,
        level,
        Some(company),
        Language::Rust,
    );
    let lists = [
        ("Coding, most valuable first", &ranking.coding),
        ("System design, most valuable first", &ranking.design),
        ("Behavioral", &ranking.behavioral),
    ];
    let ranked = lists.iter().flat_map(|(heading, list)| {
        list.iter()
            .map(|exercise| (exercise.name.as_str(), *heading))
    });
    let ranked: Vec<(&str, &str)> = ranked.collect();
    exercises.sort_by_cached_key(|exercise| {
        let position = ranked.iter().position(|(name, _)| *name == exercise.name);
        position.unwrap_or(ranked.len())
    });
    Ok(Some(ranked.into_iter().collect()))
}

/// Returns the names in the `company=` filters.
fn companies(filters: &[String]) -> Vec<String> {
    let lists = filters.iter().filter_map(|of| of.strip_prefix("company="));
    let names = lists.flat_map(|names| names.split(','));
    names.map(|name| name.trim().to_lowercase()).collect()
}

/// Returns the heading to list an exercise under: its chapter, or its topic if it has no chapter.
fn chapter<'t>(course: &'t Course, exercise: &Exercise) -> &'t str {
    match course.section_of(exercise) {
        Some(section) => &section.title,
        None => &course.topic(exercise).title,
    }
}

/// Describes what each company named in a `company=` filter emphasizes in interviews.
fn emphasis(course: &Course, filters: &[String], style: &Style) -> anyhow::Result<Vec<String>> {
    let companies = companies(filters);
    if companies.is_empty() {
        return Ok(Vec::new());
    }
    let guide = course.guide()?;
    let mut lines = Vec::new();
    for company in companies.iter().filter_map(|name| guide.company(name)) {
        let first = format!("{}: ", company.name);
        lines.extend(text::wrap(
            &company.emphasis.join(", "),
            output::page(),
            &style.strong(Tone::Info, first),
            "  ",
        ));
    }
    if !lines.is_empty() {
        lines.push(String::new());
    }
    Ok(lines)
}

/// Returns the word that marks an exercise that needs more than a toolchain.
fn label(exercise: &Exercise) -> Option<&'static str> {
    match exercise.kind {
        ExerciseKind::Code(_) | ExerciseKind::Files | ExerciseKind::Incident(_) => {
            exercise.lab_server().map(|_| "lab")
        }
        ExerciseKind::Stage(_) => Some("project"),
        ExerciseKind::Ticket(_) => Some("ticket"),
    }
}
