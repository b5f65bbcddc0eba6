//! Checks the installed tools, the course and the workspace, and says how to fix each problem.

pub(crate) mod learner;

use std::collections::BTreeSet;
use std::path::Path;

use backlings_base::supervise::Supervisor;
use backlings_base::text::count;
use backlings_course::{Course, LabServer, Runner, Utility, escape_controls};
use backlings_judge::labs::find_server;
use backlings_judge::needs::find_program;
use backlings_judge::{
    EnvironmentError, INSTALL_C_TOOLCHAIN, Judge, Python, Toolchain, disk_use, prebuilt, self_test,
};
use backlings_ops::real_tools;
use backlings_ui::output;
use backlings_workspace::{Context, STATE, Workspace, plan_update};
use serde::Serialize;

use crate::official;

/// One server of each product.
const LAB_SERVERS: [LabServer; 3] = [LabServer::Postgres, LabServer::Redis, LabServer::Rabbitmq];

/// The result of one check.
#[derive(Serialize)]
pub(crate) struct Finding {
    pub(crate) name: &'static str,
    pub(crate) state: State,
    pub(crate) detail: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) remedy: Option<String>,
    /// How many exercises on the learner's roadmap are skipped without this server or program.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) needed_by: Option<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum State {
    Good,
    /// Not available, but backlings works without it.
    Optional,
    /// Required, but missing or broken.
    Missing,
}

impl Finding {
    fn good(name: &'static str, detail: impl Into<String>) -> Self {
        Self {
            name,
            state: State::Good,
            detail: detail.into(),
            remedy: None,
            needed_by: None,
        }
    }

    fn problem(
        name: &'static str,
        state: State,
        detail: impl Into<String>,
        remedy: impl Into<String>,
    ) -> Self {
        Self {
            name,
            state,
            detail: detail.into(),
            remedy: Some(remedy.into()),
            needed_by: None,
        }
    }
}

/// Checks the toolchain and the optional tools. The self-test needs a course. Outside a workspace,
/// it isn't known whether the learner writes Rust.
pub(crate) fn tools(
    cwd: &Path,
    workspace: Option<&Workspace>,
    course: Option<&Course>,
    writes_rust: Option<bool>,
) -> Vec<Finding> {
    let prebuilt = course.and_then(prebuilt_tests);
    let without_rust = if writes_rust.unwrap_or(prebuilt.is_none()) {
        if_missing(Runner::Rust, course)
    } else {
        State::Optional
    };
    let mut findings = vec![rust(cwd, without_rust, prebuilt.is_some())];
    let uses_rust = findings[0].state != State::Optional;
    // On Windows, rustc locates Visual Studio's linker itself, so only the self-test can check it.
    findings.extend((cfg!(unix) && uses_rust).then(|| linker(without_rust)));
    findings.extend(course.and_then(|course| self_test(cwd, workspace, course, without_rust)));
    findings.extend(prebuilt.or_else(|| prebuilt_problem(cwd, course?)));
    let root = workspace.map_or(cwd, Workspace::root);
    findings.push(python(root, if_missing(Runner::Python, course)));
    let optional = OPTIONAL.iter().filter(|tool| uses_rust || tool.0 == "git");
    findings.extend(optional.map(
        |(name, program, purpose, remedy)| match which::which(program) {
            Ok(path) => Finding::good(name, path.display().to_string()),
            Err(_) => Finding::problem(
                name,
                State::Optional,
                format!("not found; {purpose}"),
                *remedy,
            ),
        },
    ));
    findings.extend(real_tools::inventory().into_iter().map(real_tool));
    findings.extend(LAB_SERVERS.map(lab_server));
    let needs = course
        .into_iter()
        .flat_map(Course::exercises)
        .map(|it| it.needs());
    let supported = needs.filter(|it| cfg!(unix) || !it.signals);
    let programs = BTreeSet::from_iter(supported.flat_map(|it| it.programs));
    findings.extend(programs.into_iter().copied().map(program));
    findings
}

/// Optional tools, as (name, executable, purpose, installation help).
const OPTIONAL: [(&str, &str, &str, &str); 5] = [
    (
        "rustup",
        "rustup",
        "used to keep Rust up to date",
        "https://rustup.rs",
    ),
    (
        "git",
        "git",
        "used for version control of your workspace",
        "install Git with your system's package manager",
    ),
    (
        "clippy",
        "cargo-clippy",
        "used to suggest improvements after an exercise passes",
        "rustup component add clippy",
    ),
    (
        "rustfmt",
        "rustfmt",
        "used by your editor to format code",
        "rustup component add rustfmt",
    ),
    (
        "rust-analyzer",
        "rust-analyzer",
        "your editor may bundle its own copy",
        "rustup component add rust-analyzer",
    ),
];

fn real_tool((name, found): (&'static str, Result<String, EnvironmentError>)) -> Finding {
    match found {
        Ok(detail) => Finding::good(name, detail),
        Err(error) => {
            let detail = format!("for `run --real`: {}", escape_controls(&error.what));
            Finding::problem(name, State::Optional, detail, error.help)
        }
    }
}

fn program(program: Utility) -> Finding {
    match find_program(program) {
        Ok(path) => Finding::good(program.name(), path.display().to_string()),
        Err(error) => {
            let detail = format!("for the shell exercises: {}", error.what);
            Finding::problem(program.name(), State::Optional, detail, error.help)
        }
    }
}

fn lab_server(server: LabServer) -> Finding {
    match find_server(server) {
        Ok(program) => Finding::good(server.product(), program.describe()),
        Err(error) => {
            let purpose = match server {
                LabServer::Redis => "the labs, the project and `run --real`",
                _ => "the labs and the project",
            };
            let detail = format!("for {purpose}: {}", escape_controls(&error.what));
            Finding::problem(server.product(), State::Optional, detail, error.help)
        }
    }
}

/// A toolchain is required if the selected version of any exercise needs it.
fn if_missing(toolchain: Runner, course: Option<&Course>) -> State {
    let is_needed = course.map_or(toolchain == Runner::default(), |course| {
        let mut exercises = course.exercises().iter();
        exercises.any(|it| it.needs().requires_toolchain(toolchain))
    });
    if is_needed {
        State::Missing
    } else {
        State::Optional
    }
}

/// Says how many exercises need no compiler, if there are any.
fn prebuilt_tests(course: &Course) -> Option<Finding> {
    let exercises = course.exercises().iter();
    let prebuilt = exercises.filter(|it| prebuilt::is_installed_for(course, it));
    let number = Some(prebuilt.count()).filter(|it| *it > 0)?;
    let detail = format!("for {}", count(number, "exercise"));
    Some(Finding::good("prebuilt tests", detail))
}

/// Says why there are no prebuilt tests. They are required unless Rust can compile the tests.
fn prebuilt_problem(cwd: &Path, course: &Course) -> Option<Finding> {
    let EnvironmentError { what, help } = prebuilt::problem(course)?.into();
    let (state, effect) = match Toolchain::find(cwd) {
        Ok(_) => (State::Optional, "the tests are compiled on first use"),
        Err(_) => (
            State::Missing,
            "every exercise that isn't a Python problem needs Rust",
        ),
    };
    let detail = format!("{what}, so {effect}");
    Some(Finding::problem("prebuilt tests", state, detail, help))
}

fn rust(cwd: &Path, if_missing: State, has_prebuilt_tests: bool) -> Finding {
    const NAME: &str = "Rust";
    let toolchain = match Toolchain::find(cwd) {
        Ok(toolchain) => toolchain,
        Err(error) if if_missing == State::Missing => {
            return Finding::problem(NAME, State::Missing, error.what, error.help);
        }
        Err(error) => {
            let purpose = if has_prebuilt_tests {
                "the exercises in Rust and the website of `backlings book`"
            } else {
                "every exercise that isn't a Python problem, and the website of `backlings book`"
            };
            let detail = format!("for {purpose}: {}", error.what);
            return Finding::problem(NAME, State::Optional, detail, error.help);
        }
    };
    Finding::good(
        NAME,
        format!("rustc {}, {}", toolchain.version, toolchain.rustc.display()),
    )
}

fn python(dir: &Path, if_missing: State) -> Finding {
    const NAME: &str = "Python";

    match Python::find(dir) {
        Ok(Python { version, path, .. }) => {
            Finding::good(NAME, format!("{version}, {}", path.display()))
        }
        Err(error) if if_missing == State::Missing => {
            Finding::problem(NAME, State::Missing, error.what, error.help)
        }
        Err(error) => {
            let detail = format!("for the coding problems in Python: {}", error.what);
            Finding::problem(NAME, State::Optional, detail, error.help)
        }
    }
}

/// Looks for a C compiler, which rustc uses as its linker.
fn linker(if_missing: State) -> Finding {
    const NAME: &str = "linker";
    match ["cc", "gcc", "clang"]
        .iter()
        .find_map(|name| which::which(name).ok())
    {
        Some(path) => Finding::good(NAME, path.display().to_string()),
        None => Finding::problem(
            NAME,
            if_missing,
            "no C compiler (cc, gcc or clang) found on the PATH; rustc needs one for linking",
            INSTALL_C_TOOLCHAIN,
        ),
    }
}

/// Judges a small, known-good program the same way as an exercise. Returns `None` if the toolchain
/// is unavailable, because another check reports that.
fn self_test(
    cwd: &Path,
    workspace: Option<&Workspace>,
    course: &Course,
    if_broken: State,
) -> Option<Finding> {
    const NAME: &str = "judging";
    Toolchain::find(cwd).ok()?;
    let temp_dir = tempfile::tempdir().ok()?;
    let (dir, state) = match workspace {
        Some(workspace) => (workspace.root(), workspace.state()),
        None => (cwd, temp_dir.path().into()),
    };
    let supervisor = Supervisor::from_current_exe().ok()?;
    Some(
        match self_test::run(&Judge::new(supervisor, dir, &state), course) {
            Ok(()) => Finding::good(
                NAME,
                "a sample program compiles, links and passes its tests",
            ),
            Err(environment) => {
                Finding::problem(NAME, if_broken, environment.what, environment.help)
            }
        },
    )
}

/// Checks the course in `dir`, or else the official one.
pub(crate) fn course(dir: Option<&Path>) -> Finding {
    const NAME: &str = "track";
    match dir.map_or_else(official::course, Course::from_dir) {
        Ok(course) => Finding::good(
            NAME,
            format!("{}, {} exercises", course.name(), course.exercises().len()),
        ),
        Err(error) => Finding::problem(
            NAME,
            State::Missing,
            error.to_string(),
            "fix the file named in the error above",
        ),
    }
}

/// Checks the result of opening the workspace, if there is one.
pub(crate) fn workspace(opened: Option<anyhow::Result<Context>>) -> Finding {
    const NAME: &str = "workspace";
    let Some(opened) = opened else {
        return Finding::problem(
            NAME,
            State::Optional,
            "not in a workspace",
            "create one with `backlings init`",
        );
    };
    match opened {
        Ok(context) => {
            let done = context.store.progress().done.len();
            let detail = format!("{}, {done} done", context.workspace.root().display());
            let updates = plan_update(&context).map_or(0, |plan| plan.changes.len());
            if updates > 0 {
                let detail = format!("{detail}; created by a different version of backlings");
                return Finding::problem(
                    NAME,
                    State::Optional,
                    detail,
                    "backlings update --dry-run",
                );
            }
            Finding::good(NAME, detail)
        }
        Err(error) => Finding::problem(
            NAME,
            State::Missing,
            output::describe_error(&error),
            "fix the error above, then run `backlings doctor` again",
        ),
    }
}

/// Reports the size of the workspace's cache.
pub(crate) fn cache(workspace: &Workspace) -> Option<Finding> {
    let supervisor = Supervisor::from_current_exe().ok()?;
    let judge = Judge::new(supervisor, workspace.root(), &workspace.state());
    let size = disk_use::cache_size(&judge);
    let detail = format!(
        "{} in {STATE}/cache ({} of dependencies)",
        format_size(size.total),
        format_size(size.dependencies)
    );
    Some(Finding::good("cache", detail))
}

/// Formats a number of bytes as `340 MB` or `1.2 GB`.
fn format_size(bytes: u64) -> String {
    match (bytes + 500_000) / 1_000_000 {
        megabytes @ ..1_000 => format!("{megabytes} MB"),
        megabytes => format!("{:.1} GB", megabytes as f64 / 1_000.0),
    }
}
