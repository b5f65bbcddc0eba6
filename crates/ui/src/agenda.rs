//! Puts the learner's agenda into words.

use backlings_base::text::{count, minutes};
use backlings_course::standard_names;
use backlings_study::agenda::{Agenda, MockChoice, Work};
use backlings_study::reviews::DAILY_MINUTES;
use backlings_study::unfinished::Unfinished;
use backlings_study::{Pace, ScheduleStatus};
use jiff::civil::Date;

/// Describes how far the learner is, as in "3/53 steps done, 4-day streak".
pub fn standing(agenda: &Agenda) -> String {
    let done = agenda.completion.to_string();
    match agenda.streak {
        0 | 1 => done,
        days => format!("{done}, {days}-day streak"),
    }
}

/// Says in one sentence what is due today, if anything is.
pub fn due(agenda: &Agenda) -> Option<String> {
    let amounts = [
        (agenda.reviews_today.len(), "review"),
        (agenda.cards_due.unwrap_or(0), "flashcard"),
        (agenda.tasks_due, "plan task"),
    ];
    let parts: Vec<String> = amounts
        .into_iter()
        .filter(|&(number, _)| number > 0)
        .map(|(number, noun)| count(number, noun))
        .collect();
    (!parts.is_empty()).then(|| format!("Due today: {}.", parts.join(", ")))
}

/// Names an unfinished exercise, as in "lru_cache (2/4 parts)".
pub fn unfinished(exercise: &Unfinished) -> String {
    let label = standard_names::label(&exercise.name, &exercise.title);

    let mut notes = Vec::new();
    if exercise.is_waiting {
        notes.push("waiting for its check".into());
    } else if exercise.parts_passed > 0 || exercise.was_reset {
        notes.push(exercise.state());
    }
    if !exercise.is_on_roadmap {
        notes.push("not on roadmap".into());
    }

    if notes.is_empty() {
        label
    } else {
        format!("{label} ({})", notes.join(", "))
    }
}

/// Greets a learner who is back from a break.
pub fn welcome_back(days_away: usize) -> String {
    match days_away {
        ..=365 => format!("Welcome back. You last studied {days_away} days ago."),
        _ => "Welcome back. You last studied over a year ago.".into(),
    }
}

/// Says how to move the schedule from the command line.
pub const HOW_TO_RESUME: &str =
    "`backlings roadmap --resume` moves your schedule to continue from today.";

/// Confirms that the schedule was moved, given its new last day, or says why it wasn't.
pub fn resumed(last_day: Option<Date>) -> String {
    match last_day {
        Some(day) => format!(
            "Your schedule continues from today, and now ends on {}.",
            day.strftime("%B %-d, %Y")
        ),
        None => "You aren't behind schedule, so there is nothing to move.".into(),
    }
}

/// Confirms that an exercise with this estimate was queued for review.
pub fn queued(name: &str, estimate: u32) -> String {
    if estimate <= DAILY_MINUTES {
        return format!("{name} will be among your first reviews tomorrow.");
    }
    format!(
        "{name} is due for review tomorrow. It takes {}, so it will be that day's only review.",
        minutes(estimate)
    )
}

/// Describes a day that is this many days away.
pub fn when(days: usize) -> String {
    match days {
        0 => "today".into(),
        1 => "tomorrow".into(),
        days => format!("in {days} days"),
    }
}

/// Names a mock interview in lowercase, without an article.
pub fn mock(choice: &MockChoice) -> String {
    match choice {
        MockChoice::Coding { .. } => "mock coding interview".into(),
        MockChoice::Design { title, .. } => format!("mock design interview ({title})"),
        MockChoice::CapacitySheet { title, .. } => format!("capacity sheet ({title})"),
    }
}

/// Names a task of the interview plan, for use within a sentence.
pub fn work(work: &Work) -> String {
    match work {
        Work::Exercise { title, .. } => title.clone(),
        Work::Reading { title, .. } => format!("the chapter {title}"),
        Work::Review(review) => format!("a review of {}", review.title),
        Work::Mock(choice) => format!("a {}", mock(choice)),
        Work::Rehearsal(_) => "a rehearsal of your stories".into(),
    }
}

/// Compares the learner's progress with their schedule, in estimated time.
pub fn pace(status: ScheduleStatus) -> String {
    let pace = match status {
        ScheduleStatus::Before { start } => {
            return start.strftime("schedule starts on %B %-d").to_string();
        }
        ScheduleStatus::During { pace, .. } => pace,
        ScheduleStatus::Over { left, .. } if left.minutes == 0 => Pace::OnSchedule,
        ScheduleStatus::Over { left, .. } => Pace::Behind(left),
    };
    match pace {
        Pace::Behind(it) => format!("{} behind schedule", minutes(it.minutes)),
        Pace::OnSchedule => "on schedule".into(),
        Pace::Ahead(it) => format!("{} ahead of schedule", minutes(it.minutes)),
    }
}
