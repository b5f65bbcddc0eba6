//! Loads a design problem and generates the files that the learner fills in.

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

use backlings_base::encoding::decode;
use backlings_base::text;
use backlings_course::{Course, Design, Scope, Step, unknown};

use super::passages::ANSWER_HEADING;
use crate::mock_interview::{Answer, Material, SHEET};

/// The width of the text in generated Markdown files.
const FILE_COLUMNS: usize = 80;
const MAX_FILE_KB: usize = 64;
/// The step in which the learner asks the questions. Its `asks` are only shown afterward.
pub(super) const CLARIFYING_STEP: &str = "requirements";
pub const CLARIFYING_TITLE: &str = "Did you ask clarifying questions like these?";
const CLARIFYING_PROMPTS: [&str; 2] = [
    "Which questions would you ask the interviewer before you design anything?",
    "List the requirements that you expect. The interviewer answers after this step.",
];
/// The second prompt if the course has no answers, and in the files of earlier releases.
const ASSUMING_PROMPT: &str = "Assume an answer to each, and list the requirements that follow.";

/// Everything that the course has about a design problem.
pub struct DesignProblem {
    pub design: Design,
    /// The guide's steps, with the problem's own questions where it has any.
    pub steps: Vec<Step>,
    /// The self-review questions that apply to every problem.
    pub review: Vec<String>,
    pub material: Option<Material>,
}

impl DesignProblem {
    pub fn load(course: &Course, name: &str) -> anyhow::Result<Self> {
        let guide = course.guide()?;
        let Some(design) = guide.design(name).cloned() else {
            let known = guide.designs.iter().map(|design| design.name.as_str());
            return Err(unknown("design problem", name, known).into());
        };
        let material = Material::load(course, &design)?;
        let mut steps = guide.steps;
        for step in &mut steps {
            if let Some(asks) = material.as_ref().and_then(|own| own.asks.get(&step.name)) {
                step.asks.clone_from(asks);
            }
        }
        Ok(Self {
            design,
            steps,
            review: guide.review,
            material,
        })
    }

    /// Returns the names and initial contents of the files for the first `count` steps. The capacity
    /// sheet has the interviewer's numbers, so it waits until a step needs them.
    pub fn blank_files(&self, count: usize) -> Vec<(String, String)> {
        let steps = self.steps.iter().take(count);
        let has_sheet = count >= self.steps.len()
            || steps
                .clone()
                .any(|step| step.checks.is_some() || !is_clarifying(step));
        let steps = steps
            .enumerate()
            .map(|(index, step)| (step_file(index, step), self.template(step)));
        let mut files: Vec<_> = steps.collect();
        if has_sheet {
            files.extend(self.blank_sheet().map(|sheet| (SHEET.into(), sheet)));
        }
        files
    }

    pub(super) fn blank_sheet(&self) -> Option<String> {
        let workload = &self.material.as_ref()?.workload;
        Some(workload.blank_sheet(&self.design.title, "backlings mock check"))
    }

    fn template(&self, step: &Step) -> String {
        format!(
            "# {}: {}\n\n{}\n\nYou have {}.{}\n\n{}\n{ANSWER_HEADING}\n\n",
            self.design.title,
            step.title,
            self.task(),
            text::count(step.minutes as usize, "minute"),
            self.sheet_instruction(step),
            markdown_list("- ", &self.prompts(step))
        )
    }

    /// Returns the task, wrapped for a Markdown file.
    pub fn task(&self) -> String {
        text::wrap(&self.design.task, FILE_COLUMNS, "", "").join("\n")
    }

    /// Reads what the learner wrote in each step. A deleted file counts as an empty answer.
    pub fn answers(&self, dir: &Path) -> Vec<anyhow::Result<Answer>> {
        let each = self.steps.iter().enumerate().map(|(index, step)| {
            let name = step_file(index, step);
            let file = match read_answer_file(&dir.join(&name)) {
                Err(error) if error.kind() == io::ErrorKind::NotFound => String::new(),
                file => file.map_err(|error| anyhow::anyhow!("cannot read {name}: {error}"))?,
            };
            // Earlier releases also put the clarifying questions in the file.
            let earlier = [&step.asks[..], &[ASSUMING_PROMPT.into()]].concat();
            let template = self.template(step) + &markdown_list("- ", &earlier);
            Ok(Answer::new(&step.title, &file, &template))
        });
        each.collect()
    }

    /// Returns the questions that the learner is expected to come up with.
    pub fn clarifying_questions(&self) -> &[String] {
        let step = self.steps.iter().find(|step| is_clarifying(step));
        step.map_or(&[], |step| &step.asks)
    }

    /// Returns the interviewer's answer to each clarifying question, if the course has them.
    pub fn clarifying_answers(&self) -> &[String] {
        self.material.as_ref().map_or(&[], |it| &it.answers)
    }

    /// Returns the numbers that the interviewer gives, which the estimates are based on.
    pub fn numbers(&self) -> Vec<String> {
        let material = self.material.iter();
        material.flat_map(|it| it.workload.numbers()).collect()
    }

    /// Returns the questions that the learner sees during a step.
    pub fn prompts(&self, step: &Step) -> Vec<String> {
        if !is_clarifying(step) {
            step.asks.clone()
        } else if self.clarifying_answers().is_empty() {
            vec![CLARIFYING_PROMPTS[0].into(), ASSUMING_PROMPT.into()]
        } else {
            CLARIFYING_PROMPTS.map(String::from).into()
        }
    }

    /// Says which part of the capacity sheet belongs to a step. Unless it is empty, the sentence
    /// starts with a space.
    pub fn sheet_instruction(&self, step: &Step) -> String {
        if self.material.is_none() {
            return String::new();
        }

        match step.checks {
            Some(Scope::Estimates) => format!(" Fill in [estimates] in {SHEET}."),
            Some(Scope::Architecture) => format!(" Fill in [components] and [flows] in {SHEET}."),
            Some(Scope::All) => format!(" Complete {SHEET}."),
            None => String::new(),
        }
    }
}

pub fn step_file(index: usize, step: &Step) -> String {
    format!("{}-{}.md", index + 1, step.name)
}

pub(crate) fn markdown_list(marker: &str, items: &[String]) -> String {
    let wrap = |item: &String| text::wrap(item, FILE_COLUMNS, marker, "  ");
    let lines = items.iter().flat_map(wrap);
    lines.map(|line| line + "\n").collect()
}

pub fn is_clarifying(step: &Step) -> bool {
    step.name == CLARIFYING_STEP
}

pub fn read_answer_file(path: &Path) -> io::Result<String> {
    let limit = MAX_FILE_KB * 1000;
    let mut bytes = Vec::new();
    let mut file = File::open(path)?.take(limit as u64 + 1);
    if file.read_to_end(&mut bytes)? > limit {
        let error = format!("it is larger than {MAX_FILE_KB} KB; move your notes elsewhere");
        return Err(io::Error::other(error));
    }
    Ok(decode(&bytes).map_err(io::Error::other)?.into_owned())
}
