//! Checks a capacity sheet by routing the workload's peak traffic through the learner's components.

use std::collections::{BTreeMap, HashSet};

use crate::budget;
use crate::load::Demand;
use crate::report::{Category, Finding, Report};
use crate::route::{Access, Hop};
use crate::sheet::{Section, Sheet};
use crate::spelling::did_you_mean;
use crate::units::at_most;
use crate::working_set::WorkingSets;
use crate::workload::Workload;

/// How far an estimate may be from the exact value, as a fraction of it.
const TOLERANCE: f64 = 0.2;

/// The part of a sheet to check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// The estimates.
    Estimates,
    /// Everything but the estimates.
    Architecture,
    /// The whole sheet.
    All,
}

impl Workload {
    /// Checks the text of a capacity sheet.
    pub fn check(&self, text: &str, scope: Scope) -> Report {
        let sheet = Sheet::parse(text, self);
        let wrong_estimates = self.wrong_estimates(&sheet);
        let has_unreadable_estimate = self
            .estimates()
            .iter()
            .any(|it| sheet.estimates.get(&it.name) == Some(&None));
        let mut report = Report {
            notes: sheet.notes.clone(),
            hides_loads: has_unreadable_estimate || !wrong_estimates.is_empty(),
            ..Report::default()
        };

        let mut is_architecture_readable = true;
        for error in &sheet.errors {
            let error_scope = match error.section {
                Some(Section::Estimates) => Scope::Estimates,
                Some(Section::Components | Section::Flows | Section::Settings) => {
                    Scope::Architecture
                }
                None => scope,
            };
            if error_scope != Scope::Estimates {
                is_architecture_readable = false;
            }
            if scope == Scope::All || scope == error_scope {
                report.add(Category::Syntax, Some(error.line), error.message.clone());
            }
        }

        if scope != Scope::Architecture {
            report.findings.extend(wrong_estimates);
            if !report.hides_loads && !self.estimates().is_empty() {
                report.passed.push("Every estimate is within 20%.".into());
            }
        }
        if scope != Scope::Estimates && is_architecture_readable {
            let workload = self.at_threshold(sheet.threshold);
            workload.check_architecture(&sheet, &mut report);
        }
        report.findings.sort_by_key(|finding| finding.category);
        report
    }

    /// Returns whether the text of a sheet has nothing but comments and empty entries.
    pub fn is_blank(&self, text: &str) -> bool {
        let sheet = Sheet::parse(text, self);
        sheet.estimates.is_empty() && sheet.components.is_empty() && sheet.errors.is_empty()
    }

    /// Returns a finding for each estimate that is missing or too far from the exact value.
    fn wrong_estimates(&self, sheet: &Sheet) -> Vec<Finding> {
        let estimates = self.estimates();
        let mut findings = Vec::new();

        for estimate in &estimates {
            let name = &estimate.name;
            let exact = estimate.exact;
            let measure = estimate.measure;

            let (category, message) = match sheet.estimates.get(name) {
                None => {
                    let unknown_names = sheet
                        .estimates
                        .keys()
                        .filter(|key| estimates.iter().all(|expected| expected.name != **key));
                    (
                        Category::Missing,
                        format!(
                            "`{name}` has no estimate.{}",
                            misspelling(name, unknown_names)
                        ),
                    )
                }
                // An invalid value has already been reported as a syntax error.
                Some(None) => continue,
                Some(Some(value)) if at_most((value / exact - 1.0).abs(), TOLERANCE) => continue,
                Some(Some(value)) => {
                    let direction = if *value < exact { "low" } else { "high" };
                    let value = measure.format(*value);
                    let message = format!("`{name}` = {value} is too {direction}.");
                    (Category::Estimate, message)
                }
            };

            let formula = &estimate.formula;
            let exact = measure.format(exact);
            findings.push(Finding {
                category,
                line: sheet.line(Section::Estimates, name),
                message,
                solution: Some(format!("It is {formula} = {exact}.")),
            });
        }
        findings
    }

    /// Routes the flows through the components, and checks the targets, the capacity and the budget.
    fn check_architecture(&self, sheet: &Sheet, report: &mut Report) {
        let earlier_findings = report.findings.len();
        let mut extra_paths = sheet.paths.clone();
        extra_paths.retain(|name, _| self.flows.iter().all(|flow| flow.name != *name));

        let mut demands = vec![Demand::default(); sheet.components.len()];
        self.route_flows(sheet, &extra_paths, &mut demands, report);
        let mut caveats = self.route_extra_paths(sheet, &extra_paths, &mut demands, report);

        self.check_targets(sheet, &demands, report);
        for (component, demand) in sheet.components.iter().zip(&demands) {
            if demand.used {
                demand.check(component, report);
            } else {
                caveats.push(format!(
                    "No flow uses `{}`, so only its machines count.",
                    component.name
                ));
            }
        }

        self.check_failures(sheet, &demands, report);
        self.check_budget(sheet, &demands, report);

        let findings = &report.findings[earlier_findings..];
        if findings.is_empty() && !sheet.components.is_empty() {
            report
                .passed
                .push(self.summary(sheet, &demands, report.hides_loads));
            report.notes.extend(caveats);
        } else if findings.iter().any(|it| it.solution.is_some()) {
            let note = "The loads are shown once every estimate is within 20%.";
            report.notes.push(note.into());
        }
    }

    /// Describes an architecture that has passed.
    fn summary(&self, sheet: &Sheet, demands: &[Demand], hides_loads: bool) -> String {
        let machines = budget::machines(sheet, demands);
        let budget = self.machines;
        let summary =
            format!("The design meets every target with {machines} of {budget} machines.");
        if hides_loads {
            return summary;
        }

        let components = sheet.components.iter().zip(demands);
        let utilization: Vec<String> = components
            .map(|(component, demand)| demand.utilization(component))
            .collect();
        format!("{summary} Utilization at peak: {}.", utilization.join(", "))
    }

    /// Adds each flow's load to `demands`, and checks its path.
    fn route_flows(
        &self,
        sheet: &Sheet,
        extra_paths: &BTreeMap<String, Vec<usize>>,
        demands: &mut [Demand],
        report: &mut Report,
    ) {
        let mut working_sets = WorkingSets::default();
        for flow in &self.flows {
            let name = &flow.name;
            let line = sheet.line(Section::Flows, name);
            let Some(path) = sheet.paths.get(name) else {
                // A threshold can leave a flow without any requests.
                if flow.peak() > 0.0 {
                    let hint = misspelling(name, extra_paths.keys());
                    let message = format!("the flow `{name}` has no path.{hint}");
                    report.add(Category::Missing, line, message);
                }
                continue;
            };

            let hops = sheet.route(self, flow, path);
            add_load(sheet, path, &hops, demands);
            working_sets.add(sheet, flow, &hops);
            demands[path[0]].is_required = true;
            for hop in hops.iter().filter(|hop| hop.access != Access::SideEffect) {
                demands[hop.at].is_required = true;
            }
            if flow.is_write() {
                for index in sheet.stores(self, flow) {
                    demands[index].gb += flow.stored_gb();
                }
            }

            if let Some(error) = sheet.path_error(self, flow, path, &hops) {
                report.add(Category::Path, line, format!("`{name}` {error}."));
            }
        }
        working_sets.apply(self, demands);
    }

    /// Adds the load of the paths that the problem doesn't ask for to `demands`, and checks them.
    /// Returns a note for each one whose load is unknown.
    fn route_extra_paths(
        &self,
        sheet: &Sheet,
        extra_paths: &BTreeMap<String, Vec<usize>>,
        demands: &mut [Demand],
        report: &mut Report,
    ) -> Vec<String> {
        let receivers = sheet.paths.values().flat_map(|path| &path[1..]);
        let mut busy: HashSet<usize> = receivers.copied().collect();
        busy.extend((0..demands.len()).filter(|at| demands[*at].used));

        let mut notes = Vec::new();
        for (name, path) in extra_paths {
            let rate = sheet
                .estimates
                .get(&format!("{name}_qps"))
                .copied()
                .flatten();
            if rate.is_none() {
                notes.push(format!(
                    "The load of `{name}` isn't checked. To check it, add `{name}_qps` to [estimates]."
                ));
            }

            let hops = sheet.route_extra(self, path, rate.unwrap_or(0.0), &busy);
            add_load(sheet, path, &hops, demands);

            if let Some(error) = sheet.extra_path_error(self, path, &hops) {
                let line = sheet.line(Section::Flows, name);
                report.add(Category::Path, line, format!("`{name}` {error}."));
            }
        }
        notes
    }
}

fn add_load(sheet: &Sheet, path: &[usize], hops: &[Hop], demands: &mut [Demand]) {
    for at in path {
        demands[*at].used = true;
    }
    for hop in hops {
        demands[hop.at].add(&sheet.components[hop.at], hop);
    }
}

/// Asks whether one of the learner's own names was meant to be `name`. Unless it is empty, the
/// sentence starts with a space.
fn misspelling<'a>(name: &str, own: impl Iterator<Item = &'a String>) -> String {
    let similar = did_you_mean(name, own.map(String::as_str));
    similar.map_or_else(String::new, |similar| format!(" Is `{similar}` a typo?"))
}
