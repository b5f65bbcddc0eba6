//! Measures the learner's progress on the skills of their roadmap.

use backlings_course::{Course, Exercise, Guide, Skill};
use backlings_progress::{Activity, Progress};
use serde::Serialize;

use crate::{Sequence, is_optional, is_skipped, offered_exercises};

/// The share of a skill's exercises that the learner has to solve without seeing the solution.
pub const MIN_ALONE_PERCENT: usize = 75;

/// The learner's progress on the skills of their roadmap.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Skills {
    pub roadmap: String,
    /// The level of the roles that call for these skills, such as "entry-level".
    pub level: String,
    /// The number of skills that are met.
    pub met: usize,
    pub total: usize,
    /// The name of the unmet skill with the least progress.
    weakest: Option<String>,
    pub items: Vec<SkillProgress>,
}

/// The learner's progress on one skill.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SkillProgress {
    pub name: String,
    pub title: String,
    pub goal: String,
    pub met: bool,
    #[serde(flatten)]
    pub counts: Counts,
    /// `None` if the skill is met.
    pub next: Option<Next>,
    /// In the roadmap's order.
    pub exercises: Vec<ExerciseOutcome>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ExerciseOutcome {
    pub exercise: String,
    pub title: String,
    pub outcome: Outcome,
}

/// What the learner has done about an exercise. The earlier an outcome is listed, the sooner its
/// exercise is suggested as the next step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    Pending,
    /// They skipped it, by hand or after the placement test.
    Skipped,
    /// It can't run, because a server or a tool is missing.
    Unavailable,
    /// They saw the solution before each of their passes.
    AfterSolution,
    /// It is a stage that came with the starting code of a later one.
    Bypassed,
    /// They have passed it without seeing the solution first. Hints are allowed.
    Alone,
}

impl Outcome {
    pub fn of(progress: &Progress, activity: &Activity, exercise: &Exercise) -> Self {
        if !progress.is_done(&exercise.name) {
            return Self::without_pass(progress, exercise);
        }

        let effort = activity.exercises.get(&exercise.name);
        if effort.is_some_and(|effort| effort.needed_solution()) {
            Self::AfterSolution
        } else {
            Self::Alone
        }
    }

    /// Returns the outcome of an exercise that hasn't passed.
    pub fn without_pass(progress: &Progress, exercise: &Exercise) -> Self {
        if progress.is_bypassed(&exercise.name) {
            Self::Bypassed
        } else if progress.is_skipped(&exercise.name) {
            Self::Skipped
        } else if is_skipped(progress, exercise) {
            Self::Unavailable
        } else {
            Self::Pending
        }
    }
}

/// The number of exercises with each [`Outcome`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Counts {
    pub total: usize,
    pub alone: usize,
    pub after_solution: usize,
    pub skipped: usize,
    pub bypassed: usize,
    pub unavailable: usize,
    pub pending: usize,
}

impl Counts {
    /// Returns the number of exercises that the learner could have solved. Joining a project with
    /// its starting code is part of the course, so the stages before that don't count against them.
    fn expected(&self) -> usize {
        self.total - self.bypassed
    }

    fn alone_percent(&self) -> usize {
        self.alone * 100 / self.expected().max(1)
    }

    fn meet_skill(&self) -> bool {
        self.pending == 0 && self.alone_percent() >= MIN_ALONE_PERCENT
    }
}

impl FromIterator<Outcome> for Counts {
    fn from_iter<I: IntoIterator<Item = Outcome>>(outcomes: I) -> Self {
        let mut counts = Self::default();
        for outcome in outcomes {
            counts.total += 1;
            match outcome {
                Outcome::Alone => counts.alone += 1,
                Outcome::AfterSolution => counts.after_solution += 1,
                Outcome::Skipped => counts.skipped += 1,
                Outcome::Bypassed => counts.bypassed += 1,
                Outcome::Unavailable => counts.unavailable += 1,
                Outcome::Pending => counts.pending += 1,
            }
        }
        counts
    }
}

/// The next thing to do for a skill.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Next {
    pub action: Action,
    pub exercise: String,
    #[serde(skip)]
    pub title: String,
    /// The command that starts it.
    pub command: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Action {
    Solve,
    /// Solve an exercise that the learner has skipped.
    SolveSkipped,
    /// Solve the exercise again, this time without the solution.
    Review,
    /// Start a stage or a ticket over, because those have no reviews.
    Redo,
    /// Install the server or the tool that the exercise needs.
    Install,
}

impl Next {
    /// Returns what would get an exercise solved alone, unless it already is.
    pub fn of(exercise: &Exercise, outcome: Outcome) -> Option<Self> {
        let action = match outcome {
            Outcome::Alone => return None,
            Outcome::Pending => Action::Solve,
            Outcome::Skipped => Action::SolveSkipped,
            Outcome::Unavailable => Action::Install,
            Outcome::AfterSolution if exercise.can_be_reviewed() => Action::Review,
            Outcome::AfterSolution | Outcome::Bypassed => Action::Redo,
        };

        let name = &exercise.name;
        let command = match action {
            Action::Solve | Action::SolveSkipped => format!("backlings watch {name}"),
            Action::Review => format!("backlings review {name}"),
            Action::Redo => format!("backlings reset {name}"),
            Action::Install => "backlings doctor".into(),
        };
        Some(Self {
            action,
            exercise: name.clone(),
            title: exercise.title.clone(),
            command,
        })
    }
}

impl Skills {
    /// Returns `None` if the course defines no skills for the learner's roadmap.
    pub fn of(
        course: &Course,
        guide: &Guide,
        progress: &Progress,
        activity: &Activity,
    ) -> Option<Self> {
        let set = guide.skills.get(progress.roadmap())?;
        let required = required_exercises(course, progress, progress.roadmap());

        let learner = Learner {
            progress,
            activity,
            sequence: Sequence::of_roadmap(course, progress),
        };
        let mut items = Vec::new();
        for (skill, exercises) in set.divide(course, &required) {
            if !exercises.is_empty() {
                items.push(learner.measure(skill, &exercises));
            }
        }
        if items.is_empty() {
            return None;
        }

        // Among equally weak skills, the one that comes up first on the roadmap is named.
        let unmet = items.iter().filter(|skill| !skill.met);
        let weakest = unmet.min_by_key(|skill| (skill.counts.alone_percent(), learner.turn(skill)));
        Some(Self {
            roadmap: progress.roadmap().to_string(),
            level: set.level.clone(),
            met: items.iter().filter(|skill| skill.met).count(),
            total: items.len(),
            weakest: weakest.map(|skill| skill.name.clone()),
            items,
        })
    }

    /// Returns the unmet skill with the smallest share of exercises solved alone. Among equals, it
    /// is the one that the roadmap reaches first.
    pub fn weakest(&self) -> Option<&SkillProgress> {
        let name = self.weakest.as_ref()?;
        self.items.iter().find(|skill| skill.name == *name)
    }

    /// Returns the unmet skill with the largest share of exercises solved alone, among those that the
    /// learner has begun.
    pub fn closest(&self) -> Option<&SkillProgress> {
        let is_begun = |counts: &Counts| counts.alone + counts.after_solution + counts.skipped > 0;

        self.items
            .iter()
            .filter(|skill| !skill.met && is_begun(&skill.counts))
            .max_by_key(|skill| skill.counts.alone_percent())
    }

    /// Counts the exercises of all skills.
    pub fn counts(&self) -> Counts {
        let exercises = self.items.iter().flat_map(|skill| &skill.exercises);
        exercises.map(|exercise| exercise.outcome).collect()
    }
}

/// Returns the exercises that a roadmap's skills divide among them.
pub(super) fn required_exercises<'c>(
    course: &'c Course,
    progress: &Progress,
    roadmap: &str,
) -> Vec<&'c Exercise> {
    let mut required = offered_exercises(course, progress, roadmap);
    required.retain(|exercise| !is_optional(progress, exercise));
    required
}

struct Learner<'a> {
    progress: &'a Progress,
    activity: &'a Activity,
    sequence: Sequence,
}

impl Learner<'_> {
    fn outcome(&self, exercise: &Exercise) -> Outcome {
        Outcome::of(self.progress, self.activity, exercise)
    }

    fn measure(&self, skill: &Skill, exercises: &[&Exercise]) -> SkillProgress {
        let counts: Counts = exercises.iter().map(|it| self.outcome(it)).collect();
        let met = counts.meet_skill();

        let outcomes = exercises.iter().map(|exercise| ExerciseOutcome {
            exercise: exercise.name.clone(),
            title: exercise.title.clone(),
            outcome: self.outcome(exercise),
        });
        SkillProgress {
            name: skill.name.clone(),
            title: skill.title.clone(),
            goal: skill.goal.clone(),
            met,
            counts,
            next: if met { None } else { self.next(exercises) },
            exercises: outcomes.collect(),
        }
    }

    /// Prefers what the learner can start right away, without replacing their project's code.
    fn next(&self, exercises: &[&Exercise]) -> Option<Next> {
        let exercise = exercises.iter().min_by_key(|exercise| {
            let outcome = self.outcome(exercise);
            let is_blocked = self.sequence.blocked_by(&exercise.name).is_some();
            let replaces_code = outcome == Outcome::AfterSolution && !exercise.can_be_reviewed();
            (outcome, is_blocked, replaces_code)
        })?;
        Next::of(exercise, self.outcome(exercise))
    }

    /// Returns the position of a skill's next step on the roadmap.
    fn turn(&self, skill: &SkillProgress) -> usize {
        let next = skill.next.as_ref();
        let position = next.and_then(|next| self.sequence.position(&next.exercise));
        position.unwrap_or(usize::MAX)
    }
}

#[cfg(test)]
mod tests {
    use backlings_course::Language;
    use jiff::Timestamp;

    use super::*;
    use crate::fixture;

    const EXERCISES: [&str; 4] = ["two_sum", "kadane", "ttl_cache", "conduit_health"];

    struct Junior {
        progress: Progress,
        activity: Activity,
    }

    impl Junior {
        fn new() -> Self {
            let mut progress = fixture::learner(&[Language::Rust]);
            progress.set_roadmap("junior");
            Self {
                progress,
                activity: Activity::default(),
            }
        }

        fn pass(&mut self, names: &[&str], saw_solution: bool) {
            for &name in names {
                self.progress.pass(name, Timestamp::now(), "1");
                let effort = self.activity.exercises.entry(name.into()).or_default();
                effort.rounds.push(Default::default());
                effort.rounds.last_mut().unwrap().solution = saw_solution;
            }
        }

        fn skills(&self) -> Option<Skills> {
            let guide = format!(
                "[skills.junior]\nlevel = ''\n\
                 skill = [{{ name = 'a', title = '', goal = '', exercises = {EXERCISES:?} }}]"
            );
            let guide = toml::from_str(&guide).unwrap();
            Skills::of(fixture::course(), &guide, &self.progress, &self.activity)
        }

        fn skill(&self) -> SkillProgress {
            self.skills().unwrap().items.remove(0)
        }

        fn next(&self) -> Option<String> {
            self.skill().next.map(|next| next.command)
        }
    }

    #[test]
    fn a_skill_is_open_while_an_exercise_is_pending() {
        let mut junior = Junior::new();
        junior.pass(&EXERCISES[1..], false);
        assert_eq!(junior.next().unwrap(), "backlings watch two_sum");
        assert_eq!(junior.skills().unwrap().weakest().unwrap().name, "a");

        junior.pass(&["two_sum"], false);
        assert!(junior.skill().met);
        assert_eq!(junior.skills().unwrap().weakest(), None);
    }

    #[test]
    fn the_closest_skill_is_the_unmet_one_with_the_largest_share_solved() {
        let mut junior = Junior::new();
        let mut skills = junior.skills().unwrap();
        assert_eq!(skills.closest(), None);

        // Each pass adds a skill that is one exercise further along, and the last one is met.
        for exercise in EXERCISES {
            junior.pass(&[exercise], false);
            skills.items.insert(0, junior.skill());
        }
        assert_eq!(skills.closest().unwrap().counts.alone, 3);
    }

    #[test]
    fn a_few_skips_are_counted_and_many_leave_the_skill_open() {
        let mut junior = Junior::new();
        junior.pass(&EXERCISES[2..], false);
        junior.progress.set_skipped("two_sum", true);
        junior.progress.set_skipped("kadane", true);
        assert!(!junior.skill().met);

        junior.pass(&["kadane"], false);
        assert!(junior.skill().met);
        assert_eq!(junior.skill().counts.skipped, 1);
    }

    #[test]
    fn a_pass_after_seeing_the_solution_counts_once_it_is_repeated_alone() {
        let mut junior = Junior::new();
        junior.pass(&["two_sum", "ttl_cache"], false);
        junior.pass(&["conduit_health", "kadane"], true);
        assert_eq!(junior.skill().counts.after_solution, 2);
        assert_eq!(junior.next().unwrap(), "backlings review kadane");

        junior.pass(&["kadane"], false);
        assert!(junior.skill().met);
    }

    #[test]
    fn a_bypassed_stage_counts_neither_for_nor_against_a_skill() {
        let mut junior = Junior::new();
        junior.progress.bypassed.insert("conduit_health".into());
        junior.pass(&EXERCISES[..3], false);

        let skill = junior.skill();
        assert!(skill.met);
        assert_eq!(skill.counts.alone, 3);
        assert_eq!(skill.counts.bypassed, 1);
        assert_eq!(skill.counts.skipped, 0);
    }

    #[test]
    fn a_roadmap_needs_no_skills() {
        let mut junior = Junior::new();
        junior.progress.set_roadmap("mid");
        assert_eq!(junior.skills(), None);
    }
}
