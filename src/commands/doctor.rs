//! `backlings doctor`: checks the installed tools and explains how to install missing ones.

use backlings_base::exit::Exit;
use backlings_base::logging::LogError;
use backlings_base::text::wrap;
use backlings_course::Language;
use backlings_judge::external::known_versions;
use backlings_ui::{Mark, Style, Tone, invocation, output};
use serde::Serialize;

use super::shared::open;
use super::shared::open::find_workspace;
use super::shared::options::{Format, Global};
use crate::bug_report;
use crate::doctor::{self, Finding, State, installation, learner};

#[derive(Serialize)]
struct Doctor {
    healthy: bool,
    findings: Vec<Finding>,
}

pub(crate) fn run(global: &Global, format: Format) -> anyhow::Result<Exit> {
    let findings = findings(global);
    let healthy = findings
        .iter()
        .all(|finding| finding.state != State::Missing);

    match format {
        Format::Json => output::json(&Doctor { healthy, findings })?,
        Format::Text => output::lines(lines(&findings))?,
    }
    Ok(if healthy {
        Exit::Passed
    } else {
        Exit::Environment
    })
}

/// Runs every check. It works without a workspace or a course, and reports on those too.
fn findings(global: &Global) -> Vec<Finding> {
    let cwd = std::env::current_dir().unwrap_or_default();
    let workspace = find_workspace(global, &cwd);
    let workspace = workspace.as_ref();
    if let Some(workspace) = workspace {
        known_versions::forget(&workspace.cache_dir());
    }
    let course = open::course(global).log_error("loading the course");

    let open_result = workspace.map(|_| open::context(global).map(|it| it.into_inner()));
    let context = match &open_result {
        Some(Ok(context)) => Some(context),
        _ => None,
    };
    let writes_rust =
        context.map(|context| context.store.progress().languages.accepts(Language::Rust));

    let mut findings = doctor::tools(&cwd, workspace, course.as_ref(), writes_rust);
    if let Some(context) = context {
        learner::add_needs(context, &mut findings);
        learner::sort_by_relevance(context, &mut findings);
    }

    installation::add_commands(&mut findings);
    findings.extend(installation::search_path(&findings));

    findings.push(doctor::course(global.track.as_deref()));
    findings.push(doctor::workspace(open_result));
    findings.extend(workspace.and_then(doctor::cache));
    findings
}

fn lines(findings: &[Finding]) -> Vec<String> {
    let style = Style::stdout();
    // This lines up with the details, after the mark, the name and the state.
    let indent = " ".repeat(29);
    let mut lines = Vec::new();
    let mut to_fix = Vec::new();

    for finding in findings {
        let (mark, state) = match finding.state {
            State::Good => (Mark::Passed, "ok"),
            State::Optional if finding.needed_by.is_some() => (Mark::Attention, "needed"),
            State::Optional => (Mark::Pending, "optional"),
            State::Missing => (Mark::Failed, "missing"),
        };
        if matches!(mark, Mark::Attention | Mark::Failed) {
            to_fix.push(finding.name);
        }

        let label = format!("{} {:<16} {state:<9} ", style.sign(mark), finding.name);
        match output::columns() {
            Some(width) => lines.extend(wrap(&finding.detail, width, &label, &indent)),
            None => lines.push(label + &finding.detail),
        }
        if let Some(remedy) = &finding.remedy {
            let remedy = style.paint(Tone::Info, invocation::command(remedy));
            lines.push(format!("{indent}{remedy}"));
        }
        if !finding.commands.is_empty() {
            // The terminal wraps these lines, so that they can be copied.
            lines.push(format!("    {}", finding.commands.join(" &&\n    ")));
        }
    }

    if !to_fix.is_empty() {
        lines.push(format!(
            "\nNeeds attention (see above): {}",
            to_fix.join(", ")
        ));
    }
    lines.extend([String::new(), bug_report::advice()]);
    lines
}
