//! Orders the course's exercises by how much they help with an interview.
//!
//! Each exercise has a base value. Exercises are then picked greedily, and every pick lowers the
//! value of the others in its section and on its checklist items. Any prefix of the ranking
//! therefore covers many patterns before it repeats one.

use std::collections::{HashMap, HashSet};

use backlings_course::{
    Course, Difficulty, Exercise, Guide, Language, Level, PlanGuide, Section, Syllabus,
};
use backlings_progress::{InterviewPlan, Languages, Progress, TaskKind};

use crate::assessment::readiness::requirements;
use crate::inclusion::{is_chapter_for, teaches_its_language};
use crate::problem_language;

/// The factor for essential sections and exercises.
const ESSENTIAL: f64 = 4.0;
/// The factor for the last of the classics. It rises to twice that for the first one.
const CLASSIC: f64 = 2.5;
/// The factor for system design exercises that aren't essential.
const SUPPLEMENTARY: f64 = 0.5;
/// The factor for an exercise's company tag, and again for the company's topics.
const EMPHASIZED: f64 = 1.3;
/// The factor for system design material that is first taught at a higher level.
const ADVANCED: f64 = 0.6;
/// The factor for a coding problem that the learner would have to solve in their second language.
const SECOND_LANGUAGE: f64 = 0.1;
/// Exercises that take longer than this are worth less per minute.
const TYPICAL_MINUTES: u32 = 30;

/// The exercises for each kind of interview, most valuable first.
pub struct Ranking<'c> {
    pub coding: Vec<&'c Exercise>,
    pub design: Vec<&'c Exercise>,
    /// The SQL exercises, in teaching order.
    pub sql: Vec<&'c Exercise>,
    pub behavioral: Vec<&'c Exercise>,
    /// The essential sections, whose chapters are read even if there is no time for their exercises.
    pub reading: Vec<&'c Section>,
    /// The chapters that aren't essential, for a plan with time to spare.
    pub further_reading: Vec<&'c Section>,
    /// The exercises that would have been ranked if they didn't need Rust.
    pub in_other_languages: Vec<&'c Exercise>,
}

impl<'c> Ranking<'c> {
    /// Ranks the exercises for a learner's plan. The [required](required_exercises) ones come first.
    pub(super) fn of_plan(
        course: &'c Course,
        guide: &Guide,
        plan: &InterviewPlan,
        progress: &Progress,
    ) -> Self {
        let company = plan.company.as_deref();
        let learner = &progress.languages;
        let languages = learner.for_interviews();
        let mut ranking = rank(course, guide, plan.level, company, learner, languages);

        let required = required_exercises(course, guide, plan.level, progress);
        for list in [
            &mut ranking.coding,
            &mut ranking.design,
            &mut ranking.sql,
            &mut ranking.behavioral,
        ] {
            list.sort_by_key(|exercise| !required.contains(exercise.name.as_str()));
        }
        ranking
    }
}

/// Returns the names of the exercises that the readiness metrics require of the learner, except those
/// whose subject is first taught above `level`.
pub(super) fn required_exercises<'c>(
    course: &'c Course,
    guide: &Guide,
    level: Level,
    progress: &Progress,
) -> HashSet<&'c str> {
    guide
        .metrics
        .iter()
        .flat_map(|metric| requirements(course, progress, metric))
        .filter(|exercise| !is_advanced(course, exercise, level))
        .map(|exercise| exercise.name.as_str())
        .collect()
}

struct Candidate<'c> {
    exercise: &'c Exercise,
    section_id: Option<&'c str>,
    value: f64,
    /// The indices of the checklist items that the exercise counts toward.
    items: Vec<usize>,
}

/// Ranks the exercises that prepare for an interview. The lists are empty if the guide has no
/// `[plan]` table. `languages` are those that the `learner` would interview in.
pub fn rank<'c>(
    course: &'c Course,
    guide: &Guide,
    level: Level,
    company: Option<&str>,
    learner: &Languages,
    languages: &[Language],
) -> Ranking<'c> {
    let no_plan = PlanGuide::default();
    let plan = guide.plan.as_ref().unwrap_or(&no_plan);
    let ranker = Ranker {
        course,
        guide,
        level,
        company,
        learner,
        languages,
    };
    let design = ranker.design_syllabus(plan);

    let equal_weight = |_: &Exercise| 1.0;
    let behavioral = ranker.candidates(&plan.behavioral, equal_weight);
    let sql = plan.sql.get(&level).into_iter().flatten();
    let mut ranking = Ranking {
        coding: ranker.rank_coding(&plan.coding),
        design: ranker.rank_design(&design),
        behavioral: pick_greedily(behavioral, SectionOrder::Sequential),
        sql: sql.filter_map(|name| course.exercise(name)).collect(),
        reading: Vec::new(),
        further_reading: Vec::new(),
        in_other_languages: Vec::new(),
    };

    let is_sql = |name| plan.sql.values().any(|names| names.contains(name));
    ranking.design.retain(|exercise| !is_sql(&exercise.name));
    if guide.plan.is_some() {
        super::tickets::insert(course, languages, &mut ranking.coding);
    }
    if level > Level::Junior {
        append_rounds(course, &plan.coding, &mut ranking.coding);
        append_rounds(course, &plan.design, &mut ranking.design);
    }

    (ranking.reading, ranking.further_reading) = ranker
        .chapters(&design, &ranking.design)
        .into_iter()
        .partition(|section| design.sections.contains(&section.id));

    for list in [
        &mut ranking.coding,
        &mut ranking.design,
        &mut ranking.behavioral,
    ] {
        let not_offered = list.extract_if(.., |exercise| !ranker.is_offered(exercise));
        ranking.in_other_languages.extend(not_offered);
    }
    ranking
}

/// What the value of an exercise depends on. See [`rank`].
struct Ranker<'a, 'c> {
    course: &'c Course,
    guide: &'a Guide,
    level: Level,
    company: Option<&'a str>,
    learner: &'a Languages,
    languages: &'a [Language],
}

impl<'c> Ranker<'_, 'c> {
    fn is_offered(&self, exercise: &Exercise) -> bool {
        self.learner
            .pick_version(exercise, self.languages)
            .is_some()
    }

    fn has_design_exercises(&self) -> bool {
        self.languages
            .iter()
            .any(|language| language.has_design_exercises())
    }

    fn company_topics(&self) -> &[String] {
        let company = self.company.and_then(|name| self.guide.company(name));
        company.map_or(&[], |company| &company.topics)
    }

    /// Returns the guide's system design material, extended for the company and the languages.
    fn design_syllabus(&self, plan: &PlanGuide) -> Syllabus {
        let course = self.course;

        let mut design = plan.design.clone();
        if let Some(emphasis) = self.guide.emphasis(self.company) {
            design.sections.extend(emphasis.sections.iter().cloned());
        }
        if !self.has_design_exercises() {
            let substitutes = plan.design_without_rust.clone();
            design.topics.extend(substitutes.topics);
            design.sections.extend(substitutes.sections);
            design.exercises.extend(substitutes.exercises);
        }

        // A company's topics are system design material, unless they serve another kind of interview.
        for id in self.company_topics() {
            let serves_other_interview = course.exercises().iter().any(|exercise| {
                course.topic(exercise).id == *id
                    && (includes(course, &plan.coding, exercise)
                        || includes(course, &plan.behavioral, exercise))
            });
            if !serves_other_interview {
                design.topics.push(id.clone());
            }
        }
        design
    }

    fn rank_coding(&self, coding: &Syllabus) -> Vec<&'c Exercise> {
        let base = self.learner.base();
        let prefers_another =
            problem_language(self.course, self.learner).is_some_and(|language| language != base);

        let candidates = self.candidates(coding, |exercise| {
            let is_second = prefers_another && self.learner.version_of(exercise) == Some(base);
            coding_fit(self.level, exercise.difficulty) * factor_if(is_second, SECOND_LANGUAGE)
        });
        with_hard_problems(
            pick_greedily(candidates, SectionOrder::Any),
            coding,
            self.level,
        )
    }

    fn rank_design(&self, design: &Syllabus) -> Vec<&'c Exercise> {
        let course = self.course;
        let company_topics = self.company_topics();

        let candidates = self.candidates(design, |exercise| {
            let is_emphasized = company_topics.contains(&course.topic(exercise).id);
            design_fit(exercise.difficulty)
                * factor_if(is_advanced(course, exercise, self.level), ADVANCED)
                * factor_if(is_emphasized, EMPHASIZED)
                * factor_if(!is_essential(course, design, exercise), SUPPLEMENTARY)
        });
        pick_greedily(candidates, SectionOrder::Sequential)
    }

    /// Returns the material's exercises in course order, with their base values.
    fn candidates(
        &self,
        material: &Syllabus,
        weight: impl Fn(&Exercise) -> f64,
    ) -> Vec<Candidate<'c>> {
        let course = self.course;
        let items = checklist_items(course, self.guide, material);
        let exercises = course
            .exercises()
            .iter()
            .filter(|exercise| !teaches_its_language(exercise) || self.is_offered(exercise))
            .filter(|exercise| {
                exercise.is_self_contained() && !material.excluded.contains(&exercise.name)
            })
            .filter(|exercise| includes(course, material, exercise));

        let mut candidates = Vec::new();
        for exercise in exercises {
            let has_company_tag = exercise
                .companies
                .iter()
                .any(|tag| Some(&**tag) == self.company);
            // An exercise that is longer than usual loses value, but a shorter one gains none.
            let brevity = f64::from(TYPICAL_MINUTES) / f64::from(exercise.minutes.max(1));
            let value = weight(exercise)
                * brevity.min(1.0).sqrt()
                * factor_if(has_company_tag, EMPHASIZED)
                * importance(course, material, exercise);

            let counts_toward =
                |item: &usize| items[*item].iter().any(|other| other.name == exercise.name);
            candidates.push(Candidate {
                exercise,
                section_id: course
                    .section_of(exercise)
                    .map(|section| section.id.as_str()),
                value,
                items: (0..items.len()).filter(counts_toward).collect(),
            });
        }
        candidates
    }

    /// Returns the essential sections. Without design exercises, those of the `ranked` ones follow.
    fn chapters(&self, design: &Syllabus, ranked: &[&'c Exercise]) -> Vec<&'c Section> {
        let course = self.course;

        let mut sections: Vec<&Section> = design
            .sections
            .iter()
            .filter_map(|id| course.section(id))
            .map(|(_, section)| section)
            .collect();
        if !self.has_design_exercises() {
            sections.extend(
                ranked
                    .iter()
                    .filter_map(|exercise| course.section_of(exercise)),
            );
            sections.retain(|section| is_chapter_for(section, self.languages));
        }

        let mut seen = HashSet::new();
        sections.retain(|section| seen.insert(&section.id));
        sections
    }
}

fn factor_if(applies: bool, factor: f64) -> f64 {
    if applies { factor } else { 1.0 }
}

/// Adds the exercises for the material's rounds that aren't ranked yet.
fn append_rounds<'c>(course: &'c Course, material: &Syllabus, ranked: &mut Vec<&'c Exercise>) {
    for name in material.rounds.iter().flatten() {
        if ranked.iter().all(|it| it.name != *name) {
            ranked.extend(course.exercise(name));
        }
    }
}

/// Returns the factor for an exercise that is essential or a classic.
fn importance(course: &Course, material: &Syllabus, exercise: &Exercise) -> f64 {
    let classics = &material.classics;
    match classics.iter().position(|name| *name == exercise.name) {
        Some(at) => CLASSIC * (2.0 - at as f64 / classics.len() as f64),
        None if !is_essential(course, material, exercise) => 1.0,
        // The factor applies on top of the best-known classic's, so even an easy exercise stays in the plan.
        None if !classics.is_empty() => 2.0 * CLASSIC * ESSENTIAL,
        None => ESSENTIAL,
    }
}

/// Moves hard problems up, the best-known first, so that every stretch of the ranking has one. On
/// value alone, they would all come after the medium problems.
fn with_hard_problems<'c>(
    mut ranked: Vec<&'c Exercise>,
    material: &Syllabus,
    level: Level,
) -> Vec<&'c Exercise> {
    let stretch = match level {
        Level::Junior => return ranked,
        Level::Mid => 6,
        Level::Senior => 5,
    };

    let is_hard = |exercise: &Exercise| exercise.difficulty == Difficulty::Hard;
    let popularity_rank = |exercise: &Exercise| {
        let mut best_known = material.exercises.iter().chain(&material.classics);
        let rank = best_known.position(|name| *name == exercise.name);
        rank.unwrap_or(usize::MAX)
    };

    for end in (stretch..ranked.len()).step_by(stretch) {
        let has_hard_problem = ranked[end - stretch..end].iter().any(|it| is_hard(it));
        if has_hard_problem {
            continue;
        }

        let later_hard = (end..ranked.len()).filter(|index| is_hard(ranked[*index]));
        if let Some(index) = later_hard.min_by_key(|index| popularity_rank(ranked[*index])) {
            // It becomes the last problem of this stretch.
            let problem = ranked.remove(index);
            ranked.insert(end - 1, problem);
        }
    }
    ranked
}

/// Returns the kind of task that an exercise is, if every plan can draw on it.
pub fn kind_of(course: &Course, guide: &Guide, exercise: &Exercise) -> Option<TaskKind> {
    if course.is_warm_up(exercise) {
        return Some(TaskKind::WarmUp);
    }
    let plan = guide.plan.as_ref()?;
    if exercise.ticket().is_some() {
        return Some(TaskKind::Coding);
    }

    let kinds = [
        (TaskKind::Coding, &plan.coding),
        (TaskKind::Behavioral, &plan.behavioral),
        (TaskKind::Design, &plan.design),
    ];
    kinds
        .into_iter()
        .find(|(_, material)| includes(course, material, exercise))
        .map(|(kind, _)| kind)
}

/// Returns the exercises of each item on the material's checklists.
pub(super) fn checklist_items<'c>(
    course: &'c Course,
    guide: &Guide,
    material: &Syllabus,
) -> Vec<Vec<&'c Exercise>> {
    let lists = guide.checklists.iter();
    lists
        .filter(|list| material.checklists.contains(&list.name))
        .flat_map(|list| &list.items)
        .map(|item| course.practice(item))
        .collect()
}

fn includes(course: &Course, material: &Syllabus, exercise: &Exercise) -> bool {
    material.topics.contains(&course.topic(exercise).id) || is_essential(course, material, exercise)
}

fn is_essential(course: &Course, material: &Syllabus, exercise: &Exercise) -> bool {
    let section = course.section_of(exercise);
    material.exercises.contains(&exercise.name)
        || section.is_some_and(|section| material.sections.contains(&section.id))
}

/// Returns how typical a difficulty is of the coding interviews at a level.
fn coding_fit(level: Level, difficulty: Difficulty) -> f64 {
    let [easy, medium, hard] = match level {
        Level::Junior => [1.0, 0.8, 0.1],
        Level::Mid => [0.5, 1.0, 0.45],
        Level::Senior => [0.35, 1.0, 0.65],
    };
    match difficulty {
        Difficulty::Easy => easy,
        Difficulty::Medium => medium,
        Difficulty::Hard => hard,
    }
}

/// A design interview rewards breadth. A section's chapter and its easy exercise teach the idea,
/// and the harder ones mostly add implementation details.
fn design_fit(difficulty: Difficulty) -> f64 {
    match difficulty {
        Difficulty::Easy => 1.0,
        Difficulty::Medium => 0.7,
        Difficulty::Hard => 0.6,
    }
}

fn is_advanced(course: &Course, exercise: &Exercise, level: Level) -> bool {
    first_taught(course, exercise).is_some_and(|taught| taught > level)
}

/// Returns the lowest level whose roadmap includes the exercise's section.
fn first_taught(course: &Course, exercise: &Exercise) -> Option<Level> {
    let section = course.section_of(exercise)?;
    Level::ALL.into_iter().find(|level| {
        let roadmap = course.roadmap(level.name());
        roadmap.is_some_and(|roadmap| roadmap.sections().any(|id| *id == section.id))
    })
}

/// How the exercises of one section may be ranked.
#[derive(Clone, Copy, PartialEq, Eq)]
enum SectionOrder {
    Any,
    /// Each exercise builds on the ones before it and is never ranked above them.
    Sequential,
}

/// Ranks the candidates by repeatedly picking the most valuable one. A pick lowers the value of the others
/// in its section and on its checklist items. The candidates must be in course order.
fn pick_greedily(mut candidates: Vec<Candidate<'_>>, order: SectionOrder) -> Vec<&Exercise> {
    /// The extra value of an exercise for a checklist item that has no exercise yet.
    const UNCOVERED_ITEM: f64 = 1.5;
    /// The extra value of an exercise that is on a checklist at all.
    const ON_CHECKLIST: f64 = 0.3;

    // How much each earlier pick from the same section counts against an exercise.
    let repeat_penalty = match order {
        SectionOrder::Any => 0.5,
        SectionOrder::Sequential => 1.0,
    };
    let mut picks_by_section: HashMap<Option<&str>, f64> = HashMap::new();
    let mut picks_by_item: HashMap<usize, f64> = HashMap::new();
    let mut ranked = Vec::new();

    loop {
        let value = |candidate: &Candidate<'_>| {
            let mut bonus: f64 = 0.0;
            for item in &candidate.items {
                let picks = picks_by_item.get(item).unwrap_or(&0.0);
                bonus = bonus.max(ON_CHECKLIST + UNCOVERED_ITEM / (1.0 + picks));
            }

            let repeats = picks_by_section.get(&candidate.section_id).unwrap_or(&0.0);
            candidate.value * (1.0 + bonus) / (1.0 + repeat_penalty * repeats)
        };

        let mut best: Option<(usize, f64)> = None;
        let mut previous_section = None;
        for (index, candidate) in candidates.iter().enumerate() {
            let has_predecessor =
                previous_section.is_some() && candidate.section_id == previous_section;
            previous_section = candidate.section_id;
            if order == SectionOrder::Sequential && has_predecessor {
                continue;
            }

            // Among equal values, the earliest in the course wins.
            let value = value(candidate);
            if best.is_none_or(|(_, best_value)| value.total_cmp(&best_value).is_gt()) {
                best = Some((index, value));
            }
        }
        let Some((best_index, _)) = best else {
            return ranked;
        };

        let pick = candidates.remove(best_index);
        *picks_by_section.entry(pick.section_id).or_default() += 1.0;
        for item in pick.items {
            *picks_by_item.entry(item).or_default() += 1.0;
        }
        ranked.push(pick.exercise);
    }
}
