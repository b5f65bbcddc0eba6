//! `backlings inspect`: runs an incident's workload against the learner's code and shows the
//! evidence.

use std::io::Write as _;
use std::path::{Path, PathBuf};

use backlings_base::exit::{Exit, UsageError, bail_usage};
use backlings_base::supervise::Cancel;
use backlings_base::text;
use backlings_course::Exercise;
use backlings_judge::{JudgeStep, Sources, Verdict};
use backlings_ops::evidence::{
    CollectError, Dashboard, Evidence, PAGE, QueryResult, Request, Text, Trace,
};
use backlings_ui::dashboard::{self, html, traces, waterfall};
use backlings_ui::response::Replay;
use backlings_ui::status_line::StepLine;
use backlings_ui::verdict::{self, View, Viewport};
use backlings_ui::{Style, invocation, output};
use backlings_workspace::{Context, incidents};
use serde_json::{Value, json};

use super::shared::json::VerdictJson;
use super::shared::options::{Global, ReportFormat};
use super::shared::verdict_exit::verdict_exit;
use super::shared::wrong_kind::wrong_kind;
use super::shared::{open, pager};

const NO_TRACES: &str = "The service recorded no traces.";

/// Options for `backlings inspect`.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Exercise name or path [default: the current exercise, or the last incident inspected]
    #[arg(add = clap_complete::engine::ArgValueCandidates::new(super::shared::candidates::exercises))]
    exercise: Option<String>,
    /// Replay this scenario instead of the outage itself
    #[arg(long, value_name = "NAME")]
    scenario: Option<String>,
    /// Take an action during the replay, such as 'rollback at 14:01:30'; can be repeated
    #[arg(long = "do", value_name = "ACTION")]
    take: Vec<String>,
    /// Show the whole dashboard instead of a summary
    #[arg(long, group = "view")]
    all: bool,
    /// List the scenarios
    #[arg(long, group = "view")]
    scenarios: bool,
    /// List the actions that you can take to mitigate the incident
    #[arg(long, group = "view")]
    actions: bool,
    /// Graph a PromQL query
    #[arg(
        long,
        value_name = "PROMQL",
        group = "view",
        allow_hyphen_values = true
    )]
    query: Option<String>,
    /// List the metrics and their labels
    #[arg(long, group = "view")]
    metrics: bool,
    /// Print the logs as JSON lines, for grep or jq
    #[arg(long, group = "view")]
    logs: bool,
    /// List slow, failed and typical traces
    #[arg(long, group = "view")]
    traces: bool,
    /// Show one trace as a waterfall; a unique prefix of its ID is enough
    #[arg(long, value_name = "ID", group = "view")]
    trace: Option<String>,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: ReportFormat,
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    let is_list = options.metrics || options.traces || options.scenarios || options.actions;
    let lacks_html = is_list || options.logs || options.trace.is_some();
    if options.format == ReportFormat::Html && lacks_html {
        bail_usage!("`--format html` only works for the dashboard and `--query`");
    }

    let context = open::for_editing(global)?;
    let exercise = incident(&context, options.exercise.as_deref())?;

    // Only the workload knows its scenarios and metrics, so it runs before anything is installed.
    let sources = incidents::preview_sources(&context, exercise)?;
    let evidence = match collect(&context, exercise, &sources, options)? {
        Ok(evidence) => evidence,
        Err(CollectError::Build(verdict)) => return build_failure(&verdict, options),
        Err(error @ CollectError::Stopped { .. }) => {
            output::error(&error.into());
            return Ok(Exit::NotPassed);
        }
        Err(CollectError::Rejected(why)) => return Err(UsageError(why).into()),
        Err(error) => return Err(error.into()),
    };

    if options.query.is_some() {
        check_query(&evidence.dashboard, &exercise.name)?;
    }
    let arguments = replay_arguments(exercise, options);
    let trace = match &options.trace {
        Some(id) => Some(find_trace(&evidence, id, &arguments)?),
        None => None,
    };

    incidents::install_previewed(&context, exercise, &sources)?;
    let page = html::page(&evidence.dashboard);
    let (dir, notes) = incidents::save_evidence(&context.workspace, exercise, &evidence, &page)?;
    notes.iter().for_each(output::note);

    let report = Report {
        name: &exercise.name,
        arguments,
        trace,
        evidence: &evidence,
        dir: context.workspace.root().join(dir),
        width: output::columns().unwrap_or_else(output::page),
        style: Style::stdout(),
    };
    if options.logs {
        output::text(&evidence.printable_logs())?;
        return Ok(Exit::Passed);
    }
    match options.format {
        ReportFormat::Html => output::text(&page)?,
        ReportFormat::Json => output::json(&report.json(options)?)?,
        ReportFormat::Text => pager::page(&report.lines(options)?)?,
    }
    Ok(Exit::Passed)
}

/// Finds the incident to inspect. Incidents are optional, so the one that the learner is working on
/// often isn't the current exercise.
fn incident<'a>(context: &'a Context, name: Option<&str>) -> anyhow::Result<&'a Exercise> {
    let course = &context.course;
    let exercise = context.exercise(name)?;
    let mut last_inspected = None;
    if name.is_none()
        && let Some(incident) = incidents::last_inspected(&context.workspace, course)
        && incident.name != exercise.name
    {
        last_inspected = Some(incident);
    }

    if !course.can_inspect(exercise) {
        if let Some(incident) = last_inspected {
            return Ok(incident);
        }
        let kind = ["an incident", "incidents or dashboards to inspect"];
        let can_inspect = |other: &Exercise| course.can_inspect(other);
        return Err(wrong_kind(course, exercise, kind, can_inspect).into());
    }
    let Some(last_incident) = last_inspected else {
        return Ok(exercise);
    };

    // Both can be inspected. The last one wins unless the learner has evidently moved on.
    let is_in_an_exercise = context
        .workspace
        .exercise_containing(course, &context.cwd)
        .is_some();
    if is_in_an_exercise || context.store.progress().is_done(&last_incident.name) {
        return Ok(exercise);
    }

    output::note(format!(
        "this is {}, which you inspected last; `backlings inspect {}` switches",
        last_incident.name, exercise.name
    ));
    Ok(last_incident)
}

/// Runs the workload behind a status line. The outer error means that it couldn't be started.
fn collect(
    context: &Context,
    exercise: &Exercise,
    sources: &Sources,
    options: &Options,
) -> anyhow::Result<Result<Evidence, CollectError>> {
    let request = Request {
        course: &context.course,
        exercise,
        sources,
        query: options.query.as_deref(),
        scenario: options.scenario.as_deref(),
        actions: &options.take,
    };

    let judge = context.judge()?;
    let line = StepLine::stderr().announcing_builds(options.format != ReportFormat::Json);
    let mut show = |step| match step {
        JudgeStep::Testing { .. } => line.show_text("running the workload".into()),
        step => line.show(&step),
    };
    Ok(request.collect(&judge, &Cancel::new(), &mut show))
}

/// Returns the arguments that select the same replay again. A trace ID is only valid for one replay.
fn replay_arguments(exercise: &Exercise, options: &Options) -> String {
    let scenario = options.scenario.iter().map(|name| ("--scenario", name));
    let actions = options.take.iter().map(|action| ("--do", action));
    let mut arguments = exercise.name.clone();
    for (option, value) in scenario.chain(actions) {
        let value = Text::from(value.clone());
        arguments += &format!(" {option} {}", invocation::quoted(Path::new(&*value)));
    }
    arguments
}

/// Prints why the code couldn't be compiled, in the same way as `run`.
fn build_failure(failure: &Verdict, options: &Options) -> anyhow::Result<Exit> {
    let explained = failure.clone().into();
    let view = View::of(&explained);
    let render = |style| verdict::lines(&view, Viewport::UNBOUNDED, &style).join("\n");
    match options.format {
        ReportFormat::Text if !options.logs => output::text(&render(Style::stdout()))?,
        ReportFormat::Json if !options.logs => {
            output::json(&VerdictJson::new(&view))?;
        }
        // Logs and HTML go to a pipe or a file, where the learner wouldn't see the error.
        _ => writeln!(std::io::stderr(), "{}", render(Style::stderr()))?,
    }
    Ok(verdict_exit(failure))
}

fn check_query(dashboard: &Dashboard, name: &str) -> Result<(), UsageError> {
    match &dashboard.query {
        Some(QueryResult::Panel(_)) => Ok(()),
        Some(QueryResult::Invalid { error }) => Err(UsageError(format!(
            "invalid query: {error}\n{}",
            metrics_advice(name)
        ))),
        None => Err(UsageError(format!(
            "{name} doesn't support queries; run it without `--query`"
        ))),
    }
}

fn metrics_advice(name: &str) -> String {
    format!("To list the metrics and their labels, run `backlings inspect {name} --metrics`.")
}

/// The collected evidence and how to display it.
struct Report<'a> {
    name: &'a str,
    /// The name, scenario and actions, for the commands that the report suggests.
    arguments: String,
    evidence: &'a Evidence,
    /// The trace that `--trace` selects.
    trace: Option<Trace>,
    dir: PathBuf,
    width: usize,
    style: Style,
}

impl Report<'_> {
    fn lines(&self, options: &Options) -> anyhow::Result<Vec<String>> {
        let board = &self.evidence.dashboard;
        let arguments = &self.arguments;
        let width = self.width;
        let style = &self.style;

        if let Some(panel) = board.query_panel() {
            let lines = dashboard::query(board, panel, width, style);
            if panel.series.is_empty() {
                return Ok(self.with_advice(lines, &metrics_advice(arguments)));
            }
            return Ok(lines);
        }
        if options.metrics {
            let advice =
                format!("To graph one, run `backlings inspect {arguments} --query 'PROMQL'`.");
            return Ok(self.with_advice(dashboard::metrics(board, width, style), &advice));
        }
        if let Some(trace) = &self.trace {
            return Ok(waterfall::lines(trace, width, style));
        }
        if options.traces {
            return self.trace_list();
        }
        if board.is_blank() && !options.scenarios && !options.actions {
            return self.waterfalls();
        }

        Ok(self.replay_lines(options))
    }

    fn trace_list(&self) -> anyhow::Result<Vec<String>> {
        let recorded = self.evidence.traces()?;
        if recorded.is_empty() {
            return Ok(self.wrap(NO_TRACES));
        }

        let lines = traces::lines(&recorded, self.width, &self.style);
        let advice = format!(
            "To see one, run `backlings inspect {} --trace ID`.",
            self.arguments
        );
        Ok(self.with_advice(lines, &advice))
    }

    /// Draws the earliest traces.
    fn waterfalls(&self) -> anyhow::Result<Vec<String>> {
        let recorded = self.evidence.traces()?;
        if recorded.is_empty() {
            return Ok(self.wrap(NO_TRACES));
        }

        let drawings: Vec<Vec<String>> = recorded
            .iter()
            .take(traces::LISTED)
            .map(|trace| waterfall::lines(trace, self.width, &self.style))
            .collect();
        let advice = format!("Saved the raw data in {}.", self.typed_dir());
        Ok(self.with_advice(drawings.join(&String::new()), &advice))
    }

    /// Renders the views of the replay as a whole.
    fn replay_lines(&self, options: &Options) -> Vec<String> {
        let replay = Replay {
            name: self.name,
            dashboard: &self.evidence.dashboard,
            response: &self.evidence.response,
            width: self.width,
            style: &self.style,
        };

        if options.scenarios {
            replay.scenarios()
        } else if options.actions {
            replay.available_actions()
        } else if replay.dashboard.alert.is_none() {
            // There is no incident to summarize, so the graphs are what the learner came for.
            let advice = format!(
                "To see it in a browser, open {}/{PAGE}. To try a query, add --query 'PROMQL'.",
                self.typed_dir()
            );
            self.with_advice(replay.overview(), &advice)
        } else if options.all {
            let mut lines = replay.overview();
            lines.extend(dashboard::next_steps(
                &self.arguments,
                &self.typed_dir(),
                self.evidence.has_traces(),
                self.width,
                &self.style,
            ));
            lines
        } else if options.take.is_empty() {
            let advice = format!("Saved {PAGE} and the raw data in {}.", self.typed_dir());
            self.with_advice(replay.summary(self.evidence.has_traces()), &advice)
        } else {
            replay.outcome()
        }
    }

    fn with_advice(&self, mut lines: Vec<String>, advice: &str) -> Vec<String> {
        lines.push(String::new());
        lines.extend(self.wrap(advice));
        lines
    }

    fn wrap(&self, message: &str) -> Vec<String> {
        text::wrap(&invocation::message(message), self.width, "", "")
    }

    fn json(&self, options: &Options) -> anyhow::Result<Value> {
        let board = &self.evidence.dashboard;
        let response = &self.evidence.response;

        let mut value = if let Some(panel) = board.query_panel() {
            json!({"start": board.start, "step_seconds": board.step_seconds, "query": panel})
        } else if options.scenarios {
            json!({"scenarios": response.scenarios})
        } else if options.actions {
            json!({"available_actions": response.available_actions})
        } else if options.metrics {
            json!({"metrics": board.metrics})
        } else if let Some(trace) = &self.trace {
            json!({"spans": trace.spans()})
        } else if options.traces {
            let all = self.evidence.traces()?;
            let slowest = Trace::slowest_first(&all).into_iter().take(traces::LISTED);
            let failed = all.iter().filter(|trace| trace.failed());
            json!({
                "total": all.len(),
                "slowest": slowest.map(trace_json).collect::<Value>(),
                "failed": failed.map(trace_json).collect::<Value>(),
            })
        } else {
            let mut value = serde_json::to_value(board)?;
            value["response"] = serde_json::to_value(response)?;
            value
        };

        value["exercise"] = self.name.into();
        value["directory"] = self.dir.to_string_lossy().into();
        Ok(value)
    }

    /// Returns the evidence directory as the learner would type it in the current directory.
    fn typed_dir(&self) -> String {
        let here = std::env::current_dir().unwrap_or_default();
        match self.dir.strip_prefix(here).unwrap_or(&self.dir) {
            path if path.as_os_str().is_empty() => ".".into(),
            path => invocation::quoted(path),
        }
    }
}

/// Finds the trace with this ID, or the only one whose ID starts with it.
fn find_trace(evidence: &Evidence, prefix: &str, arguments: &str) -> anyhow::Result<Trace> {
    let mut found = evidence.traces()?;
    found.retain(|trace| trace.id().starts_with(prefix));

    let exact = found.iter().position(|trace| trace.id() == prefix);
    let message = match (exact, found.len()) {
        (Some(index), _) => return Ok(found.swap_remove(index)),
        (None, 1) => return Ok(found.swap_remove(0)),
        (None, 0) => format!(
            "no trace ID starts with \"{prefix}\"; IDs can change when the code does, so list \
             them with `backlings inspect {arguments} --traces`"
        ),
        (None, several) => {
            format!("{several} trace IDs start with \"{prefix}\"; type more of the ID")
        }
    };
    Err(UsageError(message).into())
}

fn trace_json(trace: &Trace) -> Value {
    let root = trace.root();
    json!({
        "trace_id": trace.id(),
        "name": root.name,
        "start": root.start,
        "duration_ms": root.duration_ms,
        "spans": trace.spans().len(),
        "error": trace.failed(),
    })
}
