//! A pipeline's CI/CD variables.

use crate::error::{Result, unsupported};
use crate::lexer::name;
use crate::{Event, Simulation, Texts};
use serde_json::Value;
use sim_common::note;
use sim_common::yaml::{entries, short, text};

/// Prefixes of the variables that are only set in some pipelines.
const SOMETIMES: &str = "CI_COMMIT_BRANCH CI_COMMIT_TAG CI_OPEN_MERGE_REQUESTS CI_MERGE_REQUEST_ \
    CI_ENVIRONMENT_ CI_EXTERNAL_PULL_REQUEST_ CI_DEPLOY_ CI_DEBUG_ CI_NODE_ CI_KUBERNETES_ \
    CI_PIPELINE_TRIGGERED CI_PIPELINE_SCHEDULE_";

/// Variables that are the same in every pipeline, without their `CI_` prefix.
const CONSTANT: &str = "DEFAULT_BRANCH=main PROJECT_NAME=shop PROJECT_TITLE=shop PROJECT_ID=1 \
    PROJECT_PATH=acme/shop PROJECT_PATH_SLUG=acme-shop PROJECT_NAMESPACE=acme \
    PROJECT_ROOT_NAMESPACE=acme PROJECT_VISIBILITY=private PROJECT_URL=https://gitlab.com/acme/shop \
    SERVER_HOST=gitlab.com SERVER_URL=https://gitlab.com API_V4_URL=https://gitlab.com/api/v4 \
    REGISTRY=registry.gitlab.com REGISTRY_IMAGE=registry.gitlab.com/acme/shop \
    REGISTRY_USER=gitlab-ci-token REGISTRY_PASSWORD=token-of-the-job JOB_TOKEN=token-of-the-job \
    DEPENDENCY_PROXY_GROUP_IMAGE_PREFIX=gitlab.com/acme/dependency_proxy/containers \
    DEPENDENCY_PROXY_DIRECT_GROUP_IMAGE_PREFIX=gitlab.com/acme/dependency_proxy/containers \
    PIPELINE_URL=https://gitlab.com/acme/shop/-/pipelines/1 BUILDS_DIR=/builds COMMIT_AUTHOR=Ada \
    JOB_URL=https://gitlab.com/acme/shop/-/jobs/1 COMMIT_TIMESTAMP=2026-01-01T00:00:00Z";

pub(super) fn predefined(trigger: &str, scenario: &Simulation) -> Texts {
    let mut all = Texts::new();
    let mut set = |names: &str, value: &str| {
        all.extend(
            names
                .split(' ')
                .map(|name| (format!("CI_{name}"), value.to_string())),
        )
    };
    let source = scenario.source();
    set("PIPELINE_SOURCE", trigger);
    set(
        "PIPELINE_ID PIPELINE_IID JOB_ID",
        &scenario.commit.to_string(),
    );
    for (name, value) in CONSTANT.split(' ').filter_map(|it| it.split_once('=')) {
        set(name, value);
    }
    set("COMMIT_MESSAGE COMMIT_TITLE", "Fix the cart");
    set("COMMIT_BEFORE_SHA", &"f".repeat(40));
    set("PROJECT_DIR", crate::commands::WORKSPACE);
    set("COMMIT_SHA", &scenario.sha());
    set("COMMIT_SHORT_SHA", &scenario.sha()[..8]);
    set("COMMIT_REF_NAME", &source);
    set("COMMIT_REF_SLUG", &slug(&source));
    set(
        "COMMIT_REF_PROTECTED",
        &matches!(scenario.event, Event::Push("main") | Event::Manual(..)).to_string(),
    );
    match scenario.event {
        Event::Tag(_) => set("COMMIT_TAG", &source),
        Event::PullRequest { number, base, fork } if trigger != "push" => {
            set("MERGE_REQUEST_ID MERGE_REQUEST_IID", &number.to_string());
            set("MERGE_REQUEST_SOURCE_BRANCH_NAME", &source);
            set("MERGE_REQUEST_TARGET_BRANCH_NAME", base);
            set("MERGE_REQUEST_TITLE", "Fix the cart");
            set("MERGE_REQUEST_EVENT_TYPE", "detached");
            set("MERGE_REQUEST_DRAFT", "false");
            set("MERGE_REQUEST_PROJECT_ID", "1");
            set("MERGE_REQUEST_PROJECT_PATH", "acme/shop");
            set(
                "MERGE_REQUEST_SOURCE_PROJECT_ID",
                if fork { "2" } else { "1" },
            );
            set(
                "MERGE_REQUEST_SOURCE_PROJECT_PATH",
                if fork { "stranger/shop" } else { "acme/shop" },
            );
        }
        _ => set("COMMIT_BRANCH", &source),
    }
    if let Event::PullRequest { number, .. } = scenario.event {
        set("OPEN_MERGE_REQUESTS", &format!("acme/shop!{number}"));
    }
    all.extend(["CI", "GITLAB_CI"].map(|name| (name.into(), "true".into())));
    if let Event::Manual(name, value) = scenario.event {
        all.insert(name.into(), value.into());
    }
    all
}

/// Returns a name in the form that the `_SLUG` variables have.
pub(super) fn slug(name: &str) -> String {
    name.to_lowercase()
        .replace(|sign: char| !sign.is_ascii_alphanumeric(), "-")
}

pub(super) fn add(variables: &mut Texts, more: &Value) {
    for (key, value) in entries(more) {
        let dollar = if value["expand"] == false { "$$" } else { "$" };
        variables.insert(
            key.clone(),
            text(short(value, "value")).replace('$', dollar),
        );
    }
}

/// Returns the predefined variables, and the global variables that a job inherits.
pub(super) fn inherited(job: &Value, global: &Texts, predefined: &Texts) -> Texts {
    let mut global = global.clone();
    global.retain(|name, _| super::config::inherits(&job["inherit"]["variables"], name));
    predefined.clone().into_iter().chain(global).collect()
}

/// Returns whether a variable that isn't set could be one of GitLab's own.
fn is_unsimulated(key: &str) -> bool {
    key.starts_with("CI_") && !SOMETIMES.split(' ').any(|start| key.starts_with(start))
}

/// Notes the predefined variables that a script uses, and that are misspelled or aren't simulated.
pub(super) fn note_unsimulated(script: &str, variables: &Texts) {
    for reference in script.split('$').skip(1) {
        let (key, _) = name(reference.trim_start_matches('{'));
        if is_unsimulated(key) && !variables.contains_key(key) {
            note::ignored(format!("the variable `{key}` and leaves it empty"));
        }
    }
}

/// Looks up a variable for a rule, where a wrong guess would change which jobs run.
pub(super) fn get<'a>(variables: &'a Texts, key: &str) -> Result<Option<&'a str>> {
    match variables.get(key) {
        // There are no variables while the syntax is being checked.
        None if is_unsimulated(key) && !variables.is_empty() => unsupported(
            format!("the variable `{key}` in a rule"),
            "Check its spelling, or use a common variable such as `CI_PIPELINE_SOURCE` or `CI_COMMIT_BRANCH`.",
        ),
        found => Ok(found.map(String::as_str)),
    }
}

/// Recursively expands `$NAME` and `${NAME}`. `$$` is a literal `$`.
pub(super) fn expand(source: &str, variables: &Texts) -> String {
    if let Some((before, after)) = source.split_once("$$") {
        return format!("{}${}", expand(before, variables), expand(after, variables));
    }
    let mut pieces = source.split('$');
    let mut filled = pieces.next().unwrap_or_default().to_string();
    for piece in pieces {
        let (key, rest) = piece
            .strip_prefix('{')
            .and_then(|inner| inner.split_once('}'))
            .unwrap_or(name(piece));
        let mut others = variables.clone();
        let value = others.remove(key).unwrap_or_default();
        filled += &expand(&value, &others);
        filled += rest;
    }
    filled
}
