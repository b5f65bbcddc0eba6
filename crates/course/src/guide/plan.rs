//! The `[plan]` table of `guide.toml`, which says what an interview plan draws on.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::Guide;
use crate::Course;
use crate::names::dangling;

/// The seniority of the position that the learner is interviewing for.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, clap::ValueEnum,
)]
#[serde(rename_all = "lowercase")]
pub enum Level {
    /// Entry-level positions
    Junior,
    /// Mid-level positions
    Mid,
    /// Senior positions and above
    Senior,
}

impl Level {
    /// All levels, in ascending order.
    pub const ALL: [Self; 3] = [Self::Junior, Self::Mid, Self::Senior];

    /// Returns the level's name, which is also the name of the roadmap that prepares for it.
    pub fn name(self) -> &'static str {
        match self {
            Self::Junior => "junior",
            Self::Mid => "mid",
            Self::Senior => "senior",
        }
    }

    /// Returns the level that a roadmap prepares for, or `Mid` if its name doesn't say.
    pub fn of_roadmap(name: &str) -> Self {
        let named = Self::ALL.into_iter().find(|level| level.name() == name);
        named.unwrap_or(Self::Mid)
    }
}

/// The material for each kind of interview, and how it differs by company.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct PlanGuide {
    /// The material for coding interviews.
    pub coding: Syllabus,
    /// The material for system design interviews.
    pub design: Syllabus,
    /// The material for behavioral interviews.
    pub behavioral: Syllabus,
    /// More system design material, for plans without Rust.
    pub design_without_rust: Syllabus,
    /// The names of each level's SQL exercises, in the order in which a plan takes them.
    pub sql: BTreeMap<Level, Vec<String>>,
    /// The instructions for the weekly behavioral rehearsal. If empty, there is none.
    pub rehearsal: String,
    /// The ids of the sections whose chapters precede a mock interview, keyed by design problem.
    pub before_design: BTreeMap<String, Vec<String>>,
    /// Adjustments, keyed by company name.
    #[serde(rename = "company")]
    pub companies: BTreeMap<String, Emphasis>,
}

/// The part of the course that prepares for one kind of interview.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Syllabus {
    /// The ids of the topics to draw exercises from.
    pub topics: Vec<String>,
    /// The ids of the essential sections, in any topic.
    pub sections: Vec<String>,
    /// The names of the essential exercises, in any topic.
    pub exercises: Vec<String>,
    /// The names of the best-known problems, starting with those that are asked most often.
    pub classics: Vec<String>,
    /// Lists of exercises, one for each kind of round. Above the junior level, a plan takes one from
    /// each list before any other material.
    pub rounds: Vec<Vec<String>>,
    /// The names of the exercises that are too specialized for an interview.
    pub excluded: Vec<String>,
    /// The names of the checklists whose items a plan should cover evenly.
    pub checklists: Vec<String>,
    /// The ids of the sections whose chapters are read before the first mock interview.
    pub before_mock: Vec<String>,
}

/// How a company's emphasis changes a plan.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Emphasis {
    /// The id of the section whose chapter describes the company's interviews.
    pub chapter: Option<String>,
    /// The company's names for each level, starting with the one to display.
    pub levels: BTreeMap<Level, Vec<String>>,
    /// The ids of more sections that are essential for system design.
    pub sections: Vec<String>,
    /// The names of the design problems to practice first.
    pub designs: Vec<String>,
    /// Percentage points to add to the share of time for coding. It may be negative.
    pub coding_shift: i8,
    /// The instructions for a second weekly rehearsal. If empty, there is none.
    pub rehearsal: String,
}

impl Emphasis {
    /// Returns what the company calls a level.
    pub fn level_name(&self, level: Level) -> Option<&str> {
        self.levels.get(&level)?.first().map(String::as_str)
    }

    /// Finds a level by one of the company's names for it, ignoring case and spaces.
    pub fn level(&self, name: &str) -> Option<Level> {
        let key = |name: &str| name.replace(' ', "").to_lowercase();
        let mut levels = self.levels.iter();
        let found = levels.find(|(_, names)| names.iter().any(|known| key(known) == key(name)));
        found.map(|(level, _)| *level)
    }
}

impl Guide {
    /// Returns how a company's emphasis changes a plan, if it does.
    pub fn emphasis(&self, company: Option<&str>) -> Option<&Emphasis> {
        self.plan.as_ref()?.companies.get(company?)
    }
}

impl Course {
    /// Returns a message for each name in `[plan]` that doesn't exist.
    pub(super) fn plan_guide_errors(&self, guide: &Guide) -> Vec<String> {
        let Some(plan) = &guide.plan else {
            return Vec::new();
        };

        let mut errors = Vec::new();
        let mut check = |what: &str, names: &[String], exists: &dyn Fn(&str) -> bool| {
            let unknown = names.iter().filter(|name| !exists(name));
            errors.extend(unknown.map(|name| dangling("`plan`", what, name)));
        };
        let is_design = |name: &str| guide.design(name).is_some();
        let is_topic = |id: &str| self.topic_of_id(id).is_some();
        let is_checklist = |name: &str| guide.checklists.iter().any(|list| list.name == name);
        let is_company = |name: &str| guide.company(name).is_some();
        let is_section = |id: &str| self.section(id).is_some();
        let is_exercise = |name: &str| self.is_current_name(name);

        for names in plan.sql.values() {
            check("exercise", names, &is_exercise);
        }
        for material in [
            &plan.coding,
            &plan.design,
            &plan.design_without_rust,
            &plan.behavioral,
        ] {
            check("topic", &material.topics, &is_topic);
            check("section", &material.sections, &is_section);
            check("section", &material.before_mock, &is_section);
            let lists = [&material.exercises, &material.classics, &material.excluded];
            for names in lists.into_iter().chain(&material.rounds) {
                check("exercise", names, &is_exercise);
            }
            check("checklist", &material.checklists, &is_checklist);
        }

        for (name, sections) in &plan.before_design {
            check("design problem", std::slice::from_ref(name), &is_design);
            check("section", sections, &is_section);
        }
        for (name, emphasis) in &plan.companies {
            check("section", emphasis.chapter.as_slice(), &is_section);
            check("company", std::slice::from_ref(name), &is_company);
            check("section", &emphasis.sections, &is_section);
            check("design problem", &emphasis.designs, &is_design);
        }
        errors
    }
}
