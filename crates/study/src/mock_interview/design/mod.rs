//! The material for a mock design interview: its prompts, workload, rubric and model answer.

pub mod documents;
mod passages;
pub mod problem;
mod report;
#[cfg(test)]
mod tests;
mod workload;

pub use passages::{Answer, closest_passages};
pub use problem::DesignProblem;
pub use report::Report;

use std::collections::BTreeMap;

use backlings_base::exit::UsageError;
use backlings_course::{Course, CourseError, Design, Guide, Scope};
use serde::Deserialize;

use super::attempt::{SelfScore, Tally};
use workload::Workload;

/// The name of the capacity sheet, in which the learner writes estimates and an architecture.
pub const SHEET: &str = "capacity.ini";
const ANSWER: &str = "answer.md";
const DIAGRAM_COLUMNS: usize = 76;

/// The files in `solutions/designs/NAME`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Material {
    /// The section whose chapter shows the same architecture diagram as the model answer.
    #[serde(default)]
    pub chapter: Option<String>,
    /// The questions for each step, by step name. They replace the step's generic questions.
    #[serde(default)]
    pub asks: BTreeMap<String, Vec<String>>,
    /// The interviewer's answer to each clarifying question.
    #[serde(default)]
    pub answers: Vec<String>,
    /// What a good answer contains.
    pub rubric: Rubric,
    /// The load that the design must handle.
    pub workload: Workload,
    /// The model answer in Markdown.
    #[serde(skip)]
    pub answer: String,
    /// The model answer's capacity sheet.
    #[serde(skip)]
    pub sheet: String,
}

/// The points that learners look for in their own answers.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Rubric {
    /// What a mid-level answer contains.
    pub mid: Vec<String>,
    /// What a senior answer adds.
    pub senior: Vec<String>,
}

impl Rubric {
    /// Scores an answer that covers the points with these numbers, which run across both levels.
    pub fn score(&self, covered: &[usize]) -> Result<SelfScore, UsageError> {
        let mid = self.mid.len();
        let senior = self.senior.len();
        let last = mid + senior;
        if let Some(number) = covered.iter().find(|number| !(1..=last).contains(*number)) {
            let what = format!("the rubric has no point {number}; use numbers from 1 to {last}");
            return Err(UsageError(what));
        }

        let tally = |before: usize, total: usize| {
            let numbers = before + 1..=before + total;
            let covered = numbers.filter(|number| covered.contains(number)).count();
            Tally { covered, total }
        };
        Ok(SelfScore {
            mid: tally(0, mid),
            senior: tally(mid, senior),
        })
    }

    /// Returns the heading and the points of each level.
    pub fn levels(&self) -> [(&'static str, &[String]); 2] {
        [
            ("A mid-level answer:", &self.mid),
            ("A senior answer also:", &self.senior),
        ]
    }
}

impl Material {
    /// Returns the paths of a design's material, relative to the course root.
    pub fn paths(design: &Design) -> [String; 3] {
        let [answer, sheet] = [ANSWER, SHEET].map(|file| design.material_path(file));
        [design.interview_path(), answer, sheet]
    }

    /// Loads a design's material, which is optional.
    ///
    /// # Errors
    /// Fails if the material is incomplete or malformed.
    pub fn load(course: &Course, design: &Design) -> Result<Option<Self>, CourseError> {
        let bundle = course.bundle();
        let [interview, answer, sheet] = Self::paths(design);
        if !bundle.contains(&interview) {
            return Ok(None);
        }
        let mut material: Self = bundle.toml(&interview)?;
        if let Some(error) = material.workload.error() {
            return Err(bundle.wrong(&interview, error));
        }
        material.answer = bundle.text(&answer)?.into_owned();
        material.sheet = bundle.text(&sheet)?.into_owned();
        Ok(Some(material))
    }

    /// Validates the material of every design and returns a message for each error.
    pub fn errors(course: &Course) -> Vec<String> {
        // A malformed guide is reported by `guide_errors`.
        let guide = course.guide().unwrap_or_default();
        let designs = guide.designs.iter();
        designs
            .flat_map(|design| Self::design_errors(course, &guide, design))
            .collect()
    }

    fn design_errors(course: &Course, guide: &Guide, design: &Design) -> Vec<String> {
        let material = match Self::load(course, design) {
            Ok(Some(material)) => material,
            Ok(None) => return Vec::new(),
            Err(error) => return vec![error.to_string()],
        };
        let [interview, answer, sheet] = Self::paths(design);

        let mut errors = Vec::new();
        for name in material.asks.keys() {
            if guide.steps.iter().all(|step| step.name != *name) {
                errors.push(format!(
                    "{interview}: `asks` refers to the step \"{name}\", which does not exist"
                ));
            }
        }

        let questions = material
            .asks
            .get(problem::CLARIFYING_STEP)
            .map_or(0, Vec::len);
        if ![0, questions].contains(&material.answers.len()) {
            errors.push(format!(
                "{interview}: `answers` needs one entry for each question in `asks.{}`",
                problem::CLARIFYING_STEP
            ));
        }

        let report = material.workload.check(&material.sheet, Scope::All);
        errors.extend(report.findings.iter().map(|finding| {
            format!(
                "{sheet} fails its own capacity check: {}",
                finding.with_solution()
            )
        }));

        let diagram_error = material.diagram_error(course);
        errors.extend(diagram_error.map(|error| format!("{answer}: {error}")));
        errors
    }

    /// Checks the architecture diagram, which is the model answer's first `text` code block.
    fn diagram_error(&self, course: &Course) -> Option<String> {
        let block = self.answer.split_once("```text\n");
        let Some((diagram, _)) = block.and_then(|(_, rest)| rest.split_once("```")) else {
            return Some("add an architecture diagram in a `text` code block".into());
        };
        let too_wide = |line: &str| line.chars().count() > DIAGRAM_COLUMNS;
        if diagram.lines().any(too_wide) {
            return Some(format!(
                "the architecture diagram is wider than {DIAGRAM_COLUMNS} columns"
            ));
        }
        let id = self.chapter.as_deref()?;
        let chapter = course
            .section(id)
            .and_then(|(topic, section)| course.chapter(topic, section).ok()?);
        match chapter {
            Some(chapter) if chapter.replace("\r\n", "\n").contains(diagram) => None,
            Some(_) => Some(format!(
                "the chapter \"{id}\" does not show the same architecture diagram: copy it there"
            )),
            None => Some(format!("the chapter \"{id}\" does not exist")),
        }
    }
}
