//! Prepares a verdict for display, in the same way for `run` and for watch mode.

use backlings_course::Exercise;
use backlings_diagnosis::{ErrorHelp, error_help, relocate_failure};
use backlings_judge::labs::client_command;
use backlings_judge::{Sources, Verdict};
use backlings_study::note::{Audience, Note};

use super::clone_edit::clone_edit;
use super::stray_copy::stray_copy_note;
use crate::WorkingCopy;

/// What to show with a verdict.
pub struct Annotations {
    pub notes: Vec<Note>,
    pub error_help: Option<ErrorHelp>,
}

/// Points a verdict's failures to the learner's code, and returns the notes to show with it. A
/// script keeps the original locations of failed tests, and isn't told what to run or read next.
pub fn annotate(
    copy: WorkingCopy<'_>,
    sources: &Sources,
    verdict: &mut Verdict,
    audience: Audience,
) -> Annotations {
    let WorkingCopy {
        workspace,
        course,
        exercise,
    } = copy;
    let mut notes = Vec::new();

    notes.extend(stray_copy_note(copy, sources));
    if audience == Audience::Script {
        return Annotations {
            notes,
            error_help: None,
        };
    }

    // Watch mode offers to copy the edit instead.
    if audience == Audience::CommandLine {
        notes.extend(clone_edit(copy).map(|edit| edit.note()));
    }

    if verdict.passed() {
        notes.extend(exercise.real.as_ref().map(|check| Note::RealCheck {
            exercise: exercise.name.clone(),
            tools: check.tools(),
        }));
    } else if audience == Audience::Watch {
        // Only watch mode keeps a server running after the verdict.
        notes.extend(connection_notes(exercise, verdict));
    }

    for failure in &mut verdict.failures {
        relocate_failure(workspace.root(), course, exercise, sources, failure);
    }

    let error_help = error_help(course, exercise, sources, verdict);
    Annotations { notes, error_help }
}

/// Says how to connect to the servers that a lab's tests ran against.
fn connection_notes(exercise: &Exercise, verdict: &Verdict) -> Vec<Note> {
    let Some(server) = exercise.lab_server() else {
        return Vec::new();
    };
    // These labs are explored with `serve`, whose wrappers keep the tools away from real systems.
    if server.has_tools() {
        return Vec::new();
    }

    let urls = verdict.lab_variables.iter().map(|variable| &variable.value);
    let commands = urls.map(|url| client_command(server, url).unwrap_or_else(|| url.clone()));
    let roles = [Note::Server, Note::Replica];
    commands
        .zip(roles)
        .map(|(command, role)| role(command))
        .collect()
}
