//! Reads and validates the workload of a design interview, and hands it to the capacity model.

use backlings_base::invisible;
use backlings_capacity as model;
use backlings_course::{Scope, is_name};
use serde::Deserialize;

use super::{Report, SHEET};

/// The `workload` table of `interview.toml`. [`model::Workload`] describes its keys.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Workload {
    availability: f64,
    machines: u32,
    database_machines: Option<u32>,
    #[serde(default)]
    strict: bool,
    #[serde(rename = "flow")]
    flows: Vec<Flow>,
}

/// [`model::Flow`] describes the keys.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Flow {
    name: String,
    /// The facts that the learner's estimates are based on.
    about: String,
    requests: Vec<f64>,
    days: Option<f64>,
    peak_factor: f64,
    bytes: f64,
    p99_ms: f64,
    reads: Option<String>,
    #[serde(default)]
    stored: Vec<f64>,
    #[serde(default)]
    volatile: bool,
    #[serde(default)]
    internal: bool,
    #[serde(default)]
    private: bool,
    #[serde(default)]
    data: Data,
    #[serde(default)]
    needs_service: bool,
    caused_by: Option<String>,
    #[serde(default)]
    synchronous: bool,
    #[serde(default)]
    estimate: Vec<Measure>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Measure {
    Qps,
    Storage,
    Bandwidth,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Data {
    #[default]
    Files,
    Events,
    Records,
}

impl Flow {
    fn model(&self) -> model::Flow {
        let measures = self.estimate.iter().map(|measure| match measure {
            Measure::Qps => model::Measure::Qps,
            Measure::Storage => model::Measure::Storage,
            Measure::Bandwidth => model::Measure::Bandwidth,
        });
        model::Flow {
            name: self.name.clone(),
            requests: self.requests.clone(),
            days: self.days,
            peak_factor: self.peak_factor,
            bytes: self.bytes,
            p99_ms: self.p99_ms,
            reads: self.reads.clone(),
            stored: self.stored.clone(),
            volatile: self.volatile,
            internal: self.internal,
            private: self.private,
            data: match self.data {
                Data::Files => model::Data::Files,
                Data::Events => model::Data::Events,
                Data::Records => model::Data::Records,
            },
            needs_service: self.needs_service,
            caused_by: self.caused_by.clone(),
            synchronous: self.synchronous,
            estimate: measures.collect(),
            ..model::Flow::default()
        }
    }
}

impl Workload {
    fn model(&self) -> model::Workload {
        model::Workload {
            availability: self.availability,
            machines: self.machines,
            database_machines: self.database_machines,
            strict: self.strict,
            flows: self.flows.iter().map(Flow::model).collect(),
            ..model::Workload::default()
        }
    }

    /// Checks the text of a capacity sheet.
    pub fn check(&self, text: &str, scope: Scope) -> Report {
        let scope = match scope {
            Scope::Estimates => model::Scope::Estimates,
            Scope::Architecture => model::Scope::Architecture,
            Scope::All => model::Scope::All,
        };
        let mut report = Report::from(self.model().check(text, scope));
        report.notes.splice(..0, invisible::describe(SHEET, text));
        report
    }

    /// Returns whether the text of a sheet has nothing but comments and empty entries.
    pub fn is_blank(&self, text: &str) -> bool {
        self.model().is_blank(text)
    }

    /// Returns the first mistake that the course's author made, if any.
    pub(super) fn error(&self) -> Option<String> {
        self.flows.iter().find_map(|flow| {
            let error = self.flow_error(flow)?;
            Some(format!("flow \"{}\": {error}", flow.name))
        })
    }

    /// Returns the first mistake in the definition of a flow.
    fn flow_error(&self, flow: &Flow) -> Option<&'static str> {
        let same_name = self.flows.iter().filter(|other| other.name == flow.name);
        if !is_name(&flow.name) || same_name.count() > 1 {
            return Some(
                "the name must be unique and consist of lowercase letters, digits and underscores",
            );
        }

        let per_day = flow.requests.iter().product::<f64>() / flow.days.unwrap_or(1.0);
        let numbers = [flow.peak_factor, flow.bytes, flow.p99_ms, per_day];
        let is_positive = |number: &f64| number.is_finite() && *number > 0.0;
        if !numbers.iter().chain(&flow.stored).all(is_positive) {
            return Some("all numbers must be greater than 0");
        }

        let is_write_flow = |name: &String| {
            self.flows
                .iter()
                .any(|other| other.name == *name && other.reads.is_none())
        };
        if !flow.reads.iter().all(is_write_flow) {
            return Some("`reads` must be the name of a write flow");
        }

        let is_internal_write = flow.internal && flow.reads.is_none();
        if let Some(cause) = &flow.caused_by
            && !(is_internal_write && is_write_flow(cause))
        {
            return Some(
                "`caused_by` is for an internal write, and must be the name of a write flow",
            );
        }

        if flow.private && flow.reads.is_none() {
            return Some("`private` needs `reads`, because only a read can be cached");
        }
        let has_rule_for_writes =
            flow.data != Data::Files || flow.needs_service || flow.synchronous;
        if has_rule_for_writes && flow.reads.is_some() {
            return Some("`data`, `needs_service` and `synchronous` are only for write flows");
        }
        if flow.estimate.contains(&Measure::Storage) && flow.stored.is_empty() {
            return Some("a storage estimate needs `stored`");
        }
        None
    }

    /// Describes the traffic of each flow, and the targets.
    pub(super) fn numbers(&self) -> Vec<String> {
        let flows = self.flows.iter().map(|flow| {
            let about = backlings_base::text::one_line(&flow.about);
            format!(
                "{}: {about} The p99 latency target is {} ms.",
                flow.name, flow.p99_ms
            )
        });
        flows.chain([self.limits()]).collect()
    }

    fn limits(&self) -> String {
        let databases = match self.database_machines {
            Some(limit) => format!(" ({limit} in databases)"),
            None => String::new(),
        };
        format!(
            "Every flow must be {}% available, and you can use up to {} machines{databases}.",
            (self.availability * 1e7).round() / 1e5,
            self.machines
        )
    }

    /// Returns the capacity sheet for the learner to fill in. `check` is the command that checks it.
    pub fn blank_sheet(&self, title: &str, check: &str) -> String {
        let mut sheet = format!(
            "# {title}: capacity sheet\n#\n\
             # Run `{check}` at any time to check this file.\n#\n\
             # The interviewer gives you these numbers:\n"
        );
        for flow in &self.flows {
            sheet += &format!("#\n# {}:\n", flow.name);
            sheet.extend(flow.about.lines().map(|line| format!("#   {line}\n")));
        }

        sheet += &format!("#\n# {}\n\n", self.limits());
        sheet + &self.model().blank_sheet()
    }
}
