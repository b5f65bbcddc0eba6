//! What happens to the commands that aren't simulated.
//!
//! Each one is assumed to succeed, and the learner gets a note. If the command could decide a test,
//! it is also reported to [`unmodeled`], so that a failure of that test isn't blamed on the file.

use serde_json::Value;
use shellsim::{Call, among, path};
use sim_common::limitation::unmodeled;
use sim_common::note;
use sim_common::yaml::entries;

use crate::Project;
use crate::project::SCRIPTS;
use crate::shell::Runner;

/// Stands for output that isn't simulated, so that no decision is based on it unnoticed.
pub(crate) const UNKNOWN_OUTPUT: &str = "unsimulated-output\n";

/// Programs that don't run the project's checks or scripts, even if an argument names one.
const UNRELATED: &str = "actionlint apk apt apt-get aws az bandit base64 bc black codecov codespell \
    cosign coveralls curl df diesel du eslint flake8 free gcloud gh gitleaks glab go-junit-report \
    gocover-cobertura gofmt golangci-lint gosec goveralls govulncheck grcov grype gzip hadolint \
    helm hostname id isort jq ln lscpu mdbook mypy mysql nc pg_isready pip pip-audit pip3 \
    pkg-config prettier protoc psql pylint pyright pytest redis-cli ruff rustfmt sccache scp \
    sha256sum shellcheck sqlx ssh-add ssh-agent ssh-keyscan staticcheck strip syft taplo tar \
    terraform tree trivy typos uname unzip wget whoami yamllint yq zip";

/// Programs that only run a check or a script if their arguments name it.
const LAUNCHERS: &str = "awk bun bundle composer coverage cut docker docker-compose dotnet find go \
    gradle grep head java kubectl mvn node npm npx php pipx pnpm poetry printf python python3 sed \
    seq sort ssh tail tr uniq uv uvx wc xargs yarn";

/// Programs that run commands from a configuration file, which could be any of the checks.
const TASK_RUNNERS: &str = "hatch invoke just mage make nox pdm pipenv poe pre-commit task tox";

/// The git subcommands that change which commit the checks see.
const CHANGES_COMMIT: &str = "checkout clone merge pull rebase reset switch";

/// The images that certainly have no toolchain other than the one that they are named after.
const PLAIN_IMAGES: &str = "alpine busybox debian docker golang node python ruby rust ubuntu";

pub(crate) fn is_unknown(text: &str) -> bool {
    text.contains(UNKNOWN_OUTPUT.trim_end())
}

/// Notes that the simulator skips `what`, which can't decide a test, and returns its output.
pub(crate) fn skip(what: &str) -> String {
    note::ignored(format!("{what} and assumes that it succeeds"));
    UNKNOWN_OUTPUT.into()
}

/// Notes each key of a mapping that is among the `ignored` ones.
pub(crate) fn note_ignored_keys(level: &Value, ignored: &str) {
    for (key, _) in entries(level).filter(|(key, _)| among(key, ignored)) {
        note::ignored(format!("the key `{key}`"));
    }
}

/// Reports that a script depends on output that isn't simulated.
pub(crate) fn needs_output(call: Call) {
    unmodeled(
        &format!("the output that `{}` prints or reads", call.argv.join(" ")),
        "Use the command's exit status, or write out the value that you need.",
    );
}

/// Returns whether `text` names one of the commands that the tests look for.
pub(crate) fn names_checked_command(text: &str, project: Project) -> bool {
    let checks: &[&str] = match project {
        Project::Rust => &["cargo test", "cargo nextest", "cargo clippy"],
        Project::Python => &["pytest", "ruff check", "pip install"],
        Project::Go => &["go test", "go vet", "gotestsum"],
    };
    let scripts = SCRIPTS.map(path::name);

    checks.iter().chain(&scripts).any(|it| text.contains(it))
}

impl Runner<'_> {
    /// Skips a command, and returns its output.
    pub(crate) fn skip_command(&mut self, call: Call) -> String {
        let project = self.scenario.project;
        let name = path::name(call.argv[0]);
        let line = call.argv.join(" ");

        let could_decide = match call.argv {
            // Scripts compare commits in order to decide what to run.
            ["git", "diff", ..] => line.contains(['~', '^']) || line.contains("origin/"),
            ["git", subcommand, ..] => among(subcommand, CHANGES_COMMIT),
            _ if among(name, UNRELATED) => false,
            _ if among(name, TASK_RUNNERS) => true,
            _ if among(name, LAUNCHERS) || self.has_seen(name) && name == call.argv[0] => {
                names_checked_command(&format!("{line} {}", call.input), project)
            }
            _ => true,
        };
        self.history.push(line.clone());

        if !could_decide {
            return skip(&format!("the `{}` command", title(call.argv)));
        }
        let rewrite = format!(
            "Remove it, and call what the exercise asks for directly, such as `{}` or a script in `ci/`.",
            project.test()
        );
        unmodeled(&format!("the command `{line}`"), &rewrite);
        UNKNOWN_OUTPUT.into()
    }

    /// Reports that a missing toolchain may be in an unknown image, or come from a skipped command.
    pub(crate) fn suspect_toolchain(&self) {
        let project = self.scenario.project;
        let [image, commands @ ..] = &self.history[..] else {
            return;
        };
        let name = image.split([':', '@']).next().unwrap_or_default();
        let is_plain = name.is_empty() || among(path::name(name), PLAIN_IMAGES);
        let installs = |line: &String| {
            let program = line.split(' ').next().unwrap_or_default();
            among(program, "apk apt apt-get curl wget")
                && (line.contains(project.toolchain()) || line.contains(project.image()))
        };

        if !is_plain || commands.iter().any(installs) {
            unmodeled(
                &format!("the way in which this job gets `{}`", project.toolchain()),
                &format!("Use the `{}` image.", project.image()),
            );
        }
    }

    /// Returns whether the job's image, or an earlier action or command, mentions `name`. If so, the
    /// job may have installed that program or created that file.
    pub(crate) fn has_seen(&self, name: &str) -> bool {
        let is_word = |entry: &str, at: usize| {
            !entry[..at].ends_with(char::is_alphanumeric)
                && !entry[at + name.len()..].starts_with(char::is_alphanumeric)
        };

        !name.is_empty()
            && self.history.iter().any(|entry| {
                let mut matches = entry.match_indices(name);
                matches.any(|(at, _)| is_word(entry, at))
            })
    }
}

/// Returns a program's name, with the subcommand if the simulator models some of its others.
fn title(argv: &[&str]) -> String {
    let count = match argv {
        ["python" | "python3", "-m", _, ..] => 3,
        [name, _, ..] if among(name, "coverage git go pip python python3 uv") => 2,
        _ => 1,
    };
    argv[..count].join(" ")
}
