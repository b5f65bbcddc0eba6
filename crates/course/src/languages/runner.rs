//! The toolchains that can run an exercise's tests, and each one's conventions.
//!
//! # Adding a runner
//!
//! Add a variant to [`Runner`] and to [`Runner::ALL`], and use Go's implementation as the model.
//! Compiler errors then lead you to most of the work, including a test driver that sends the events
//! of `judge::languages::driver`. They don't lead you to these:
//!
//! - `kit` needs the helpers that the language's tests share.
//! - `base::syntax` needs the syntax of its comments, strings and problem statements.
//! - `dev::scaffold::exercise` needs a template for `dev new`.
//! - `dev::check::verify::command_parity` compares the judge with the language's own test command.
//! - `Signature::of` in `grade::answer::text` recognizes a renamed submission by its contents.
//! - `is_neutral_stub` in `workspace::files::base_copies` needs the placeholder that identifies a
//!   mock interview's stub.
//! - `judge::sources::formatting` recognizes a stub that has only been reformatted.
//! - `src/doctor` needs a test of the toolchain.
//!
//! Finally, `Language::can_be_base` declares whether learners can fall back on the language for the
//! coding exercises that their first one lacks, and `Language::has_design_exercises` whether it has the
//! system design exercises.

use borsh::{BorshDeserialize, BorshSerialize};

use crate::Language;

/// The toolchain that runs an exercise's tests. That isn't always the language that the learner
/// writes: the tests of SQL queries and of a project in Go are Rust programs.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, BorshSerialize, BorshDeserialize,
)]
pub enum Runner {
    /// rustc and libtest.
    #[default]
    Rust,
    /// A Python interpreter and `unittest`.
    Python,
    /// The `go` command and the `testing` package.
    Go,
}

struct Conventions {
    language: Language,
    extension: &'static str,
    /// `NAME` stands for the exercise's name.
    tests_file: &'static str,
    test_prefix: &'static str,
    test_command: &'static str,
    uses_cargo: bool,
    takes_seed: bool,
    ignores_unused_files: bool,
    outputs: &'static [&'static str],
}

const RUST: Conventions = Conventions {
    language: Language::Rust,
    extension: "rs",
    tests_file: "tests.rs",
    test_prefix: "tests::",
    test_command: "cargo test",
    uses_cargo: true,
    takes_seed: true,
    ignores_unused_files: false,
    outputs: &[],
};

const PYTHON: Conventions = Conventions {
    language: Language::Python,
    extension: "py",
    tests_file: "test_NAME.py",
    test_prefix: "test_",
    test_command: if cfg!(windows) {
        "py -m unittest"
    } else {
        "python3 -m unittest"
    },
    uses_cargo: false,
    takes_seed: false,
    ignores_unused_files: true,
    outputs: &[],
};

const GO: Conventions = Conventions {
    language: Language::Go,
    extension: "go",
    tests_file: "NAME_test.go",
    test_prefix: "Test",
    test_command: "go test",
    outputs: &[".test", ".test.exe", ".pprof", ".prof"],
    ..PYTHON
};

impl Runner {
    /// All runners, starting with the default.
    pub const ALL: [Self; 3] = [Self::Rust, Self::Python, Self::Go];

    const fn conventions(self) -> &'static Conventions {
        match self {
            Self::Rust => &RUST,
            Self::Python => &PYTHON,
            Self::Go => &GO,
        }
    }

    /// Returns the runner for coding exercises in `language`, if there can be any.
    pub fn of(language: Language) -> Option<Self> {
        Self::ALL.into_iter().find(|it| it.language() == language)
    }

    /// Returns the language of the tests.
    pub const fn language(self) -> Language {
        self.conventions().language
    }

    /// Returns the extension of source files.
    pub fn extension(self) -> &'static str {
        self.conventions().extension
    }

    /// Returns the command that runs the tests without backlings.
    pub fn test_command(self) -> &'static str {
        self.conventions().test_command
    }

    /// Returns whether the seed of the randomized tests can be chosen.
    pub fn takes_seed(self) -> bool {
        self.conventions().takes_seed
    }

    /// Returns whether the tests are Rust code, which cargo can build with the exercise's dependency group.
    pub fn uses_cargo(self) -> bool {
        self.conventions().uses_cargo
    }

    /// Returns whether a file next to an answer is only part of it if the answer uses it.
    pub fn ignores_unused_files(self) -> bool {
        self.conventions().ignores_unused_files
    }

    /// Returns the endings of the files that the test command can leave next to the code.
    pub fn outputs(self) -> &'static [&'static str] {
        self.conventions().outputs
    }

    /// Returns whether a file is named like the tests of some exercise.
    pub fn is_tests_file(self, name: &str) -> bool {
        let pattern = self.conventions().tests_file;
        match pattern.split_once("NAME") {
            Some((start, end)) => name.starts_with(start) && name.ends_with(end),
            None => name == pattern,
        }
    }

    /// Returns the name of the file that holds an exercise's tests.
    pub fn tests_file(self, exercise: &str) -> String {
        self.conventions().tests_file.replace("NAME", exercise)
    }

    pub(crate) fn test_prefix(self) -> &'static str {
        self.conventions().test_prefix
    }
}
