//! Lists exercises, for `list`.

mod learner;
mod search;
mod terms;
mod weeks;

use std::io::{IsTerminal, stdout};

use backlings_base::exit::UsageError;
use backlings_course::{Course, Exercise, ExerciseKind, Filter, Section, Status};
use backlings_study::outline::Assignment;
use backlings_study::{PassedParts, is_optional, selection};
use backlings_ui::table::{Column, Table};
use backlings_ui::terminal::Terminal;
use backlings_ui::{Mark, Style, Tone, output};

use super::language::language_mark;
pub use learner::Learner;
use terms::Terms;

/// The heading for the problems of a mock interview. They are listed first and separately, because
/// their place in the course would reveal the pattern.
const MOCK_INTERVIEW: &str = "Mock interview";

const MISSING_SERVER: &str = "An exercise is skipped until its servers and tools are installed. \
                              `backlings doctor` shows the install commands.";

/// The rows that the notes below a table and the shell's prompt may need.
const NOTE_ROWS: usize = 9;
/// How many rows above the current exercise are repeated with it.
const ROWS_ABOVE_CURRENT: usize = 2;

/// What the learner has asked for.
pub struct Query<'a> {
    /// The filters as they were typed.
    pub filters: &'a [String],
    pub filter: Filter,
    /// Whether to list the roadmap week by week instead, if it has weeks.
    pub wants_overview: bool,
}

/// Parses the filters of a search. If they match no exercise, the error points to a chapter that does.
pub fn parse(course: &Course, filters: &[String]) -> anyhow::Result<Filter> {
    course.require_intact(filters)?;

    Filter::search(filters, course).map_err(|error| {
        let Some(advice) = Terms::of(filters).chapter_advice(course) else {
            return error.into();
        };
        UsageError(format!("{error}\n{advice}")).into()
    })
}

/// Renders the list as text. In a terminal, the exercises that have the search terms as whole words
/// come first.
pub fn render(learner: &Learner<'_>, query: &Query<'_>) -> anyhow::Result<Vec<String>> {
    if query.wants_overview
        && let Some(lines) = weeks::by_week(learner)
    {
        return Ok(lines);
    }

    let filter = &query.filter;
    let mut selected = selection::matching(learner.course, learner.progress, filter);
    if filter.asks_for_weeks() || filter.asks_for_started() {
        return Ok(weeks::filtered_by_week(learner, filter, &selected));
    }
    if !stdout().is_terminal() {
        return search::search_results(learner, query.filters, selected);
    }

    let terms = Terms::of(query.filters);
    selected.sort_by_cached_key(|exercise| !terms.are_words_in(exercise));

    let mut lines = search::search_results(learner, query.filters, selected)?;
    if let Some(advice) = terms.chapter_advice(learner.course) {
        lines.extend(output::paragraph(&advice));
    }
    Ok(lines)
}

/// How much of an exercise a row stands for.
struct Portion {
    first_part: usize,
    /// The names of its parts, or `None` for the whole exercise.
    label: Option<String>,
    minutes: u32,
    is_done: bool,
}

impl Portion {
    fn whole(learner: &Learner<'_>, exercise: &Exercise) -> Self {
        Self {
            first_part: 1,
            label: None,
            minutes: exercise.minutes,
            is_done: learner.progress.is_done(&exercise.name),
        }
    }

    /// Describes an exercise's steps in one week, unless they are all of its steps.
    fn of(assignment: &Assignment<'_, '_>) -> Option<Self> {
        Some(Self {
            first_part: *assignment.parts.as_ref()?.start(),
            label: assignment.parts_label(),
            minutes: assignment.minutes,
            is_done: assignment.is_done,
        })
    }

    /// Whether a learner who has passed this many parts has come as far as these.
    fn is_reached(&self, passed: usize) -> bool {
        passed + 1 >= self.first_part
    }
}

/// A table whose rows are grouped under headings.
struct Listing<'a> {
    learner: &'a Learner<'a>,
    current: Option<&'a str>,
    style: Style,
    table: Table,
    headings: Vec<String>,
    /// The index of the current exercise's row.
    current_row: Option<usize>,
}

impl<'a> Listing<'a> {
    fn new(learner: &'a Learner<'a>) -> Self {
        Self {
            learner,
            current: learner.current().map(|exercise| exercise.name.as_str()),
            style: Style::stdout(),
            table: Table::new([
                ("  exercise", Column::Left),
                ("title", Column::Flexible),
                ("level", Column::Left),
                ("time", Column::Right),
            ]),
            headings: Vec::new(),
            current_row: None,
        }
    }

    fn exercise(&mut self, heading: &str, exercise: &Exercise) {
        self.portion(heading, exercise, &Portion::whole(self.learner, exercise));
    }

    /// Adds a row for an exercise, or for those of its parts that are in one week.
    fn portion(&mut self, heading: &str, exercise: &Exercise, portion: &Portion) {
        let progress = self.learner.progress;
        let unfinished = self
            .learner
            .unfinished
            .iter()
            .find(|it| it.name == exercise.name)
            .filter(|it| it.is_waiting || portion.is_reached(it.parts_passed));

        // Of the current exercise's rows, only the first one that has work left is marked.
        let has_work_in_later_row = portion.is_done && !progress.is_done(&exercise.name);
        let awaits_mark = self.current == Some(&exercise.name) && self.current_row.is_none();
        let is_current = awaits_mark && !has_work_in_later_row;
        let is_skipped = self
            .learner
            .passed_over
            .shows_as_skipped(progress, exercise);

        let mark = if portion.is_done {
            Mark::Passed
        } else if is_current {
            Mark::Current
        } else if !stdout().is_terminal() {
            // Scripts find the pending exercises by their mark.
            Mark::Pending
        } else if unfinished.is_some() {
            Mark::Started
        } else if is_skipped {
            Mark::Skipped
        } else {
            Mark::Pending
        };
        // Scripts keep the single words, and a row for some of the parts already names those.
        let is_whole_in_terminal = portion.label.is_none() && stdout().is_terminal();
        let credit = if is_whole_in_terminal {
            PassedParts::credited(progress, exercise)
        } else {
            None
        };
        let time_or_status = if portion.is_done {
            credit.map_or(Status::Done.name().into(), |it| it.to_string())
        } else if let Some(unfinished) = unfinished {
            unfinished.state()
        } else if is_optional(progress, exercise) {
            "optional".into()
        } else if is_skipped {
            credit.map_or("skipped".into(), |it| format!("{it}, skipped"))
        } else {
            format!("{} min", portion.minutes)
        };

        let mut labels = Vec::new();
        labels.extend(label(exercise).map(String::from));
        if language_mark(progress, exercise).is_some() {
            labels.push(exercise.language().to_string());
        }
        labels.extend(portion.label.clone());
        let prefix: String = labels.iter().map(|label| format!("[{label}] ")).collect();

        if is_current {
            self.current_row = Some(self.headings.len());
        }
        self.headings.push(heading.into());
        self.table.row([
            format!("{} {}", self.style.sign(mark), exercise.name),
            prefix + &exercise.title,
            exercise.difficulty.name().to_string(),
            time_or_status,
        ]);
    }

    fn chapter(&mut self, heading: &str, section: &Section) {
        let is_read = self.learner.progress.read.contains(&section.id);
        self.headings.push(heading.into());
        self.table.row([
            format!("{} {}", self.style.sign(Mark::done_if(is_read)), section.id),
            format!("[chapter] {}", section.title),
            String::new(),
            if is_read {
                "read".into()
            } else {
                format!("{} min", section.minutes)
            },
        ]);
    }

    /// Renders the table, followed by a blank line. If the current exercise would scroll off the
    /// terminal, that part of the table is repeated at the end.
    fn lines(&self) -> Vec<String> {
        let mut rows = self.table.lines(output::columns(), &self.style).into_iter();
        let mut lines = Vec::new();
        // The first row is the table's header.
        lines.extend(rows.next());

        let mut previous_heading = None;
        let mut current_line = None;
        for (index, (row, heading)) in rows.zip(&self.headings).enumerate() {
            if previous_heading != Some(heading) {
                previous_heading = Some(heading);
                lines.extend([String::new(), self.style.strong(Tone::Strong, heading)]);
            }
            if self.current_row == Some(index) {
                current_line = Some(lines.len());
            }
            lines.push(row);
        }

        if let Some(current_line) = current_line
            && let Some(excerpt) = excerpt_if_scrolled_off(&lines, current_line)
        {
            let title = if self.learner.has_workspace {
                "You are here (scroll up for the whole list):"
            } else {
                "You would start here (scroll up for the whole list):"
            };
            lines.extend([String::new(), self.style.strong(Tone::Info, title)]);
            lines.extend(excerpt);
        }

        lines.push(String::new());
        lines
    }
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

/// Returns a screenful of the lines around `current_line`, if printing them all scrolls it away.
fn excerpt_if_scrolled_off(lines: &[String], current_line: usize) -> Option<Vec<String>> {
    let visible_rows = Terminal::size().height.saturating_sub(NOTE_ROWS);
    let rows_from_current = lines.len() - current_line;
    if !stdout().is_terminal() || rows_from_current <= visible_rows {
        return None;
    }

    let rows_below_title = visible_rows.saturating_sub(1);
    let start = current_line.saturating_sub(ROWS_ABOVE_CURRENT);
    // Even in a tiny window, the excerpt reaches the current line.
    let end = (start + rows_below_title).max(current_line + 1);
    Some(lines[start..end].to_vec())
}
