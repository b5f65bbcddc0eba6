//! Renders the answer to "what do I do today, and why?" for watch mode and `backlings progress`.

use backlings_base::text::{self, capitalized, first_few, minutes};
use backlings_study::Completion;
use backlings_study::agenda::{Agenda, Focus, NextTask, Work};
use backlings_study::week::{Upcoming, UpcomingKind, Week};

use super::layout::Priority;
use super::{Mark, Style, Tone, agenda, bar, invocation};

/// The most items that the list has, however tall the window is.
const MAX_ITEMS: usize = 6;
/// A narrower window has no room to say when each item is due.
const MIN_WIDTH_FOR_DATES: usize = 52;

/// The view's words, before they are fitted to a window.
#[derive(Default)]
pub struct View {
    /// The week and its theme.
    pub heading: String,
    pub why: String,
    items: Vec<Item>,
    /// How much is left, and the pace.
    pub facts: String,
    /// The exercises before the next step that the learner hasn't started.
    pub untouched: Vec<String>,
}

struct Item {
    title: String,
    when: String,
    minutes: u32,
    is_reading: bool,
}

/// Renders one line with a bar for each week, and marks the `current` one. Without room for bars, each week
/// gets a mark.
pub fn map(
    weeks: &[(u32, Completion)],
    current: Option<u32>,
    width: usize,
    style: &Style,
) -> Option<String> {
    let (first, _) = weeks.first()?;
    let (last, _) = weeks.last()?;
    let mut line = format!("Weeks {first}-{last} ");

    let columns_per_week = width.saturating_sub(text::width(&line)) / weeks.len();
    let has_bars = style.draws_bars() && columns_per_week > bar::WEEK_WIDTH;
    let gap = if columns_per_week > 1 { " " } else { "" };

    for &(number, steps) in weeks {
        let cells = bar::cells(steps, bar::WEEK_WIDTH, style);
        line += &match (has_bars, current == Some(number)) {
            (true, true) => style.sign(Mark::Current) + &cells,
            (true, false) => format!(" {cells}"),
            (false, true) => format!("{gap}{}", style.sign(Mark::Current)),
            (false, false) => format!("{gap}{}", style.sign(bar::mark(steps))),
        };
    }
    Some(style.cut(&line, width).into_owned())
}

impl View {
    /// Returns an empty view if the roadmap is finished.
    pub fn of(agenda: &Agenda, style: &Style) -> Self {
        let separator = format!(" {} ", style.mark(Mark::Dot));
        match &agenda.focus {
            Focus::Week(week) => Self::of_week(week, agenda, &separator),
            Focus::Interview { until, standing } => {
                let more = invocation::message("see `backlings plan`");
                Self {
                    heading: format!("Interview plan, until {}", until.strftime("%B %-d")),
                    items: agenda.tasks.iter().map(task_item).collect(),
                    facts: format!("{}{separator}{more}", capitalized(standing)),
                    ..Self::default()
                }
            }
            Focus::Finished { .. } => Self::default(),
        }
    }

    fn of_week(week: &Week, agenda: &Agenda, separator: &str) -> Self {
        let time_left = minutes(week.minutes_left);
        let work_left = match week.number {
            Some(_) => format!("{time_left} left this week"),
            None => format!("{time_left} left"),
        };

        let mut facts = vec![work_left];
        if !agenda.is_behind_after_break() {
            facts.extend(week.pace.map(agenda::pace));
        }

        // The started ones are listed as unfinished.
        let mut untouched = Vec::from_iter(week.left_behind.iter().map(|it| it.exercise.clone()));
        untouched.retain(|name| !agenda.is_started(name));
        untouched.dedup();

        let item = |upcoming| upcoming_item(upcoming, week, agenda);
        let heading = match week.number {
            Some(number) => format!("Week {number} of {}{separator}{}", week.total, week.theme),
            None => week.theme.clone(),
        };
        Self {
            heading,
            why: week.why.clone(),
            items: week.upcoming.iter().map(item).collect(),
            facts: facts.join(separator),
            untouched,
        }
    }

    /// Names the first few of the exercises that were left untouched. It is empty if there are none.
    pub fn untouched_note(&self) -> String {
        if self.untouched.is_empty() {
            return String::new();
        }
        format!("Earlier, and not started: {}", first_few(&self.untouched))
    }

    /// Describes each of the next few steps, for a page that does its own layout.
    pub fn item_texts(&self) -> Vec<String> {
        let describe = |item: &Item| match item.when.as_str() {
            "" => format!("{} ({})", item.title, minutes(item.minutes)),
            when => format!("{} ({}, {when})", item.title, minutes(item.minutes)),
        };
        self.items.iter().take(MAX_ITEMS).map(describe).collect()
    }

    /// Renders a line for each of the next few steps, with its priority. Chapters never crowd out the
    /// first step.
    pub fn item_lines(&self, width: usize, style: &Style) -> Vec<(Priority, String)> {
        let first_step = self.items.iter().position(|it| !it.is_reading).unwrap_or(0);

        let mut lines = Vec::new();
        for (index, item) in self.items.iter().take(MAX_ITEMS).enumerate() {
            let priority = match index.checked_sub(first_step) {
                None => Priority::High,
                Some(0) => Priority::Required,
                Some(1) => Priority::Medium,
                Some(_) => Priority::Low,
            };
            let mark = if index == first_step {
                Mark::Current
            } else {
                Mark::Pending
            };
            // The mark and a space take two columns.
            let line = item.line(width.saturating_sub(2), style);
            lines.push((priority, format!("{} {line}", style.sign(mark))));
        }
        lines
    }
}

impl Item {
    fn line(&self, width: usize, style: &Style) -> String {
        let shows_dates = width >= MIN_WIDTH_FOR_DATES;
        let when = if shows_dates { self.when.as_str() } else { "" };
        let timing = format!("{when} {:>3} min", self.minutes);

        let title_width = width.saturating_sub(text::width(&timing) + 1);
        let title = text::pad(&style.cut(&self.title, title_width), title_width);
        format!("{title} {}", style.paint(Tone::Dim, timing))
    }
}

fn upcoming_item(upcoming: &Upcoming, week: &Week, agenda: &Agenda) -> Item {
    Item {
        title: title(upcoming, agenda),
        when: when(upcoming, week, agenda),
        minutes: upcoming.minutes,
        is_reading: matches!(upcoming.kind, UpcomingKind::Reading(_)),
    }
}

fn when(upcoming: &Upcoming, week: &Week, agenda: &Agenda) -> String {
    // The dates mean nothing until the learner has moved their schedule.
    if agenda.is_behind_after_break() {
        return String::new();
    }

    match (upcoming.due, upcoming.week) {
        (Some(due), _) if due < agenda.today => "overdue".into(),
        (Some(due), _) if due == agenda.today => "today".into(),
        (Some(due), _) => due.strftime("by %b %-d").to_string(),
        (None, Some(number)) if upcoming.week != week.number && week.pace.is_none() => {
            format!("week {number}")
        }
        (None, _) => String::new(),
    }
}

fn title(Upcoming { title, kind, .. }: &Upcoming, agenda: &Agenda) -> String {
    match kind {
        // Its last part is pending, although that part's own tests pass.
        UpcomingKind::Step(step) if agenda.has_failed_check(&step.exercise) => {
            format!("Fix {}, which failed its check", step.exercise)
        }
        UpcomingKind::Step(step) if agenda.is_waiting(&step.exercise) => {
            format!("Let watch mode check {}", step.exercise)
        }
        // The list of unfinished work only has the name.
        UpcomingKind::Step(step) if step.part.is_none() && agenda.is_started(&step.exercise) => {
            format!("Finish {}: {title}", step.exercise)
        }
        UpcomingKind::Step(step) => {
            // The numbers of a part's rules mean nothing without its statement.
            let title = step.title(title);
            title.split(" (rule").next().unwrap_or_default().into()
        }
        UpcomingKind::Reading(1) => format!("Read: {title}"),
        UpcomingKind::Reading(number) => format!("Read {number} chapters, starting with {title}"),
    }
}

fn task_item(task: &NextTask) -> Item {
    let title = match &task.work {
        Work::Reading { title, .. } => format!("Read: {title}"),
        work => capitalized(&agenda::work(work)),
    };
    Item {
        title,
        when: agenda::when(task.in_days),
        minutes: task.minutes,
        is_reading: false,
    }
}
