//! Answers "what do I do today, and why?" for a learner who follows their roadmap.

use backlings_course::Course;
use backlings_progress::{Activity, Progress};
use jiff::civil::Date;

use super::next_step;
use super::recap::Recap;
use crate::next_exercise::catch_up;
use crate::roadmap::outline::{Content, Entry, outline, steps_by_week};
use crate::schedule::{Schedule, ScheduleStatus};
use crate::{Completion, Sequence, State, Step, current_exercise};

/// How many exercises the view looks ahead.
const LOOKAHEAD: usize = 6;

/// Where the learner is on their roadmap, and what comes next.
#[derive(Clone, Debug, Default)]
pub struct Week {
    /// The week of the learner's next step. It depends on their progress rather than on the date.
    pub number: Option<u32>,
    /// The number of weeks in the roadmap.
    pub total: u32,
    pub theme: String,
    pub why: String,
    /// The steps of the week or, without a `number`, of the theme.
    pub steps: Completion,
    /// The steps of each of the roadmap's weeks.
    pub all_weeks: Vec<(u32, Completion)>,
    /// The week before, if the learner has just come to its end.
    pub previous: Option<Recap>,
    /// The estimate for the rest of the week or, without a `number`, of the theme.
    pub minutes_left: u32,
    /// The steps that are still pending before the next one.
    pub left_behind: Vec<Step>,
    pub upcoming: Vec<Upcoming>,
    pub pace: Option<ScheduleStatus>,
    /// The stage whose starting code the learner could take to skip ahead.
    pub stage_ahead: Option<String>,
}

/// A step, or the chapters before one.
#[derive(Clone, Debug)]
pub struct Upcoming {
    /// The title of the exercise or of the first chapter.
    pub title: String,
    pub kind: UpcomingKind,
    pub minutes: u32,
    pub week: Option<u32>,
    /// The day by which the schedule expects it.
    pub due: Option<Date>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum UpcomingKind {
    Step(Step),
    /// This many chapters.
    Reading(usize),
}

impl Week {
    /// Returns the name of the next step's exercise.
    pub fn next_exercise(&self) -> Option<&str> {
        self.upcoming.iter().find_map(|it| match &it.kind {
            UpcomingKind::Step(step) => Some(step.exercise.as_str()),
            UpcomingKind::Reading(_) => None,
        })
    }

    /// Describes the week of the learner's next step. Returns `None` if no step of the roadmap is pending.
    pub fn of(
        course: &Course,
        progress: &Progress,
        activity: &Activity,
        schedule: &Schedule,
        today: Date,
    ) -> Option<Self> {
        let units = outline(course, progress);
        let entries: Vec<_> = units.iter().flat_map(|unit| &unit.entries).collect();
        let current = current_exercise(course, progress)?;
        let next_names = next_exercises(course, progress, activity);

        let next_name = next_names.first()?;
        let (unit, next_entry) = units.iter().find_map(|unit| {
            let entry = unit
                .entries
                .iter()
                .find(|entry| is_pending_in(entry, next_name))?;
            Some((unit, entry))
        })?;

        let minutes_left = units
            .iter()
            .filter(|other| other.heading() == unit.heading())
            .flat_map(|other| &other.entries)
            .filter(|entry| entry.week == next_entry.week && entry.state == State::Pending)
            .map(|entry| entry.minutes)
            .sum();
        let left_behind = entries
            .iter()
            .take_while(|entry| !is_pending_in(entry, next_name))
            .filter(|entry| entry.week.is_some() && entry.state == State::Pending)
            .filter_map(|entry| entry.step().cloned())
            .collect();

        let steps = unit.completion(next_entry.week);
        // The previous week is recapped until the first step of this one has passed.
        let previous = match next_entry.week {
            Some(week) if steps.done == 0 => Recap::of_week_before(&units, week, activity),
            _ => None,
        };

        let all_weeks = steps_by_week(&units);
        Some(Self {
            total: all_weeks.last().map_or(0, |(number, _)| *number),
            all_weeks,
            number: next_entry.week,
            steps,
            previous,
            left_behind,
            theme: unit.theme.clone(),
            why: unit.why.clone(),
            minutes_left,
            upcoming: next_names
                .iter()
                .flat_map(|it| upcoming(&entries, it, schedule))
                .collect(),
            pace: schedule.status(progress, today),
            stage_ahead: catch_up::stage_to_suggest(course, progress, current)
                .map(|it| it.name.clone()),
        })
    }
}

/// Returns the roadmap's next exercises, as they would come if the learner passed each one.
fn next_exercises(course: &Course, progress: &Progress, activity: &Activity) -> Vec<String> {
    let mut sequence = Sequence::of_roadmap(course, progress);
    let first = next_step::on_roadmap(course, &sequence, progress, activity).map(String::from);

    let all = std::iter::successors(first, |last| {
        sequence.done.insert(last.clone());
        Some(sequence.next(Some(last))?.exercise.clone())
    });
    all.take(LOOKAHEAD).collect()
}

fn is_pending_in(entry: &Entry<'_>, exercise: &str) -> bool {
    entry.state == State::Pending && entry.step().is_some_and(|it| it.exercise == exercise)
}

/// Returns an exercise's pending steps, and before them the unread chapters since the previous step.
/// Those are merged, except for the last one, so that they can't crowd out the steps.
fn upcoming(entries: &[&Entry<'_>], exercise: &str, schedule: &Schedule) -> Vec<Upcoming> {
    let first_step = entries.iter().position(|it| is_pending_in(it, exercise));
    let (before, after) = entries.split_at(first_step.unwrap_or(0));

    let previous_step = before.iter().rposition(|it| it.step().is_some());
    let chapters_start = previous_step.map_or(0, |index| index + 1);
    let mut chapters = before[chapters_start..].to_vec();
    chapters.retain(|it| it.state == State::Pending);

    let mut items = Vec::new();
    if let Some((last_chapter, earlier_chapters)) = chapters.split_last() {
        if !earlier_chapters.is_empty() {
            items.push(merge(earlier_chapters, schedule));
        }
        items.push(merge(&[last_chapter], schedule));
    }
    for step in after.iter().take_while(|it| is_pending_in(it, exercise)) {
        items.push(merge(&[step], schedule));
    }
    items
}

/// Describes one step, or one or more chapters, as a single item.
fn merge(entries: &[&Entry<'_>], schedule: &Schedule) -> Upcoming {
    let first = entries[0];
    let (title, kind) = match &first.content {
        Content::Chapter(section) => (&section.title, UpcomingKind::Reading(entries.len())),
        Content::Step(exercise, step) => (&exercise.title, UpcomingKind::Step(step.clone())),
    };

    Upcoming {
        title: title.clone(),
        kind,
        minutes: entries.iter().map(|it| it.minutes).sum(),
        week: first.week,
        due: first.step().and_then(|step| schedule.due_date(step)),
    }
}

#[cfg(test)]
mod tests {
    use backlings_course::Language::{self, Go, Python, Rust};
    #[cfg(unix)]
    use jiff::Timestamp;

    use super::*;
    use crate::fixture::{course, learner};

    fn on(roadmap: &str, language: Language) -> Progress {
        let mut progress = learner(&[language]);
        progress.set_roadmap(roadmap);
        progress
    }

    #[cfg(unix)]
    fn week(progress: &Progress) -> Option<Week> {
        let activity = Activity::default();
        Week::of(
            course(),
            progress,
            &activity,
            &Schedule::default(),
            Date::MIN,
        )
    }

    #[cfg(unix)]
    fn first_step(week: Week) -> Option<Step> {
        week.upcoming.into_iter().find_map(|it| match it.kind {
            UpcomingKind::Step(step) => Some(step),
            UpcomingKind::Reading(_) => None,
        })
    }

    #[test]
    #[cfg(unix)]
    fn looking_at_a_later_exercise_changes_the_week_only_once_it_has_work() {
        let mut progress = on("junior", Python);
        let weeks = crate::outline::exercises_by_week(&outline(course(), &progress));
        let number = |progress: &Progress| week(progress).unwrap().number;

        progress.set_current(&weeks[&7][1]);
        assert_eq!(number(&progress), Some(1));

        // The exercises of the first weeks are left for later.
        progress.pass(&weeks[&5][1], Timestamp::UNIX_EPOCH, "ab");
        assert_eq!(number(&progress), Some(5));

        progress.pass(&weeks[&7][1], Timestamp::UNIX_EPOCH, "ab");
        assert_eq!(number(&progress), Some(7));
    }

    /// Returns a junior who has passed everything before `place`, and is there.
    #[cfg(unix)]
    fn junior_at(place: &str) -> Progress {
        let mut progress = on("junior", Python);
        let sequence = Sequence::of(course(), &progress);
        for name in sequence.exercises().take_while(|it| *it != place) {
            progress.pass(name, Timestamp::UNIX_EPOCH, "ab");
        }
        progress.set_current(place);
        progress
    }

    #[test]
    #[cfg(unix)]
    fn looking_ahead_does_not_change_the_next_step() {
        let mut progress = junior_at("chat_broadcast");
        for later in ["chat_slow_clients", "httpd_bodies", "sql_self_joins"] {
            progress.set_current(later);
            let week = week(&progress).unwrap();
            assert_eq!(week.next_exercise(), Some("chat_broadcast"), "{later}");
        }
    }

    #[test]
    #[cfg(unix)]
    fn steps_that_were_jumped_over_in_the_same_week_are_left_behind() {
        let weeks = crate::outline::exercises_by_week(&outline(course(), &on("junior", Python)));
        let names = &weeks[&1];
        let mut progress = junior_at(&names[0]);
        progress.pass(&names[2], Timestamp::UNIX_EPOCH, "ab");
        progress.set_current(&names[3]);

        let week = week(&progress).unwrap();
        let mut left_behind = Vec::from_iter(week.left_behind.into_iter().map(|it| it.exercise));
        left_behind.dedup();
        assert_eq!(week.number, Some(1));
        assert_eq!(left_behind, names[..2]);
    }

    #[test]
    #[cfg(unix)]
    fn a_pass_ahead_of_the_learners_place_leads_back_to_it() {
        let mut progress = junior_at("httpd_bodies");
        progress.pass("bash_curl", Timestamp::MAX, "ab");

        let next = next_step::after_pass(course(), &progress, &Activity::default(), "bash_curl");
        assert_eq!(next.unwrap().name, "httpd_bodies");
        assert_eq!(
            week(&progress).unwrap().next_exercise(),
            Some("httpd_bodies")
        );
    }

    #[test]
    #[cfg(unix)]
    fn a_review_does_not_change_the_next_steps() {
        let mut progress = Progress::default();
        progress.set_roadmap("junior");
        progress.pass("two_sum", jiff::Timestamp::UNIX_EPOCH, "");
        progress.set_current("smooth_weighted_rr");
        let before = first_step(week(&progress).unwrap());

        progress
            .review
            .insert("two_sum".into(), jiff::Timestamp::UNIX_EPOCH);
        progress.set_current("two_sum");
        assert_eq!(first_step(week(&progress).unwrap()), before);
    }

    #[test]
    fn the_outline_has_the_sequences_steps_in_ascending_weeks() {
        for roadmap in ["junior", "mid", "senior", "full"] {
            for language in [Rust, Python, Go] {
                let mut progress = on(roadmap, language);
                progress.warm_up = language == Rust;
                crate::set_first_project(
                    course(),
                    &mut progress,
                    (language == Python).then_some("respd"),
                );
                let units = outline(course(), &progress);
                let entries = || units.iter().flat_map(|it| &it.entries);
                let sequence = Sequence::of(course(), &progress);
                assert!(
                    entries().filter_map(Entry::step).eq(sequence.steps()),
                    "{roadmap} {language}"
                );
                assert!(entries().filter_map(|it| it.week).is_sorted());
            }
        }
    }

    #[test]
    #[cfg(unix)]
    fn passing_or_skipping_a_weeks_steps_leads_to_the_next_week() {
        let mut progress = on("junior", Rust);
        let units = outline(course(), &progress);
        for number in 1..=16 {
            assert_eq!(week(&progress).unwrap().number, Some(number));
            let entries = units
                .iter()
                .flat_map(|it| &it.entries)
                .filter(|it| it.week == Some(number));
            for Step { exercise, part, .. } in entries.filter_map(Entry::step) {
                match part {
                    Some(it) if it.number < it.total => {
                        progress.pass_parts_of(course().exercise(exercise).unwrap(), it.number);
                    }
                    _ if number == 2 => progress.set_skipped(exercise, true),
                    _ => progress.pass(exercise, Timestamp::UNIX_EPOCH, "ab"),
                }
            }
        }
        assert!(week(&progress).is_none());
        progress.reopen("two_sum");
        progress.reopen("conduit_articles");
        progress.set_skipped("two_sum", false);
        progress.set_current("conduit_articles");
        progress.pass_parts_of(course().exercise("conduit_articles").unwrap(), 1);
        assert_eq!(week(&progress).unwrap().left_behind.len(), 1);
    }

    #[test]
    #[cfg(unix)]
    fn nothing_is_proposed_from_a_skipped_week() {
        for language in [Rust, Python, Go] {
            let mut progress = on("junior", language);
            let weeks = crate::outline::exercises_by_week(&outline(course(), &progress));
            let names = Vec::from_iter(weeks.range(1..=4).flat_map(|(_, names)| names).cloned());
            crate::restart_sequence(course(), &mut progress);
            crate::set_skipped(course(), &mut progress, &names, true);

            let week = week(&progress).unwrap();
            assert!(week.upcoming.iter().all(|it| it.week > Some(4)), "{week:?}");
            assert!(week.stage_ahead.is_none_or(|it| !it.starts_with("conduit")));

            let current = current_exercise(course(), &progress).unwrap();
            let chapters = crate::reading::leading_to(course(), &progress, current);
            let units = outline(course(), &progress);
            for entry in units.iter().flat_map(|it| &it.entries) {
                if let Content::Chapter(section) = entry.content {
                    let is_proposed = chapters.iter().any(|it| it.id == section.id);
                    assert!(!is_proposed || entry.week > Some(4), "{}", section.id);
                }
            }
        }
    }

    #[test]
    #[cfg(unix)]
    fn work_outside_the_weeks_has_a_theme_but_no_number() {
        let place = |progress: &Progress| week(progress).map(|it| (it.number, it.theme)).unwrap();
        let mut progress = on("mid", Rust);
        crate::set_warm_up(course(), &mut progress, true);
        assert_eq!(
            place(&progress),
            (None, course().warm_up().unwrap().title.clone())
        );
        crate::set_first_project(course(), &mut progress, Some("respd"));
        assert_eq!(place(&progress), (None, "The respd project".into()));
        progress.pass_parts_of(course().exercise("respd_protocol").unwrap(), 1);
        assert_eq!(
            first_step(week(&progress).unwrap())
                .unwrap()
                .part
                .unwrap()
                .number,
            2
        );
    }
}
