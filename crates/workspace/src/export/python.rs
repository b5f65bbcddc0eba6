//! The files of an exported Python version, which need no manifest.

use backlings_course::{Course, Exercise, File};

use super::readme::license_section;

/// Adds a README and the licenses to `code`.
pub(super) fn files(
    course: &Course,
    exercise: &Exercise,
    code: Vec<File>,
    licenses: Vec<File>,
) -> Vec<File> {
    let Exercise { name, title, .. } = exercise;
    let main = exercise.main_file();
    let provided = exercise
        .given
        .iter()
        .cloned()
        .chain([exercise.tests_file()]);
    let readme = format!(
        "# {title}\n\nThis is my solution to the `{name}` exercise from the {} course.\n\
         The requirements are at the top of [`{main}`]({main}).\n\
         The course provided the starter code and `{}`.\n\n\
         ## Usage\n\nYou need Python 3.9 or newer. To run the tests:\n\n\
         ```sh\npython3 -m unittest\n```\n{}",
        course.name(),
        Vec::from_iter(provided).join("` and `"),
        license_section(course, &licenses),
    );
    let own = [
        ("README.md", readme),
        (".gitignore", "__pycache__\n".into()),
    ];
    let own = own.map(|(name, text)| File {
        name: name.into(),
        bytes: text.into_bytes(),
    });
    // The learner may have added a README of their own.
    let own = own
        .into_iter()
        .filter(|file| code.iter().all(|it| it.name != file.name));
    [own.collect(), licenses, code].concat()
}
