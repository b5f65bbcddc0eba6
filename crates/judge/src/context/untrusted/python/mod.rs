//! Installs the guard, which writes the receipts of Python tests.
//!
//! The driver imports the guard's modules and deletes their files before it runs any of the answer.
//! Only Python knows the tests' names, so a receipt belongs to a position in the list of tests.

mod installation;

use std::io;
use std::path::PathBuf;

use backlings_base::fs_util;
use backlings_course::File;
use serde_json::json;

use super::receipts::Receipts;
use crate::Request;
pub(crate) use installation::installation;

/// The number of receipts that the guard gets, which limits the number of tests in an exercise.
const MAX_TESTS: usize = 2_000;

const MODULES: [(&str, &str); 4] = [
    ("guard.py", include_str!("guard.py")),
    ("harness.py", include_str!("harness.py")),
    ("namespaces.py", include_str!("namespaces.py")),
    ("plain_values.py", include_str!("plain_values.py")),
];

/// Writes the guard's modules for one run, and returns their directory.
pub(crate) fn install_guard(
    receipts: &Receipts,
    request: &Request<'_>,
    course_files: &[File],
) -> io::Result<PathBuf> {
    let exercise = request.exercise;
    let course_modules: Vec<&str> = course_files
        .iter()
        .filter(|file| !exercise.files.contains(&file.name))
        .filter_map(|file| file.name.strip_suffix(".py"))
        .filter(|module| !module.contains('/'))
        .collect();
    let is_from_kit = |module: &&&str| exercise.is_from_python_kit(&format!("{module}.py"));
    let kit_modules = Vec::from_iter(course_modules.iter().filter(is_from_kit));
    let answer_files = Vec::from_iter(request.sources.files.iter().map(|file| &file.name));
    let mut stubs = course_files
        .iter()
        .filter(|it| exercise.files.contains(&it.name));
    let implements_equality = stubs.any(|stub| stub.text().contains("def __eq__"));
    let secrets = (0..MAX_TESTS).map(|position| receipts.secret(&position.to_string()));

    // These values look the same in JSON and in Python.
    let settings = [
        ("ANSWER_FILES", json!(answer_files)),
        ("COURSE_MODULES", json!(course_modules)),
        ("IMPLEMENTS_EQUALITY", json!(u8::from(implements_equality))),
        ("KIT_MODULES", json!(kit_modules)),
        ("RECEIPTS", json!(receipts.dir.to_string_lossy())),
        ("SECRETS", json!(Vec::from_iter(secrets))),
        ("TAMPERED", json!(receipts.tampering_prefix())),
    ];
    let settings = settings.map(|(name, value)| format!("{name} = {value}\n"));

    let dir = receipts.dir.join("guard");
    fs_util::write(&dir.join("settings.py"), settings.concat())?;
    for (name, source) in MODULES {
        fs_util::write(&dir.join(name), source)?;
    }
    Ok(dir)
}
