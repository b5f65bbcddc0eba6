//! Renders an incident's scenarios, the available actions and the effect of the learner's actions.

use std::cmp::Ordering;

use backlings_base::text::{self, shell::Script};
use backlings_ops::evidence::Dashboard;
use backlings_ops::evidence::response::{Effect, Response};

use super::dashboard::timeline::clock;
use super::{Mark, Style, Tone, dashboard, invocation};

/// A replay and how to display it.
pub struct Replay<'a> {
    /// The incident's name.
    pub name: &'a str,
    pub dashboard: &'a Dashboard,
    pub response: &'a Response,
    pub width: usize,
    pub style: &'a Style,
}

impl Replay<'_> {
    /// Renders the dashboard's summary and the options that show more.
    pub fn summary(&self, has_traces: bool) -> Vec<String> {
        let mut lines = self.introduction();
        lines.extend(dashboard::summary(self.dashboard, self.width, self.style));
        lines.push(String::new());

        let mut options = vec![(
            "--all",
            "Full graphs, the alert rule and the details of each change",
        )];
        if !self.response.available_actions.is_empty() {
            options.push(("--actions", "What you can do to mitigate the incident"));
        }
        options.push(("--metrics", "The metrics that you can graph with --query"));
        options.push(("--logs", "The logs, for grep or jq"));
        if has_traces {
            options.push(("--traces", "Slow, failed and typical traces"));
        }
        if self.response.scenarios.len() > 1 {
            options.push(("--scenarios", "The other workloads that you can replay"));
        }

        lines.extend(self.list("To see more, add an option", options));
        lines
    }

    /// Renders only the effect of the actions, and the state of the alert and the objectives.
    pub fn outcome(&self) -> Vec<String> {
        let mut lines = self.introduction();
        lines.extend(dashboard::status(self.dashboard, self.width, self.style));
        lines.push(String::new());
        lines.extend(
            self.wrap("Add --all for this replay's graphs, or --actions for what else you can do."),
        );
        lines.extend(self.mitigation_reminder());
        lines
    }

    /// Renders the whole dashboard, below the scenario and the effect of the actions, and above what
    /// the learner can do next.
    pub fn overview(&self) -> Vec<String> {
        let mut lines = self.introduction();
        lines.extend(dashboard::overview(self.dashboard, self.width, self.style));
        if !self.response.available_actions.is_empty() {
            lines.push(String::new());
            lines.extend(self.available_actions());
        }
        if self.response.scenarios.len() > 1 {
            lines.push(String::new());
            lines.extend(self.wrap(&format!(
                "To list the other scenarios, run `backlings inspect {} --scenarios`.",
                self.name
            )));
        }
        lines
    }

    /// Renders the names and descriptions of the scenarios.
    pub fn scenarios(&self) -> Vec<String> {
        let all = &self.response.scenarios;
        let Some(last) = all.last() else {
            return self.wrap(&format!("{} has only one scenario.", self.name));
        };
        let rows = all.iter().map(|it| (&*it.name, &*it.description));
        let mut lines = self.list("Scenarios", rows.collect());
        lines.push(String::new());
        lines.extend(self.wrap("The first one is the default. To replay another:"));
        lines.extend(self.command(&format!("--scenario {}", last.name)));
        lines
    }

    /// Renders the actions that the learner can take, and how to take them.
    pub fn available_actions(&self) -> Vec<String> {
        let actions = &self.response.available_actions;
        let Some(first_action) = actions.first() else {
            return self.wrap(&format!("{} has no actions to take.", self.name));
        };

        let rows = actions.iter().map(|it| (&*it.action, &*it.description));
        let mut lines = self.list("Actions you can take", rows.collect());
        lines.push(String::new());

        let now = self.clock(self.response.paged_at);
        lines.extend(self.wrap(&format!(
            "Some actions help, and others make things worse. Each is taken at {now}, unless you \
             add a later time, as in `at {}`. Repeat --do to combine them.",
            self.clock(self.response.paged_at.saturating_add(10))
        )));

        let scenario_option = match self.response.other_scenario() {
            Some(scenario) => format!("--scenario {} ", scenario.name),
            None => String::new(),
        };
        lines.extend(self.command(&format!("{scenario_option}--do '{}'", first_action.action)));
        lines.extend(self.mitigation_reminder());
        lines
    }

    fn mitigation_reminder(&self) -> Vec<String> {
        let Some(file) = &self.response.mitigation_file else {
            return Vec::new();
        };
        self.wrap(&format!(
            "The tests require a working mitigation, so write yours in {file}."
        ))
    }

    /// Renders the scenario, unless it is the default, and the effect of the actions.
    fn introduction(&self) -> Vec<String> {
        let mut lines = Vec::new();
        if let Some(scenario) = self.response.other_scenario() {
            let name = self.style.paint(Tone::Strong, &*scenario.name);
            lines.extend(self.wrap(&format!("Scenario {name}: {}", scenario.description)));
            lines.push(String::new());
        }
        lines.extend(self.effects());
        lines
    }

    fn effects(&self) -> Vec<String> {
        if self.response.actions.is_empty() {
            return Vec::new();
        }
        let mut lines = vec![self.style.paint(Tone::Strong, "Your mitigation")];
        for action in &self.response.actions {
            let time = format!("  {}  ", self.clock(action.at));
            lines.extend(text::wrap(&action.action, self.width, &time, "    "));
        }
        for effect in &self.response.effects {
            let (mark, comparison) = compare(effect);
            lines.extend(self.style.marked(mark, &effect.objective, self.width));
            lines.extend(text::wrap(&comparison, self.width, "  ", "  "));
        }
        lines.push(String::new());
        lines
    }

    fn list(&self, title: &str, rows: Vec<(&str, &str)>) -> Vec<String> {
        let longest = rows.iter().map(|(name, _)| text::width(name)).max();
        let column = longest.unwrap_or(0) + 4;
        let mut lines = vec![self.style.paint(Tone::Strong, title)];
        for (name, description) in rows {
            let name = format!("  {}", self.style.paint(Tone::Info, name));
            if column > self.width / 2 {
                lines.extend(text::fold(&name, self.width));
                lines.extend(text::wrap(description, self.width, "    ", "    "));
            } else {
                let first = text::pad(&name, column);
                let rest = " ".repeat(column);
                lines.extend(text::wrap(description, self.width, &first, &rest));
            }
        }
        lines
    }

    fn command(&self, options: &str) -> Vec<String> {
        let command = format!("backlings inspect {} {options}", self.name);
        let command = format!("  {}", invocation::command(&command));
        let rows = Script::default().fold(&command, self.width).into_iter();
        rows.map(|row| self.style.paint(Tone::Info, row)).collect()
    }

    fn clock(&self, second: u32) -> String {
        clock(self.dashboard, second.into())
    }

    fn wrap(&self, message: &str) -> Vec<String> {
        text::wrap(&invocation::message(message), self.width, "", "")
    }
}

/// Describes how an objective fared compared with doing nothing.
fn compare(effect: &Effect) -> (Mark, String) {
    let Effect { with, without, .. } = effect;
    let (Some(bad_events), Some(baseline)) = (with.bad_events, without.bad_events) else {
        let (mark, _) = rate(with.met.cmp(&without.met), with.met);
        let message = format!(
            "Measured {}, and {} with no action.",
            with.measured, without.measured
        );
        return (mark, message);
    };

    // Fewer bad events are better.
    let (mark, rating) = rate(baseline.cmp(&bad_events), with.met);
    let events = text::count(bad_events as usize, "bad event");
    let mut message = if bad_events == baseline {
        format!("{rating}: {events} either way.")
    } else {
        format!("{rating}: {events} instead of {baseline}.")
    };
    if let Some(budget) = effect.error_budget
        && budget > 0.0
    {
        // A budget of 10 may have been computed as 9.999999999999998.
        let allowed = (budget + 1e-6).floor();
        message += &format!(" The SLO's error budget allows {allowed}.");
    }
    (mark, message)
}

/// Rates an action. `improvement` is `Greater` if it did better than doing nothing.
fn rate(improvement: Ordering, is_objective_met: bool) -> (Mark, &'static str) {
    match improvement {
        Ordering::Greater if is_objective_met => (Mark::Passed, "Better"),
        Ordering::Greater => (Mark::Attention, "Better, but not enough"),
        Ordering::Equal if is_objective_met => (Mark::Passed, "Still met"),
        Ordering::Equal => (Mark::Attention, "No effect"),
        Ordering::Less => (Mark::Failed, "Worse"),
    }
}

#[cfg(test)]
mod tests {
    use backlings_ops::evidence::response::Measurement;

    use super::*;

    #[test]
    fn an_unchanged_objective_needs_attention_only_if_it_is_missed() {
        for met in [true, false] {
            let with = Measurement {
                measured: "0".to_string().into(),
                met,
                bad_events: None,
            };
            let effect = Effect {
                objective: "no order is lost".to_string().into(),
                error_budget: None,
                without: with.clone(),
                with,
            };
            assert_eq!(matches!(compare(&effect).0, Mark::Passed), met);
        }
    }
}
