//! Decides which exercises count for the guide's readiness metrics, and which ones they require of a
//! learner.

use backlings_course::{Course, Exercise, Guide, Metric};
use backlings_progress::Progress;

use super::skills::required_exercises;
use crate::is_optional;

/// Returns the exercises that count for a metric: those that match its filters, and those that its
/// skills have for this learner.
pub fn exercises<'c>(
    course: &'c Course,
    guide: &Guide,
    progress: &Progress,
    metric: &Metric,
) -> Vec<&'c Exercise> {
    let mut counted = course.matching_exercises(&metric.filters);
    for name in &metric.skills {
        let Some(set) = guide.skills.get(&name.roadmap) else {
            continue;
        };

        let on_roadmap = required_exercises(course, progress, &name.roadmap);
        let mut groups = set.divide(course, &on_roadmap);
        groups.retain(|(skill, _)| skill.name == name.skill);
        for exercise in groups.into_iter().flat_map(|(_, exercises)| exercises) {
            let is_new = counted.iter().all(|other| other.name != exercise.name);
            if is_new && !came_with_starting_code(progress, exercise) {
                counted.push(exercise);
            }
        }
    }
    counted
}

/// Such a stage counts neither for nor against a skill.
fn came_with_starting_code(progress: &Progress, exercise: &Exercise) -> bool {
    progress.is_bypassed(&exercise.name) && !progress.is_done(&exercise.name)
}

/// Returns the exercises that a metric requires, each one replaced by the substitute or the equivalent
/// that applies to the learner. Those that remain outside their languages are included, unless the metric
/// consists of skills, which only ask for what the learner can do.
pub fn requirements<'c>(
    course: &'c Course,
    progress: &Progress,
    metric: &Metric,
) -> Vec<&'c Exercise> {
    let mut required: Vec<&Exercise> = Vec::new();
    for name in &metric.requires {
        // One exercise may stand in for several.
        if let Some(exercise) = requirement(course, progress, metric, name)
            && required.iter().all(|other| other.name != exercise.name)
        {
            required.push(exercise);
        }
    }

    if !metric.skills.is_empty() {
        required.retain(|it| !is_optional(progress, it) && !came_with_starting_code(progress, it));
    }
    required
}

/// Returns the exercise that stands for the requirement `name`: one that meets it and has passed, or else
/// one that the learner can still pass.
fn requirement<'c>(
    course: &'c Course,
    progress: &Progress,
    metric: &Metric,
    name: &str,
) -> Option<&'c Exercise> {
    let required = course.exercise(name)?;
    let substitute = metric
        .substitutes
        .get(name)
        .and_then(|name| course.exercise(name));
    let equivalents: Vec<_> = metric
        .equivalents
        .get(name)
        .into_iter()
        .flatten()
        .filter_map(|name| course.exercise(name))
        .collect();

    let mut accepted = vec![required];
    accepted.extend(substitute);
    accepted.extend(&equivalents);
    if let Some(passed) = accepted
        .into_iter()
        .find(|exercise| progress.is_done(&exercise.name))
    {
        return Some(passed);
    }

    let preferred = match substitute {
        Some(substitute) if is_optional(progress, required) => substitute,
        _ => required,
    };
    if !progress.is_bypassed(&preferred.name) {
        return Some(preferred);
    }

    let can_pass = |exercise: &&Exercise| {
        !is_optional(progress, exercise) && !progress.is_bypassed(&exercise.name)
    };
    Some(equivalents.into_iter().find(can_pass).unwrap_or(preferred))
}

#[cfg(test)]
mod tests {
    use backlings_course::Language;
    use jiff::Timestamp;

    use super::*;
    use crate::fixture;

    fn required(progress: &Progress, keys: &str) -> Vec<&'static str> {
        let metric = toml::from_str(&format!("line = ''\nfilters = []\nshare = 1\n{keys}"));
        let exercises = requirements(fixture::course(), progress, &metric.unwrap());
        exercises.iter().map(|it| it.name.as_str()).collect()
    }

    #[test]
    fn a_metric_of_skills_leaves_out_the_stages_that_came_with_starting_code() {
        let course = fixture::course();
        let guide = course.guide().unwrap();
        let keys = "skills = ['junior.security']\nrequires = ['conduit_tokens', 'jwt_hs256']";
        let metric = toml::from_str(&format!("line = ''\nshare = 1\n{keys}")).unwrap();
        let counts = |progress: &Progress, name: &str| {
            let counted = exercises(course, &guide, progress, &metric);
            counted.iter().any(|exercise| exercise.name == name)
        };

        let mut progress = fixture::learner(&[Language::Rust]);
        assert!(counts(&progress, "conduit_tokens"));
        assert!(!counts(&progress, "two_sum"));

        progress.bypassed.insert("conduit_tokens".into());
        assert!(!counts(&progress, "conduit_tokens"));
        assert_eq!(required(&progress, keys), ["jwt_hs256"]);
    }

    #[test]
    fn an_equivalent_replaces_a_stage_that_is_bypassed_or_once_it_has_passed() {
        let keys = "requires = ['conduit_tokens']\n\
                    equivalents.conduit_tokens = ['conduit_login', 'jwt_hs256']";
        let mut progress = fixture::learner(&[Language::Rust]);
        assert_eq!(required(&progress, keys), ["conduit_tokens"]);

        let bypassed = ["conduit_login", "conduit_tokens"];
        progress.bypassed.extend(bypassed.map(String::from));
        assert_eq!(required(&progress, keys), ["jwt_hs256"]);

        progress.bypassed.clear();
        progress.pass("jwt_hs256", Timestamp::now(), "1");
        assert_eq!(required(&progress, keys), ["jwt_hs256"]);
    }
}
