//! The `[skills]` table of `guide.toml`, which groups each roadmap's exercises by the skill that they
//! practice.

use std::collections::HashSet;
use std::fmt;

use serde::Deserialize;

use super::Guide;
use crate::names::dangling;
use crate::roadmap::filter::matches_any;
use crate::{Course, Exercise};

/// The skills of one roadmap.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SkillSet {
    /// The level of the roles that call for these skills, such as "entry-level".
    pub level: String,
    /// The skills, in the order in which they are shown.
    #[serde(rename = "skill")]
    pub skills: Vec<Skill>,
}

/// A skill. It only selects among the exercises that its roadmap requires of the learner, so it asks
/// for nothing else, whatever their language.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Skill {
    /// The name used in JSON.
    pub name: String,
    /// The subject, in about 20 characters at most.
    pub title: String,
    /// What someone with the skill can do.
    pub goal: String,
    /// An exercise belongs to the first skill that has a matching filter.
    #[serde(default)]
    pub filters: Vec<String>,
    /// The names of exercises that belong to this skill, even if another skill's filter matches them.
    #[serde(default)]
    pub exercises: Vec<String>,
}

/// Refers to one roadmap's skill, as in `junior.scaling`.
#[derive(Clone, Debug, Deserialize)]
#[serde(try_from = "String")]
pub struct SkillName {
    pub roadmap: String,
    pub skill: String,
}

impl TryFrom<String> for SkillName {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let Some((roadmap, skill)) = text.split_once('.') else {
            return Err(format!("expected ROADMAP.SKILL, but got \"{text}\""));
        };
        Ok(Self {
            roadmap: roadmap.into(),
            skill: skill.into(),
        })
    }
}

impl fmt::Display for SkillName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.roadmap, self.skill)
    }
}

impl Guide {
    pub(super) fn has_skill(&self, name: &SkillName) -> bool {
        let set = self.skills.get(&name.roadmap);
        set.is_some_and(|set| set.skills.iter().any(|skill| skill.name == name.skill))
    }
}

impl SkillSet {
    /// Divides `exercises` among the skills, keeping their order. Each one goes to one skill at most.
    pub fn divide<'c>(
        &self,
        course: &Course,
        exercises: &[&'c Exercise],
    ) -> Vec<(&Skill, Vec<&'c Exercise>)> {
        let skills = || self.skills.iter();
        let filters: Vec<_> = skills()
            .map(|skill| course.valid_filters(&skill.filters))
            .collect();
        let mut groups: Vec<_> = skills().map(|skill| (skill, Vec::new())).collect();

        for &exercise in exercises {
            let by_name = skills().position(|skill| skill.exercises.contains(&exercise.name));
            let by_filter = || filters.iter().position(|it| matches_any(it, exercise));
            if let Some(index) = by_name.or_else(by_filter) {
                groups[index].1.push(exercise);
            }
        }
        groups
    }
}

impl Course {
    /// Returns a message for each error in `[skills]`.
    pub(super) fn skill_errors(&self, guide: &Guide) -> Vec<String> {
        let mut errors = Vec::new();
        for (roadmap, set) in &guide.skills {
            if self.roadmap(roadmap).is_some() {
                errors.extend(self.skill_set_errors(roadmap, set));
            } else {
                errors.push(dangling("`skills`", "roadmap", roadmap));
            }
        }
        errors
    }

    /// Checks that a roadmap's skills have unique names and valid references, and that none is empty.
    fn skill_set_errors(&self, roadmap: &str, set: &SkillSet) -> Vec<String> {
        let on_roadmap: Vec<_> = self
            .all_exercises_by_block(roadmap)
            .into_iter()
            .flat_map(|block| block.exercises)
            .collect();

        let mut errors = Vec::new();
        let mut names = HashSet::new();
        for (skill, exercises) in set.divide(self, &on_roadmap) {
            let place = format!("skill \"{}\" of roadmap \"{roadmap}\"", skill.name);
            errors.extend(self.filter_errors(&place, &skill.filters));

            for name in &skill.exercises {
                if !self.is_current_name(name) {
                    errors.push(dangling(&place, "exercise", name));
                }
            }
            if !names.insert(&skill.name) {
                errors.push(format!("{place} is defined twice; rename one"));
            }
            if exercises.is_empty() {
                errors.push(format!(
                    "{place} gets none of the roadmap's exercises; change its `filters` or `exercises`"
                ));
            }
        }
        errors
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn guide(roadmap: &str, skills: &[&str]) -> Guide {
        let skill = |keys: &&str| format!("{{ title = '', goal = '', {keys} }}");
        let skills = Vec::from_iter(skills.iter().map(skill)).join(", ");
        toml::from_str(&format!(
            "[skills.{roadmap}]\nlevel = ''\nskill = [{skills}]"
        ))
        .unwrap()
    }

    #[test]
    fn a_name_takes_precedence_over_filters_and_otherwise_the_first_filter_wins() {
        let course = Course::in_repository();
        let guide = guide(
            "junior",
            &[
                "name = 'a', filters = ['topic=data_structures']",
                "name = 'b', filters = ['topic=data_structures'], exercises = ['kadane']",
            ],
        );
        let exercises = ["kadane", "two_sum", "ttl_cache"].map(|it| course.exercise(it).unwrap());

        let groups = guide.skills["junior"].divide(&course, &exercises);
        let names = |index: usize| Vec::from_iter(groups[index].1.iter().map(|it| &it.name));
        assert_eq!(names(0), ["two_sum"]);
        assert_eq!(names(1), ["kadane"]);
    }

    #[test]
    fn a_metric_must_name_a_skill_that_exists() {
        let course = Course::in_repository();
        let guide = guide("junior", &["name = 'a', exercises = ['two_sum']"]);
        let errors = |name: &str| {
            let metric = toml::from_str(&format!("line = ''\nshare = 1\nskills = ['{name}']"));
            metric.map(|metric| course.metric_errors(&guide, &metric).len())
        };

        assert_eq!(errors("junior.a"), Ok(0));
        assert_eq!(errors("junior.b"), Ok(1));
        assert_eq!(errors("mid.a"), Ok(1));
        assert!(errors("a").is_err());
    }

    #[test]
    fn mistakes_in_a_skill_are_reported() {
        let course = Course::in_repository();
        let valid = "name = 'a', exercises = ['two_sum']";
        for (roadmap, second, expected) in [
            ("intern", "name = 'b'", "intern"),
            ("junior", "name = 'b'", "none of the roadmap's"),
            ("junior", "name = 'a', exercises = ['kadane']", "twice"),
            ("junior", "name = 'b', exercises = ['typo']", "typo"),
            ("junior", "name = 'b', filters = ['topic=typo']", "typo"),
        ] {
            let errors = course.skill_errors(&guide(roadmap, &[valid, second]));
            assert!(errors[0].contains(expected), "{errors:?}");
        }
    }
}
