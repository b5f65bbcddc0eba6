//! Describes one exercise, for `show`.

use backlings_base::paths;
use backlings_base::text::{self, count};
use backlings_course::{CourseError, Exercise, Resource, Status, hints, standard_names};
use backlings_judge::needs::missing_software;
use backlings_ui::{Mark, Style, Tone, markdown, output};
use backlings_workspace::projects::FilesToEdit;
use backlings_workspace::{Context, feedback, interviews, reading};

use super::language::language_mark;
use backlings_study::{is_optional, is_skipped, passed_parts, revealed_parts};
use backlings_workspace::answers::current_part;

/// Renders a heading, a row for each detail that isn't a spoiler, and the names of the tests.
pub fn lines(
    context: &Context,
    exercise: &Exercise,
    style: &Style,
) -> Result<Vec<String>, CourseError> {
    let heading = format!(
        "{} {}  {}",
        style.sign(Mark::done_if(context.status(exercise) == Status::Done)),
        style.strong(Tone::Strong, &exercise.name),
        exercise.title
    );
    let lines = vec![heading, String::new()];
    let mut page = Page {
        context,
        exercise,
        current_part: current_part(context.working_copy(exercise), context.store.progress()),
        style,
        lines,
    };

    page.add_current_part()?;
    page.add_basics();
    page.add_setup();
    page.add_subject();
    page.add_companies()?;
    let parts = revealed_parts(&context.course, exercise, &context.store)?;
    page.add_tests()?;
    page.add_parts(&parts)?;
    Ok(page.lines)
}

struct Page<'a> {
    context: &'a Context,
    exercise: &'a Exercise,
    current_part: Option<usize>,
    style: &'a Style,
    lines: Vec<String>,
}

impl Page<'_> {
    /// Adds the rules of the current part.
    fn add_current_part(&mut self) -> Result<(), CourseError> {
        let context = self.context;
        let exercise = self.exercise;

        if let Some(number) = self.current_part
            && let Some(part) = exercise.parts.get(number - 1)
            && !interviews::unsolved_problems(context).contains(&exercise.name)
            && let statement = reading::problem(context.working_copy(exercise))?
            && let files = FilesToEdit::of(context.working_copy(exercise)).describe(number)
            && let Some(rules) = exercise.text_of_part(&statement, number, files.as_deref())
        {
            let text = format!("## Part {number}: {part}\n\n{rules}");
            self.lines
                .extend(markdown::lines(&text, output::page(), self.style));
            self.lines.push(String::new());
        }
        Ok(())
    }

    fn add_basics(&mut self) {
        let context = self.context;
        let exercise = self.exercise;
        self.row("topic", &context.course.topic(exercise).title);

        let chapter = if reading::spoilers(context, exercise).chapter {
            "hidden during the mock interview".into()
        } else {
            match context.course.section_of(exercise) {
                // The exercise's name opens the chapter at the current part's section.
                Some(section) => {
                    format!("{} (run `backlings read {}`)", section.title, exercise.name)
                }
                None => "none".into(),
            }
        };
        self.row("chapter", &chapter);

        let status = if is_skipped(context.store.progress(), exercise) {
            "skipped"
        } else {
            context.status(exercise).name()
        };
        let current = if context.is_current(exercise) {
            ", current"
        } else {
            ""
        };
        let waiting = if context.store.progress().is_waiting(&exercise.name) {
            ", waiting for its check"
        } else {
            ""
        };
        self.row("status", &format!("{status}{waiting}{current}"));

        let time = count(exercise.minutes as usize, "minute");
        self.row(
            "difficulty",
            &format!("{}, about {time}", exercise.difficulty.name()),
        );
        self.row("file", &paths::shown(exercise.main_path()));
        if let Some(mark) = language_mark(context.store.progress(), exercise) {
            self.row("language", &mark);
        }
    }

    /// Adds what the learner works with besides the exercise's own files.
    fn add_setup(&mut self) {
        let exercise = self.exercise;
        if let Some(server) = exercise.lab_server() {
            let mut value = format!(
                "runs on the real {}, and is skipped without it.",
                server.product()
            );
            if let Some(error) = missing_software(exercise) {
                value += &format!(" It can't run yet: {}. {}", error.what, error.help);
            }
            self.wrapped_row("lab", &value);
        } else if (exercise.is_self_contained() || exercise.runtime().is_some())
            && let Some(error) = missing_software(exercise)
        {
            self.wrapped_row("skipped", &format!("{}. {}", error.what, error.help));
        }

        if exercise.edits_project() {
            self.row("project", &paths::shown(exercise.code_dir()));
        }
        if let Some(stage) = self.context.course.previous_stage(exercise) {
            self.row("follows", &stage.name);
        }
        if let Some(runbook) = exercise.runbook_path() {
            self.row("runbook", &paths::shown(runbook));
            self.row(
                "dashboard",
                &format!("run `backlings inspect {}`", exercise.name),
            );
        }
    }

    /// Adds the aliases, concepts, prerequisites and complexity, unless they would be spoilers.
    fn add_subject(&mut self) {
        let progress = self.context.store.progress();
        let exercise = self.exercise;
        let spoilers = reading::spoilers(self.context, exercise);

        // A required exercise doesn't send the learner to an optional one.
        let mut prerequisites = exercise.prerequisites.clone();
        if !is_optional(progress, exercise) {
            prerequisites.retain(|name| {
                let prerequisite = self.context.course.exercise(name);
                prerequisite.is_none_or(|it| !is_optional(progress, it))
            });
        }
        for name in &mut prerequisites {
            *name = standard_names::label_in(&self.context.course, name);
        }

        for (name, values, is_hidden) in [
            ("aliases", &exercise.other_titles, false),
            ("concepts", &exercise.concepts, spoilers.concepts),
            ("builds on", &prerequisites, spoilers.concepts),
        ] {
            if !values.is_empty() && !is_hidden {
                self.row(name, &values.join(", "));
            }
        }

        if !spoilers.complexity
            && let Some(table) = &exercise.complexity
        {
            let [time, space] = Resource::ALL.map(|resource| table.reference(resource));
            let value = format!("{time} time, {space} space, where {}", table.variables);
            self.wrapped_row("complexity", &value);
        }
    }

    fn add_companies(&mut self) -> Result<(), CourseError> {
        let guide = self.context.course.guide()?;
        for (index, name) in self.exercise.companies.iter().enumerate() {
            let emphasis = guide.company(name).map_or_else(String::new, |company| {
                let emphasis = company.emphasis.join(", ");
                self.style.paint(Tone::Dim, format!(" ({emphasis})"))
            });
            let title = if index == 0 { "companies" } else { "" };
            self.row(title, &format!("{name}{emphasis}"));
        }
        Ok(())
    }

    /// Adds the hints, and the tests by part. A practical problem hides its later parts.
    fn add_tests(&mut self) -> Result<(), CourseError> {
        let context = self.context;
        let exercise = self.exercise;
        if exercise.runner().uses_cargo() && exercise.has_tests_file() {
            self.row("uses", &context.course.group(exercise).about);
        }

        let offered = hints::offered(&exercise.hints, self.current_part);
        let mut seen = feedback::seen_hints(context.working_copy(exercise), &context.store);
        seen.retain(|index| offered.contains(index));

        let is_for_part = offered.len() < exercise.hints.len();
        let scope = if is_for_part { " for this part" } else { "" };
        self.row(
            "hints",
            &format!("{} of {} shown{scope}", seen.len(), offered.len()),
        );

        self.row("tests", "");
        let tests = context.course.apparent_tests(exercise)?;
        let test_lines = |part: Option<usize>, indent: &str| -> Vec<String> {
            tests
                .iter()
                .filter(|test| exercise.parts.of_test(test) == part)
                .map(|test| format!("{indent}{}", test.replace('_', " ")))
                .collect()
        };
        self.lines.extend(test_lines(None, "    "));

        let parts_passed = passed_parts(&context.store, exercise);
        for (part, number) in exercise.parts.iter().zip(1..) {
            if exercise.is_practical() && number > parts_passed + 1 {
                break;
            }

            let sign = self.style.sign(Mark::done_if(number <= parts_passed));
            self.lines.push(format!("  {sign} Part {number}: {part}"));

            // All of a stage's tests would push the current part's rules off the screen.
            if !exercise.is_stage() || self.current_part.is_none_or(|it| it == number) {
                self.lines.extend(test_lines(Some(number), "      "));
            }
        }
        Ok(())
    }

    /// Adds a practical problem's statement, up to the part that the learner has reached.
    fn add_parts(&mut self, revealed: &[String]) -> Result<(), CourseError> {
        let context = self.context;
        let exercise = self.exercise;
        if !exercise.is_practical() {
            return Ok(());
        }

        let mut text = vec![reading::problem(context.working_copy(exercise))?];
        text.extend_from_slice(revealed);
        if revealed.len() < context.course.later_parts(exercise)?.len() {
            let part = revealed.len() + 1;
            text.push(format!(
                "The next part appears here once the tests of part {part} pass."
            ));
        }

        self.lines.push(String::new());
        self.lines.extend(markdown::lines(
            &text.join("\n\n"),
            output::page(),
            self.style,
        ));
        Ok(())
    }

    fn label(&self, name: &str) -> String {
        format!("  {}  ", self.style.paint(Tone::Dim, format!("{name:<11}")))
    }

    fn row(&mut self, name: &str, value: &str) {
        self.lines.push(self.label(name) + value);
    }

    fn wrapped_row(&mut self, name: &str, value: &str) {
        let first = self.label(name);
        let rest = self.label("");
        self.lines
            .extend(text::wrap(value, output::page(), &first, &rest));
    }
}
