//! `guide.toml`, the study material that accompanies the exercises: companies, checklists, skills,
//! readiness metrics, mock interviews and the glossary.

pub(crate) mod plan;
pub(crate) mod skills;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use self::skills::SkillName;
use crate::roadmap::filter::matches_any;
use crate::{COMPANIES, Course, CourseError, Exercise, PlanGuide, Practice, SkillSet, names};

const FILE: &str = "guide.toml";

/// The contents of `guide.toml`. Empty if the course has no such file.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Guide {
    /// Interview profiles of companies.
    #[serde(rename = "company")]
    pub companies: Vec<Company>,
    /// Checklists for the whole course.
    #[serde(rename = "checklist")]
    pub checklists: Vec<Checklist>,
    /// The skills of each roadmap that has any, keyed by its name.
    pub skills: BTreeMap<String, SkillSet>,
    /// Metrics for interview readiness, which cover the whole course.
    #[serde(rename = "metric")]
    pub metrics: Vec<Metric>,
    /// What to do in the days leading up to an interview.
    #[serde(rename = "countdown")]
    pub countdowns: Vec<Countdown>,
    /// The steps of a design interview.
    #[serde(rename = "step")]
    pub steps: Vec<Step>,
    /// Self-assessment questions to answer after a design interview.
    pub review: Vec<String>,
    /// Problems for design interviews.
    #[serde(rename = "design")]
    pub designs: Vec<Design>,
    /// What interview plans draw on. Without it, the course doesn't support them.
    pub plan: Option<PlanGuide>,
    /// Ignored. The key is still accepted because existing courses set it.
    pub everyday: Vec<String>,
    /// Maps the old name of a term to its current name. Old names still work in lookups but are
    /// never shown.
    pub renamed_terms: BTreeMap<String, String>,
    /// Glossary entries.
    #[serde(rename = "term")]
    pub terms: Vec<Term>,
}

/// A company's interview profile.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Company {
    /// The name used in exercises and filters.
    pub name: String,
    /// What its interviews emphasize.
    pub emphasis: Vec<String>,
    /// The ids of the most important topics.
    pub topics: Vec<String>,
}

/// A checklist of skills.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Checklist {
    /// The name used on the command line.
    pub name: String,
    /// The display title.
    pub title: String,
    /// The items on the list.
    #[serde(rename = "item")]
    pub items: Vec<Practice>,
}

/// A readiness metric, which is met by completing its required exercises and a fraction of all
/// of its exercises.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Metric {
    /// The skill that the metric measures.
    pub line: String,
    /// The subject, in about 20 characters at most, if `line` is too long for a table.
    pub title: Option<String>,
    /// An exercise counts if it matches any of these filters.
    #[serde(default)]
    pub filters: Vec<String>,
    /// The learner's exercises for these skills count too.
    #[serde(default)]
    pub skills: Vec<SkillName>,
    /// The names of the exercises and project stages that must be among those that are done.
    #[serde(default)]
    pub requires: Vec<String>,
    /// What takes the place of a required exercise that isn't in the learner's languages, or once
    /// the learner has passed the substitute.
    #[serde(default)]
    pub substitutes: BTreeMap<String, String>,
    /// The exercises that count as a required one once they have passed. Unlike a substitute, an
    /// equivalent only becomes required if the learner has bypassed the stage that it replaces.
    #[serde(default)]
    pub equivalents: BTreeMap<String, Vec<String>>,
    /// The fraction that must be done, from 0 to 1.
    pub share: f64,
}

/// A to-do list for a specific time before an interview.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Countdown {
    /// The time left, in words, such as "two weeks".
    pub before: String,
    /// The time left, in days.
    pub days: u32,
    /// The tasks.
    pub items: Vec<String>,
}

/// A step of a design interview.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Step {
    /// The name used in file names.
    pub name: String,
    /// The display title.
    pub title: String,
    /// The suggested duration.
    pub minutes: u32,
    /// Questions to answer in writing.
    pub asks: Vec<String>,
    /// The part of the capacity sheet that is filled in during this step and checked after it.
    #[serde(default)]
    pub checks: Option<Scope>,
}

/// The part of a capacity sheet to check.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Scope {
    /// The `[estimates]` section.
    Estimates,
    /// The `[components]` and `[flows]` sections.
    Architecture,
    /// The whole sheet.
    All,
}

/// A problem for a design interview.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Design {
    /// The name used on the command line.
    pub name: String,
    /// The display title.
    pub title: String,
    /// The task, as an interviewer would state it.
    pub task: String,
    /// The points that a good answer must cover, for a problem that has no rubric.
    #[serde(default)]
    pub points: Vec<String>,
}

impl Design {
    /// Returns the path of one file of the design's material, relative to the course root.
    pub fn material_path(&self, file: &str) -> String {
        format!("solutions/designs/{}/{file}", self.name)
    }

    /// Returns the path of the material's main file. A design without it has no material.
    pub fn interview_path(&self) -> String {
        self.material_path("interview.toml")
    }
}

/// A glossary entry.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Term {
    /// The term.
    pub name: String,
    /// Abbreviations and synonyms.
    #[serde(default)]
    pub aliases: Vec<String>,
    /// Former names, which still work in lookups but are never shown.
    #[serde(skip)]
    pub old_names: Vec<String>,
    /// The definition.
    pub text: String,
    /// Exercises with any of these concepts teach the term.
    pub concepts: Vec<String>,
    /// The section whose chapter explains it.
    #[serde(skip)]
    pub chapter: Option<String>,
}

impl Course {
    /// Loads the course's guide.
    ///
    /// # Errors
    /// Fails if `guide.toml` is malformed.
    pub fn guide(&self) -> Result<Guide, CourseError> {
        match self.bundle().locate(FILE) {
            Some(path) => self.bundle().toml(&path),
            None => Ok(Guide::default()),
        }
    }

    /// Returns the exercises that match any of the filters, in course order.
    pub fn matching_exercises(&self, filters: &[String]) -> Vec<&Exercise> {
        let filters = self.valid_filters(filters);
        self.exercises()
            .iter()
            .filter(|exercise| matches_any(&filters, exercise))
            .collect()
    }

    /// Returns the exercises that teach a term, in course order.
    pub fn teaching(&self, term: &Term) -> Vec<&Exercise> {
        let section = term.chapter.as_deref().and_then(|id| self.section(id));
        let teaches = |exercise: &&Exercise| {
            let mut concepts = exercise.concepts.iter();
            concepts.any(|concept| term.concepts.contains(concept))
                || section.is_some_and(|(_, section)| section.core.contains(&exercise.name))
        };
        self.exercises().iter().filter(teaches).collect()
    }

    /// Validates the guide and returns a message for each error.
    pub fn guide_errors(&self) -> Vec<String> {
        let guide = match self.guide() {
            Ok(guide) => guide,
            Err(error) => return vec![error.to_string()],
        };

        let mut errors = self.plan_guide_errors(&guide);
        errors.extend(self.skill_errors(&guide));
        for company in &guide.companies {
            errors.extend(self.company_errors(company));
        }

        for list in &guide.checklists {
            let place = format!("checklist \"{}\"", list.name);
            errors.extend(self.practice_errors(&place, &list.items));
            for mock in list.items.iter().filter_map(|item| item.mock.as_ref()) {
                if guide.design(&mock.design).is_none() {
                    errors.push(names::dangling(&place, "design", &mock.design));
                }
            }
        }

        for roadmap in self.roadmaps() {
            let place = format!("roadmap \"{}\"", roadmap.name);
            let interviews = roadmap.blocks().flat_map(|block| &block.interviews);
            for name in interviews.filter(|name| guide.design(name).is_none()) {
                errors.push(names::dangling(&place, "design", name));
            }
        }

        for metric in &guide.metrics {
            errors.extend(self.metric_errors(&guide, metric));
        }
        errors
    }

    fn company_errors(&self, company: &Company) -> Vec<String> {
        let place = format!("company \"{}\"", company.name);

        let mut errors = Vec::new();
        for id in &company.topics {
            if self.topic_of_id(id).is_none() {
                errors.push(names::dangling(&place, "topic", id));
            }
        }
        if !COMPANIES.contains(&company.name.as_str()) {
            errors.push(format!(
                "{place} is not one of the companies that exercises can be tagged with"
            ));
        }
        errors
    }

    fn metric_errors(&self, guide: &Guide, metric: &Metric) -> Vec<String> {
        let place = format!("metric \"{}\"", metric.line);
        let mut errors = Vec::new();
        errors.extend(self.filter_errors(&place, &metric.filters));

        for name in metric.skills.iter().filter(|it| !guide.has_skill(it)) {
            errors.push(names::dangling(&place, "skill", &name.to_string()));
        }

        let names = metric
            .requires
            .iter()
            .chain(metric.substitutes.iter().flat_map(|(from, to)| [from, to]))
            .chain(metric.equivalents.keys())
            .chain(metric.equivalents.values().flatten());
        for name in names {
            if self.exercise(name).is_none() {
                errors.push(format!(
                    "{place} requires the exercise \"{name}\", which does not exist"
                ));
            }
        }

        if !(metric.share > 0.0 && metric.share <= 1.0) {
            errors.push(format!(
                "{place}: `share` must be greater than 0 and at most 1"
            ));
        }
        errors
    }
}

impl Guide {
    /// Finds a design problem by name.
    pub fn design(&self, name: &str) -> Option<&Design> {
        self.designs.iter().find(|design| design.name == name)
    }

    /// Finds a company by name.
    pub fn company(&self, name: &str) -> Option<&Company> {
        self.companies.iter().find(|company| company.name == name)
    }
}

impl Metric {
    /// Returns the number of exercises that must be completed out of a total of `all`.
    pub fn needed(&self, all: usize) -> usize {
        // Work in whole percentages, so that floating-point error can't turn 0.8 of 100 into 81.
        let hundredths = (self.share * 100.0).round() as usize;
        (all * hundredths).div_ceil(100)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn required_count_is_rounded_up() {
        let metric = |share| Metric {
            line: String::new(),
            title: None,
            filters: Vec::new(),
            skills: Vec::new(),
            requires: Vec::new(),
            substitutes: BTreeMap::new(),
            equivalents: BTreeMap::new(),
            share,
        };
        assert_eq!(metric(0.8).needed(100), 80);
        assert_eq!(metric(0.8).needed(3), 3);
        assert_eq!(metric(0.7).needed(10), 7);
        assert_eq!(metric(1.0).needed(0), 0);
    }

    #[test]
    fn official_guide_and_roadmaps_are_valid() {
        let course = Course::in_repository();
        assert_eq!(course.guide_errors(), [""; 0]);
        assert_eq!(course.roadmap_errors(), [""; 0]);
    }
}
