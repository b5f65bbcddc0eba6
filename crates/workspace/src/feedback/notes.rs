//! Chooses the notes that say what to run, read or fix after a verdict.

use backlings_course::Exercise;
use backlings_diagnosis::Explained;
use backlings_judge::labs::client_command;
use backlings_judge::{Sources, Verdict};
use backlings_study::note::{Audience, Note};

use super::clone_edit::clone_edit;
use super::stray_copy::stray_copy_note;
use crate::WorkingCopy;

/// Returns the notes to show with a verdict. A script isn't told what to run or read next.
pub(crate) fn notes(
    copy: WorkingCopy<'_>,
    sources: &Sources,
    verdict: &Explained,
    audience: Audience,
) -> Vec<Note> {
    let exercise = copy.exercise;
    let mut notes = Vec::from_iter(stray_copy_note(copy, sources));
    if audience == Audience::Script {
        return notes;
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

    notes.extend(verdict.error_help.clone().map(Note::ErrorHelp));
    notes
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
