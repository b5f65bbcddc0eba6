//! Chooses the exercises and mock interviews that fit the time, and puts them in order.
//!
//! Shares of time and positions are computed for the whole plan, including its completed tasks, so
//! that they stay the same when the plan is rebuilt.

use std::collections::HashSet;

use backlings_course::{Exercise, Level, Section};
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
    let ranking = Ranking::of_plan(course, guide, plan, planner.progress);
    let material = Material::new(planner, plan, &ranking);

    // The company's chapter is added last, so its time is set aside first.
    let mut read_ids = read_sections(planner, plan);
    let company_chapter = unread_company_chapter(planner, plan, &read_ids);
    let mut minutes_left = minutes;
    if let Some(section) = company_chapter {
        read_ids.insert(section.id.clone());
        minutes_left = minutes.saturating_sub(section.minutes);
    }

    let mut selection = Selection {
        planner,
        plan,
        completed,
        tasks: Vec::new(),
        minutes_left,
        read: read_ids.clone(),
    };
    let total_minutes = minutes + completed.iter().map(|task| task.minutes).sum::<u32>();

    selection.choose_basics(&material, total_minutes);
    let mut placed = selection.choose_mocks(total_minutes);
    selection.choose_other_rounds(&material, total_minutes);
    selection.choose_design(&material);
    selection.use_spare_time(&material, total_minutes);
    placed.extend(selection.arrange(&material));

    // Each chapter goes with the first task that needs it in the final order.
    selection.read = read_ids;
    let mut tasks = selection.in_order(placed);
    if let Some(section) = company_chapter {
        start_with_chapter(&mut tasks, section);
    }
    tasks
}

/// Returns the IDs of the sections that the learner has read, or has passed an exercise in.
fn read_sections(planner: &Planner<'_>, plan: &InterviewPlan) -> HashSet<String> {
    let course = planner.course;
    course
        .exercises()
        .iter()
        .filter(|exercise| planner.progress.is_done(&exercise.name))
        .filter_map(|exercise| course.section_of(exercise))
        .map(|section| section.id.clone())
        .chain(plan.read.iter().cloned())
        .collect()
}

/// Returns the chapter about the plan's company, unless it is among `read_ids`.
fn unread_company_chapter<'c>(
    planner: &Planner<'c>,
    plan: &InterviewPlan,
    read_ids: &HashSet<String>,
) -> Option<&'c Section> {
    let emphasis = planner.guide.emphasis(plan.company.as_deref())?;
    let (_, section) = planner.course.section(emphasis.chapter.as_ref()?)?;
    if read_ids.contains(&section.id) {
        return None;
    }
    Some(section)
}

/// The company's chapter comes first, because it says what the rest of the plan prepares for.
fn start_with_chapter(tasks: &mut [Task], section: &Section) {
    if let Some(first) = tasks.iter_mut().find(|task| task.kind != TaskKind::WarmUp) {
        first.chapters.insert(0, section.id.clone());
        first.minutes += section.minutes;
    }
}

/// What a plan can choose from. Each list has the most valuable entry first.
struct Material<'a> {
    ranking: &'a Ranking<'a>,
    warm_up: Vec<&'a Exercise>,
    /// The practical problems among the coding exercises.
    practical: Vec<&'a Exercise>,
    /// The other coding exercises.
    problems: Vec<&'a Exercise>,
    /// The names of the design problems whose capacity sheets stand in for design exercises.
    sheets: Vec<&'a str>,
    /// The IDs of the sections to read, starting with the essential ones.
    chapters: Vec<&'a str>,
}

impl<'a> Material<'a> {
    fn new(planner: &Planner<'a>, plan: &InterviewPlan, ranking: &'a Ranking<'a>) -> Self {
        let (practical, problems) = ranking
            .coding
            .iter()
            .copied()
            .partition(|exercise| exercise.is_practical());
        // Capacity sheets stand in for the design exercises that a language lacks.
        let sheets = if planner.progress.languages.base().has_design_exercises() {
            Vec::new()
        } else {
            sheet_order(planner, plan)
        };
        let sections = ranking.reading.iter().chain(&ranking.further_reading);

        Self {
            ranking,
            warm_up: planner.course.warm_up_exercises().collect(),
            practical,
            problems,
            sheets,
            chapters: sections.map(|section| section.id.as_str()).collect(),
        }
    }

    fn essential_chapters(&self) -> &[&'a str] {
        &self.chapters[..self.ranking.reading.len()]
    }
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

/// Returns the position of a mock interview in the plan. The first one comes early enough to reveal weak
/// spots, and they become more frequent toward the end.
fn mock_position(index: u32, count: u32) -> f64 {
    let share = (f64::from(index) + 0.5) / (f64::from(count) - 0.5);
    0.05 + 0.95 * share.powf(0.7)
}

fn names<'c>(exercises: &[&'c Exercise]) -> Vec<&'c str> {
    exercises.iter().map(|it| it.name.as_str()).collect()
}

/// Returns the design problems in the order that mock interviews use them.
fn design_order<'a>(planner: &Planner<'a>, plan: &InterviewPlan) -> Vec<&'a str> {
    // The guide's order starts with the basics, which suits a junior candidate better.
    let first = match planner.guide.emphasis(plan.company.as_deref()) {
        Some(emphasis) if plan.level != Level::Junior => emphasis.designs.as_slice(),
        _ => &[],
    };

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
    minutes_left: u32,
    /// The sections whose chapters are already accounted for.
    read: HashSet<String>,
}

impl Selection<'_> {
    /// Adds the warm-up and the behavioral stories. `total` is the length of the whole plan in minutes.
    fn choose_basics(&mut self, material: &Material<'_>, total: u32) {
        let progress = self.planner.progress;
        if progress.warm_up
            && progress.languages.base() == crate::warm_up_language(self.planner.course)
        {
            self.fill(TaskKind::WarmUp, &names(&material.warm_up), total);
        }

        let limit = total * MAX_BEHAVIORAL_PERCENT / 100;
        self.fill(
            TaskKind::Behavioral,
            &names(&material.ranking.behavioral),
            limit,
        );
    }

    /// Adds SQL and, above the junior level, the guide's other rounds and practical problems.
    fn choose_other_rounds(&mut self, material: &Material<'_>, total: u32) {
        self.choose_sql(&names(&material.ranking.sql), total * SQL_PERCENT / 100);
        if self.plan.level <= Level::Junior {
            return;
        }

        self.choose_rounds(material.ranking, total * MAX_ROUNDS_PERCENT / 100);
        if total >= SECOND_PRACTICAL_MINUTES {
            let mut practical = names(&material.practical);
            practical.truncate(2);
            self.fill(TaskKind::Coding, &practical, total);
        }
    }

    /// Fills system design's share of the time with exercises, capacity sheets and chapters.
    fn choose_design(&mut self, material: &Material<'_>) {
        let planner = self.planner;
        let coding_and_design_minutes =
            self.minutes_left + self.spent(TaskKind::Coding) + self.spent_on_design();
        let design_minutes = coding_and_design_minutes * (100 - self.coding_percent()) / 100;
        let exercises = names(&material.ranking.design);

        // The exercises that the learner's skills require get the first share.
        let all_required = required_exercises(
            planner.course,
            planner.guide,
            self.plan.level,
            planner.progress,
        );
        let mut required = exercises.clone();
        required.retain(|name| all_required.contains(name));
        let free_minutes = design_minutes.saturating_sub(self.spent_on_design());
        let required_limit = self.spent(TaskKind::Design) + free_minutes * REQUIRED_PERCENT / 100;
        self.fill(TaskKind::Design, &required, required_limit);

        if !planner.progress.languages.base().has_design_exercises() {
            let share = |percent: u32| design_minutes * percent / 100;
            self.fill(
                TaskKind::CapacitySheet,
                &material.sheets,
                share(SHEET_PERCENT),
            );
            self.fill(TaskKind::Design, &exercises, share(EXERCISE_PERCENT));
        }

        let reading_limit = self.design_limit(TaskKind::Reading, design_minutes);
        self.fill(
            TaskKind::Reading,
            material.essential_chapters(),
            reading_limit,
        );
        let exercise_limit = self.design_limit(TaskKind::Design, design_minutes);
        self.fill(TaskKind::Design, &exercises, exercise_limit);
    }

    /// Lets each kind use the time that the others have no material for. Coding goes first.
    fn use_spare_time(&mut self, material: &Material<'_>, total: u32) {
        let ranking = material.ranking;
        self.fill(TaskKind::Coding, &names(&ranking.coding), total);
        self.fill(TaskKind::Design, &names(&ranking.design), total);
        self.fill(TaskKind::CapacitySheet, &material.sheets, total);
        self.fill(TaskKind::Design, &names(&ranking.sql), total);

        if self.minutes_left >= MIN_SPARE_MINUTES {
            self.fill(TaskKind::Reading, &material.chapters, total);
        }
        self.fill(TaskKind::Reading, material.essential_chapters(), total);
    }

    /// Gives each chosen task, apart from the mock interviews, its position in the plan. Each kind
    /// is spread over a span, where 0 is the start of the plan and 1 is the interview.
    fn arrange(&self, material: &Material<'_>) -> Vec<Placed> {
        let ranking = material.ranking;

        let mut placed = Vec::new();
        placed.extend(self.place(TaskKind::WarmUp, &material.warm_up, (-1.0, 0.0)));
        placed.extend(self.place(TaskKind::Coding, &material.problems, (0.0, 1.0)));
        // The first practical problem leaves time to work on the weaknesses that it shows.
        placed.extend(self.place(TaskKind::Coding, &material.practical, (0.3, 1.0)));
        placed.extend(self.place(TaskKind::Design, &ranking.design, (0.0, 0.95)));
        placed.extend(self.spread(TaskKind::Design, &names(&ranking.sql), (0.25, 0.9)));

        // Design exercises bring their own chapters and teach the basics, so the other chapters can wait.
        let mut chapters = material.chapters.clone();
        let mut reading_from = 0.0;
        let language = self.planner.progress.languages.base();
        if language.has_design_exercises() {
            reading_from = 0.3;
            chapters.retain(|id| !self.has_exercise_in(id));
        }
        placed.extend(self.spread(TaskKind::Reading, &chapters, (reading_from, 0.9)));
        placed.extend(self.spread(TaskKind::CapacitySheet, &material.sheets, (0.2, 0.9)));

        // Stories come early, which leaves time to rehearse them.
        placed.extend(self.place(TaskKind::Behavioral, &ranking.behavioral, (0.1, 0.5)));
        placed
    }

    /// Sorts the tasks by position, gives them their chapters, and splits long stories into sittings.
    fn in_order(&mut self, mut placed: Vec<Placed>) -> Vec<Task> {
        placed.sort_by(|one, other| one.0.total_cmp(&other.0));

        let mut sittings = Vec::new();
        for (position, task) in placed {
            sittings.extend(in_sittings(position, self.with_chapters(task)));
        }
        sittings.sort_by(|one, other| one.0.total_cmp(&other.0));

        sittings
            .into_iter()
            .map(|(_, task)| task)
            .filter(|task| task.kind != TaskKind::Reading || !task.chapters.is_empty())
            .collect()
    }

    fn all(&self) -> impl Iterator<Item = &Task> {
        self.completed.iter().chain(&self.tasks)
    }

    fn spent(&self, kind: TaskKind) -> u32 {
        let tasks = self.all().filter(|task| task.kind == kind);
        tasks.map(|task| task.minutes).sum()
    }

    fn has_exercise_in(&self, section: &str) -> bool {
        let course = self.planner.course;
        self.tasks
            .iter()
            .filter_map(Task::exercise)
            .filter_map(|name| course.section_of(course.exercise(name)?))
            .any(|own| own.id == section)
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
            let is_same_task = |task: &Task| {
                let is_alike = task.kind == kind || (task.kind.is_exercise() && kind.is_exercise());
                is_alike && task.name.as_deref() == Some(name)
            };
            let is_done_or_skipped = match kind {
                TaskKind::Reading => false,
                TaskKind::CapacitySheet => progress.capacity_sheets.contains_key(name),
                _ => progress.is_done(name) || progress.is_skipped(name),
            };
            let is_planned = self.all().any(is_same_task);
            if is_done_or_skipped || is_planned {
                continue;
            }

            let task = self.task(kind, Some(name));
            let minutes_left_for_kind = limit.saturating_sub(self.spent(kind));
            if task.minutes > self.minutes_left.min(minutes_left_for_kind) {
                return;
            }

            self.minutes_left -= task.minutes;
            self.read.extend(task.chapters.iter().cloned());
            self.tasks.push(task);
        }
    }

    /// Adds SQL exercises until they take `share` minutes. They count as system design.
    fn choose_sql(&mut self, names: &[&str], share: u32) {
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
    fn choose_rounds(&mut self, ranking: &Ranking<'_>, limit: u32) {
        let Planner {
            guide, progress, ..
        } = self.planner;
        let Some(plan) = &guide.plan else {
            return;
        };

        let reserved_minutes = self.minutes_left.saturating_sub(limit);
        let short_enough = limit * ROUND_PERCENT / MAX_ROUNDS_PERCENT;

        for (kind, material, ranked) in [
            (TaskKind::Coding, &plan.coding, &ranking.coding),
            (TaskKind::Design, &plan.design, &ranking.design),
        ] {
            for round in &material.rounds {
                let is_planned =
                    |name: &String| self.all().any(|task| task.exercise() == Some(name));
                if round.iter().any(is_planned) {
                    continue;
                }

                let is_candidate = |name: &&String| {
                    let is_ranked = ranked.iter().any(|exercise| exercise.name == **name);
                    is_ranked && !progress.is_done(name) && !progress.is_skipped(name)
                };
                // The first one that is short enough for this plan, or else the shortest.
                let excess_minutes = |name: &&String| {
                    let exercise = self.planner.course.exercise(name)?;
                    Some(exercise.minutes.saturating_sub(short_enough))
                };
                if let Some(name) = round.iter().filter(is_candidate).min_by_key(excess_minutes) {
                    let available = self.minutes_left - reserved_minutes;
                    self.fill(kind, &[name], self.spent(kind) + available);
                }
            }
        }
    }

    /// Creates a task with its unread chapters and its time.
    fn task(&self, kind: TaskKind, name: Option<&str>) -> Task {
        let course = self.planner.course;
        let mut task = Task::new(self.planner.today, kind, name, 0);

        let mut section_ids = Vec::new();
        if let Some(exercise) = task.exercise().and_then(|name| course.exercise(name)) {
            task.minutes = self.planner.minutes(kind, exercise);
            if let Some(section) = course.section_of(exercise) {
                section_ids.push(section.id.as_str());
            }
        } else if kind == TaskKind::Reading {
            section_ids.extend(name);
        } else {
            task.minutes = if kind.is_mock() {
                MOCK_MINUTES
            } else {
                SHEET_MINUTES
            };
            section_ids = self.sections_before_mock(name);
        }

        for section in section_ids
            .into_iter()
            .filter_map(|id| self.unread_section(id))
        {
            task.minutes += section.minutes;
            task.chapters.push(section.id.clone());
        }
        task
    }

    /// Returns the IDs of the sections that prepare for a design problem, or else for a coding interview.
    fn sections_before_mock(&self, design: Option<&str>) -> Vec<&str> {
        let Some(plan) = &self.planner.guide.plan else {
            return Vec::new();
        };
        let Some(design) = design else {
            return plan.coding.before_mock.iter().map(String::as_str).collect();
        };

        let own = plan.before_design.get(design).into_iter().flatten();
        plan.design
            .before_mock
            .iter()
            .chain(own)
            .map(String::as_str)
            .collect()
    }

    /// Returns a section, unless its chapter is accounted for or all of its exercises are skipped.
    fn unread_section(&self, id: &str) -> Option<&Section> {
        if self.read.contains(id) {
            return None;
        }

        let (_, section) = self.planner.course.section(id)?;
        let has_exercises = section.exercises().next().is_some();
        if has_exercises
            && section
                .exercises()
                .all(|name| self.planner.progress.is_skipped(name))
        {
            return None;
        }
        Some(section)
    }

    /// Like [`Self::task`], and marks the chapters as read, so that only the first task that
    /// needs a chapter gets it.
    fn with_chapters(&mut self, task: Task) -> Task {
        let task = self.task(task.kind, task.name.as_deref());
        self.read.extend(task.chapters.iter().cloned());
        task
    }

    /// Returns how many mock interviews a plan of `total` minutes has.
    fn mock_count(&self, total: u32) -> u32 {
        let usual_count = total * MOCK_PERCENT / 100 / MOCK_MINUTES;
        // Even a short plan gets one of each kind, as long as they take less than half of it.
        let min_count = (total / 2 / MOCK_MINUTES).min(2);

        let days = self.plan.calendar().days_before(self.plan.until).len() as u32;
        usual_count.max(min_count).min(days.saturating_sub(1))
    }

    /// Chooses and places the mock interviews. Every second or third one is about system design.
    fn choose_mocks(&mut self, total: u32) -> Vec<Placed> {
        let count = self.mock_count(total);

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

        let mut unmatched_tasks: Vec<&Task> = self.completed.iter().collect();
        let mut placed = Vec::new();
        for number in 0..count {
            let is_design = number % design_every == 1;
            let design = if is_design { designs.next() } else { None };
            let task = match design {
                Some(name) => self.task(TaskKind::MockDesign, Some(name)),
                None if has_problems => self.task(TaskKind::MockCoding, None),
                None => continue,
            };

            // Each completed mock interview stands for one planned one.
            let is_same = |other: &&Task| other.kind == task.kind && other.name == task.name;
            if let Some(index) = unmatched_tasks.iter().position(is_same) {
                unmatched_tasks.remove(index);
                continue;
            }

            if task.minutes > self.minutes_left {
                break;
            }
            self.minutes_left -= task.minutes;
            self.read.extend(task.chapters.iter().cloned());

            placed.push((mock_position(number, count), task));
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
        let total_length = f64::from(tasks.clone().map(length).sum::<u32>().max(1));

        let mut length_so_far = 0;
        let mut placed = Vec::new();
        for task in tasks {
            if !self.completed.contains(task) {
                let position = from + (to - from) * f64::from(length_so_far) / total_length;
                placed.push((position, task.clone()));
            }
            length_so_far += length(task);
        }
        placed
    }

    fn find(&self, kind: TaskKind, name: &str) -> Option<&Task> {
        self.all()
            .find(|task| task.kind == kind && task.name.as_deref() == Some(name))
    }
}
