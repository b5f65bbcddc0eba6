//! Words the notes of the lower layers, with a key for watch mode and a command for everyone else.
//!
//! `workspace` and the layers below it never tell the learner to press a key. They return a note
//! instead.

use backlings_base::paths;
use backlings_base::text::count;
use backlings_course::advice::{ErrorHelp, HelpSource};
use backlings_study::note::{Audience, CatchUp, JoinReason, Note, PatchOffer, StartingCode};

/// Returns the text of a note.
pub fn render(note: &Note, audience: Audience) -> String {
    match note {
        Note::Warning(text) => text.clone(),
        Note::ErrorHelp(help) => error_help(help, audience),
        Note::StrayCopy { original, copy } => format!(
            "{original} still has the starting code. If your work is in \"{copy}\", rename that \
             file to {original}."
        ),
        Note::CloneEdit { clone, path } => {
            let edited = paths::shown(clone.join(path));
            let workspace_file = paths::shown(path);
            let remedy = match audience {
                Audience::Watch => "Copy your edit there? (y/n)",
                Audience::CommandLine | Audience::Script => "Copy your edit there.",
            };
            format!(
                "You edited {edited}, which is the course's source and isn't tested. The file to \
                 edit is {workspace_file}. {remedy}"
            )
        }
        Note::EditedVersion { edited, default } => {
            format!("The tests use {edited}, because you edited it instead of {default}.")
        }
        Note::IgnoredVersion {
            exercise,
            judged,
            ignored,
            language,
        } => format!(
            "The tests use {judged}, not {ignored}. To switch, run `backlings reset {exercise} \
             --language {}`.",
            language.name()
        ),
        Note::RealCheck { tools, .. } if audience == Audience::Watch => {
            format!("These tests use a simulator. Press e to also try your work with {tools}.")
        }
        Note::RealCheck { exercise, tools } => format!(
            "These tests use a simulator. To also try your work with {tools}, run `backlings run \
             {exercise} --real`."
        ),
        Note::Server(command) => format!("Server: `{command}`"),
        Note::Replica(command) => format!("Replica: `{command}`"),
        Note::Bypassed { stage } => format!(
            "This result doesn't count, because you took the course's code for {stage}. To do the \
             stage yourself, get your code back with `backlings restore {stage}`, or start over \
             with `backlings reset {stage}`."
        ),
        Note::CheckedOut { exercise } => format!(
            "This result was not recorded, because Git has a stash or a detached HEAD. To record \
             it, save the file again or run `backlings run {exercise}`."
        ),
        Note::OldAnswer { exercise } => format!(
            "This is your old answer, so it doesn't count as a review, and the due date stays the \
             same. To write it from scratch, run `backlings review {exercise}`."
        ),
        Note::Filtered { exercise } => format!(
            "This result was not recorded. Run `backlings run {exercise}` to run all tests."
        ),
        Note::Seeded(seed) => {
            format!("Randomized tests ran only with seed {seed}, so this result was not recorded.")
        }
        Note::PassedOver {
            exercise,
            error,
            waiting,
        } => format!(
            "{exercise} is skipped for now, because {}. {} {waiting}",
            error.what, error.help
        ),
        Note::Detour { project, roadmap } => {
            format!("The {project} project comes first. Press Tab for the {roadmap} roadmap.")
        }
        Note::ProjectFinished { project } => {
            format!("That was the last stage, so you've finished the {project} project.")
        }
        Note::NextStage { stage, .. } if audience == Audience::Watch => {
            format!("Press Tab to continue this project with {stage}.")
        }
        Note::NextStage {
            stage,
            in_main_project,
        } => {
            let always = if *in_main_project {
                "run `backlings roadmap --project-first`"
            } else {
                "press Tab in watch mode"
            };
            format!(
                "To continue the project right away, run `backlings watch {stage}`. To always do \
                 that, {always}."
            )
        }
        Note::BlockedStage { stage, first } => format!(
            "The project's stage {stage} would come next, but it builds on earlier stages. Run \
             `backlings watch {first}` to catch up."
        ),
        // Only watch mode offers this.
        Note::SkipAhead { stage } => {
            format!("Stuck on the project? Press j to skip ahead to {stage}.")
        }
        Note::StartingCode(offer) => starting_code(offer, audience),
        Note::Patch(offer) => patch(offer),
        Note::Framework(framework) => format!(
            "The reference uses {framework}, unlike your code. You don't have to switch, because \
             the tests accept any framework or none."
        ),
        Note::AddedFilesKept { dir } => format!(
            "The files that you added to {} were kept.",
            paths::shown(dir)
        ),
        Note::AddedFilesUnreadable { error } => {
            format!("The files that you added were kept, so the tests still can't run: {error}.")
        }
    }
}

/// Returns whether the note's text for watch mode tells the learner to press a key.
pub fn names_key(note: &Note) -> bool {
    match note {
        Note::RealCheck { .. }
        | Note::Detour { .. }
        | Note::NextStage { .. }
        | Note::SkipAhead { .. }
        | Note::StartingCode(_) => true,
        Note::Patch(offer) => offer.applies,
        Note::Warning(_)
        | Note::ErrorHelp(_)
        | Note::StrayCopy { .. }
        | Note::CloneEdit { .. }
        | Note::EditedVersion { .. }
        | Note::IgnoredVersion { .. }
        | Note::Server(_)
        | Note::Replica(_)
        | Note::Bypassed { .. }
        | Note::CheckedOut { .. }
        | Note::OldAnswer { .. }
        | Note::Filtered { .. }
        | Note::Seeded(_)
        | Note::PassedOver { .. }
        | Note::ProjectFinished { .. }
        | Note::BlockedStage { .. }
        | Note::Framework(_)
        | Note::AddedFilesKept { .. }
        | Note::AddedFilesUnreadable { .. } => false,
    }
}

/// Only watch mode offers a patch.
fn patch(offer: &PatchOffer) -> String {
    let does = &offer.does;
    if offer.applies {
        return format!("Before you edit anything, press j to apply a patch that {does}.");
    }
    format!(
        "A patch {does}, but it doesn't apply to your code. Copy what you need from {}, or get the \
         code that it's written for with `backlings reset {} --language {}`.",
        paths::shown(&offer.path),
        offer.stage,
        offer.language.name()
    )
}

/// Starts a sentence that asks for a key in watch mode, and for a subcommand elsewhere.
fn press_or_run(audience: Audience, key: char, subcommand: &str) -> String {
    match audience {
        Audience::Watch => format!("Press {key}"),
        Audience::CommandLine | Audience::Script => format!("Run `backlings {subcommand}`"),
    }
}

fn error_help(help: &ErrorHelp, audience: Audience) -> String {
    let source = help_source(&help.source, audience);
    match &help.code {
        Some(code) => format!("{code}: {source}"),
        None => source,
    }
}

fn help_source(source: &HelpSource, audience: Audience) -> String {
    match source {
        // Watch mode's key bar says how to get a hint.
        HelpSource::Hint { .. } if audience == Audience::Watch => {
            "The next hint explains this error.".into()
        }
        HelpSource::Hint { exercise } => {
            format!("Run `backlings hint {exercise}` for a hint about this error.")
        }
        HelpSource::Lesson { chapter, exercise } => {
            let chapter = chapter.iter().map(|id| format!("`backlings read {id}`"));
            let exercise = exercise.iter().map(|name| format!("the exercise {name}"));
            let places: Vec<String> = chapter.chain(exercise).collect();
            format!("See {}.", places.join(" and "))
        }
    }
}

fn starting_code(offer: &StartingCode, audience: Audience) -> String {
    let language = offer.language;
    let reset = format!("reset {} --language {}", offer.stage, language.name());
    let instruction = press_or_run(audience, 'j', &reset);
    let backup = if offer.replaces_work {
        " (yours is saved first)"
    } else {
        ""
    };
    // The command only replaces the stage's own project, and the companion is offered after that.
    let companion = match &offer.with_companion {
        Some(project) if audience == Audience::Watch => {
            format!(", with a finished {project} project")
        }
        Some(_) | None => String::new(),
    };
    let how_to_get =
        format!("{instruction} to get the starting code in {language}{companion}{backup}.");

    let how_to_catch_up = |CatchUp { first, stages }: &CatchUp| {
        let stages = match stages {
            1 => "stage".into(),
            _ => count(*stages, "stage"),
        };
        format!("do the {stages} before this one with `backlings watch {first}`")
    };
    match &offer.reason {
        JoinReason::NotStarted => format!("You can join the project here. {how_to_get}"),
        JoinReason::NotPassed { previous, catch_up } => format!(
            "This stage builds on {previous}, which you haven't passed. {how_to_get} To go on with \
             your own code, {}.",
            how_to_catch_up(catch_up)
        ),
        JoinReason::OtherLanguage {
            own,
            project,
            catch_up,
        } => format!(
            "The code that this stage builds on isn't available in {own}. {how_to_get} To stay in \
             {own}, {}, or leave the project out with `backlings skip project={project}`.",
            how_to_catch_up(catch_up)
        ),
        JoinReason::Companion { project, resume_at } => {
            let stage = &offer.stage;
            let take = format!(
                "solution {stage} --spoil --take --language {}",
                language.name()
            );
            let instruction = press_or_run(audience, 'j', &take);
            format!(
                "This stage also runs your {project} project, which hasn't passed {stage}. \
                 {instruction} to get its reference in {language}{backup}, or finish your own with \
                 `backlings watch {resume_at}`."
            )
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_command_line_gets_a_command_for_the_hint() {
        let help = ErrorHelp {
            code: Some("E0382".into()),
            source: HelpSource::Hint {
                exercise: "moves".into(),
            },
        };
        assert_eq!(
            error_help(&help, Audience::Watch),
            "E0382: The next hint explains this error."
        );
        assert_eq!(
            error_help(&help, Audience::CommandLine),
            "E0382: Run `backlings hint moves` for a hint about this error."
        );
    }
}
