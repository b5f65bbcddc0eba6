//! Locks the help for the unsolved problems of a mock coding interview, and records any help that
//! the learner uses anyway.

use backlings_course::{Exercise, Section};
use backlings_diagnosis::Explained;
use backlings_study::interview::Help;
use backlings_ui::verdict::ViewOptions;
use backlings_ui::{output, prompt};
use backlings_workspace::Context;
use backlings_workspace::interviews::{self, Mocks};

/// Returns whether to show this help for an exercise. During an interview, it asks first if there
/// is a terminal, and records the help in the result.
pub(crate) fn allow(context: &Context, exercise: &Exercise, help: Help) -> anyhow::Result<bool> {
    allow_for(context, help, |other| other.name == exercise.name)
}

/// Like [`allow`], for a chapter.
pub(crate) fn allow_chapter(context: &Context, section: &Section) -> anyhow::Result<bool> {
    allow_for(context, Help::Chapter, |exercise| {
        let own = context.course.section_of(exercise);
        own.is_some_and(|own| own.id == section.id)
    })
}

/// Returns the options that hide a verdict's help during an interview. Scripts still get the known
/// mistake, so then it is recorded as help.
pub(crate) fn view_options(
    context: &Context,
    exercise: &Exercise,
    verdict: &Explained,
) -> anyhow::Result<ViewOptions> {
    if !interviews::unsolved_problems(context).contains(&exercise.name) {
        return Ok(ViewOptions::default());
    }

    let shows_mistake = verdict.known_mistake().is_some() && !prompt::possible();
    if shows_mistake {
        allow(context, exercise, Help::KnownMistake)?;
    }
    Ok(ViewOptions {
        hides_mistake: !shows_mistake,
        hides_steps: true,
        ..ViewOptions::default()
    })
}

/// Returns whether to show help. If it `applies` to a problem of a running mock interview, this asks
/// first and records that it was used.
fn allow_for(
    context: &Context,
    help: Help,
    applies: impl Fn(&Exercise) -> bool,
) -> anyhow::Result<bool> {
    let mocks = Mocks::of(context);
    let course = &context.course;
    let Some(mock) = mocks.live_coding() else {
        return Ok(true);
    };

    let mut problems = mock.locked_problems(context.store.progress());
    problems.retain(|problem| {
        !problem.help.contains(&help) && course.exercise(&problem.name).is_some_and(&applies)
    });
    if problems.is_empty() {
        return Ok(true);
    }

    if prompt::possible() {
        output::lines(["A mock interview is in progress, and its result lists any help you use."])?;
        let answer = prompt::yes_or_no(&format!("Show the {} anyway?", help.name()))?;
        if answer != Some(true) {
            return Ok(false);
        }
    }

    for problem in problems {
        let recorded = mocks.update_problem(&mock, &problem.name, |problem| {
            problem.help.insert(help);
        });
        match recorded {
            Ok(()) => output::note(format!("recorded as help with {}", problem.name)),
            Err(error) => output::note(format!("the help could not be recorded: {error}")),
        }
    }
    Ok(true)
}
