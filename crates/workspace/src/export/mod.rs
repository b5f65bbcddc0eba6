//! Turns an exercise into a cargo project, or a directory of Python or Go files, that works
//! without backlings.
//!
//! The exercise's files go into `src` unchanged, so `mod` and `include_str!` keep working. The kit
//! crates that they use go into `kit`, and data files go where cargo runs the tests.

mod dependencies;
mod destination;
mod licenses;
mod main_function;
mod plain;
mod readme;
mod stage;

use std::fmt::Write as _;
use std::fs;
use std::io::{self, Write as _};
use std::path::Path;

use backlings_base::fs_util;
use backlings_base::text::first_few;
use backlings_course::python::KIT;
use backlings_course::{Bundle, Course, Exercise, File, Runner, go};
use backlings_judge::gitignore::Rules;
use backlings_judge::{Sources, Toolchain};

use crate::git::IgnoreFiles;
use crate::{Workspace, setup};
use dependencies::Dependencies;

pub use destination::check_dir;
pub use stage::export_stage;

const LEFT_OUT: &str = "Left out because Git ignores them";

/// The files of a standalone project, named by their paths in it.
pub struct Project {
    files: Vec<File>,
    is_server: bool,
}

impl Project {
    /// Combines the learner's files with the course's provided files and tests. Our licenses
    /// come from the `official` bundle.
    pub fn new(
        course: &Course,
        official: &Bundle,
        exercise: &Exercise,
        sources: &Sources,
    ) -> anyhow::Result<Self> {
        let mut code = course.original_files(exercise)?;
        code.retain(|file| !exercise.files.contains(&file.name));
        code.extend(sources.files.iter().cloned());

        let (usage, kit) = match exercise.runner() {
            Runner::Rust => return Self::for_cargo(course, official, exercise, code, sources),
            Runner::Python => {
                // The licenses only depend on the names of the kit's files.
                let helpers = exercise
                    .given
                    .iter()
                    .filter(|name| exercise.is_from_python_kit(name))
                    .map(|name| File::new(format!("{KIT}/{name}"), []));
                (plain::PYTHON, helpers.collect())
            }
            Runner::Go => {
                code.extend(go::own_module(course.bundle(), exercise)?);
                (plain::GO, go::test_helpers(course.bundle(), go::KIT)?)
            }
        };

        let licenses = licenses::of(course, official, &kit)?;
        Ok(plain::project(course, exercise, &usage, code, licenses))
    }

    fn for_cargo(
        course: &Course,
        official: &Bundle,
        exercise: &Exercise,
        mut code: Vec<File>,
        sources: &Sources,
    ) -> anyhow::Result<Self> {
        let server = course.server_test(exercise, &sources.files)?;
        if let Some(test) = &server {
            main_function::add(&mut code, exercise.root_file(), test);
        }
        let is_server = server.is_some();
        let dependencies = Dependencies::of(course, exercise, &code)?;

        let manifest = manifest(course, exercise, &dependencies.table, is_server);
        let licenses = licenses::of(course, official, &dependencies.kit)?;
        let has_kit = !dependencies.kit.is_empty();
        let readme = readme::render(course, exercise, is_server, has_kit, &licenses);
        let mut files = vec![
            File::new("Cargo.toml", manifest),
            File::new("README.md", readme),
            File::new(".gitignore", "/target\n"),
        ];

        if setup::needs_registry(course, exercise) {
            // Start from the versions that the course was tested with.
            files.extend(course.bundle().file("kit/groups", "Cargo.lock"));
        }
        files.extend(licenses);
        files.extend(dependencies.kit);

        // cargo runs the tests in the project's root, so that needs a copy of the data files.
        let data = code
            .iter()
            .filter(|file| exercise.data.contains(&file.name));
        files.extend(data.cloned());
        files.extend(code.into_iter().map(|file| File {
            name: format!("src/{}", file.name),
            bytes: file.bytes,
        }));
        Ok(Self { files, is_server })
    }

    /// Returns whether `cargo run` starts a server.
    pub fn is_server(&self) -> bool {
        self.is_server
    }

    /// Writes the project into `dir`. It never replaces an existing file.
    pub fn write(&self, dir: &Path) -> anyhow::Result<()> {
        destination::write_or_clean_up(dir, || {
            for file in &self.files {
                let path = dir.join(&file.name);
                create(&path, &file.bytes).map_err(|error| cannot_create(&path, &error))?;
            }
            Ok(())
        })
    }

    /// Has cargo reduce the lock file in `dir` to the project's own dependencies, without using the
    /// network. Returns `false` if cargo can't, for example because it hasn't seen the crates yet.
    pub fn lock(dir: &Path, toolchain: &Toolchain) -> bool {
        let mut cargo = toolchain.cargo_command();
        cargo.args(["update", "--workspace", "--offline"]);
        cargo.current_dir(dir);
        backlings_base::supervise::probe(&mut cargo).is_ok_and(|output| output.status.success())
    }
}

fn cannot_create(path: &Path, error: &io::Error) -> anyhow::Error {
    anyhow::anyhow!(
        "cannot create {}: {error}; check the permissions and the free disk space, or choose \
         another directory",
        path.display()
    )
}

fn create(path: &Path, bytes: &[u8]) -> io::Result<()> {
    fs_util::create_parent(path)?;
    fs::File::create_new(path)?.write_all(bytes)
}

fn manifest(
    course: &Course,
    exercise: &Exercise,
    dependencies: &toml::Table,
    is_server: bool,
) -> String {
    let name = &exercise.name;
    let title = toml::Value::from(exercise.title.as_str());
    let path = toml::Value::from(format!("src/{}", exercise.root_file()));
    // The examples in a problem statement are not doctests.
    let target = if is_server {
        format!("[[bin]]\nname = \"{name}\"\npath = {path}")
    } else {
        format!("[lib]\npath = {path}\ndoctest = false")
    };

    let mut text = format!(
        "[package]\nname = \"{name}\"\ndescription = {title}\nversion = \"0.1.0\"\n\
         edition = \"2024\"\npublish = false\n\n{target}\n\n[dependencies]\n"
    );

    for (name, dependency) in dependencies {
        let _ = writeln!(text, "{name} = {dependency}");
    }
    if !exercise.features.is_empty() {
        let _ = write!(text, "\n{}", setup::features_of(exercise));
    }

    text.push_str("\n[lints.rust]\n");
    for lint in course.allowed_lints() {
        let _ = writeln!(text, "{lint} = \"allow\"");
    }
    if !dependencies.is_empty() {
        text.push_str(
            "\n# macOS 27 can't load a procedural macro that Rust 1.97 or older has stripped.\n\
             [profile.release.build-override]\nstrip = \"none\"\n",
        );
    }
    text + "\n# This keeps cargo from looking for a workspace in a parent directory.\n[workspace]\n"
}

/// Removes the added files that Git ignores from an exercise's `sources`, and returns a sentence about them.
pub fn leave_out_ignored(
    workspace: &Workspace,
    exercise: &Exercise,
    sources: &mut Sources,
) -> Option<String> {
    let mut ignore_files = IgnoreFiles::of(workspace);
    let dir = exercise.dir();
    // A rule such as `exercises/` says nothing about the single files.
    let is_all_ignored = ignore_files.ignores(&exercise.main_path());
    let mut rules = Rules::default();
    ignore_files.add_rules_for(&dir, &mut rules);

    let is_ignored = |file: &mut File| {
        let name = &file.name;
        !exercise.files.contains(name)
            && (rules.ignores(name)
                || (!is_all_ignored && ignore_files.ignores(&format!("{dir}/{name}"))))
    };
    let ignored = Vec::from_iter(sources.files.extract_if(.., is_ignored).map(|it| it.name));
    (!ignored.is_empty()).then(|| format!("{LEFT_OUT}: {}", first_few(&ignored)))
}
