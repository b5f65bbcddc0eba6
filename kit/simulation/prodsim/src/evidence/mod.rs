//! Writes the files that `backlings inspect` shows.

mod dashboard;
mod history;
mod scraper;
mod subscriber;
mod trace;

use std::time::Duration;

use promsim::evidence::requested_query;
use serde_json::{Value, json};

pub use dashboard::{Alert, Change, ChangeKind, Dashboard, Panel};
pub use promsim::evidence::Unit;
pub(crate) use promsim::evidence::write;
pub(crate) use subscriber::current_pod;
pub use trace::{Span, Trace};

use crate::context::START;
use crate::registry::Registry;
use crate::{Objective, Simulation};
use scraper::Scraper;
use subscriber::Recorder;

/// The name of the span that a service's `main` runs in.
pub(crate) const POD_SPAN: &str = "pod";
/// The scrape interval.
const STEP_SECONDS: u64 = 2;

/// Formats a time since [`START`] as RFC 3339. A simulation lasts less than an hour.
fn timestamp(elapsed: Duration) -> String {
    let (minutes, seconds) = (elapsed.as_secs() / 60, elapsed.as_secs() % 60);
    let millis = elapsed.subsec_millis();
    format!("2026-03-10T14:{minutes:02}:{seconds:02}.{millis:03}Z")
}

/// Runs a scenario, and writes its evidence to the directory in `BACKLINGS_EVIDENCE_DIR`. If
/// `BACKLINGS_PROMQL` is set, the evidence includes the result of that query.
pub fn collect_evidence(
    seed: u64,
    dashboard: &Dashboard,
    scenario: impl AsyncFnOnce(&Simulation) -> Vec<Objective>,
) {
    let query = requested_query();
    write(record(seed, scenario).files(dashboard, query.as_deref()));
}

pub(crate) struct Evidence {
    objectives: Vec<Objective>,
    scraper: Scraper,
    pub(crate) logs: String,
    pub(crate) spans: Vec<Span>,
}

pub(crate) fn record(
    seed: u64,
    scenario: impl AsyncFnOnce(&Simulation) -> Vec<Objective>,
) -> Evidence {
    crate::simulation::run_with(seed, Some(Registry::default()), async |sim| {
        let recorder = Recorder::new(sim.context.start);
        // Every task runs on this thread, so the guard covers them all.
        let _subscriber = tracing::subscriber::set_default(recorder.clone());
        let mut scraper = Scraper::default();
        let objectives = tokio::select! {
            biased;
            () = scraper.run(sim) => unreachable!("the scraper never stops"),
            objectives = scenario(sim) => objectives,
        };
        Evidence {
            objectives,
            scraper,
            logs: recorder.logs(),
            spans: recorder.spans(),
        }
    })
}

impl Evidence {
    /// Returns the name and contents of each file.
    pub(crate) fn files(
        self,
        dashboard: &Dashboard,
        query: Option<&str>,
    ) -> [(&'static str, String); 4] {
        let history = self.scraper.history(dashboard);
        let graphs = history.graphs();
        let graph = |panel: &Panel| graphs.panel(panel.title, panel.unit, panel.query);
        let panels: Result<Vec<Value>, _> = dashboard.panels.iter().map(graph).collect();
        let objective = |it: &Objective| json!({ "objective": it.description, "measured": it.measured, "met": it.met });
        let mut summary = json!({
            "format_version": 1,
            "service": dashboard.service,
            "start": START,
            "step_seconds": STEP_SECONDS,
            "alert": history.alert(dashboard.alert).expect("the alert's query is valid"),
            "objectives": self.objectives.iter().map(objective).collect::<Value>(),
            "changes": dashboard.changes.iter().map(|it| it.to_json()).collect::<Value>(),
            "panels": panels.expect("the panels' queries are valid"),
            "metrics": self.scraper.catalog(),
        });
        if let Some(query) = query {
            summary["query"] = graphs.query_result(query);
        }
        [
            ("dashboard.json", summary.to_string()),
            ("metrics.prom", self.scraper.exposition()),
            ("logs.jsonl", self.logs),
            (
                "traces.jsonl",
                self.spans.iter().map(Span::to_json_line).collect(),
            ),
        ]
    }
}
