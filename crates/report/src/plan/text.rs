//! Renders a plan as text.

use std::cmp::Reverse;

use backlings_base::text::{self, capitalized, count};
use backlings_course::{Countdown, Course};
use backlings_progress::{Adjustment, TaskKind};
use backlings_study::plan::Reason;
use backlings_ui::{Mark, Tone};

use super::{Day, LeftOutJson, Report, TaskJson};
use crate::language::alternative_to;
use crate::page::Page;

/// How many exercises of a list are named.
const EXAMPLES: usize = 3;
/// The width of a task's mark and label, including the spaces around them.
const INDENT: usize = 13;
/// The width of a task's difficulty and time.
const FACTS: usize = 16;

/// Renders today's tasks and the next day's.
pub fn today(report: &Report<'_>) -> Vec<String> {
    let mut page = title_page(report);
    page.total("  ", report.steps);

    let Some(today) = report.days.iter().find(|day| day.date == report.today) else {
        page.blank();
        page.paragraph(match report.days_left {
            0 => "Your interview is today. Good luck!",
            1.. => "The plan hasn't started yet. `backlings plan --all` shows every day.",
            _ => {
                "This plan has ended, so watch mode follows your roadmap again. Create a new plan \
                 with --until and --hours, or delete this one with `backlings plan --clear`."
            }
        });
        return page.lines;
    };

    if let Some(adjustment) = report.adjustment
        && adjustment.date == report.today
    {
        page.blank();
        page.paragraph(&describe_adjustment(report.course, adjustment));
    }
    if report.pace_changed == Some(report.today) {
        add_pace(&mut page, report);
    }

    add_day(&mut page, report, today);
    let days_so_far = report.days.iter().filter(|day| day.date <= report.today);
    if let Some(stage) = days_so_far.flat_map(|day| &day.countdown).last() {
        add_stage(&mut page, stage);
    }

    let has_work = |day: &&Day<'_>| day.tasks.iter().any(|task| !task.done);
    let mut later_days = report.days.iter().filter(|day| day.date > report.today);
    if let Some(next) = later_days.find(has_work) {
        add_preview(&mut page, report, next);
    }
    add_footer(&mut page);
    page.lines
}

/// Renders a summary of a plan that was just created or changed.
pub fn overview(report: &Report<'_>) -> Vec<String> {
    let mut page = title_page(report);
    add_contents(&mut page, report);
    add_left_out(&mut page, report, false);
    if let Some(today) = report.days.iter().find(|day| day.date == report.today) {
        add_day(&mut page, report, today);
    }
    add_footer(&mut page);
    page.lines
}

/// Renders every day of a plan.
pub fn all(report: &Report<'_>) -> Vec<String> {
    let mut page = title_page(report);
    page.total("  ", report.steps);
    if !report.emphasis.is_empty() {
        page.paragraph(&format!("Emphasis: {}.", report.emphasis.join(", ")));
    }
    add_contents(&mut page, report);
    for day in &report.days {
        if day.date >= report.today || !day.tasks.is_empty() {
            add_day(&mut page, report, day);
        }
        day.countdown
            .iter()
            .for_each(|stage| add_stage(&mut page, stage));
    }
    page.heading(&format!("{}: interview", report.until.strftime(DAY)));
    add_left_out(&mut page, report, true);
    page.lines
}

const DAY: &str = "%a, %b %-d";

const NOUNS: [(TaskKind, &str); 9] = [
    (TaskKind::WarmUp, "warm-up exercise"),
    (TaskKind::Coding, "coding problem"),
    (TaskKind::Design, "system design exercise"),
    (TaskKind::CapacitySheet, "capacity sheet"),
    (TaskKind::Behavioral, "behavioral exercise"),
    (TaskKind::MockCoding, "coding mock"),
    (TaskKind::MockDesign, "design mock"),
    (TaskKind::Review, "review"),
    (TaskKind::Rehearsal, "story rehearsal"),
];

fn noun(kind: TaskKind) -> Option<&'static str> {
    NOUNS.iter().find(|it| it.0 == kind).map(|it| it.1)
}

/// Starts a page with the interview's date and the plan's settings.
fn title_page(report: &Report<'_>) -> Page {
    let mut page = Page::new();
    let subject = match report.company {
        Some(company) => format!("{} interview", capitalized(company)),
        None => "Interview".into(),
    };
    let when = match usize::try_from(report.days_left) {
        Ok(0) | Err(_) => String::new(),
        Ok(days) => format!(", in {}", count(days, "day")),
    };
    let own_name = report.company_level.map(|name| format!(" {name},"));
    page.heading(&format!(
        "{subject} on {}{when} ({} level,{} {} per week)",
        report.until.strftime(DAY),
        report.level.name(),
        own_name.unwrap_or_default(),
        report.weekly
    ));
    page
}

fn add_footer(page: &mut Page) {
    page.blank();
    let hint = "Run `backlings` to start, or `backlings plan --all` to see every day.";
    page.painted(Tone::Dim, hint, "");
}

/// Adds the number of tasks of each kind, the days off and the pace.
fn add_contents(page: &mut Page, report: &Report<'_>) {
    let tasks: Vec<_> = report.days.iter().flat_map(|day| &day.tasks).collect();
    let mut parts = task_counts(report, &tasks);
    let chapters: usize = tasks.iter().map(|task| task.chapters.len()).sum();
    if chapters > 0 {
        parts.push(count(chapters, "chapter"));
    }

    let minutes = report.days.iter().map(|day| day.minutes).sum();
    page.paragraph(&format!("{}: {}.", duration(minutes), parts.join(", ")));

    add_language(page, report);
    if !report.days_off.is_empty() {
        page.paragraph(&format!("Days off: {}.", report.days_off));
    }
    if report.pace_changed.is_some() {
        add_pace(page, report);
    }
}

/// Counts the tasks by their nouns. The kinds are in the order of [`NOUNS`], and within a kind, the most
/// frequent noun comes first.
fn task_counts(report: &Report<'_>, tasks: &[&TaskJson<'_>]) -> Vec<String> {
    struct Group<'a> {
        kind: TaskKind,
        noun: &'a str,
        size: usize,
    }

    let mut groups: Vec<Group<'_>> = Vec::new();
    for task in tasks {
        let Some(noun) = task_noun(report, task) else {
            continue;
        };
        match groups.iter_mut().find(|group| group.noun == noun) {
            Some(group) => group.size += 1,
            None => groups.push(Group {
                kind: task.kind,
                noun,
                size: 1,
            }),
        }
    }

    groups.sort_by_key(|group| {
        let position = NOUNS.iter().position(|(kind, _)| *kind == group.kind);
        (position, Reverse(group.size))
    });
    groups
        .iter()
        .map(|group| count(group.size, group.noun))
        .collect()
}

/// Returns what the summary counts a task as. Chapters and drafts aren't counted as tasks.
fn task_noun(report: &Report<'_>, task: &TaskJson<'_>) -> Option<&'static str> {
    if task.kind != TaskKind::Coding {
        return noun(task.kind);
    }

    match task.name.and_then(|name| report.course.exercise(name)) {
        Some(exercise) if exercise.ticket().is_some() => Some("ticket"),
        Some(exercise) if exercise.is_practical() => Some("practical problem"),
        _ => noun(task.kind),
    }
}

/// Says how much of the plan is in Rust, and what the alternative is.
fn add_language(page: &mut Page, report: &Report<'_>) {
    let alternative = alternative_to(report.course, report.base_language);
    if report.base_language.has_design_exercises() {
        if let Some(other) = alternative {
            page.paragraph(&format!(
                "Rust is needed for {} of the {}. For a plan in {other} instead, run \
                 `backlings plan --language {}`.",
                report.in_rust,
                count(report.exercises, "exercise"),
                other.name()
            ));
        }
        return;
    }

    let mut message = format!(
        "{} None of the remaining tasks needs Rust.",
        report.about_problems
    );
    if let Some(name) = report.suggested_stage
        && let Some(stage) = report.course.exercise(name)
        && let Some(project) = stage.project()
    {
        message += &format!(
            " If you have time to build a backend too, try the {} project: `backlings watch {}`.",
            capitalized(project),
            stage.name
        );
    }
    page.paragraph(&message);
}

/// Says how the learner's pace has changed the estimates.
fn add_pace(page: &mut Page, report: &Report<'_>) {
    let changes = NOUNS.iter().filter_map(|(kind, noun)| {
        let percent = report.pace.get(kind)?;
        Some(format!("{noun}s get {}", time_difference(*percent)))
    });
    let changes: Vec<String> = changes.collect();
    if changes.is_empty() {
        page.paragraph("Your pace matches the course's estimates again.");
    } else {
        page.paragraph(&format!("Adjusted to your pace: {}.", changes.join(", ")));
    }
}

fn add_day(page: &mut Page, report: &Report<'_>, day: &Day<'_>) {
    add_day_heading(page, report, day);
    for task in &day.tasks {
        add_task(page, report, task, day.date == report.today);
    }
}

/// Adds a day with only the titles of its pending tasks.
fn add_preview(page: &mut Page, report: &Report<'_>, day: &Day<'_>) {
    add_day_heading(page, report, day);
    let pending = day.tasks.iter().filter(|task| !task.done);
    let titles: Vec<&str> = pending.map(|task| task.title.as_str()).collect();
    page.paragraph(&titles.join("; "));
}

fn add_day_heading(page: &mut Page, report: &Report<'_>, day: &Day<'_>) {
    let prefix = match day.date {
        date if date == report.today => "Today, ",
        date if date.yesterday().ok() == Some(report.today) => "Tomorrow, ",
        _ => "",
    };
    let time = match day.minutes {
        0 => "day off".into(),
        minutes => duration(minutes),
    };
    page.heading(&format!("{prefix}{}: {time}", day.date.strftime(DAY)));
}

/// Adds a task below its chapters. Today's tasks come with their commands, except for
/// pending exercises and their own chapters, which watch mode offers by itself.
fn add_task(page: &mut Page, report: &Report<'_>, task: &TaskJson<'_>, is_today: bool) {
    let add_command = |page: &mut Page, command: &str| {
        if is_today {
            page.painted(Tone::Info, &format!("`{command}`"), &" ".repeat(INDENT));
        }
    };

    let course = report.course;
    // Watch mode offers a pending exercise's own chapter, so that one needs no command.
    let own_section = match task.name {
        Some(name) if task.kind.is_exercise() && !task.done => course
            .exercise(name)
            .and_then(|exercise| course.section_of(exercise)),
        _ => None,
    };

    let mut minutes = task.minutes;
    for chapter in &task.chapters {
        add_row(
            page,
            chapter.read,
            "read",
            chapter.title,
            "",
            chapter.minutes,
        );
        let is_own_chapter = own_section.is_some_and(|section| section.id == chapter.section);
        if !chapter.read && !is_own_chapter {
            add_command(page, &format!("backlings read {}", chapter.section));
        }
        minutes = minutes.saturating_sub(chapter.minutes);
    }

    // A reading task consists only of its chapters.
    let Some(label) = task_label(course, task) else {
        return;
    };
    let difficulty = match task.kind {
        TaskKind::Coding => task.difficulty.unwrap_or_default(),
        _ => "",
    };

    add_row(page, task.done, label, &task.title, difficulty, minutes);
    let needs_command = !task.done && !task.kind.is_exercise();
    if needs_command && let Some(command) = &task.command {
        add_command(page, command);
    }
}

/// Returns the word that starts a task's row, or `None` for a reading task.
fn task_label(course: &Course, task: &TaskJson<'_>) -> Option<&'static str> {
    let exercise = task.name.and_then(|name| course.exercise(name));
    let label = match task.kind {
        TaskKind::Reading => return None,
        TaskKind::WarmUp => "warm-up",
        TaskKind::Review => "review",
        TaskKind::Coding if exercise.is_some_and(|it| it.ticket().is_some()) => "ticket",
        TaskKind::Coding => "coding",
        TaskKind::Design | TaskKind::CapacitySheet => "design",
        TaskKind::Draft | TaskKind::Behavioral | TaskKind::Rehearsal => "stories",
        TaskKind::MockCoding | TaskKind::MockDesign => "mock",
    };
    Some(label)
}

fn add_row(page: &mut Page, done: bool, label: &str, title: &str, difficulty: &str, minutes: u32) {
    let facts = format!("{difficulty} {minutes:>3} min");
    let facts = facts.trim_start();
    let room = page.width.saturating_sub(INDENT).max(2 * FACTS);
    let columns = room - text::width(facts) - 2;
    let mut titles = text::wrap(title, columns, "", "").into_iter();
    page.lines.push(format!(
        "  {} {label:<8} {}  {}",
        page.style.sign(Mark::done_if(done)),
        text::pad(&titles.next().unwrap_or_default(), columns),
        page.style.paint(Tone::Dim, facts)
    ));
    let indent = " ".repeat(INDENT);
    page.lines
        .extend(titles.map(|title| format!("{indent}{title}")));
}

fn add_stage(page: &mut Page, stage: &Countdown) {
    // Only the last day leaves time for its list.
    let note = if stage.days > 1 {
        " (as time allows)"
    } else {
        ""
    };
    page.heading(&format!("Countdown: {}{note}", stage.before));
    stage.items.iter().for_each(|item| page.bullet(item));
}

fn add_left_out(page: &mut Page, report: &Report<'_>, in_detail: bool) {
    if !report.left_out.is_empty() {
        page.heading("Left out");
    }
    for group in &report.left_out {
        page.bullet(&explanation(report.course, group, in_detail));
    }
}

/// Says how many exercises the plan leaves out for one reason, and why.
fn explanation(course: &Course, group: &LeftOutJson<'_>, in_detail: bool) -> String {
    let noun = group.kind.and_then(noun).unwrap_or("exercise");
    let what = count(group.exercises.len(), noun);
    let time = duration(group.minutes);
    let why = match group.reason {
        Reason::NoTime => &format!("lower priority (would take another {time})"),
        Reason::NeedsRust => "not available in your language",
        Reason::Skipped => "marked as known",
        Reason::OutOfScope => "not the focus of this interview",
    };
    if !in_detail {
        return format!("{what}: {why}");
    }

    let detail = match group.reason {
        Reason::NoTime => &format!("Next in line: {}.", examples(course, &group.exercises)),
        Reason::NeedsRust => "`backlings plan --language rust` makes a plan that draws on them.",
        Reason::Skipped => "`backlings skip` lists them.",
        Reason::OutOfScope if group.topics.is_empty() => "",
        Reason::OutOfScope => &format!("Topics not covered: {}.", group.topics.join(", ")),
    };
    format!("{what}: {why}. {detail}")
}

/// Describes a percentage of the estimated time, as in "15% less time".
pub(crate) fn time_difference(percent: u32) -> String {
    let direction = if percent < 100 { "less" } else { "more" };
    format!("{}% {direction} time", percent.abs_diff(100))
}

/// Tells the learner why the plan was rebuilt, and which exercises that added or dropped.
fn describe_adjustment(course: &Course, adjustment: &Adjustment) -> String {
    let mut message = match (adjustment.missed, adjustment.early) {
        (0, 0) if !adjustment.retries.is_empty() => "The plan was updated.".to_string(),
        (0, 0) => "The course or the system date has changed, so the plan was updated.".to_string(),
        (0, early) => format!(
            "You were {} ahead, so the remaining tasks have moved up.",
            count(early, "task")
        ),
        (missed, _) => format!(
            "You were {} behind, so the remaining days were replanned.",
            count(missed, "task")
        ),
    };

    let mut added = adjustment.added.clone();
    added.retain(|name| !adjustment.retries.contains(name));
    for (label, names) in [
        (
            "Unsolved in a mock interview, so coming back",
            &adjustment.retries,
        ),
        ("Dropped (lowest priority)", &adjustment.dropped),
        ("Added", &added),
    ] {
        if !names.is_empty() {
            message += &format!(" {label}: {}.", examples(course, names));
        }
    }
    message
}

/// Lists the titles of the first few exercises.
fn examples<S: AsRef<str>>(course: &Course, names: &[S]) -> String {
    let shown = names.iter().take(EXAMPLES).map(AsRef::as_ref);
    let shown = shown.map(|name| course.exercise(name).map_or(name, |it| &it.title));
    let shown: Vec<&str> = shown.collect();
    match names.len() - shown.len() {
        0 => shown.join("; "),
        more => format!("{}; and {more} more", shown.join("; ")),
    }
}

/// Formats a time, in whole hours once the minutes no longer matter.
fn duration(minutes: u32) -> String {
    match minutes {
        600.. => format!("{} h", (minutes + 30) / 60),
        _ => text::minutes(minutes),
    }
}
