//! Evaluates rules with `promtool test rules`, whose clock is simulated.

use std::collections::BTreeMap;
use std::{fmt, iter};

use serde_json::{Value, json};
use sim_common::yaml;

use crate::rule_file::{self, RuleFile};
use crate::time::{self, Seconds, format_duration};
use crate::{Alert, tools};

const FIRING_ALERTS: &str = r#"sum without (alertstate) (ALERTS{alertstate="firing"})"#;

/// The labels and the value of each series that a query returns, by the time of the query.
type Results = BTreeMap<Seconds, Vec<(Alert, f64)>>;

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
        let samples = Vec::from_iter(self.scrape_times().map(|time| Some(value(time) as f64)));
        self.add_samples(series, &samples);
    }

    /// Returns the time of each scrape.
    pub fn scrape_times(&self) -> impl Iterator<Item = Seconds> + use<> {
        // As on a real server, scrapes don't coincide with evaluations. Otherwise, Prometheus 2
        // would find two samples in a range that is only one scrape interval long.
        (1..=self.length).step_by(self.scrape_interval as usize)
    }

    /// Adds a series with a sample for each scrape. It goes stale when a scrape doesn't have it.
    pub fn add_samples(&mut self, series: &str, samples: &[Option<f64>]) {
        let previous = iter::once(&None).chain(samples);
        let values = samples.iter().zip(previous).map(|pair| match pair {
            (Some(value), _) => value.to_string(),
            (None, Some(_)) => "stale".into(),
            (None, None) => "_".into(),
        });

        let gap = match self.scrape_interval - 1 {
            0 => " ".into(),
            seconds => format!(" _x{seconds} "),
        };
        let values = Vec::from_iter(values).join(&gap);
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
        let interval = self.evaluation_interval(history);
        let times = Vec::from_iter((0..=history.length).step_by(interval as usize));
        periods(&times, &self.evaluate(history, FIRING_ALERTS, &times))
    }

    /// Returns the values of a recorded metric's series at each of `times`.
    pub fn recorded(&self, history: &History, metric: &str, times: &[Seconds]) -> Vec<Vec<f64>> {
        let results = self.evaluate(history, metric, times);
        let values_at = |time| results.get(time).into_iter().flatten().map(|it| it.1);
        times.iter().map(|time| values_at(time).collect()).collect()
    }

    /// promtool ignores a group's own interval.
    fn evaluation_interval(&self, history: &History) -> Seconds {
        let interval = self.longest_interval();
        interval.unwrap_or(history.evaluation_interval)
    }

    fn evaluate(&self, history: &History, query: &str, times: &[Seconds]) -> Results {
        let interval = self.evaluation_interval(history);
        let groups = Vec::from_iter(self.groups().map(|group| yaml::text(&group["name"])));

        // promtool only shows results that differ from the expected ones, so this expects none.
        let query = |time| json!({"expr": query, "eval_time": format!("{time}s")});
        let test = json!({
            "rule_files": [rule_file::FILE],
            "evaluation_interval": format!("{interval}s"),
            // Without this, the order is random, and so is the time at which an alert sees a recording.
            "group_eval_order": groups,
            "tests": [{
                "interval": "1s",
                "input_series": history.series,
                "promql_expr_test": Vec::from_iter(times.iter().map(query)),
            }],
        });

        let promtool = tools::promtool();
        tools::write(&promtool, rule_file::FILE, &self.text);
        tools::write(&promtool, "test.yml", &test.to_string());
        tool_runner::announce("promtool test rules");
        let output = promtool.run(&["test", "rules", "test.yml"]);

        let results = parse_results(&output.stderr);
        assert!(
            output.succeeded() || !results.is_empty(),
            "`promtool test rules` can't evaluate {}:\n{}",
            rule_file::FILE,
            output.stderr.trim()
        );
        results
    }
}

/// Reads the lines `expr: "…", time: 5m,` and `got: {alertname="A"} 1E+00, {alertname="B"} 1E+00`.
fn parse_results(report: &str) -> Results {
    let results = report.split("\", time: ").skip(1).filter_map(|result| {
        let time = time::parse(result.split_once(',')?.0)?.as_secs();
        let samples = result.split_once("got: ")?.1.lines().next()?;
        Some((time, parse_samples(samples)))
    });
    results.collect()
}

fn parse_samples(mut text: &str) -> Vec<(Alert, f64)> {
    let mut samples = Vec::new();
    while let Some((_, rest)) = text.split_once('{') {
        let no_labels = rest.strip_prefix("} ").map(|rest| ("", rest));
        let Some((labels, rest)) = no_labels.or_else(|| rest.split_once("\"} ")) else {
            break;
        };

        let (value, rest) = rest.split_once(", ").unwrap_or((rest, ""));
        let value = value.trim().parse().unwrap_or(f64::NAN);
        samples.push((parse_labels(labels), value));
        text = rest;
    }
    samples
}

fn parse_labels(text: &str) -> Alert {
    let pairs = text.split("\", ");
    let labels = pairs.filter_map(|pair| pair.split_once("=\""));
    Alert(BTreeMap::from_iter(
        labels.map(|(name, value)| (name.into(), value.into())),
    ))
}

fn periods(times: &[Seconds], results: &Results) -> Vec<Firing> {
    let mut periods: Vec<Firing> = Vec::new();
    for &time in times {
        let samples = results.get(&time).into_iter().flatten();
        let mut alerts = Vec::from_iter(samples.map(|(alert, _)| alert.clone()));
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
    fn a_sample_may_have_any_value_and_no_labels() {
        assert_eq!(
            parse_samples(r#"{} 5E-02, {__name__="a:b", job="{x}"} +Inf"#),
            [
                (Alert::new(""), 0.05),
                (Alert::new("__name__=a:b job={x}"), f64::INFINITY)
            ]
        );
    }

    #[test]
    fn a_series_goes_stale_once() {
        let mut history = History::new(4, 1, 1);
        history.add_samples("up", &[None, Some(0.5), None, None]);
        assert_eq!(history.series[0]["values"], "_ _ 0.5 stale _");
    }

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
