//! Lists exercises, for `list`.

mod search;
mod weeks;

use std::io::{IsTerminal, stdout};

use backlings_course::{Exercise, ExerciseKind, Section, Status};
use backlings_ui::table::{Column, Table};
use backlings_ui::terminal::Terminal;
use backlings_ui::{Mark, Style, Tone, output};
use backlings_workspace::Context;

use super::language::language_mark;
use backlings_study::{is_optional, is_skipped};
pub use search::search_results;
pub use weeks::by_week;

/// The heading for the problems of a mock interview. They are listed first and separately, because
/// their place in the course would reveal the pattern.
const MOCK_INTERVIEW: &str = "Mock interview";

const MISSING_SERVER: &str = "An exercise is skipped until its servers and tools are installed. \
                              `backlings doctor` shows the install commands.";

/// The rows that the notes below a table and the shell's prompt may need.
const NOTE_ROWS: usize = 8;
/// How many rows above the current exercise are repeated with it.
const ROWS_ABOVE_CURRENT: usize = 2;

/// A table whose rows are grouped under headings.
struct Listing<'a> {
    context: &'a Context,
    current: Option<&'a str>,
    style: Style,
    table: Table,
    headings: Vec<String>,
    /// The index of the current exercise's row.
    current_row: Option<usize>,
}

impl<'a> Listing<'a> {
    fn new(context: &'a Context) -> Self {
        Self {
            context,
            current: context.current().map(|exercise| exercise.name.as_str()),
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
        let context = self.context;
        let status = context.status(exercise);
        let mark = match status {
            Status::Done => Mark::Passed,
            Status::Pending if self.current == Some(&exercise.name) => Mark::Current,
            Status::Pending => Mark::Pending,
        };
        let time = match status {
            Status::Done => status.name().to_string(),
            Status::Pending if is_optional(context.store.progress(), exercise) => "optional".into(),
            Status::Pending if is_skipped(context.store.progress(), exercise) => "skipped".into(),
            Status::Pending => format!("{} min", exercise.minutes),
        };
        let language = language_mark(context.store.progress(), exercise)
            .map(|_| exercise.language().to_string());
        let labels = label(exercise).into_iter().chain(language.as_deref());
        let labels: String = labels.map(|label| format!("[{label}] ")).collect();
        if self.current == Some(&exercise.name) {
            self.current_row = Some(self.headings.len());
        }
        self.headings.push(heading.into());
        self.table.row([
            format!("{} {}", self.style.sign(mark), exercise.name),
            labels + &exercise.title,
            exercise.difficulty.name().to_string(),
            time,
        ]);
    }

    fn chapter(&mut self, heading: &str, section: &Section) {
        let is_read = self.context.store.progress().read.contains(&section.id);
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
        let mut lines = Vec::from_iter(rows.next());
        let mut previous = None;
        let mut current = None;
        for (index, (row, heading)) in rows.zip(&self.headings).enumerate() {
            if previous.replace(heading) != Some(heading) {
                lines.extend([String::new(), self.style.strong(Tone::Strong, heading)]);
            }
            if self.current_row == Some(index) {
                current = Some(lines.len());
            }
            lines.push(row);
        }
        let room = Terminal::size().height.saturating_sub(NOTE_ROWS);
        if let Some(current) = current
            && stdout().is_terminal()
            && lines.len() - current > room
        {
            let start = current.saturating_sub(ROWS_ABOVE_CURRENT);
            let end = (start + room.saturating_sub(1)).max(current + 1);
            let title = "You are here (scroll up for the whole list):";
            lines.extend([String::new(), self.style.strong(Tone::Info, title)]);
            lines.extend_from_within(start..end);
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
