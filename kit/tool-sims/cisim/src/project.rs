//! The simulated repository, in each of its languages.

use shellsim::path;
use sim_common::limitation::unmodeled;

use crate::commands::WORKSPACE;
use crate::{Command, Job, github, tools};

/// The repository's scripts.
pub(crate) const SCRIPTS: [&str; 3] = ["ci/build.sh", "ci/deploy.sh", "ci/announce.sh"];

/// The language of the service in the repository.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Project {
    /// A Cargo package.
    Rust,
    /// A Python service whose `requirements.txt` pins its dependencies, pytest and Ruff.
    Python,
    /// A Go module with several packages.
    Go,
}

impl Project {
    /// Returns the command that runs all tests, as it is recorded.
    pub fn test(self) -> &'static str {
        match self {
            Self::Rust => "cargo test",
            Self::Python => "pytest",
            Self::Go => "go test ./...",
        }
    }

    /// Returns the command that runs the linter, as it is recorded.
    pub fn lint(self) -> &'static str {
        match self {
            Self::Rust => "cargo clippy",
            Self::Python => "ruff check",
            Self::Go => "go vet ./...",
        }
    }

    /// Returns whether a command compiles, lints or tests the service.
    pub fn is_check(self, command: &Command) -> bool {
        let tools: &[&str] = match self {
            Self::Rust => &["cargo"],
            Self::Python => &["pytest", "ruff"],
            Self::Go => &["go build", "go test", "go vet"],
        };
        tools.iter().any(|tool| command.is(tool))
    }

    /// Returns the name of the file that pins the dependencies.
    pub fn lock_file(self) -> &'static str {
        match self {
            Self::Rust => "Cargo.lock",
            Self::Python => "requirements.txt",
            Self::Go => "go.sum",
        }
    }

    /// Returns the key of the cache that restores the dependencies before a test job needs them.
    /// The error describes the cache that is missing.
    pub fn cache_key(self, job: &Job) -> Result<&str, String> {
        let key = self.restored_key(job);

        let is_other_cache = |action: &&String| {
            let name = action.split('@').next().unwrap_or_default();
            name.contains("cache") && !github::is_cache_action(name)
        };
        if key.is_err()
            && let Some(action) = job.actions.iter().find(is_other_cache)
        {
            unmodeled(
                &format!("what `{action}` caches"),
                "Use `actions/cache` instead.",
            );
        }
        key
    }

    fn restored_key(self, job: &Job) -> Result<&str, String> {
        let (download, directories): (_, fn(&Command) -> Vec<String>) = match self {
            Self::Rust => {
                let key = job.target_key(self.test());
                return key.ok_or("a `target` cache before each `cargo test`".into());
            }
            Self::Python => ("pip install", tools::pip::cache_directories),
            Self::Go => ("go", |command| vec![tools::go::module_cache(&command.env)]),
        };
        let downloads = |command: &Command| command.is(download) || command.is("uv");
        let Some(at) = job.commands.iter().position(downloads) else {
            return Err(format!("a cached `{download}` in `{}`", job.name));
        };
        let command = &job.commands[at];
        let directories = directories(command);
        let covers = |cached: &String| {
            let cached =
                tools::absolute(WORKSPACE, cached.trim_end_matches(['*', '/']), &command.env);
            directories
                .iter()
                .any(|it| path::below(&cached, it).is_some())
        };
        let mut restored = job.caches.iter().filter(|cache| cache.after <= at);
        let line = command.words.join(" ");
        match (
            restored.find(|it| it.paths.iter().any(covers)),
            directories.first(),
        ) {
            (Some(cache), _) => Ok(&cache.key),
            (None, Some(directory)) => Err(format!("a cache of {directory} before `{line}`")),
            (None, None) => Err(format!("a cache that `{line}` uses")),
        }
    }

    /// Returns the file that every commit changes.
    pub(crate) fn source_file(self) -> &'static str {
        match self {
            Self::Rust => "src/main.rs",
            Self::Python => "shop/main.py",
            Self::Go => "main.go",
        }
    }

    /// Returns the source file for a path filter, and tells the learner about the assumption.
    pub(crate) fn changed_file(self) -> &'static str {
        let file = self.source_file();
        sim_common::note::ignored(format!(
            "commits that a path filter would skip, because each simulated commit changes `{file}`"
        ));
        file
    }

    /// Returns the file that has the project's settings.
    pub(crate) fn manifest(self) -> &'static str {
        match self {
            Self::Rust => "Cargo.toml",
            Self::Python => ".python-version",
            Self::Go => "go.mod",
        }
    }

    /// Returns the repository's files, whose contents aren't simulated.
    pub(crate) fn files(self) -> Vec<&'static str> {
        [
            [self.manifest(), self.lock_file(), self.source_file()],
            SCRIPTS,
        ]
        .concat()
    }

    /// Returns the main program of the toolchain.
    pub(crate) fn toolchain(self) -> &'static str {
        match self {
            Self::Rust => "cargo",
            Self::Python => "python",
            Self::Go => "go",
        }
    }

    /// Returns the official image that has the toolchain.
    pub(crate) fn image(self) -> &'static str {
        match self {
            Self::Rust => "rust",
            Self::Python => "python",
            Self::Go => "golang",
        }
    }
}
