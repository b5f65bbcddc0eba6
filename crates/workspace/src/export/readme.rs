//! The README of an exported project.

use std::fmt::Write as _;

use backlings_base::text::escape_markdown;
use backlings_course::incident::{EVIDENCE_TEST, EVIDENCE_VARIABLE};
use backlings_course::{Course, Exercise, File, PORT_VARIABLE};

/// Explains how to run the project, and which parts are the learner's own work.
pub(super) fn render(
    course: &Course,
    exercise: &Exercise,
    is_server: bool,
    has_kit: bool,
    licenses: &[File],
) -> String {
    let name = &exercise.name;
    let title = escape_markdown(&exercise.title);
    let main = &exercise.files[0];
    let mut text = format!(
        "# {title}\n\nThis is my solution to the `{name}` exercise from the {} course.\n\
         The requirements are at the top of [`src/{main}`](src/{main}).\n\n\
         ## Usage\n\nYou need [Rust](https://rustup.rs) {} or newer. To run the tests:\n\n\
         ```sh\ncargo test\n```\n\n",
        escape_markdown(course.name()),
        env!("CARGO_PKG_RUST_VERSION"),
    );

    if let Some(server) = exercise.lab_server() {
        let _ = write!(
            text,
            "The tests need a {} server that holds no data you care about. They read its address \
             from\n`{}`.\n\n",
            server.product(),
            server.url_variables().join("` and `")
        );
    }
    if is_server {
        let _ = write!(
            text,
            "To start the server:\n\n```sh\ncargo run\n```\n\n\
             It listens on 127.0.0.1 and prints commands to try. It picks a free port unless you \
             set\nthe `{PORT_VARIABLE}` environment variable.\n\n"
        );
    }
    if exercise.is_incident() {
        let _ = write!(
            text,
            "To write the service's logs, traces and metrics to a directory:\n\n```sh\n\
             mkdir evidence\n{EVIDENCE_VARIABLE}=evidence cargo test {EVIDENCE_TEST} -- --ignored\n\
             ```\n\n"
        );
    }

    text.push_str("## Layout\n\n| Path | Contents |\n| --- | --- |\n");
    for file in &exercise.files {
        let contents = if exercise.is_seed(file) {
            "The seed that selects the incident's cause"
        } else {
            "My solution, based on the course's starter code"
        };
        let _ = writeln!(text, "| `src/{file}` | {contents} |");
    }
    for file in &exercise.given {
        let _ = writeln!(text, "| `src/{file}` | Provided by the course |");
    }
    text.push_str("| `src/tests.rs` | The course's tests |\n");
    if has_kit {
        text.push_str("| `kit` | The course's supporting crates |\n");
    }
    text + &license_section(course, licenses)
}

/// Lists the license files.
pub(super) fn license_section(course: &Course, licenses: &[File]) -> String {
    let mut text = String::new();
    if !licenses.is_empty() {
        text.push_str(
            "\n## License\n\nThese files state the license for the parts that come from the course:\n\n",
        );
    }
    for File { name, .. } in licenses {
        let _ = writeln!(text, "- `{name}`");
    }
    if course.bundle().dir().is_none() {
        text.push_str("\nYou may use those parts under either license.\n");
    }
    text
}
