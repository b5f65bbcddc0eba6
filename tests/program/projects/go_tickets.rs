//! Tests that a ticket stays in the language in which it was begun before it had a Go version.

use std::fs;

use backlings::course::Course;
use backlings_course::Language;
use backlings_workspace::Workspace;
use backlings_workspace::projects::TicketRepository;

use crate::support::{TestProject, skip_without_git, write};

const SEARCH: &str = "ticket_review_search";
const MEMORY: &str = "ticket_out_of_memory";

/// Opens a ticket as release 0.15 did by default, without saving a choice of language.
fn open_in(project: &TestProject, name: &str, language: Language) {
    let course = Course::official().unwrap();
    let workspace = Workspace::at(&project.workspace());
    let ticket = course.exercise(name).unwrap().in_language(language);

    let repository = TicketRepository::new(&workspace, &course, ticket.as_ref().unwrap());
    repository.unwrap().open().unwrap();
}

fn code_dir(project: &TestProject, name: &str) -> String {
    let (_, list) = project.json(&["list", name]);
    list["exercises"][0]["project"].as_str().unwrap().into()
}

#[test]
fn a_ticket_that_was_opened_in_the_second_language_stays_in_it() {
    if skip_without_git() {
        return;
    }
    let project = TestProject::official(&["--minimal", "--language=go,python"]);

    open_in(&project, SEARCH, Language::Python);

    assert_eq!(code_dir(&project, SEARCH), "tickets/conduit-python");
    assert_eq!(code_dir(&project, MEMORY), "tickets/conduit-go");
}

#[test]
fn a_learner_who_only_writes_go_keeps_the_rust_tickets_that_they_have_edited() {
    if skip_without_git() {
        return;
    }
    let project = TestProject::official(&["--minimal", "--language=go", "--problem-language=none"]);
    let main = project.workspace().join("tickets/conduit-rust/src/main.rs");

    open_in(&project, SEARCH, Language::Rust);
    write(&main, &(fs::read_to_string(&main).unwrap() + "// Mine\n"));
    open_in(&project, MEMORY, Language::Rust);

    assert_eq!(code_dir(&project, SEARCH), "tickets/conduit-rust");
    assert_eq!(code_dir(&project, MEMORY), "tickets/conduit-go");
}
