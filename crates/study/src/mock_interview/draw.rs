//! Draws the problems for a coding interview.

use backlings_course::Difficulty::{self, Easy, Hard, Medium};
use backlings_course::{Course, Exercise, Level};
use backlings_progress::{Activity, Progress};

use crate::inclusion::{POOL, is_in_language};
use crate::{problem_language, today};

/// The maximum number of problems in one interview.
const MAX_PROBLEMS: usize = 3;
/// A problem is drawn from at least this many where possible, so that none comes up too often.
const ENOUGH_CHOICES: usize = 25;

/// The mixes of difficulties that suit a level, best first.
fn mixes(level: Level) -> &'static [&'static [Difficulty]] {
    match level {
        Level::Junior => &[&[Medium, Easy], &[Easy]],
        Level::Senior => &[&[Hard, Medium], &[Hard, Easy], &[Hard], &[Medium], &[Easy]],
        Level::Mid => &[
            &[Hard, Medium, Medium],
            &[Medium, Medium],
            &[Medium, Easy],
            &[Medium],
            &[Easy],
        ],
    }
}

/// Draws problems whose estimated times fit in `minutes`, and returns them easiest first. If no
/// problem fits, returns the shortest one.
pub fn draw<'c>(
    course: &'c Course,
    progress: &Progress,
    activity: &Activity,
    company: Option<&str>,
    minutes: u32,
) -> Vec<&'c Exercise> {
    let pool = Pool {
        course,
        exercises: candidates(course, progress, activity, company),
        minutes,
    };
    let level = match progress.active_interview_plan(today()) {
        Some(plan) => plan.level,
        None => Level::of_roadmap(progress.roadmap()),
    };

    // Take the first mix of difficulties that fits, but prefer one without solved problems.
    let is_solved = |exercise: &&Exercise| progress.is_done(&exercise.name);
    let allows_hard = pool.allows_hard();
    let mut problems = mixes(level)
        .iter()
        .filter(|mix| allows_hard || !mix.contains(&Hard))
        .filter_map(|mix| pool.fill(mix))
        .min_by_key(|problems| problems.iter().any(is_solved))
        .unwrap_or_default();

    // Fill the remaining time with one problem after another.
    let extra_difficulties: &[Difficulty] = match level {
        Level::Junior => &[Easy, Medium],
        Level::Mid | Level::Senior => &[Medium, Easy],
    };
    while problems.len() < MAX_PROBLEMS {
        let minutes_reserved = 0;
        let extra = extra_difficulties
            .iter()
            .filter_map(|&difficulty| pool.pick(difficulty, &problems, minutes_reserved))
            .min_by_key(is_solved);
        let Some(extra) = extra else {
            break;
        };
        problems.push(extra);
    }

    if problems.is_empty() {
        let shortest = pool
            .exercises
            .iter()
            .copied()
            .min_by_key(|exercise| exercise.minutes);
        problems.extend(shortest);
    }
    problems.sort_by_key(|exercise| (exercise.difficulty, exercise.minutes));
    problems
}

/// Returns the exercises that an interview may use, in order of preference.
fn candidates<'c>(
    course: &'c Course,
    progress: &Progress,
    activity: &Activity,
    company: Option<&str>,
) -> Vec<&'c Exercise> {
    let matches_company = |exercise: &&Exercise| {
        company.is_none_or(|company| exercise.companies.iter().any(|name| name == company))
    };
    let mut exercises: Vec<&Exercise> = course
        .exercises()
        .iter()
        .filter(|exercise| exercise.is_self_contained() && is_in_language(progress, exercise))
        .filter(|exercise| !exercise.is_practical())
        .filter(matches_company)
        .collect();

    // The topic of interview problems takes precedence, if it has any that match.
    let is_in_pool = |exercise: &&Exercise| course.topic(exercise).id == POOL;
    if exercises.iter().any(is_in_pool) {
        exercises.retain(is_in_pool);
    }
    let mut exercises = by_preference(progress, activity, exercises);

    // An interview doesn't fall back on the base language while the preferred one has problems.
    let languages = &progress.languages;
    let preferred =
        problem_language(course, languages).filter(|language| *language != languages.base());
    let is_preferred = |exercise: &&Exercise| Some(exercise.language()) == preferred;
    if exercises.iter().any(is_preferred) {
        exercises.retain(is_preferred);
    }
    exercises
}

/// Draws one practical problem. It prefers one that is due in the learner's plan, and avoids those
/// that the plan has for a later day.
pub fn draw_practical<'c>(
    course: &'c Course,
    progress: &Progress,
    activity: &Activity,
) -> Option<&'c Exercise> {
    let all = course.exercises().iter();
    let all = all.filter(|it| it.is_practical() && is_in_language(progress, it));
    let plan = progress.active_interview_plan(today());
    let rank = |it: &&Exercise| {
        let mut tasks = plan.iter().flat_map(|plan| &plan.tasks);
        let task = tasks.find(|task| task.exercise() == Some(&it.name));
        let is_due = task.is_some_and(|task| task.date <= today());
        (progress.is_done(&it.name), !is_due, task.is_some())
    };
    let preferred = by_preference(progress, activity, all.collect()).into_iter();
    preferred.min_by_key(rank)
}

/// Drops the skipped problems, and puts the unsolved ones first, starting with those that were tried
/// longest ago or never.
fn by_preference<'c>(
    progress: &Progress,
    activity: &Activity,
    mut exercises: Vec<&'c Exercise>,
) -> Vec<&'c Exercise> {
    exercises.retain(|exercise| !progress.is_skipped(&exercise.name));
    fastrand::shuffle(&mut exercises);
    // The sort is stable, so unattempted problems stay shuffled.
    exercises.sort_by_key(|exercise| {
        let effort = activity.exercises.get(&exercise.name);
        (
            progress.is_done(&exercise.name),
            effort.and_then(|effort| effort.last),
        )
    });
    exercises
}

struct Pool<'c> {
    course: &'c Course,
    /// The candidates, most preferred first.
    exercises: Vec<&'c Exercise>,
    /// The length of the interview.
    minutes: u32,
}

impl<'c> Pool<'c> {
    fn of_difficulty(&self, difficulty: Difficulty) -> impl Iterator<Item = &'c Exercise> {
        let all = self.exercises.iter().copied();
        all.filter(move |exercise| exercise.difficulty == difficulty)
    }

    /// Decides at random whether to draw a hard problem. If a large pool has only a few, such as a
    /// company's, some interviews go without.
    fn allows_hard(&self) -> bool {
        self.exercises.len() < 2 * ENOUGH_CHOICES
            || fastrand::usize(..ENOUGH_CHOICES) < self.of_difficulty(Hard).count()
    }

    /// Returns the shortest time in which there is a choice of problems: enough of them, or half of
    /// those with this difficulty.
    fn time_for_a_choice(&self, difficulty: Difficulty) -> Option<u32> {
        let mut minutes: Vec<u32> = self
            .of_difficulty(difficulty)
            .map(|it| it.minutes)
            .collect();
        minutes.sort_unstable();
        let choices = (minutes.len() / 2).clamp(1, ENOUGH_CHOICES);
        minutes.get(choices - 1).copied()
    }

    /// Picks one problem for each difficulty in `mix`, if they fit in the time.
    fn fill(&self, mix: &[Difficulty]) -> Option<Vec<&'c Exercise>> {
        let shortest = |difficulty: &Difficulty| self.time_for_a_choice(*difficulty);
        let mut drawn = Vec::new();
        for (index, &difficulty) in mix.iter().enumerate() {
            let reserved: Option<u32> = mix[index + 1..].iter().map(shortest).sum();
            drawn.push(self.pick(difficulty, &drawn, reserved?)?);
        }
        Some(drawn)
    }

    /// Picks a problem that leaves `reserved` minutes free, with a new pattern if possible.
    fn pick(
        &self,
        difficulty: Difficulty,
        drawn: &[&Exercise],
        reserved: u32,
    ) -> Option<&'c Exercise> {
        let taken: u32 = drawn.iter().map(|exercise| exercise.minutes).sum();
        let left = self.minutes.checked_sub(taken)?.checked_sub(reserved)?;
        if left < self.time_for_a_choice(difficulty)? {
            return None;
        }
        let candidates = self.of_difficulty(difficulty).filter(|exercise| {
            exercise.minutes <= left && drawn.iter().all(|other| other.name != exercise.name)
        });
        candidates.min_by_key(|one| drawn.iter().any(|two| self.share_pattern(one, two)))
    }

    /// Whether two problems have the same chapter or the same main concept.
    fn share_pattern(&self, one: &Exercise, two: &Exercise) -> bool {
        let chapter = |exercise| self.course.section_of(exercise).map(|section| &section.id);
        let same = |one: Option<&String>, two: Option<&String>| one.is_some() && one == two;
        same(chapter(one), chapter(two)) || same(one.concepts.first(), two.concepts.first())
    }
}

#[cfg(test)]
mod tests {
    use std::collections::HashMap;

    use super::*;

    #[test]
    fn no_problem_comes_up_in_more_than_a_tenth_of_the_interviews() {
        fastrand::seed(1);
        let course = crate::fixture::course();
        for level in Level::ALL {
            let mut progress = Progress::default();
            progress.set_roadmap(level.name());
            for company in [None, Some("amazon")] {
                let mut counts: HashMap<&str, usize> = HashMap::new();
                for _ in 0..200 {
                    let drawn = draw(course, &progress, &Activity::default(), company, 45);
                    let minutes: u32 = drawn.iter().map(|it| it.minutes).sum();
                    assert!((30..=45).contains(&minutes), "{minutes} minutes");
                    for exercise in drawn {
                        *counts.entry(&exercise.name).or_default() += 1;
                    }
                }
                counts.retain(|_, count| *count > 20);
                assert!(counts.is_empty(), "{level:?}, {company:?}: {counts:?}");
            }
        }
    }

    #[test]
    fn a_mock_interview_stays_in_go_despite_a_second_language() {
        use backlings_course::Language;
        let progress = crate::fixture::learner(&[Language::Go, Language::Python]);
        let course = crate::fixture::course_in(Language::Go);
        for seed in 0..10 {
            fastrand::seed(seed);
            let drawn = draw(course, &progress, &Default::default(), None, 90);
            assert!(!drawn.is_empty() && drawn.iter().all(|it| it.language() == Language::Go));
        }
    }
}
