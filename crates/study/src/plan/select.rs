//! Chooses the exercises and mock interviews that fit the time, and puts them in order.
//!
//! Shares of time and positions are computed for the whole plan, including its completed tasks, so
//! that they stay the same when the plan is rebuilt.

use std::collections::HashSet;

use backlings_course::{Exercise, Level};
use backlings_progress::{InterviewPlan, Task, TaskKind};

use super::order::teaching_order;
use super::rank::required_exercises;
use super::{Planner, Ranking};
use crate::problem_language;

/// A 45-minute mock interview, plus time to go over it afterward.
const MOCK_MINUTES: u32 = 55;
/// The share of the plan for mock interviews.
const MOCK_PERCENT: u32 = 20;
/// The time to fill in a capacity sheet and fix what its check finds.
const SHEET_MINUTES: u32 = 30;
/// Without Rust, the shares of the design time for capacity sheets and for exercises. Chapters get
/// the rest.
const SHEET_PERCENT: u32 = 20;
const EXERCISE_PERCENT: u32 = 40;
/// The share of the free design time that required exercises get ahead of chapters and capacity sheets.
const REQUIRED_PERCENT: u32 = 50;
/// The largest share of the plan for behavioral stories.
const MAX_BEHAVIORAL_PERCENT: u32 = 25;
/// The largest share of the plan for the rounds besides coding and system design, such as API design.
const MAX_ROUNDS_PERCENT: u32 = 40;
/// The share of the plan that one round's exercise should stay within.
const ROUND_PERCENT: u32 = 5;
/// The share of the plan for SQL. A short plan may spend twice that on a single exercise.
const SQL_PERCENT: u32 = 7;
/// A plan that has this much time left has run out of exercises, and gets further reading.
const MIN_SPARE_MINUTES: u32 = 120;
/// A plan of this length has a second practical problem.
const SECOND_PRACTICAL_MINUTES: u32 = 30 * 60;
/// Stories that take longer than this are written in several sittings.
const MAX_SITTING_MINUTES: u32 = 40;
/// The part of the plan between two sittings.
const SITTING_GAP: f64 = 0.1;

/// A task and its position in the plan, from 0 (start) to 1 (interview).
type Placed = (f64, Task);

/// Returns the pending tasks in order. Together they take at most `minutes`. Their dates are
/// placeholders. `completed` also holds the retries, which already have their dates.
pub(super) fn select(
    planner: &Planner<'_>,
    plan: &InterviewPlan,
    completed: &[Task],
    minutes: u32,
) -> Vec<Task> {
    let Planner { course, guide, .. } = planner;
    let language = planner.progress.languages.base();
    let ranking = Ranking::of_plan(course, guide, plan, planner.progress);
    let exercises = course.exercises().iter();
    let started = exercises.filter(|exercise| planner.progress.is_done(&exercise.name));
    let sections = started.filter_map(|exercise| course.section_of(exercise));
    let mut read: HashSet<String> = sections.map(|section| section.id.clone()).collect();
    read.extend(plan.read.iter().cloned());
    let company_chapter = guide
        .emphasis(plan.company.as_deref())
        .and_then(|emphasis| course.section(emphasis.chapter.as_ref()?))
        .map(|(_, section)| section)
        .filter(|section| read.insert(section.id.clone()));
    let mut selection = Selection {
        planner,
        plan,
        completed,
        tasks: Vec::new(),
        left: minutes.saturating_sub(company_chapter.map_or(0, |section| section.minutes)),
        read: read.clone(),
    };
    let total = minutes + completed.iter().map(|task| task.minutes).sum::<u32>();

    let warm_up: Vec<&Exercise> = course.warm_up_exercises().collect();
    if planner.progress.warm_up && language == crate::warm_up_language(course) {
        selection.fill(TaskKind::WarmUp, &names(&warm_up), total);
    }
    let stories = total * MAX_BEHAVIORAL_PERCENT / 100;
    selection.fill(TaskKind::Behavioral, &names(&ranking.behavioral), stories);
    let mocks = selection.mocks(total);
    let (practical, problems): (Vec<_>, Vec<_>) = ranking
        .coding
        .iter()
        .copied()
        .partition(|it| it.is_practical());
    let sql = names(&ranking.sql);
    selection.sql(&sql, total * SQL_PERCENT / 100);
    if plan.level > Level::Junior {
        selection.rounds(&ranking, total * MAX_ROUNDS_PERCENT / 100);
        if total >= SECOND_PRACTICAL_MINUTES {
            let two = Vec::from_iter(names(&practical).into_iter().take(2));
            selection.fill(TaskKind::Coding, &two, total);
        }
    }

    let shared = selection.left + selection.spent(TaskKind::Coding) + selection.spent_on_design();
    let design = shared * (100 - selection.coding_percent()) / 100;
    let (exercises, mut sheets) = (names(&ranking.design), Vec::new());
    let sections = ranking.reading.iter().chain(&ranking.further_reading);
    let mut chapters = Vec::from_iter(sections.map(|section| section.id.as_str()));
    let essential = &chapters[..ranking.reading.len()];

    let required = required_exercises(course, guide, plan.level, planner.progress);
    let required = Vec::from_iter(exercises.iter().copied().filter(|it| required.contains(it)));
    let free = design.saturating_sub(selection.spent_on_design());
    let for_required = selection.spent(TaskKind::Design) + free * REQUIRED_PERCENT / 100;
    selection.fill(TaskKind::Design, &required, for_required);

    if !language.has_design_exercises() {
        sheets = sheet_order(planner, plan);
        let share = |percent: u32| design * percent / 100;
        selection.fill(TaskKind::CapacitySheet, &sheets, share(SHEET_PERCENT));
        selection.fill(TaskKind::Design, &exercises, share(EXERCISE_PERCENT));
    }
    let for_reading = selection.design_limit(TaskKind::Reading, design);
    selection.fill(TaskKind::Reading, essential, for_reading);
    let for_exercises = selection.design_limit(TaskKind::Design, design);
    selection.fill(TaskKind::Design, &exercises, for_exercises);
    // Each kind may use the time that the others have no material for.
    selection.fill(TaskKind::Coding, &names(&ranking.coding), total);
    selection.fill(TaskKind::Design, &exercises, total);
    selection.fill(TaskKind::CapacitySheet, &sheets, total);
    selection.fill(TaskKind::Design, &sql, total);
    if selection.left >= MIN_SPARE_MINUTES {
        selection.fill(TaskKind::Reading, &chapters, total);
    }
    selection.fill(TaskKind::Reading, essential, total);

    let mut placed = mocks;
    placed.extend(selection.place(TaskKind::WarmUp, &warm_up, (-1.0, 0.0)));
    placed.extend(selection.place(TaskKind::Coding, &problems, (0.0, 1.0)));
    // The first practical problem leaves time to work on the weaknesses that it shows.
    placed.extend(selection.place(TaskKind::Coding, &practical, (0.3, 1.0)));
    placed.extend(selection.place(TaskKind::Design, &ranking.design, (0.0, 0.95)));
    placed.extend(selection.spread(TaskKind::Design, &sql, (0.25, 0.9)));
    // Design exercises bring their own chapters and teach the basics, so the other chapters can wait.
    let mut reading_from = 0.0;
    if language.has_design_exercises() {
        reading_from = 0.3;
        chapters.retain(|id| !selection.has_exercise_in(id));
    }
    placed.extend(selection.spread(TaskKind::Reading, &chapters, (reading_from, 0.9)));
    placed.extend(selection.spread(TaskKind::CapacitySheet, &sheets, (0.2, 0.9)));
    // Stories come early, which leaves time to rehearse them.
    placed.extend(selection.place(TaskKind::Behavioral, &ranking.behavioral, (0.1, 0.5)));
    placed.sort_by(|one, other| one.0.total_cmp(&other.0));
    selection.read = read;
    let placed = placed.into_iter();
    let placed = placed.flat_map(|(at, task)| in_sittings(at, selection.with_chapters(task)));
    let mut placed: Vec<Placed> = placed.collect();
    placed.sort_by(|one, other| one.0.total_cmp(&other.0));
    let mut tasks: Vec<Task> = placed.into_iter().map(|(_, task)| task).collect();
    tasks.retain(|task| task.kind != TaskKind::Reading || !task.chapters.is_empty());
    // The company's chapter comes first, because it says what the rest of the plan prepares for.
    let first = tasks.iter_mut().find(|task| task.kind != TaskKind::WarmUp);
    if let Some((task, section)) = first.zip(company_chapter) {
        task.chapters.insert(0, section.id.clone());
        task.minutes += section.minutes;
    }
    tasks
}

/// Spreads a long behavioral exercise over several drafts and a final sitting.
fn in_sittings(position: f64, task: Task) -> Vec<Placed> {
    let sittings = task.minutes.div_ceil(MAX_SITTING_MINUTES);
    if task.kind != TaskKind::Behavioral || sittings < 2 {
        return vec![(position, task)];
    }
    let place = |number: u32| {
        let mut sitting = task.clone();
        sitting.minutes /= sittings;
        if number > 0 {
            sitting.chapters.clear();
        }
        if number + 1 < sittings {
            sitting.kind = TaskKind::Draft;
        }
        (position + SITTING_GAP * f64::from(number), sitting)
    };
    (0..sittings).map(place).collect()
}

fn names<'c>(exercises: &[&'c Exercise]) -> Vec<&'c str> {
    exercises.iter().map(|it| it.name.as_str()).collect()
}

/// Returns the design problems in the order that mock interviews use them.
fn design_order<'a>(planner: &Planner<'a>, plan: &InterviewPlan) -> Vec<&'a str> {
    let emphasis = planner.guide.emphasis(plan.company.as_deref());
    // The guide's order starts with the basics, which suits a junior candidate better.
    let emphasis = emphasis.filter(|_| plan.level != Level::Junior);
    let first = emphasis.map_or(&[][..], |emphasis| &emphasis.designs);
    let others = planner.guide.designs.iter().map(|design| &design.name);
    let others = others.filter(|name| !first.contains(name));
    first.iter().chain(others).map(String::as_str).collect()
}

/// Returns the design problems that have a capacity sheet. The first one prepares for the first
/// mock interview, and the others start with those that the mock interviews are least likely to use.
fn sheet_order<'a>(planner: &Planner<'a>, plan: &InterviewPlan) -> Vec<&'a str> {
    let mut names = design_order(planner, plan);
    names.retain(|name| {
        let design = planner.guide.design(name);
        design.is_some_and(|design| planner.course.bundle().contains(&design.interview_path()))
    });
    if let Some((_, others)) = names.split_first_mut() {
        others.reverse();
    }
    names
}

struct Selection<'a> {
    planner: &'a Planner<'a>,
    plan: &'a InterviewPlan,
    completed: &'a [Task],
    /// The tasks chosen so far.
    tasks: Vec<Task>,
    /// The minutes that are still free.
    left: u32,
    /// The sections whose chapters are already accounted for.
    read: HashSet<String>,
}

impl Selection<'_> {
    fn all(&self) -> impl Iterator<Item = &Task> {
        self.completed.iter().chain(&self.tasks)
    }

    fn spent(&self, kind: TaskKind) -> u32 {
        let tasks = self.all().filter(|task| task.kind == kind);
        tasks.map(|task| task.minutes).sum()
    }

    fn has_exercise_in(&self, section: &str) -> bool {
        let course = self.planner.course;
        let names = self.tasks.iter().filter_map(Task::exercise);
        let mut sections = names.filter_map(|name| course.section_of(course.exercise(name)?));
        sections.any(|it| it.id == section)
    }

    fn spent_on_design(&self) -> u32 {
        let kinds = [TaskKind::Reading, TaskKind::Design, TaskKind::CapacitySheet];
        kinds.into_iter().map(|kind| self.spent(kind)).sum()
    }

    /// Returns the part of `minutes` that the other kinds of system design leave for `kind`.
    fn design_limit(&self, kind: TaskKind, minutes: u32) -> u32 {
        minutes.saturating_sub(self.spent_on_design() - self.spent(kind))
    }

    /// Returns coding's share of the time for coding and system design exercises.
    fn coding_percent(&self) -> u32 {
        let usual: u32 = match self.plan.level {
            Level::Junior => 75,
            Level::Mid => 65,
            Level::Senior => 50,
        };
        let emphasis = self.planner.guide.emphasis(self.plan.company.as_deref());
        let shift = emphasis.map_or(0, |emphasis| emphasis.coding_shift);
        usual.saturating_add_signed(shift.into()).min(100)
    }

    /// Adds tasks in ranking order until the next one would exceed `limit` minutes for this kind.
    fn fill(&mut self, kind: TaskKind, ranked: &[&str], limit: u32) {
        let progress = self.planner.progress;
        for &name in ranked {
            let is_same = |task: &Task| {
                let is_alike = task.kind == kind || (task.kind.is_exercise() && kind.is_exercise());
                is_alike && task.name.as_deref() == Some(name)
            };
            let is_settled = match kind {
                TaskKind::Reading => false,
                TaskKind::CapacitySheet => progress.capacity_sheets.contains_key(name),
                _ => progress.is_done(name) || progress.is_skipped(name),
            };
            if is_settled || self.all().any(is_same) {
                continue;
            }
            let task = self.task(kind, Some(name));
            if task.minutes > self.left.min(limit.saturating_sub(self.spent(kind))) {
                return;
            }
            self.left -= task.minutes;
            self.read.extend(task.chapters.iter().cloned());
            self.tasks.push(task);
        }
    }

    /// Adds SQL exercises until they take `share` minutes. They count as system design.
    fn sql(&mut self, names: &[&str], share: u32) {
        let kind = TaskKind::Design;
        for at in 0..names.len() {
            let planned = names.iter().filter_map(|it| self.find(kind, it));
            let spent: u32 = planned.map(|task| task.minutes).sum();
            let left = if spent == 0 {
                2 * share
            } else {
                share.saturating_sub(spent)
            };
            self.fill(kind, &names[..=at], self.spent(kind) + left);
        }
    }

    /// Adds one exercise for each of the guide's rounds that the plan doesn't have yet, as long as
    /// they take at most `limit` minutes together.
    fn rounds(&mut self, ranking: &Ranking<'_>, limit: u32) {
        let Planner {
            guide, progress, ..
        } = self.planner;
        let Some(plan) = &guide.plan else {
            return;
        };
        let floor = self.left.saturating_sub(limit);
        for (kind, material, ranked) in [
            (TaskKind::Coding, &plan.coding, &ranking.coding),
            (TaskKind::Design, &plan.design, &ranking.design),
        ] {
            for round in &material.rounds {
                let is_planned = |name: &String| self.all().any(|it| it.exercise() == Some(name));
                let is_open = |name: &&String| {
                    !(progress.is_done(name) || progress.is_skipped(name))
                        && ranked.iter().any(|it| it.name == **name)
                };
                // The first one that is short enough for this plan, or else the shortest.
                let length = |name: &&String| {
                    let exercise = self.planner.course.exercise(name);
                    exercise.map(|it| it.minutes.max(limit * ROUND_PERCENT / MAX_ROUNDS_PERCENT))
                };
                if let Some(name) = round.iter().filter(is_open).min_by_key(length)
                    && !round.iter().any(is_planned)
                {
                    self.fill(kind, &[name], self.spent(kind) + self.left - floor);
                }
            }
        }
    }

    /// Creates a task with its unread chapters and its time.
    fn task(&self, kind: TaskKind, name: Option<&str>) -> Task {
        let mut task = Task::new(self.planner.today, kind, name, 0);
        let Planner {
            course,
            guide,
            progress,
            ..
        } = self.planner;
        let (minutes, ids) = match task.exercise().and_then(|name| course.exercise(name)) {
            Some(exercise) => {
                let section = course.section_of(exercise);
                let minutes = self.planner.minutes(task.kind, exercise);
                (minutes, Vec::from_iter(section.map(|section| &section.id)))
            }
            None if task.kind == TaskKind::Reading => (0, Vec::from_iter(&task.name)),
            None => {
                let ids = guide.plan.iter().flat_map(|plan| {
                    let (material, own) = match &task.name {
                        Some(design) => (&plan.design, plan.before_design.get(design)),
                        None => (&plan.coding, None),
                    };
                    material.before_mock.iter().chain(own.into_iter().flatten())
                });
                let minutes = if task.kind.is_mock() {
                    MOCK_MINUTES
                } else {
                    SHEET_MINUTES
                };
                (minutes, ids.collect())
            }
        };
        let unread = ids.into_iter().filter(|id| !self.read.contains(*id));
        let mut sections: Vec<_> = unread.filter_map(|id| course.section(id)).collect();
        sections.retain(|(_, section)| {
            let mut exercises = section.exercises().peekable();
            exercises.peek().is_none() || !exercises.all(|name| progress.is_skipped(name))
        });
        let sections = sections.iter().map(|(_, section)| section);
        task.minutes = minutes + sections.clone().map(|section| section.minutes).sum::<u32>();
        task.chapters = sections.map(|section| section.id.clone()).collect();
        task
    }

    /// Like [`Self::task`], and marks the chapters as read, so that only the first task that
    /// needs a chapter gets it.
    fn with_chapters(&mut self, task: Task) -> Task {
        let task = self.task(task.kind, task.name.as_deref());
        self.read.extend(task.chapters.iter().cloned());
        task
    }

    /// Chooses the mock interviews. The first one comes early enough to reveal weak spots, and they
    /// become more frequent toward the end.
    fn mocks(&mut self, total: u32) -> Vec<Placed> {
        let days = self.plan.calendar().days_before(self.plan.until).len() as u32;
        // Even a short plan gets one of each kind, as long as they take less than half of it.
        let at_least = (total / 2 / MOCK_MINUTES).min(2);
        let count = (total * MOCK_PERCENT / 100 / MOCK_MINUTES).max(at_least);
        let count = count.min(days.saturating_sub(1));
        let mut designs = design_order(self.planner, self.plan).into_iter().cycle();
        let design_every = if self.plan.level == Level::Junior {
            3
        } else {
            2
        };
        let Planner {
            course, progress, ..
        } = self.planner;
        let has_problems = problem_language(course, &progress.languages).is_some();
        let mut done: Vec<&Task> = self.completed.iter().collect();
        let mut placed = Vec::new();
        for number in 0..count {
            let is_design = number % design_every == 1;
            let task = match is_design.then(|| designs.next()).flatten() {
                Some(name) => self.task(TaskKind::MockDesign, Some(name)),
                None if has_problems => self.task(TaskKind::MockCoding, None),
                None => continue,
            };
            let is_same = |done: &&Task| done.kind == task.kind && done.name == task.name;
            if let Some(at) = done.iter().position(is_same) {
                done.remove(at);
                continue;
            }
            let Some(left) = self.left.checked_sub(task.minutes) else {
                break;
            };
            self.left = left;
            self.read.extend(task.chapters.iter().cloned());
            let share = (f64::from(number) + 0.5) / (f64::from(count) - 0.5);
            placed.push((0.05 + 0.95 * share.powf(0.7), task));
        }
        placed
    }

    /// Spreads the chosen exercises of one kind over a span of the plan, in teaching order.
    fn place(&self, kind: TaskKind, ranked: &[&Exercise], span: (f64, f64)) -> Vec<Placed> {
        let Planner { course, guide, .. } = self.planner;
        let mut chosen = ranked.to_vec();
        chosen.retain(|exercise| self.find(kind, &exercise.name).is_some());
        let ordered = teaching_order(course, guide, kind, &chosen);
        self.spread(kind, &names(&ordered), span)
    }

    /// Spreads the chosen tasks of one kind over a span of the plan, in the order of `names`.
    fn spread(&self, kind: TaskKind, names: &[&str], (from, to): (f64, f64)) -> Vec<Placed> {
        let tasks = names.iter().filter_map(|name| self.find(kind, name));
        // A chapter takes up room even if its time was counted with another task.
        let length = |task: &Task| {
            if kind == TaskKind::Reading {
                1
            } else {
                task.minutes
            }
        };
        let total = f64::from(tasks.clone().map(length).sum::<u32>().max(1));
        let mut before = 0;
        let mut placed = Vec::new();
        for task in tasks {
            if !self.completed.contains(task) {
                let position = from + (to - from) * f64::from(before) / total;
                placed.push((position, task.clone()));
            }
            before += length(task);
        }
        placed
    }

    fn find(&self, kind: TaskKind, name: &str) -> Option<&Task> {
        self.all()
            .find(|task| task.kind == kind && task.name.as_deref() == Some(name))
    }
}
