//! Tests that a Go learner keeps their work and their finished weeks when the tickets gain a Go version.

use std::fs;

use backlings_course::Language;
use backlings_progress::Store;
use backlings_workspace::Workspace;
use backlings_workspace::projects::TicketRepository;
use jiff::Timestamp;

use crate::support::{TestProject, skip_without_git, write};

const SEARCH: &str = "ticket_review_search";
const MEMORY: &str = "ticket_out_of_memory";

/// Opens a ticket as release 0.15 did by default, without saving a choice of language.
fn open_in(project: &TestProject, name: &str, language: Language) {
    let course = backlings::official::course().unwrap();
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

/// Upgrades a learner of release 0.15 who has passed everything but the tickets in the first `blocks` of
/// `senior`, and returns whether their roadmap then requires [`MEMORY`].
fn requires_ticket_after_upgrade(project: &TestProject, blocks: usize) -> bool {
    const BEFORE_GO_TICKETS: u32 = 3;

    let course = backlings::official::course().unwrap();
    let former = course.former_roadmaps().unwrap();
    let passed = former
        .blocks_at(BEFORE_GO_TICKETS)
        .filter(|block| block.roadmap == "senior")
        .take(blocks)
        .flat_map(|block| block.exercises.iter().chain(&block.without_rust))
        .filter(|name| !name.starts_with("ticket_"));

    let (mut store, _) = Store::open(&project.workspace().join(".backlings")).unwrap();
    let updated = store.update(|progress| {
        progress.set_roadmap("senior");
        progress.roadmap_revision = Some(BEFORE_GO_TICKETS);
        progress.kept_places.clear();
        for name in passed {
            progress.pass(name, Timestamp::UNIX_EPOCH, "ab");
        }
    });
    updated.unwrap();

    project.succeed(&["roadmap"]);
    let page = fs::read_to_string(project.workspace().join("ROADMAP.md")).unwrap();
    page.contains(MEMORY)
}

#[test]
fn a_new_go_ticket_is_only_added_to_unfinished_weeks() {
    let project = TestProject::official(&["--minimal", "--language=go", "--problem-language=none"]);

    // The ticket is in the third block.
    assert!(requires_ticket_after_upgrade(&project, 2));
    assert!(!requires_ticket_after_upgrade(&project, 3));
}

#[test]
fn a_ticket_that_was_required_in_the_second_language_stays_required() {
    let project = TestProject::official(&["--minimal", "--language=go,python"]);

    assert!(requires_ticket_after_upgrade(&project, 3));
}
