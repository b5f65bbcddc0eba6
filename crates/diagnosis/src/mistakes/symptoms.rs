//! Recognizes the mistakes in any stage that take more than a rule of the course's advice to find.

use std::path::Path;

use backlings_base::syntax::{Code, Syntax};
use backlings_base::text::one_line;

use crate::project::Project;
use crate::{Certainty, Explained, KnownMistake};

/// Programs that use whichever Python comes first in `PATH`, unlike `uv run` or a script.
const PYTHON_PROGRAMS: [&str; 5] = ["python", "fastapi", "flask", "gunicorn", "uvicorn"];

/// Returns a common mistake that the first failure and the project's code both point to.
pub(crate) fn recognize(project: &Project<'_>, verdict: &Explained) -> Option<KnownMistake> {
    let failure = verdict.first_failure()?;
    // Older kits wrap long lines at spaces, which can split a phrase.
    let report = one_line(&failure.details);
    missing_module(project, &report).or_else(|| late_header(project, &failure.message))
}

/// Recognizes Go code that sets the header that a failure is about after calling `WriteHeader`.
fn late_header(project: &Project<'_>, message: &str) -> Option<KnownMistake> {
    let message = message.to_lowercase();

    for file in project
        .files
        .iter()
        .filter(|file| file.name.ends_with(".go"))
    {
        let mut headers = late_headers(&Code::new(Syntax::GO, &file.text())).into_iter();
        let Some((line, header)) =
            headers.find(|(_, header)| message.contains(&header.to_lowercase()))
        else {
            continue;
        };

        return Some(KnownMistake {
            certainty: Certainty::Likely,
            name: "header_after_write_header".into(),
            why: "a response header is set after `WriteHeader`, so Go doesn't send it.".into(),
            hint: format!(
                "{}:{line} sets {header} after `WriteHeader`, when Go ignores changes to the \
                 headers. Call `Header().Set` first, then `WriteHeader`, and then write the body.",
                file.name
            ),
        });
    }
    None
}

/// Returns the line and name of each header that is set after a `WriteHeader` in the same block.
fn late_headers(code: &Code) -> Vec<(usize, String)> {
    let mut headers = Vec::new();
    // How many blocks are open since the call of `WriteHeader`, or `None` outside that call's
    // block.
    let mut depth: Option<usize> = None;
    for (number, statement) in (1..).zip(code.lines()) {
        let line = statement.without_strings();
        let ends_block = ["}", "case ", "default:"]
            .iter()
            .any(|it| line.starts_with(it));
        if ends_block && depth == Some(0) {
            depth = None;
        }
        if depth.is_some()
            && let Some(header) = header_set_by(&statement)
        {
            headers.push((number, header.into()));
        }

        let opened = line.matches('{').count();
        let closed = line.matches('}').count();
        if let Some(open_blocks) = depth {
            depth = (open_blocks + opened).checked_sub(closed);
        }

        // A call in a block that ends on the same line affects no later line.
        let affects_later_lines = line.contains(".WriteHeader(") && closed == 0;
        if affects_later_lines && depth.is_none() {
            depth = Some(0);
        }
    }
    headers
}

/// Returns the name of the header that a line of Go sets.
fn header_set_by(line: &Code) -> Option<&str> {
    let calls = [".Header().Set(\"", ".Header().Add(\""];
    calls.into_iter().find_map(|call| {
        let name_start = line.find(call).first()? + call.len();
        line.text()[name_start..].split('"').next()
    })
}

/// Recognizes a Python import error in a failure's report.
fn missing_module(project: &Project<'_>, report: &str) -> Option<KnownMistake> {
    let (_, after_phrase) = report.split_once("No module named ")?;
    let module = after_phrase
        .split_whitespace()
        .next()?
        .trim_matches(['\'', ';']);
    let package = module.split('.').next()?;

    let is_in_project = project.files.iter().any(|file| {
        let path = file.name.strip_suffix(".py").unwrap_or_default();
        path.split('/').any(|part| part == package)
    });
    let advice = if is_in_project {
        "If you mean your own module, check its spelling and import it by its full path from the \
         project's directory."
            .into()
    } else {
        installation_advice(&project.dir, project.config.start.first()?)
    };
    Some(KnownMistake {
        certainty: Certainty::Likely,
        name: "missing_python_module".into(),
        why: "the service imports a module that Python can't find.".into(),
        hint: format!("Python can't find `{module}`. {advice}"),
    })
}

/// Explains how to install a Python package so that the start command `program` finds it.
fn installation_advice(dir: &Path, program: &str) -> String {
    if !PYTHON_PROGRAMS.iter().any(|it| program.starts_with(it)) {
        let has_requirements = dir.join("requirements.txt").exists();
        let list = if has_requirements {
            "requirements.txt"
        } else {
            "your dependencies"
        };
        return format!(
            "Add the package that provides it to {list}, and install it unless `build` in \
             backlings.toml does that. The package's name on PyPI may differ from the module's."
        );
    }

    let is_venv = |name: &&str| dir.join(name).join("pyvenv.cfg").exists();
    match [".venv", "venv", "env"].into_iter().find(is_venv) {
        Some(venv) => format!(
            "`start` in backlings.toml doesn't name your virtual environment. Change \
             \"{program}\" to \"{venv}/bin/{program}\", and check that the package is installed \
             there."
        ),
        None => format!(
            "In your project, run `python3 -m venv .venv` and `.venv/bin/pip install PACKAGE`. \
             Then change \"{program}\" to \".venv/bin/{program}\" in backlings.toml's `start`."
        ),
    }
}
