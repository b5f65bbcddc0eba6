//! The notes that say when progress could not be saved.

use std::fs;

use backlings_course::Level;
use backlings_progress::InterviewPlan;
use backlings_study::interview::{Material, Report};
use backlings_study::today;
use backlings_workspace::interviews::PracticeSheet;
use backlings_workspace::reading::record_reading;
use test_support::hello;

const MATERIAL: &str = "rubric = { mid = [], senior = [] }\n\
    workload = { availability = 0.99, machines = 1, flow = [] }";

#[test]
fn a_check_that_cannot_be_recorded_has_a_note() {
    let (_dir, context) = hello::context();
    let material: Material = toml::from_str(MATERIAL).unwrap();
    let sheet = PracticeSheet::new(&context.workspace, "chat");
    sheet.create("an answer\n").unwrap();
    let has_note = |report: Report| {
        let mut notes = report.notes.iter();
        notes.any(|note| note.contains("could not be recorded"))
    };

    assert!(!has_note(sheet.check(&material)));

    let progress = context.workspace.state_paths().progress;
    fs::write(progress, "format_version = 99\n").unwrap();
    assert!(has_note(sheet.check(&material)));
}

#[test]
fn a_reading_that_cannot_be_recorded_has_a_note() {
    let (_dir, mut context) = hello::context();
    let workspace = &context.workspace;
    let course = &context.course;
    let store = &mut context.store;
    let plan = InterviewPlan::new(today(), today().tomorrow().unwrap(), 5, Level::Mid);
    store
        .update(|progress| progress.interview_plan = Some(plan))
        .unwrap();

    let obstacle = workspace.state_paths().local;
    fs::write(&obstacle, "").unwrap();
    let note = record_reading(course, store, "basics").unwrap();
    assert!(note.contains("could not be marked as read"), "{note}");

    fs::remove_file(&obstacle).unwrap();
    assert_eq!(record_reading(course, store, "basics"), None);
    let plan = store.progress().interview_plan.as_ref().unwrap();
    assert!(plan.read.contains("basics"));
}
