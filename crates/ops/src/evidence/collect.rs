//! Compiles the learner's code, runs the evidence test and reads the files that it wrote.

use std::fs;
use std::path::Path;

use backlings_base::supervise::{Cancel, Cancelled, ExitKind, LimitExceeded, Outcome, Termination};
use backlings_course::incident::{ACTIONS_VARIABLE, QUERY_VARIABLE, SCENARIO_VARIABLE};
use backlings_course::{Course, Exercise};
use backlings_judge::{BACKTRACE_NOTE, Judge, JudgeStep, Sources, server};

use super::dashboard::Dashboard;
use super::error::CollectError;
use super::files::{DASHBOARD, Evidence, LOGS, METRICS, RESPONSE, TRACES};
use super::response::Response;
use super::run::{self, MAX_EVIDENCE_SIZE};
use super::text::Text;

/// How many lines of the program's output an error includes.
const OUTPUT_LINES: usize = 12;

/// The code to collect evidence from.
pub struct Request<'a> {
    pub course: &'a Course,
    pub exercise: &'a Exercise,
    pub sources: &'a Sources,
    /// A PromQL query to evaluate as well.
    pub query: Option<&'a str>,
    /// The scenario to replay instead of the default.
    pub scenario: Option<&'a str>,
    /// The actions to take during the replay.
    pub actions: &'a [String],
}

impl Request<'_> {
    /// Runs the incident's workload against the learner's code.
    pub fn collect(
        &self,
        judge: &Judge,
        cancel: &Cancel,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<Evidence, CollectError> {
        let request = judge.request(self.course, self.exercise, self.sources, cancel);
        let build = server::build(&request.reporting(&mut *on))
            .map_err(|Cancelled| CollectError::Cancelled)?
            .map_err(|verdict| CollectError::Build(Box::new(verdict)))?;

        on(JudgeStep::Testing { done: 0, total: 0 });
        let temporary = run::evidence_dir(judge)?;
        let dir = temporary.path();
        let actions = (!self.actions.is_empty()).then(|| self.actions.join("\n"));
        let variables = [
            (QUERY_VARIABLE, self.query),
            (SCENARIO_VARIABLE, self.scenario),
            (ACTIONS_VARIABLE, actions.as_deref()),
        ];
        let outcome = run::run_evidence_test(judge, self.exercise, build, dir, &variables, cancel)?;

        // Reaching the file size limit looks like a crash, so check for it first.
        self.check_sizes(dir)?;
        self.check(&outcome)?;
        self.read_evidence(dir)
    }

    fn check_sizes(&self, dir: &Path) -> Result<(), CollectError> {
        for name in [LOGS, TRACES, METRICS, DASHBOARD, RESPONSE] {
            if fs::metadata(dir.join(name)).is_ok_and(|file| file.len() > MAX_EVIDENCE_SIZE) {
                let limit = MAX_EVIDENCE_SIZE >> 20;
                let what = format!("wrote more than {limit} MiB to {name}");
                return Err(self.stopped(what, String::new()));
            }
        }

        Ok(())
    }

    fn read_evidence(&self, dir: &Path) -> Result<Evidence, CollectError> {
        let response = self.response(dir)?;
        let dashboard_json = read(dir, DASHBOARD)?;

        Ok(Evidence {
            response,
            dashboard: Dashboard::parse(&dashboard_json)
                .map_err(|why| CollectError::invalid(DASHBOARD, why))?,
            logs: read(dir, LOGS)?,
            traces: read(dir, TRACES)?,
            metrics: read(dir, METRICS)?,
            dashboard_json,
        })
    }

    /// Reads the optional [`RESPONSE`] file, and checks that the test accepted the request.
    fn response(&self, dir: &Path) -> Result<Response, CollectError> {
        let name = &self.exercise.name;
        if !dir.join(RESPONSE).exists() {
            if self.scenario.is_none() && self.actions.is_empty() {
                return Ok(Response::default());
            }
            return Err(CollectError::Rejected(format!(
                "{name} has no scenarios or actions; run it without `--scenario` and `--do`"
            )));
        }

        let response = Response::parse(&read(dir, RESPONSE)?)
            .map_err(|why| CollectError::invalid(RESPONSE, why))?;
        match &response.error {
            Some(why) => Err(CollectError::Rejected(why.to_string())),
            None => Ok(response),
        }
    }

    /// Checks that the test ran to completion.
    fn check(&self, outcome: &Outcome) -> Result<(), CollectError> {
        let limits = self.exercise.limits;
        let seconds = limits.seconds;
        let stderr = outcome.stderr.text();

        let what = match outcome.termination {
            Termination::Exited(ExitKind::Code(0)) => return Ok(()),
            Termination::Cancelled => return Err(CollectError::Cancelled),
            Termination::Exited(_) if stderr.contains("panicked at") => "panicked".into(),
            Termination::Exited(ExitKind::Code(code)) => format!("exited with code {code}"),
            Termination::Exited(ExitKind::Signal(signal)) => {
                format!("crashed with signal {signal}")
            }
            Termination::TimedOut => format!("timed out after {} s", limits.wall().as_secs()),
            Termination::Exceeded(LimitExceeded::Cpu(_)) => {
                format!("timed out after {seconds} s of CPU time")
            }
            Termination::Exceeded(LimitExceeded::Idle(_)) => {
                format!("was blocked for {seconds} s without making progress")
            }
            Termination::Exceeded(LimitExceeded::Memory(_)) => {
                format!("used more than {} MiB of memory", limits.memory_mb)
            }
            Termination::TooMuchOutput => "printed too much output".into(),
        };

        Err(self.stopped(what, last_lines(&stderr)))
    }

    fn stopped(&self, what: String, output: String) -> CollectError {
        CollectError::Stopped {
            exercise: self.exercise.name.clone(),
            what,
            output,
        }
    }
}

/// Returns the end of the output, with each line indented after a newline.
fn last_lines(stderr: &str) -> String {
    let lines: Vec<&str> = stderr
        .lines()
        .filter(|line| !line.is_empty() && !line.starts_with(BACKTRACE_NOTE))
        .collect();
    let last = &lines[lines.len().saturating_sub(OUTPUT_LINES)..];

    last.iter()
        .map(|line| format!("\n  {}", Text::from(line.to_string())))
        .collect()
}

fn read(dir: &Path, name: &str) -> Result<Vec<u8>, CollectError> {
    let path = dir.join(name);
    if !path.is_file() {
        return Err(CollectError::Unusable(format!("did not write {name}")));
    }
    fs::read(path).map_err(|error| CollectError::invalid(name, error))
}
