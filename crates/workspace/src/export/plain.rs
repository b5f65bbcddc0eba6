//! An exported Python or Go version, whose files stay in one directory.

use backlings_base::text::escape_markdown;
use backlings_course::{Course, Exercise, File};

use super::Project;
use super::readme::license_section;

/// What the README and `.gitignore` say about a language.
pub(super) struct Usage {
    needs: &'static str,
    command: &'static str,
    ignored: &'static str,
}

pub(super) const PYTHON: Usage = Usage {
    needs: "Python 3.9",
    command: "python3 -m unittest",
    ignored: "__pycache__\n",
};

pub(super) const GO: Usage = Usage {
    needs: "Go 1.25",
    command: "go test",
    ignored: "*.test\n*.pprof\n",
};

/// Adds a README and the licenses to `code`.
pub(super) fn project(
    course: &Course,
    exercise: &Exercise,
    usage: &Usage,
    code: Vec<File>,
    licenses: Vec<File>,
) -> Project {
    let name = &exercise.name;
    let title = escape_markdown(&exercise.title);
    let main = exercise.main_file();
    let mut provided_files = exercise.given.clone();
    provided_files.push(exercise.tests_file());
    let readme = format!(
        "# {title}\n\nThis is my solution to the `{name}` exercise from the {} course.\n\
         The requirements are at the top of [`{main}`]({main}).\n\
         The course provided the starter code and `{}`.\n\n\
         ## Usage\n\nYou need {} or newer. To run the tests:\n\n\
         ```sh\n{}\n```\n{}",
        escape_markdown(course.name()),
        provided_files.join("` and `"),
        usage.needs,
        usage.command,
        license_section(course, &licenses),
    );

    let mut generated_files = vec![
        File::new("README.md", readme),
        File::new(".gitignore", usage.ignored),
    ];
    // The learner may have added a README of their own.
    generated_files.retain(|file| code.iter().all(|it| it.name != file.name));
    Project {
        files: [generated_files, licenses, code].concat(),
        is_server: false,
    }
}
