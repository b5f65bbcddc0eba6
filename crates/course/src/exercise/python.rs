//! The conventions of Python versions, and their kit.

use super::{Exercise, Runner};
use crate::{Bundle, CourseError};

/// The name of the test helper. An exercise gets a copy if its tests import it.
pub const HELPER: &str = "practice.py";
/// The name of the module with the usual imports. An exercise gets a copy along with the helper, or
/// if its stub imports it.
pub const PRELUDE: &str = "prelude.py";
/// The name of the module that runs threads in a chosen order. An exercise gets a copy if its tests
/// import it.
const SCHEDULER: &str = "thread_scheduler.py";
/// The modules that the helper imports, and that an exercise gets along with it.
pub const HELPER_PARTS: [&str; 4] = [
    "practice_budgets.py",
    "practice_inputs.py",
    "practice_interpreter.py",
    "practice_results.py",
];
/// The course directory that contains all of those modules.
pub const KIT: &str = "kit/python";

/// Returns whether a course file belongs to the Python kit, which cargo has no use for.
pub fn is_in_kit(path: &str) -> bool {
    let name = path
        .strip_prefix(KIT)
        .and_then(|rest| rest.strip_prefix('/'));
    name.is_some_and(|name| is_from_kit(name) || name == "ruff.toml")
}

/// Returns the names of the kit's files.
pub fn modules() -> impl Iterator<Item = &'static str> {
    [HELPER, PRELUDE, SCHEDULER].into_iter().chain(HELPER_PARTS)
}

fn is_from_kit(name: &str) -> bool {
    modules().any(|module| module == name)
}

impl Exercise {
    /// Returns whether a provided file is a copy from [`KIT`], rather than the exercise's own.
    pub fn is_from_python_kit(&self, name: &str) -> bool {
        self.runner() == Runner::Python && is_from_kit(name)
    }
}

/// Adds the kit's modules that a version imports to its provided files.
pub(super) fn add_kit(bundle: &Bundle, python: &mut Exercise) -> Result<(), CourseError> {
    let dir = python.dir();
    let file_imports = |file: &str, module: &str| {
        let source = bundle.text(&format!("{dir}/{file}"));
        source.map(|source| imports(&source, module))
    };
    let has_helper = file_imports(&python.tests_file(), HELPER)?;
    // A course with an older copy of the helper has neither its parts nor the prelude.
    let is_in_course = |module: &str| bundle.contains(&format!("{KIT}/{module}"));
    let has_prelude = is_in_course(PRELUDE)
        && (has_helper || file_imports(&python.files[0], PRELUDE).unwrap_or_default());
    if has_helper {
        python.given.push(HELPER.into());
        let parts = HELPER_PARTS.into_iter().filter(|it| is_in_course(it));
        python.given.extend(parts.map(String::from));
    }
    if has_prelude {
        python.given.push(PRELUDE.into());
    }
    if file_imports(&python.tests_file(), SCHEDULER)? {
        python.given.push(SCHEDULER.into());
    }
    Ok(())
}

/// Returns the names of the test methods in a test file, without `test_`, for display only.
pub(crate) fn apparent_tests(source: &str) -> Vec<String> {
    let names = source.lines().filter_map(|line| {
        let line = line.trim_start().trim_start_matches("async ");
        let (name, _) = line.strip_prefix("def test")?.split_once("(self")?;
        Some(
            name.strip_prefix('_')
                .map_or(format!("test{name}"), String::from),
        )
    });
    names.collect()
}

fn imports(source: &str, file: &str) -> bool {
    let module = file.trim_end_matches(".py");
    let imports = [format!("from {module} import "), format!("import {module}")];
    let mut lines = source.lines();
    lines.any(|line| imports.iter().any(|import| line.starts_with(import)))
}
