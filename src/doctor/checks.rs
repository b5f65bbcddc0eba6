//! The checks of the tools, the course and the workspace that apply to every learner.

use std::collections::BTreeSet;
use std::path::Path;

use backlings_base::logging::LogError;
use backlings_base::paths;
use backlings_base::supervise::Supervisor;
use backlings_base::text::count;
use backlings_course::{Course, LabServer, Runner, Utility};
use backlings_judge::labs::try_server;
use backlings_judge::needs::find_program;
use backlings_judge::{
    EnvironmentError, INSTALL_C_TOOLCHAIN, Judge, Python, Toolchain, disk_use, prebuilt, self_test,
};
use backlings_ops::real_tools;
use backlings_ui::output;
use backlings_workspace::{Context, STATE, Workspace, update};

use super::finding::{Finding, State};
use crate::official;

/// One server of each product.
const LAB_SERVERS: [LabServer; 7] = [
    LabServer::Postgres,
    LabServer::Redis,
    LabServer::Rabbitmq,
    LabServer::Kafka,
    LabServer::Kubernetes,
    LabServer::Prometheus,
    LabServer::Terraform,
];

/// Checks the toolchain and the optional tools. The self-test needs a course. Outside a workspace,
/// it isn't known whether the learner writes Rust.
pub(crate) fn tools(
    cwd: &Path,
    workspace: Option<&Workspace>,
    course: Option<&Course>,
    writes_rust: Option<bool>,
) -> Vec<Finding> {
    let prebuilt = course.and_then(prebuilt_tests);
    // If that isn't known, assume that Rust is needed unless prebuilt tests can replace it.
    let needs_rust = writes_rust.unwrap_or(prebuilt.is_none());
    let state_if_missing = if needs_rust {
        if_missing(Runner::Rust, course)
    } else {
        State::Optional
    };

    let rust_finding = rust(cwd, state_if_missing, prebuilt.is_some());
    let uses_rust = rust_finding.state != State::Optional;
    let mut findings = vec![rust_finding];
    // On Windows, rustc locates Visual Studio's linker itself, so only the self-test can check it.
    if cfg!(unix) && uses_rust {
        findings.push(linker(state_if_missing));
    }
    if let Some(course) = course {
        findings.extend(self_test(cwd, workspace, course, state_if_missing));
        findings.extend(prebuilt.or_else(|| prebuilt_problem(cwd, course)));
    }

    let root = workspace.map_or(cwd, Workspace::root);
    findings.push(python(root, if_missing(Runner::Python, course)));

    for tool in &OPTIONAL_TOOLS {
        // The other tools are only useful with Rust.
        if uses_rust || tool.name == "git" {
            findings.push(optional_tool(tool));
        }
    }
    for (name, lookup) in real_tools::inventory() {
        findings.push(Finding::of(name, State::Optional, lookup).used_for("`run --real`"));
    }
    for (name, lookup) in real_tools::runtime_inventory() {
        findings.push(Finding::of(name, State::Optional, lookup).used_for("running your image"));
    }
    findings.extend(LAB_SERVERS.map(lab_server));
    if let Some(course) = course {
        findings.extend(needed_programs(course).into_iter().map(program));
    }
    findings
}

/// Returns the programs that the exercises run, if those exercises work on this system.
fn needed_programs(course: &Course) -> BTreeSet<Utility> {
    let mut programs = BTreeSet::new();
    for exercise in course.exercises() {
        let needs = exercise.needs();
        if cfg!(unix) || !needs.signals {
            programs.extend(needs.programs.iter().copied());
        }
    }
    programs
}

fn optional_tool(tool: &OptionalTool) -> Finding {
    let error = EnvironmentError::new(format!("not found; {}", tool.purpose), tool.remedy);
    let found = on_path(tool.executable).ok_or(error);
    Finding::of(tool.name, State::Optional, found)
}

struct OptionalTool {
    name: &'static str,
    executable: &'static str,
    purpose: &'static str,
    remedy: &'static str,
}

const OPTIONAL_TOOLS: [OptionalTool; 5] = [
    OptionalTool {
        name: "rustup",
        executable: "rustup",
        purpose: "used to keep Rust up to date",
        remedy: "https://rustup.rs",
    },
    OptionalTool {
        name: "git",
        executable: "git",
        purpose: "used for version control of your workspace",
        remedy: "install Git with your system's package manager",
    },
    OptionalTool {
        name: "clippy",
        executable: "cargo-clippy",
        purpose: "used to suggest improvements after an exercise passes",
        remedy: "rustup component add clippy",
    },
    OptionalTool {
        name: "rustfmt",
        executable: "rustfmt",
        purpose: "used by your editor to format code",
        remedy: "rustup component add rustfmt",
    },
    OptionalTool {
        name: "rust-analyzer",
        executable: "rust-analyzer",
        purpose: "your editor may bundle its own copy",
        remedy: "rustup component add rust-analyzer",
    },
];

fn on_path(program: &str) -> Option<String> {
    Some(which::which(program).ok()?.display().to_string())
}

fn program(program: Utility) -> Finding {
    let found = find_program(program).map(|path| path.display().to_string());
    Finding::of(program.name(), State::Optional, found).used_for("the shell exercises")
}

fn lab_server(server: LabServer) -> Finding {
    let found = try_server(server).map(|program| program.describe());
    Finding::of(server.product(), State::Optional, found).used_for(match server {
        LabServer::Redis => "the labs, the project and `run --real`",
        LabServer::Kafka => "a project's Kafka stages",
        _ if server.has_tools() => "the labs and `run --real`",
        _ => "the labs and the project",
    })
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
    let number = prebuilt.count();
    if number == 0 {
        return None;
    }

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
    let purpose = if has_prebuilt_tests {
        "the exercises in Rust and the website of `backlings book`"
    } else {
        "every exercise that isn't a Python problem, and the website of `backlings book`"
    };
    let found =
        Toolchain::find(cwd).map(|it| format!("rustc {}, {}", it.version, it.rustc.display()));
    Finding::of("Rust", if_missing, found).used_for(purpose)
}

pub(super) fn python(dir: &Path, if_missing: State) -> Finding {
    let found = Python::find(dir).map(|it| format!("{}, {}", it.version, it.path.display()));
    Finding::of("Python", if_missing, found).used_for("the coding problems in Python")
}

/// Looks for a C compiler, which rustc uses as its linker.
fn linker(if_missing: State) -> Finding {
    let found = ["cc", "gcc", "clang"].into_iter().find_map(on_path);
    let what = "no C compiler (cc, gcc or clang) found on the PATH; rustc needs one for linking";
    let error = EnvironmentError::new(what, INSTALL_C_TOOLCHAIN);
    Finding::of("linker", if_missing, found.ok_or(error))
}

/// Judges a small, known-good program the same way as an exercise. Returns `None` if the toolchain
/// is unavailable, because another check reports that.
fn self_test(
    cwd: &Path,
    workspace: Option<&Workspace>,
    course: &Course,
    if_broken: State,
) -> Option<Finding> {
    Toolchain::find(cwd).ok()?;
    let temp_dir = tempfile::tempdir().log_error("creating a directory for the self-test")?;
    let (dir, state) = match workspace {
        Some(workspace) => (workspace.root(), workspace.state()),
        None => (cwd, temp_dir.path().into()),
    };

    let supervisor = Supervisor::from_current_exe().log_error("finding our own executable")?;
    let result = self_test::run(&Judge::new(supervisor, dir, &state), course);
    let found = result.map(|()| "a sample program compiles, links and passes its tests".into());
    Some(Finding::of("judging", if_broken, found))
}

/// Checks the course in `dir`, or else the official one.
pub(crate) fn course(dir: Option<&Path>) -> Finding {
    let found = dir
        .map_or_else(official::course, Course::from_dir)
        .map(|course| format!("{}, {} exercises", course.name(), course.exercises().len()))
        .map_err(|it| {
            EnvironmentError::new(it.to_string(), "fix the file named in the error above")
        });
    Finding::of("track", State::Missing, found)
}

/// Checks the result of opening the workspace, if there is one.
pub(crate) fn workspace(opened: Option<anyhow::Result<Context>>) -> Finding {
    const NAME: &str = "workspace";
    let advise = |detail: &str, remedy| Finding::problem(NAME, State::Optional, detail, remedy);

    match opened {
        None => advise("not in a workspace", "create one with `backlings init`"),
        Some(Ok(context)) => {
            let done = context.store.progress().done.len();
            let detail = format!("{}, {done} done", context.workspace.root().display());
            let updates = update::plan(&context).map_or(0, |plan| plan.changes.len());
            if updates > 0 {
                let detail = format!("{detail}; created by a different release of backlings");
                return advise(&detail, "backlings update --dry-run");
            }
            Finding::good(NAME, detail)
        }
        Some(Err(error)) => Finding::problem(
            NAME,
            State::Missing,
            output::describe_error(&error),
            "fix the error above, then run `backlings doctor` again",
        ),
    }
}

/// Reports the size of the workspace's cache.
pub(crate) fn cache(workspace: &Workspace) -> Option<Finding> {
    let supervisor = Supervisor::from_current_exe().log_error("finding our own executable")?;
    let judge = Judge::new(supervisor, workspace.root(), &workspace.state());
    let size = disk_use::cache_size(judge.cache());
    let detail = format!(
        "{} in {} ({} of dependencies)",
        format_size(size.total),
        paths::shown(format!("{STATE}/cache")),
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
