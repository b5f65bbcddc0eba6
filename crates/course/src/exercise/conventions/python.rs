//! The conventions of Python versions, and their kit.

use crate::{Bundle, Exercise, Runner};

/// The name of the test helper. An exercise gets a copy if its tests import it.
pub const HELPER: &str = "practice.py";
/// The name of the module with the usual imports. An exercise gets a copy along with the helper, or
/// if its stub imports it.
pub const PRELUDE: &str = "prelude.py";
/// The name of the module that runs threads in a chosen order. An exercise gets a copy if its tests
/// import it.
const SCHEDULER: &str = "thread_scheduler.py";
/// The modules that the helper imports, and that an exercise gets along with it.
pub const HELPER_PARTS: [&str; 6] = [
    "practice_budgets.py",
    "practice_events.py",
    "practice_growth.py",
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
    matches!(name, HELPER | PRELUDE | SCHEDULER) || HELPER_PARTS.contains(&name)
}

impl Exercise {
    /// Returns whether a provided file is a copy from [`KIT`], rather than the exercise's own.
    pub fn is_from_python_kit(&self, name: &str) -> bool {
        self.runner() == Runner::Python && is_from_kit(name)
    }
}

/// The kit's modules that a course has. One with an older copy of the helper has neither its parts
/// nor the prelude.
pub(crate) struct Kit(Vec<&'static str>);

impl Kit {
    pub(crate) fn of(bundle: &Bundle) -> Self {
        let is_in_course = |module: &&str| bundle.contains(&format!("{KIT}/{module}"));
        Self(modules().filter(is_in_course).collect())
    }

    /// Returns the modules that a version gets, given the sources of its stub and its tests.
    pub(crate) fn needed_by(&self, stub: &str, tests: &str) -> Vec<&'static str> {
        let imported = import_lines(tests);
        let has_helper = imports(&imported, HELPER);
        let mut needed = Vec::new();
        if has_helper {
            needed.push(HELPER);
            needed.extend(HELPER_PARTS.into_iter().filter(|it| self.0.contains(it)));
        }
        if self.0.contains(&PRELUDE) && (has_helper || imports(&import_lines(stub), PRELUDE)) {
            needed.push(PRELUDE);
        }
        if imports(&imported, SCHEDULER) {
            needed.push(SCHEDULER);
        }
        needed
    }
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

/// Returns the lines that may be top-level imports.
fn import_lines(source: &str) -> Vec<&str> {
    let mut lines = Vec::new();
    for line in source.split('\n') {
        if let [b'f' | b'i', ..] = line.as_bytes() {
            lines.push(line);
        }
    }
    lines
}

fn imports(lines: &[&str], file: &str) -> bool {
    let module = file.trim_end_matches(".py");
    let imports = [format!("from {module} import "), format!("import {module}")];
    (lines.iter()).any(|line| imports.iter().any(|import| line.starts_with(import)))
}
