//! Recognizes mistakes that can happen in any stage, from a timeout or the first failure.

use std::path::Path;

use backlings_base::syntax::Syntax;
use backlings_course::project::frameworks::{FRAMEWORKS, HASHERS, HASHING_VARIABLE};
use backlings_course::{Course, Exercise};
use backlings_judge::markers::{ACTUAL_STATUS, REPRODUCTION_HEADING, RESPONSE_LABEL};
use backlings_judge::{Certainty, KnownMistake, Verdict, VerdictKind};

use crate::project::Project;

/// Programs that use whichever Python comes first in `PATH`, unlike `uv run` or a script.
const PYTHON_PROGRAMS: [&str; 5] = ["python", "fastapi", "flask", "gunicorn", "uvicorn"];

/// Returns a common mistake that the first failure and the project's code both point to.
pub(crate) fn recognize(
    course: &Course,
    stage: &Exercise,
    project: &Project<'_>,
    verdict: &Verdict,
) -> Option<KnownMistake> {
    let has_timed_out = matches!(verdict.kind, VerdictKind::TimedOut { .. });
    let allows_fast_hashing = course
        .project_of(stage)
        .is_some_and(|project| project.env.contains_key(HASHING_VARIABLE));
    if has_timed_out
        && allows_fast_hashing
        && let Some(mistake) = slow_hashing(project)
    {
        return Some(mistake);
    }

    let failure = verdict.first_failure()?;
    // Older kits wrap long lines at spaces, which can split a phrase.
    let report = failure
        .details
        .split_whitespace()
        .collect::<Vec<_>>()
        .join(" ");
    missing_module(project, &report)
        .or_else(|| quoted_json_string(project, &failure.message, &report))
        .or_else(|| hidden_traceback(project, &report))
        .or_else(|| late_header(project, &failure.message))
}

/// Returns the text of the project's source files.
fn code(project: &Project<'_>) -> String {
    let extensions = [".py", ".rs", ".go", ".js", ".ts"];
    let files = project.files.iter();
    files
        .filter(|file| extensions.iter().any(|it| file.name.ends_with(it)))
        .map(|file| file.text())
        .collect()
}

/// Recognizes a service that hashes passwords at full cost in the tests.
fn slow_hashing(project: &Project<'_>) -> Option<KnownMistake> {
    let code = code(project).to_lowercase();
    let reads_variable = code.contains(&HASHING_VARIABLE.to_lowercase());
    let hashes_passwords = HASHERS.iter().any(|hasher| code.contains(hasher));
    if reads_variable || !hashes_passwords {
        return None;
    }

    let framework = FRAMEWORKS
        .iter()
        .find(|framework| code.contains(framework.import));
    let advice = match framework {
        Some(framework) => framework.hashing_advice,
        None => "use your algorithm's cheapest parameters.",
    };
    Some(KnownMistake {
        certainty: Certainty::Possible,
        name: "slow_password_hashing".into(),
        why: "the service hashes passwords at full cost in the tests.".into(),
        hint: format!(
            "The tests hash dozens of passwords, and your code doesn't read {HASHING_VARIABLE}. \
             When that variable is `fast`, as it is in the tests, {advice}"
        ),
    })
}

/// Recognizes a framework's error page when the log has no traceback.
fn hidden_traceback(project: &Project<'_>, report: &str) -> Option<KnownMistake> {
    let is_logged = ["File \"", "Error: "].iter().any(|it| report.contains(it));
    if is_logged {
        return None;
    }

    let mut symptoms = FRAMEWORKS
        .iter()
        .map(|framework| &framework.hidden_traceback);
    let symptom = symptoms.find(|symptom| report.contains(symptom.error_page))?;
    if code(project).contains(symptom.setting) {
        return None;
    }

    Some(KnownMistake {
        certainty: Certainty::Likely,
        name: symptom.name.into(),
        why: symptom.why.into(),
        hint: symptom.hint.into(),
    })
}

/// Recognizes Go code that sets the header that a failure is about after calling `WriteHeader`.
fn late_header(project: &Project<'_>, message: &str) -> Option<KnownMistake> {
    let message = message.to_lowercase();

    for file in project
        .files
        .iter()
        .filter(|file| file.name.ends_with(".go"))
    {
        let Ok(code) = str::from_utf8(&file.bytes) else {
            continue;
        };
        let mut headers = late_headers(code).into_iter();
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
fn late_headers(code: &str) -> Vec<(usize, &str)> {
    let mut headers = Vec::new();
    // How many blocks are open since the call of `WriteHeader`, or `None` outside that call's
    // block.
    let mut depth: Option<usize> = None;
    for (number, line) in (1..).zip(code.lines().map(str::trim)) {
        if Syntax::GO.is_comment(line) {
            continue;
        }

        let ends_block = ["}", "case ", "default:"]
            .iter()
            .any(|it| line.starts_with(it));
        if ends_block && depth == Some(0) {
            depth = None;
        }
        if depth.is_some()
            && let Some(header) = header_set_by(line)
        {
            headers.push((number, header));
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
fn header_set_by(line: &str) -> Option<&str> {
    [".Header().Set(\"", ".Header().Add(\""]
        .into_iter()
        .find_map(|call| line.split_once(call)?.1.split('"').next())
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

/// Looks for `to_string()` on a field that the failed request sent. The extra quotes either show in
/// the response, or make the service reject that field.
fn quoted_json_string(project: &Project<'_>, message: &str, report: &str) -> Option<KnownMistake> {
    let (request, response) = report.split_once(RESPONSE_LABEL)?;
    let response = response.split(REPRODUCTION_HEADING).next()?;

    let has_quotes = |text: &str| text.contains(r#""\""#);
    let is_echoed = has_quotes(response) && !has_quotes(request);
    let has_status = |status: u16| message.contains(&format!("{ACTUAL_STATUS}{status}"));
    let is_rejected = |key: &str| {
        let key = format!("\"{key}\":");
        let is_failed_login = has_status(401) && response.contains("\"credentials\"");
        let is_invalid_field = has_status(422) && response.contains(&key);
        request.contains(&key) && (is_failed_login || is_invalid_field)
    };

    let mut sources = project
        .files
        .iter()
        .filter(|file| file.name.starts_with("src/") && file.name.ends_with(".rs"));
    let has_mistake = sources.any(|file| {
        let code: String = file.text().split_whitespace().collect();
        let explains_echo = is_echoed && code.contains(".to_string()");
        explains_echo || stringified_keys(&code).any(is_rejected)
    });
    if !has_mistake {
        return None;
    }

    Some(KnownMistake {
        certainty: Certainty::Likely,
        name: "json_value_to_string".into(),
        why: "a JSON string is converted with `to_string()`, which keeps its quotes.".into(),
        hint: "`to_string()` on a `serde_json::Value` returns JSON, so a string keeps its quotes. \
               Use `as_str()`, or deserialize the request into a struct."
            .into(),
    })
}

/// Finds the keys in code such as `user["email"].to_string()`.
fn stringified_keys(code: &str) -> impl Iterator<Item = &str> {
    ["\"].to_string()", "\").unwrap().to_string()"]
        .into_iter()
        .flat_map(|call| code.match_indices(call))
        .filter_map(|(index, _)| code[..index].rsplit('"').next())
}
