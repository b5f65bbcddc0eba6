//! A roadmap as one learner gets it: its steps and chapters in order, with their weeks and themes.

use std::collections::{BTreeMap, HashSet};
use std::ops::RangeInclusive;

use backlings_base::text::capitalized;
use backlings_course::{Block, Course, Exercise, FULL_ROADMAP, Section};
use backlings_progress::Progress;

use super::reading;
use crate::inclusion::is_included;
use crate::{
    Completion, PassedOver, State, Step, comes_first, is_optional, is_required, roadmap_order,
};

/// A stretch of a roadmap under one heading: a block of weeks, a topic, or a project that comes first.
#[derive(Debug, Default)]
pub struct Unit<'c> {
    pub weeks: Option<RangeInclusive<u32>>,
    /// When to work on it, such as "Weeks 5-6". It is empty if the roadmap doesn't say.
    pub label: String,
    pub theme: String,
    /// One sentence on why it matters, if the course has one.
    pub why: String,
    /// The commands that start its mock design interviews.
    pub interviews: Vec<String>,
    pub entries: Vec<Entry<'c>>,
}

/// A step or a chapter in its place on the roadmap.
#[derive(Debug)]
pub struct Entry<'c> {
    pub content: Content<'c>,
    pub minutes: u32,
    pub week: Option<u32>,
    pub state: State,
    /// The state on screen, where a lab that can't run is pending until the learner [comes to it](PassedOver).
    pub shown_state: State,
    /// Whether it is a step that counts, rather than a chapter or a step of an optional exercise.
    pub counts: bool,
}

#[derive(Debug)]
pub enum Content<'c> {
    Chapter(&'c Section),
    Step(&'c Exercise, Step),
}

/// A chapter, or all the steps that one exercise has in one week.
#[derive(Debug)]
pub struct Assignment<'u, 'c> {
    /// The entry that it begins with.
    pub first: &'u Entry<'c>,
    /// The numbers of its parts, if the exercise has others in another week.
    pub parts: Option<RangeInclusive<usize>>,
    pub minutes: u32,
    pub is_done: bool,
}

impl<'u, 'c> Assignment<'u, 'c> {
    fn new(entries: &'u [Entry<'c>]) -> Self {
        let first = &entries[0];
        let parts = match &first.content {
            Content::Step(exercise, step) if entries.len() < exercise.parts.len() => {
                let start = step.part.as_ref().map(|part| part.number);
                start.map(|start| start..=start + entries.len() - 1)
            }
            Content::Step(..) | Content::Chapter(_) => None,
        };

        Self {
            first,
            parts,
            minutes: entries.iter().map(|entry| entry.minutes).sum(),
            is_done: entries.iter().all(|entry| entry.state == State::Done),
        }
    }

    /// Names its parts, as in "parts 2-3", unless it is a chapter or a whole exercise.
    pub fn parts_label(&self) -> Option<String> {
        let parts = self.parts.as_ref()?;
        Some(if parts.start() == parts.end() {
            format!("part {}", parts.start())
        } else {
            format!("parts {}-{}", parts.start(), parts.end())
        })
    }
}

impl<'c> Entry<'c> {
    /// Returns the exercise, even if it is skipped, unless this is a chapter.
    pub fn exercise(&self) -> Option<&'c Exercise> {
        match self.content {
            Content::Step(exercise, _) => Some(exercise),
            Content::Chapter(_) => None,
        }
    }

    /// Returns the step, unless this is a chapter or is skipped.
    pub fn step(&self) -> Option<&Step> {
        match &self.content {
            Content::Step(_, step) if self.state != State::Skipped => Some(step),
            _ => None,
        }
    }
}

impl<'c> Unit<'c> {
    /// Groups the entries by exercise. An exercise whose parts span several weeks has a group in each.
    pub fn assignments(&self) -> impl Iterator<Item = Assignment<'_, 'c>> {
        let belong_together =
            |one: &Entry<'_>, next: &Entry<'_>| match (one.exercise(), next.exercise()) {
                (Some(first), Some(second)) => first.name == second.name && one.week == next.week,
                _ => false,
            };
        self.entries.chunk_by(belong_together).map(Assignment::new)
    }

    /// Returns the label and the theme, as in "Weeks 5-6: Databases".
    pub fn heading(&self) -> String {
        let mut parts = vec![&*self.label, &self.theme];
        parts.retain(|part| !part.is_empty());
        parts.join(": ")
    }

    /// Returns the heading of one of its weeks, as in "Week 5: Databases".
    pub fn week_heading(&self, week: u32) -> String {
        if self.theme.is_empty() {
            format!("Week {week}")
        } else {
            format!("Week {week}: {}", self.theme)
        }
    }

    pub fn contains(&self, exercise: &str) -> bool {
        self.entries
            .iter()
            .filter_map(Entry::step)
            .any(|it| it.exercise == exercise)
    }

    /// Returns the estimate for the steps and chapters that aren't skipped.
    pub fn minutes(&self) -> u32 {
        let kept = self.entries.iter().filter(|it| it.state != State::Skipped);
        kept.map(|it| it.minutes).sum()
    }

    /// Counts the steps of one week, or with `None`, all of them.
    pub fn completion(&self, week: Option<u32>) -> Completion {
        let entries = self
            .entries
            .iter()
            .filter(|it| week.is_none() || it.week == week);
        entries
            .filter(|it| it.counts)
            .map(|it| it.shown_state)
            .collect()
    }

    /// Gives each week an equal share of the minutes. Skipped work keeps its share, so that skipping
    /// moves the learner to a later week.
    fn assign_weeks(&mut self) {
        let Some(weeks) = &self.weeks else { return };
        let total: u32 = self.entries.iter().map(|it| it.minutes).sum();
        let length = weeks.end() - weeks.start() + 1;

        let mut before = 0;
        for group in self.entries.chunk_by_mut(share_week) {
            // A stage can be long, so it goes to the week that has most of it.
            let is_stage = |it: &&Entry<'_>| it.exercise().is_some_and(Exercise::is_stage);
            let stage_minutes: u32 = group.iter().filter(is_stage).map(|it| it.minutes).sum();
            let position = before + stage_minutes / 2;

            let week = weeks.start() + (position * length / total.max(1)).min(length - 1);
            for entry in group {
                entry.week = Some(week);
                before += entry.minutes;
            }
        }
    }

    /// A chapter can't be skipped on its own. It goes with the step that it leads to, or that it follows
    /// at the end of a week, once that week has no step left to do.
    fn skip_chapters_of_skipped_weeks(&mut self, progress: &Progress) {
        let is_pending_step =
            |it: &Entry<'_>| it.exercise().is_some() && it.state == State::Pending;

        for week in self.entries.chunk_by_mut(|one, next| one.week == next.week) {
            if week.iter().any(is_pending_step) {
                continue;
            }

            let mut neighbor = week.iter().rev().find_map(Entry::exercise);
            for entry in week.iter_mut().rev() {
                neighbor = entry.exercise().or(neighbor);
                let is_skipped = neighbor.is_some_and(|it| progress.is_skipped(&it.name));
                if entry.state == State::Pending && is_skipped {
                    entry.state = State::Skipped;
                    entry.shown_state = State::Skipped;
                }
            }
        }
    }
}

/// A chapter stays with the step that follows it. A stage stays whole, so that no week ends before its check.
fn share_week(one: &Entry<'_>, next: &Entry<'_>) -> bool {
    match (one.exercise(), next.exercise()) {
        (None, Some(_)) => true,
        (Some(first), Some(second)) => first.is_stage() && first.name == second.name,
        (_, None) => false,
    }
}

/// Returns a block's theme. A course that has none gets the block's focus, or else its topics.
pub fn theme(course: &Course, block: &Block) -> String {
    if !block.theme.is_empty() {
        return block.theme.clone();
    }

    let focus = capitalized(&block.focus.join(", "));
    if !focus.is_empty() {
        return focus;
    }

    let topics = block.topics.iter().filter_map(|id| course.topic_of_id(id));
    let titles: Vec<&str> = topics.map(|topic| topic.title.as_str()).collect();
    titles.join(", ")
}

/// The label of a unit that belongs to no weeks.
const NO_LABEL: &str = "";

/// Returns the units of the learner's roadmap, in the order in which they take them.
pub fn outline<'c>(course: &'c Course, progress: &Progress) -> Vec<Unit<'c>> {
    let order = roadmap_order(course, progress);
    let passed_over = PassedOver::among(progress, &order);
    let needed_sections = order
        .into_iter()
        .filter(|exercise| is_included(progress, exercise))
        .filter_map(|exercise| Some(&course.section_of(exercise)?.id))
        .collect();
    let mut builder = Builder {
        course,
        progress,
        needed: needed_sections,
        passed_over,
        units: Vec::new(),
        chapters: HashSet::new(),
    };

    // The warm-up and the project that the learner has put first precede the roadmap.
    let is_first = |exercise: &&Exercise| comes_first(course, progress, exercise);
    let mut before_roadmap = Vec::new();
    if progress.warm_up {
        before_roadmap.extend(course.warm_up_exercises());
    }
    before_roadmap.extend(course.exercises().iter().filter(is_first));
    before_roadmap.retain(|exercise| !is_optional(progress, exercise));

    for exercise in before_roadmap {
        let theme = match exercise.project() {
            Some(project) => format!("The {project} project"),
            None => course.topic(exercise).title.clone(),
        };
        let entries = builder.entries(reading::Step::Exercise(exercise));
        builder.extend(NO_LABEL, theme, entries);
    }

    let roadmap = course
        .roadmap(progress.roadmap())
        .map_or(FULL_ROADMAP, |it| &it.name);
    for reading::BlockSteps { block, mut steps } in reading::steps(course, progress, roadmap) {
        steps.retain(
            |step| !matches!(step, reading::Step::Exercise(exercise) if is_first(exercise)),
        );
        match block {
            Some(block) if block.span().is_some() => builder.add_block(block, steps),
            Some(_) => builder.add_by_topic(NO_LABEL, steps),
            None => builder.add_by_topic("Every week", steps),
        }
    }
    builder.units
}

/// Returns the IDs of the chapters that the learner has skipped.
pub(super) fn skipped_chapters<'c>(course: &'c Course, progress: &Progress) -> HashSet<&'c str> {
    let mut ids = HashSet::new();
    let is_skipped = |exercise: &Exercise| progress.is_skipped(&exercise.name);
    if !course.exercises().iter().any(is_skipped) {
        return ids;
    }

    for entry in outline(course, progress).iter().flat_map(|it| &it.entries) {
        if let (Content::Chapter(section), State::Skipped) = (&entry.content, entry.state) {
            ids.insert(section.id.as_str());
        }
    }
    ids
}

/// Counts the steps of each week.
pub fn steps_by_week(units: &[Unit<'_>]) -> Vec<(u32, Completion)> {
    let mut weeks = Vec::new();
    for unit in units {
        let numbers = unit.weeks.clone().into_iter().flatten();
        weeks.extend(numbers.map(|number| (number, unit.completion(Some(number)))));
    }
    weeks
}

/// Returns the names of the exercises that have a step in each week, including the skipped ones.
pub fn exercises_by_week(units: &[Unit<'_>]) -> BTreeMap<u32, Vec<String>> {
    let all_weeks = units.iter().filter_map(|unit| unit.weeks.clone()).flatten();
    let mut weeks: BTreeMap<u32, Vec<String>> = all_weeks.map(|week| (week, Vec::new())).collect();

    for entry in units.iter().flat_map(|unit| &unit.entries) {
        if let (Some(week), Some(exercise)) = (entry.week, entry.exercise()) {
            let names = weeks.entry(week).or_default();
            if !names.contains(&exercise.name) {
                names.push(exercise.name.clone());
            }
        }
    }
    weeks
}

struct Builder<'c, 'p> {
    course: &'c Course,
    progress: &'p Progress,
    units: Vec<Unit<'c>>,
    /// The ids of the chapters that have an entry.
    chapters: HashSet<&'c str>,
    /// The ids of the chapters that have an exercise for this learner.
    needed: HashSet<&'c String>,
    passed_over: PassedOver,
}

impl<'c> Builder<'c, '_> {
    fn add_block(&mut self, block: &Block, steps: Vec<reading::Step<'c>>) {
        let mut unit = Unit {
            weeks: block.span(),
            label: capitalized(&block.weeks_label()),
            theme: theme(self.course, block),
            why: block.why.clone(),
            interviews: Vec::from_iter(
                block
                    .interviews
                    .iter()
                    .map(|it| format!("backlings mock design {it}")),
            ),
            entries: steps.into_iter().flat_map(|it| self.entries(it)).collect(),
        };
        unit.assign_weeks();
        unit.skip_chapters_of_skipped_weeks(self.progress);
        self.units.push(unit);
    }

    fn add_by_topic(&mut self, label: &str, steps: Vec<reading::Step<'c>>) {
        for step in steps {
            let topic = match step {
                reading::Step::Exercise(it) => Some(self.course.topic(it)),
                reading::Step::Reading(it) => self.course.section(&it.id).map(|(topic, _)| topic),
            };
            let entries = self.entries(step);
            self.extend(
                label,
                topic.map(|it| it.title.clone()).unwrap_or_default(),
                entries,
            );
        }
    }

    /// Adds entries to the last unit if it has this heading, and otherwise to a new one.
    fn extend(&mut self, label: &str, theme: String, entries: Vec<Entry<'c>>) {
        match self.units.last_mut() {
            Some(last) if last.label == label && last.theme == theme => {
                last.entries.extend(entries)
            }
            _ => self.units.push(Unit {
                label: label.into(),
                theme,
                entries,
                ..Unit::default()
            }),
        }
    }

    /// Returns the entry of a chapter, or those of an exercise and the chapter that it introduces.
    fn entries(&mut self, step: reading::Step<'c>) -> Vec<Entry<'c>> {
        let exercise = match step {
            reading::Step::Reading(section) => {
                let is_skipped = reading::is_section_skipped(self.progress, section);
                return self.chapter(section, is_skipped).into_iter().collect();
            }
            reading::Step::Exercise(exercise) => exercise,
        };

        let mut entries = Vec::new();
        if let Some(section) = self.course.section_of(exercise) {
            let is_chapter_skipped = !self.needed.contains(&section.id);
            entries.extend(self.chapter(section, is_chapter_skipped));
        }

        for step in Step::of(exercise) {
            let state = State::of(self.progress, exercise, &step);
            entries.push(Entry {
                minutes: step.minutes,
                week: None,
                state,
                shown_state: self.passed_over.shown(self.progress, exercise, state),
                counts: is_required(self.progress, exercise),
                content: Content::Step(exercise, step),
            });
        }
        entries
    }

    /// Returns `None` if the chapter isn't written, or has an entry already. It counts as read once
    /// the learner has passed a step of its exercises.
    fn chapter(&mut self, section: &'c Section, is_skipped: bool) -> Option<Entry<'c>> {
        let course = self.course;
        let progress = self.progress;
        if !self.chapters.insert(&section.id) {
            return None;
        }

        let path = section.chapter_path(course.section(&section.id)?.0);
        let has_pass = |name: &String| progress.is_done(name) || progress.has_passed_parts(name);
        let is_read = progress.read.contains(&section.id) || section.exercises().any(has_pass);
        let state = match (is_skipped, is_read) {
            (true, _) => State::Skipped,
            (false, true) => State::Done,
            (false, false) => State::Pending,
        };
        let entry = Entry {
            content: Content::Chapter(section),
            minutes: section.minutes,
            week: None,
            state,
            shown_state: state,
            counts: false,
        };
        course.bundle().contains(&path).then_some(entry)
    }
}
