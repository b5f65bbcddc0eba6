//! Recognizes what a recorded command does.

use std::fs;

use cisim::Command;
use serde_json::Value;

use crate::script::{RECORD, among};

const LINTERS: &str = "cargo clippy,ruff check,flake8,pylint,go vet,staticcheck,golangci-lint,\
    eslint,oxlint,biome lint,biome check,biome ci,pre-commit run";
const LINT_ACTIONS: &str = "astral-sh/ruff-action chartboost/ruff-action pre-commit/action \
    golangci/golangci-lint-action dominikh/staticcheck-action";
const TEST_RUNNERS: &str = "cargo test,cargo nextest,cargo llvm-cov,pytest,unittest,manage.py test,\
    django test,django-admin test,go test,gotestsum,jest,vitest,mocha";

/// Programs that run one of their arguments, as in `uv run pytest`.
const LAUNCHERS: &str = "uv uvx poetry pipenv pdm hatch pipx pixi coverage env timeout go \
    npx npm pnpm yarn bun bunx c8 nyc";
/// Programs that run a task that the project defines, as in `npm run lint`.
const TASK_RUNNERS: &str = "make just task mise npm pnpm yarn bun deno pdm hatch pixi poe tox nox";

/// What else a step can mention that affects the tests.
const RELEVANT: &str = "cargo,ruff,--test,rustup,docker build,docker image,docker login,\
    docker push,docker load,docker pull,docker tag,GITHUB_ENV,GITHUB_OUTPUT,matrix.,needs.";

/// Returns whether a step's source mentions anything that makes its script worth simulating.
pub fn is_relevant(step: &str) -> bool {
    let mentions = |list: &str| list.split(',').any(|part| step.contains(part));
    let has_task_runner = TASK_RUNNERS
        .split(' ')
        .any(|name| step.contains(&format!("{name} ")));
    [LINTERS, TEST_RUNNERS, RELEVANT].into_iter().any(mentions)
        || has_task_runner && mentions("lint,test,make ")
}

/// Returns a recorded command's words. An action is `uses NAME`, a service is `service NAME`, and a
/// script that isn't simulated is `unknown SUMMARY`.
pub fn words(command: &Command) -> Vec<&str> {
    let skipped = if command.is(RECORD.trim()) { 2 } else { 0 };
    command.words[skipped..]
        .iter()
        .map(String::as_str)
        .collect()
}

/// Returns whether `matches` accepts the command, or one that it runs through a launcher.
fn runs(command: &Command, matches: impl Fn(&[&str]) -> bool) -> bool {
    // A program may be given as a path, or as a package with a version.
    let name = |word| str::rsplit(word, '/').next()?.split('@').next();
    let names: Vec<&str> = words(command).into_iter().filter_map(name).collect();
    let does_nothing = "install i add get --version version --help --collect-only --co --exit-zero";
    if names.is_empty() || names.iter().any(|word| among(word, does_nothing)) {
        return false;
    }
    let is_launcher = among(names[0], LAUNCHERS) || names[0].starts_with("python");
    let starts = if is_launcher { names.len() } else { 1 };
    (0..starts).any(|start| matches(&names[start..]))
}

pub fn calls(command: &Command, tools: &[&str]) -> bool {
    runs(command, |words| {
        tools
            .iter()
            .any(|tool| words.starts_with(&Vec::from_iter(tool.split(' '))))
    })
}

/// Returns whether a command runs one of `tasks`, or a variant such as `test:unit`.
fn runs_task(command: &Command, tasks: &str) -> bool {
    runs(command, |words| {
        let is_operand =
            |word: &&&str| !word.starts_with('-') && !among(word, "run run-script task");
        let count = if among(words[0], "make just task") {
            words.len()
        } else {
            1
        };
        let operands = words[1..].iter().filter(is_operand).take(count);
        let mut names = operands.filter_map(|word| word.split(':').next());
        among(words[0], TASK_RUNNERS) && names.any(|name| among(name, tasks))
    })
}

pub fn uses(command: &Command, actions: &str) -> bool {
    matches!(words(command)[..], ["uses", action] if among(action, actions))
}

pub fn is_lint(command: &Command) -> bool {
    let only_installs_or_formats = command.var("INPUT_INSTALL-ONLY") == "true"
        || ["format", "--version"]
            .iter()
            .any(|it| command.var("INPUT_ARGS").starts_with(it));
    calls(command, &Vec::from_iter(LINTERS.split(',')))
        || runs_task(command, "lint")
        || uses(command, LINT_ACTIONS) && !only_installs_or_formats
}

pub fn is_test(command: &Command) -> bool {
    calls(command, &Vec::from_iter(TEST_RUNNERS.split(',')))
        || runs_task(command, "test tests")
        || runs(command, |words| {
            among(words[0], "node tsx") && words.contains(&"--test")
        })
}

pub fn is_image_build(command: &Command) -> bool {
    let builders = ["docker build", "docker buildx build", "docker image build"];
    calls(command, &builders) || uses(command, "docker/build-push-action")
}

pub fn is_push(command: &Command) -> bool {
    let is_requested = command.var("INPUT_PUSH") == "true" || words(command).contains(&"--push");
    calls(command, &["docker push", "docker image push"]) || is_image_build(command) && is_requested
}

pub fn is_checkout(command: &Command) -> bool {
    uses(command, "actions/checkout")
}

/// Returns whether an action restores a cache whose key it derives from the dependency files.
pub fn has_built_in_cache(command: &Command) -> bool {
    let on_by_default = "swatinem/rust-cache actions-rust-lang/setup-rust-toolchain \
        actions/setup-go astral-sh/setup-uv";
    let settings = [
        command.var("INPUT_CACHE"),
        command.var("INPUT_ENABLE-CACHE"),
    ];
    let is_setup =
        matches!(words(command)[..], ["uses", action] if action.starts_with("actions/setup-"));
    !settings.contains(&"false")
        && (uses(command, on_by_default)
            || is_setup && !settings[0].is_empty()
            || caches_npm_by_default(command))
}

/// Without a `cache` input, setup-node caches if `package.json` names npm as the package manager.
fn caches_npm_by_default(command: &Command) -> bool {
    let text =
        fs::read_to_string(http_tests::project_dir().join("package.json")).unwrap_or_default();
    let package: Value =
        serde_json::from_str(text.trim_start_matches('\u{feff}')).unwrap_or_default();
    let managers = [
        &package["packageManager"],
        &package["devEngines"]["packageManager"]["name"],
    ];
    uses(command, "actions/setup-node")
        && command.var("INPUT_PACKAGE-MANAGER-CACHE") != "false"
        && managers
            .into_iter()
            .filter_map(Value::as_str)
            .any(|name| name.starts_with("npm"))
}
