//! Lets a fixture's tests use crates of the official kit, or write its events.

use std::fs;
use std::path::Path;
use std::process::Command;

use super::{Exercise, TestProject, for_each_file, stderr, write};

/// Source code for a fixture's tests. `report` appends an event, in which `'` stands for `"`.
pub const REPORT_EVENT: &str = r#"
fn report(event: &str) {
    let path = std::env::var("BACKLINGS_EVENTS").unwrap();
    let mut file = std::fs::File::options().append(true).open(path).unwrap();
    let line = event.replace('\'', "\"") + "\n";
    std::io::Write::write_all(&mut file, line.as_bytes()).unwrap();
}
"#;

/// Creates a course and a workspace in which the group `own` has these `crates` of `kit/testing`.
pub fn project_with_kit(exercises: &[Exercise], crates: &[&str]) -> TestProject {
    let project = TestProject::course(exercises);
    let course = project.course_dir();

    let mut manifest = String::from(
        "[workspace]\n[package]\nname = 'group-own'\nversion = '0.1.0'\nedition = '2024'\n[dependencies]\n",
    );
    for name in crates {
        copy_crate(&format!("kit/testing/{name}"), &course);
        manifest += &format!("{name} = {{ path = '../../testing/{name}' }}\n");
    }

    let group = course.join("kit/groups/own");
    write(&group.join("Cargo.toml"), &manifest.replace('\'', "\""));
    write(&group.join("src/lib.rs"), "");
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["generate-lockfile", "--offline"]);
    let locked = cargo.current_dir(group).output().unwrap();
    assert!(locked.status.success(), "{}", stderr(&locked));

    let imports = format!("{crates:?}").replace('-', "_");
    let info = fs::read_to_string(course.join("info.toml")).unwrap();
    let info = format!("{info}[[group]]\nname = 'own'\nabout = 'Own'\ncrates = {imports}\n");
    write(&course.join("info.toml"), &info);

    assert!(project.init(&[]).status.success());
    project
}

fn copy_crate(dir: &str, course: &Path) {
    let repository = Path::new(env!("CARGO_MANIFEST_DIR"));
    let copy = |path: &Path| {
        let text = fs::read_to_string(path).unwrap();
        write(&course.join(path.strip_prefix(repository).unwrap()), &text);
    };

    copy(&repository.join(dir).join("Cargo.toml"));
    for_each_file(&repository.join(dir).join("src"), &mut |path| copy(&path));
}
