//! The load that a design must handle, and the blank capacity sheet that describes it.

use backlings_course::is_name;
use serde::Deserialize;

use super::component::Kind;
use super::units::{self, Measure};

/// The instructions in a blank capacity sheet. `{table}` stands for the component types.
const COMPONENT_HELP: &str = "\
# One line per component, with any name you like. For example:
#
#   lb  = balancer replicas=2
#   api = service replicas=10
#   hot = cache shards=2 replicas=2 hit=80%
#   db  = database shards=4 replicas=3
#
# The limits are per machine, and they are made up for practice:
#
{table}#
# - Stay within 70% of each request rate.
# - Machines = shards * replicas, each 99.9% available. A cdn or blob uses none.
# - Replicas share a shard's reads, but each one applies all of its writes.
# - A cache with `hit` (up to 95%) must hold hit / 4 of the bytes read in a day.
";

/// The rules for a path are left to the check, which explains any that is broken.
const FLOW_HELP: &str = "\
# The path of each flow, such as: client -> lb -> api -> hot -> db
# Latencies add up, but a write returns once it reaches a queue.
# Volatile data may be stored in a cache without `hit`.
";

/// The traffic and the targets of a design problem.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Workload {
    /// The availability target of every flow, such as 0.9999.
    pub(super) availability: f64,
    /// The largest number of machines that a design may use.
    pub(super) machines: u32,
    #[serde(rename = "flow")]
    pub(super) flows: Vec<Flow>,
}

/// One type of request.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Flow {
    pub(super) name: String,
    /// The facts that the learner's estimates are based on.
    about: String,
    /// The factors whose product is the number of requests in `days` days.
    requests: Vec<f64>,
    days: Option<f64>,
    peak_factor: f64,
    /// The size of one request's data.
    bytes: f64,
    pub(super) p99_ms: f64,
    /// The write flow whose data this flow reads. Without it, the flow is a write.
    pub(super) reads: Option<String>,
    /// The factors whose product is the number of stored items of `bytes` bytes.
    #[serde(default)]
    stored: Vec<f64>,
    /// Whether the data can be rebuilt, so that it may be kept in memory.
    #[serde(default)]
    pub(super) volatile: bool,
    /// Whether the requests come from the system itself rather than from clients.
    #[serde(default)]
    pub(super) internal: bool,
    /// Whether each response is for one user, so that a CDN can't serve it from its cache.
    #[serde(default)]
    pub(super) private: bool,
    /// The quantities that the learner estimates.
    #[serde(default)]
    estimate: Vec<Measure>,
}

/// A quantity that the learner is asked to estimate.
pub(super) struct Estimate {
    pub(super) name: String,
    pub(super) measure: Measure,
    pub(super) exact: f64,
    /// The calculation that yields `exact`.
    pub(super) formula: String,
}

impl Flow {
    fn per_day(&self) -> f64 {
        self.requests.iter().product::<f64>() / self.days.unwrap_or(1.0)
    }

    pub(super) fn peak(&self) -> f64 {
        self.per_day() * self.peak_factor / 86_400.0
    }

    pub(super) fn gb_per_day(&self) -> f64 {
        self.per_day() * self.bytes / 1e9
    }

    pub(super) fn stored_gb(&self) -> f64 {
        let items = self.stored.iter().copied().reduce(|all, next| all * next);
        items.unwrap_or(0.0) * self.bytes / 1e9
    }

    /// Returns the exact value of one of the flow's estimates, and the formula that gives it.
    fn estimate(&self, measure: Measure) -> Estimate {
        let product = |factors: &[f64]| {
            let factors: Vec<String> = factors.iter().copied().map(units::factor).collect();
            factors.join(" * ")
        };
        let per_day = match self.days {
            Some(days) => format!(" / {days} days"),
            None => String::new(),
        };
        let peak_formula = format!(
            "{}{} / 86,400 s * {} at peak",
            product(&self.requests),
            per_day,
            self.peak_factor
        );

        let size = units::size(self.bytes);
        let (exact, formula) = match measure {
            Measure::Qps => (self.peak(), peak_formula),
            Measure::Bandwidth => (self.peak() * self.bytes, format!("{peak_formula} * {size}")),
            Measure::Storage => (
                self.stored_gb() * 1e9,
                format!("{} * {size}", product(&self.stored)),
            ),
        };
        Estimate {
            name: format!("{}_{}", self.name, measure.name()),
            measure,
            exact,
            formula,
        }
    }

    /// Summarizes the rules for the flow's path, such as "internal write, volatile, p99 <= 5 ms".
    fn summary(&self) -> String {
        let origin = if self.internal { "internal" } else { "client" };
        let action = match (&self.reads, self.volatile) {
            (Some(source), _) => format!("read of `{source}` data"),
            (None, true) => "write, volatile".into(),
            (None, false) => "write, durable".into(),
        };
        format!("{origin} {action}, p99 <= {} ms", self.p99_ms)
    }
}

impl Workload {
    pub(super) fn estimates(&self) -> Vec<Estimate> {
        let each = self.flows.iter().flat_map(|flow| {
            let measures = flow.estimate.iter();
            measures.map(|measure| flow.estimate(*measure))
        });
        each.collect()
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

        let numbers = [flow.peak_factor, flow.bytes, flow.p99_ms, flow.per_day()];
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

        if flow.private && flow.reads.is_none() {
            return Some("`private` needs `reads`, because only a read can be cached");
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
        format!(
            "Every flow must be {} available, and you can use up to {} machines.",
            percent(self.availability),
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

        sheet += &format!(
            "#\n# {}\n\n\
             [estimates]\n\
             # Be within 20%. QPS and bandwidth are at peak, and storage excludes replicas.\n\
             # Write values such as 12k, 40 TB, 300 MB/s or 5M * 3 / 86,400.\n",
            self.limits()
        );
        for estimate in self.estimates() {
            sheet += &format!("{} = \n", estimate.name);
        }

        let table: String = Kind::table()
            .iter()
            .map(|row| format!("#   {row}\n"))
            .collect();
        let help = COMPONENT_HELP.replace("{table}", &table);
        sheet += &format!("\n[components]\n{help}\n\n[flows]\n{FLOW_HELP}");
        for flow in &self.flows {
            sheet += &format!("\n# {}\n{} = \n", flow.summary(), flow.name);
        }
        sheet
    }
}

/// Formats an availability, such as "99.99%".
pub(super) fn percent(fraction: f64) -> String {
    format!("{}%", (fraction * 1e7).round() / 1e5)
}
