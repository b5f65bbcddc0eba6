//! Loads the texts that watch mode shows: chapters, problem statements and solutions.

use backlings_course::problem_text;
use backlings_study::interview::neutral_problem;
use backlings_study::note::Audience;
use backlings_study::reading::{self, leading_to};
use backlings_study::revealed_parts;
use backlings_ui::diff::stage_caption;
use backlings_ui::note;
use backlings_workspace::incidents;
use backlings_workspace::projects::{self, FilesToEdit, ProjectCode};
use backlings_workspace::reading::{
    SolutionAccess, chapter, diff_for_reading, problem, record_reading,
};

use super::EffectRunner;
use super::mode::Mode;
use crate::session::{Chapter, Details, Event, Notice, Source};
use crate::threads::message::Message;

impl EffectRunner {
    pub(super) fn chapter_of(&mut self, item: usize) -> Option<Event> {
        let id = self.course().section_of(self.exercise(item))?.id.clone();
        self.chapter(&id, Some(item))
    }

    /// Loads a section's chapter in the language of `item`, and records that the learner has read it.
    pub(super) fn chapter(&mut self, id: &str, item: Option<usize>) -> Option<Event> {
        let course = self.exercise_list.course();
        let (topic, section) = course.section(id)?;
        let exercise = item.map(|item| self.exercise_list.exercise(item));
        let language = reading::language(course, self.store.progress(), section, exercise);
        if let Some(failure) = record_reading(course, &mut self.store, id) {
            let event = Event::DeferredNotice(Notice::warn(failure));
            let _ = self.tx.send(Message::Event(event));
        }
        let chapter = chapter(
            &self.workspace,
            course,
            self.progress(),
            (topic, section),
            language,
        );
        let title = format!("Chapter, {} min read", section.minutes);
        Some(match chapter {
            Ok(text) => Event::Show(Source::Chapter(text.unwrap_or_default()), title),
            Err(error) => Event::warning(error),
        })
    }

    /// Loads what the screen shows about the current item besides its verdict.
    pub(super) fn details(&self) -> Event {
        let item = self.current;
        let progress = self.progress();
        let course = self.course();
        let exercise = self.exercise(item);

        let (problem, reading) = match self.mode {
            // The usual statement and the chapters may suggest an approach.
            Mode::Interview { .. } => (neutral_problem(course, exercise), Vec::new()),
            Mode::Course { .. } => (
                problem(self.working_copy(item)),
                leading_to(course, progress, exercise),
            ),
        };

        let builds_on_reading = reading
            .iter()
            .all(|section| reading::builds_on(course, exercise, section));
        let chapters = reading
            .into_iter()
            .map(|section| (section.id.clone(), Chapter::from(section)))
            .collect();
        let statement = problem.unwrap_or_else(|error| error.to_string());

        Event::Details(Box::new(Details {
            reading: chapters,
            builds_on_reading,
            stack: projects::stack_of(&self.workspace, exercise),
            in_review: progress.in_review(&exercise.name),
            solution_access: SolutionAccess::of(progress, exercise),
            code_offers: self.code_offers(item),
            ..self.statement(statement)
        }))
    }

    /// Returns the file that `o` opens, if the item is a project's first stage. Later on, the learner
    /// decides where code goes.
    fn first_file(&self, item: usize) -> Option<String> {
        let course = self.course();
        let stage = self.exercise(item);
        if !stage.is_stage() || course.previous_stage(stage).is_some() {
            return None;
        }

        let file = ProjectCode::new(&self.workspace, course, stage).file_to_open();
        file.starts_with(&stage.code_dir()).then_some(file)
    }

    /// Splits the current item's statement into the rules of each part. The statement gets an outline
    /// of the parts or, for a practical problem, the text of the parts that have been revealed.
    fn statement(&self, mut statement: String) -> Details {
        let exercise = self.exercise(self.current);
        let parts = exercise.parts.clone();
        let files = FilesToEdit::of(self.working_copy(self.current));
        let mut rules: Vec<String> = (1..=parts.len())
            .map(|number| {
                exercise
                    .text_of_part(&statement, number, files.describe(number).as_deref())
                    .or_else(|| exercise.rule_named_after_part(&statement, number))
            })
            .map(Option::unwrap_or_default)
            .collect();
        let first_part = exercise.text_up_to_first_part(&statement, files.describe(1).as_deref());
        if !parts.is_empty() && !exercise.is_practical() {
            statement = exercise.with_outline(&statement);
        }

        // The judge needs the same file, and reports it if it is unreadable.
        let revealed = revealed_parts(self.course(), exercise, &self.store).unwrap_or_default();
        // The first part is in the statement itself.
        for (part_rules, part_text) in rules.iter_mut().skip(1).zip(revealed) {
            let (_heading, body) = part_text.split_once('\n').unwrap_or_default();
            *part_rules = body.into();
            statement += &format!("\n\n{part_text}");
        }

        Details {
            statement,
            first_part,
            first_file: files.to_open(1).or_else(|| self.first_file(self.current)),
            how_to_try: (1..=parts.len())
                .map(|number| exercise.how_to_try(number))
                .collect(),
            parts,
            rules,
            ..Details::default()
        }
    }

    /// Loads an item's solution for the pager: a diff for a project, and otherwise the files.
    pub(super) fn solution(&self, item: usize) -> anyhow::Result<Event> {
        let course = self.course();
        let exercise = self.exercise(item);

        if let Some(reason) = course.why_no_solution(exercise) {
            return Ok(Event::Notice(Notice::info(format!("{reason}."))));
        }

        let title = format!("Solution to {}", exercise.name);
        if let Some(project) = ProjectCode::edited_in(self.working_copy(item)) {
            let language = project.reference_language(self.progress());
            let before = course.reference_before(exercise, language)?;
            let diff = diff_for_reading(&before, &course.reference_after(exercise, language)?);

            let mut notes = Vec::new();
            if exercise.is_stage() {
                notes.push(stage_caption(language));
            }
            if let Some(framework_note) = project.framework_note(language) {
                notes.push(note::render(&framework_note, Audience::Watch));
            }
            return Ok(Event::Show(Source::Reference { notes, diff }, title));
        }

        let variant = incidents::variant(&self.workspace, exercise)?;
        let mut files = Vec::new();
        for file in course.changed_by_solution(&variant)? {
            let text = file.text();
            // Skip the problem statement, which the learner has already read.
            let statement_end = problem_text::header(&file.name, &text).len();
            let code = text[statement_end..].trim_start().to_string();
            files.push((file.name, code));
        }
        Ok(Event::Show(Source::Solution(files), title))
    }
}
