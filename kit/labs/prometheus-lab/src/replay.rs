//! Evaluates rules with `promtool test rules`, whose clock is simulated.

use std::collections::BTreeMap;
use std::fmt;

use serde_json::{Value, json};

use crate::rule_file::{self, RuleFile};
use crate::time::{self, Seconds, format_duration};
use crate::{Alert, tools};

const FIRING_ALERTS: &str = r#"sum without (alertstate) (ALERTS{alertstate="firing"})"#;

/// The samples that Prometheus has scraped.
pub struct History {
    length: Seconds,
    scrape_interval: Seconds,
    evaluation_interval: Seconds,
    series: Vec<Value>,
}

impl History {
    /// Returns a history without any series.
    pub fn new(length: Seconds, scrape_interval: Seconds, evaluation_interval: Seconds) -> Self {
        Self {
            length,
            scrape_interval,
            evaluation_interval,
            series: Vec::new(),
        }
    }

    /// Adds a series such as `up{job="shop"}`, whose value at each time is given by `value`.
    pub fn add(&mut self, series: &str, value: impl Fn(Seconds) -> u64) {
        // As on a real server, scrapes don't coincide with evaluations. Otherwise, Prometheus 2
        // would find two samples in a range that is only one scrape interval long.
        let times = (1..=self.length).step_by(self.scrape_interval as usize);
        let gap = match self.scrape_interval - 1 {
            0 => " ".into(),
            seconds => format!(" _x{seconds} "),
        };
        let values = Vec::from_iter(times.map(|time| value(time).to_string())).join(&gap);
        self.series
            .push(json!({"series": series, "values": format!("_ {values}")}));
    }
}

/// A period in which an alert fires without interruption.
#[derive(Debug, PartialEq, Eq)]
pub struct Firing {
    /// The alert's labels.
    pub alert: Alert,
    /// The first evaluation at which it fires.
    pub start: Seconds,
    /// The evaluation at which it resolves, if it does.
    pub end: Option<Seconds>,
}

impl fmt::Display for Firing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} fires at {}", self.alert, format_duration(self.start))?;
        match self.end {
            Some(end) => write!(f, " and resolves at {}", format_duration(end)),
            None => write!(f, " and never resolves"),
        }
    }
}

impl RuleFile {
    /// Returns everything that fires during `history`, in order.
    pub fn replay(&self, history: &History) -> Vec<Firing> {
        // promtool ignores a group's own interval.
        let interval = self.longest_interval();
        let interval = interval.unwrap_or(history.evaluation_interval);
        let times = Vec::from_iter((0..=history.length).step_by(interval as usize));

        // promtool only shows results that differ from the expected ones, so this expects none.
        let query = |time| json!({"expr": FIRING_ALERTS, "eval_time": format!("{time}s")});
        let test = json!({
            "rule_files": [rule_file::FILE],
            "evaluation_interval": format!("{interval}s"),
            "tests": [{
                "interval": "1s",
                "input_series": history.series,
                "promql_expr_test": Vec::from_iter(times.iter().map(query)),
            }],
        });

        let promtool = tools::promtool();
        tools::write(&promtool, rule_file::FILE, &self.text);
        tools::write(&promtool, "test.yml", &test.to_string());
        let output = promtool.run(&["test", "rules", "test.yml"]);

        let results = parse_results(&output.stderr);
        assert!(
            output.succeeded() || !results.is_empty(),
            "`promtool test rules` can't evaluate {}:\n{}",
            rule_file::FILE,
            output.stderr.trim()
        );
        periods(&times, &results)
    }
}

/// Reads the lines `expr: "…", time: 5m,` and `got: {alertname="A"} 1E+00, {alertname="B"} 1E+00`.
fn parse_results(report: &str) -> BTreeMap<Seconds, Vec<Alert>> {
    let results = report.split("\", time: ").skip(1).filter_map(|result| {
        let time = time::parse(result.split_once(',')?.0)?.as_secs();
        let samples = result.split_once("got: ")?.1.lines().next()?;
        let alerts = samples.split_terminator("\"} 1E+00").map(parse_labels);
        Some((time, alerts.collect()))
    });
    results.collect()
}

fn parse_labels(text: &str) -> Alert {
    let pairs = text.trim_start_matches([',', ' ', '{']).split("\", ");
    let labels = pairs.filter_map(|pair| pair.split_once("=\""));
    Alert(BTreeMap::from_iter(
        labels.map(|(name, value)| (name.into(), value.into())),
    ))
}

fn periods(times: &[Seconds], results: &BTreeMap<Seconds, Vec<Alert>>) -> Vec<Firing> {
    let mut periods: Vec<Firing> = Vec::new();
    for &time in times {
        let mut alerts = results.get(&time).cloned().unwrap_or_default();
        for period in periods.iter_mut().filter(|period| period.end.is_none()) {
            if !alerts.contains(&period.alert) {
                period.end = Some(time);
            }
            alerts.retain(|alert| *alert != period.alert);
        }

        periods.extend(alerts.into_iter().map(|alert| Firing {
            alert,
            start: time,
            end: None,
        }));
    }
    periods
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn promtools_report_becomes_periods() {
        let report = r#"  FAILED:
    expr: "ALERTS{alertstate=\"firing\"}", time: 30s,
        exp: nil
        got: {alertname="A", job="shop"} 1E+00, {alertname="B"} 1E+00
    expr: "ALERTS{alertstate=\"firing\"}", time: 1m,
        exp: nil
        got: {alertname="B"} 1E+00
"#;
        let periods = periods(&[0, 30, 60], &parse_results(report));
        assert_eq!(
            Vec::from_iter(periods.iter().map(Firing::to_string)),
            [
                r#"A{job="shop"} fires at 30s and resolves at 1m"#,
                "B{} fires at 30s and never resolves"
            ]
        );
    }
}
