//! The load that a design must handle, and the blank capacity sheet that describes it.

use crate::component::Kind;
use crate::fan_out::FanOut;
use crate::units::{self, Measure};

/// The instructions in a blank capacity sheet. `{table}` stands for the component types.
const COMPONENT_HELP: &str = "\
# One line per component, such as: hot = cache shards=2 replicas=2 hit=80%
# The limits are per machine, and they are made up for practice:
#
{table}#
# - Stay within 70% of each request rate.
# - Machines = shards * replicas, each 99.9% available. A cdn or blob uses none.
# - Replicas share a shard's reads, but each one applies all of its writes.
# - A cache with `hit` (up to 95%) must hold hit / 4 of the bytes read in a day,
#   or all of the data if that is less.
# - A cdn with `hit` (up to 95%) can have a second cdn behind it.
";

const STRICT_HELP: &str = "\
# - Caches in a row may serve up to 95% together, and not each.
# - If a component loses one machine, the others must stay within 100%.
# - Only a service takes work from a queue, at its usual request rate.
";

/// The rules for a path are left to the check, which explains any that is broken.
const FLOW_HELP: &str = "\
# The path of each flow, such as: client -> lb -> api -> hot -> db
# After its store, a read may go on to a second lookup or to a queue.
# Latencies add up until the first queue.
# Volatile data may be stored in a cache without `hit`.
# An internal read may start with the service that sends it, at no cost.
";

/// The traffic and the targets of a design problem. End a literal with `..Workload::default()`,
/// because a later release may add fields.
#[derive(Clone, Debug, Default)]
pub struct Workload {
    /// The availability target of every flow, such as 0.9999.
    pub availability: f64,
    /// The largest number of machines that a design may use.
    pub machines: u32,
    /// The largest number of those machines that may belong to databases.
    pub database_machines: Option<u32>,
    /// Whether every component has to survive the loss of one machine, only a service may take work
    /// from a queue, a cache with a hit ratio can't be a store, and the caches of one lookup may serve
    /// at most 95% together.
    pub strict: bool,
    /// Whether the design has to survive the loss of a region without losing an acknowledged write.
    pub survives_region_loss: bool,
    /// The types of requests.
    pub flows: Vec<Flow>,
    /// The two flows whose rates depend on a threshold of followers.
    pub fan_out: Option<FanOut>,
}

/// One type of request. End a literal with `..Flow::default()`, because a later release may add fields.
#[derive(Clone, Debug, Default)]
pub struct Flow {
    /// The flow's name in the sheet, in lowercase.
    pub name: String,
    /// The factors whose product is the number of requests in `days` days.
    pub requests: Vec<f64>,
    /// The period of `requests`, which is one day by default.
    pub days: Option<f64>,
    /// The ratio of peak to average traffic.
    pub peak_factor: f64,
    /// The size of one request's data.
    pub bytes: f64,
    /// The latency target.
    pub p99_ms: f64,
    /// The write flow whose data this flow reads. Without it, the flow is a write.
    pub reads: Option<String>,
    /// The factors whose product is the number of stored items of `bytes` bytes.
    pub stored: Vec<f64>,
    /// Whether the data can be rebuilt, so that it may be kept in memory.
    pub volatile: bool,
    /// Whether the requests come from the system itself rather than from clients.
    pub internal: bool,
    /// Whether every response has to come from the system itself, so that a CDN can't cache it.
    pub private: bool,
    /// What a write stores.
    pub data: Data,
    /// Whether an internal write is work in its own right, so that it has to pass through a service.
    pub needs_service: bool,
    /// The write flow that causes this internal write, with one message for each of its requests.
    pub caused_by: Option<String>,
    /// Whether a write has to be stored before it is acknowledged, so that no queue can come first.
    pub synchronous: bool,
    /// How soon a write has to reach its store, in seconds.
    pub deadline_s: Option<f64>,
    /// The requests for a hot key, which all land on one shard. They come on top of `requests`, and this
    /// is their share of those.
    pub hot: f64,
    /// The quantities that the learner estimates.
    pub estimate: Vec<Measure>,
}

/// What a write stores, which decides how it may use a blob store.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Data {
    /// Media and other large files, which clients may upload to a blob store and download from it.
    #[default]
    Files,
    /// Small items that are only appended. The system may collect them in a blob store.
    Events,
    /// Small items that are looked up or updated. A blob store can only archive them.
    Records,
}

/// A quantity that the learner is asked to estimate.
pub(crate) struct Estimate {
    pub(crate) name: String,
    pub(crate) measure: Measure,
    pub(crate) exact: f64,
    /// The calculation that yields `exact`.
    pub(crate) formula: String,
}

impl Flow {
    pub(crate) fn is_write(&self) -> bool {
        self.reads.is_none()
    }

    fn per_day(&self) -> f64 {
        self.requests.iter().product::<f64>() / self.days.unwrap_or(1.0)
    }

    pub(crate) fn peak(&self) -> f64 {
        self.per_day() * self.peak_factor / 86_400.0
    }

    pub(crate) fn gb_per_day(&self) -> f64 {
        self.per_day() * self.bytes / 1e9
    }

    pub(crate) fn stored_gb(&self) -> f64 {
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
    pub(crate) fn flow(&self, name: &str) -> Option<&Flow> {
        self.flows.iter().find(|flow| flow.name == name)
    }

    pub(crate) fn estimates(&self) -> Vec<Estimate> {
        let each = self.flows.iter().flat_map(|flow| {
            let measures = flow.estimate.iter();
            measures.map(|measure| flow.estimate(*measure))
        });
        each.collect()
    }

    /// Returns the sections of a sheet for the learner to fill in, with instructions as comments.
    pub fn blank_sheet(&self) -> String {
        let mut sheet = String::from(
            "[estimates]\n\
             # Be within 20%. QPS and bandwidth are at peak, and storage excludes replicas.\n\
             # Write values such as 12k, 40 TB, 300 MB/s or 5M * 3 / 86,400.\n",
        );
        for estimate in self.estimates() {
            sheet += &format!("{} = \n", estimate.name);
        }

        let table: String = Kind::table()
            .iter()
            .map(|row| format!("#   {row}\n"))
            .collect();
        let mut help = COMPONENT_HELP.replace("{table}", &table);
        if self.strict {
            help += STRICT_HELP;
        }
        sheet += &format!("\n[components]\n{help}\n\n[flows]\n{FLOW_HELP}");
        for flow in &self.flows {
            sheet += &format!("\n# {}\n{} = \n", flow.summary(), flow.name);
        }
        sheet
    }
}
