//! Checks a capacity sheet by routing the workload's peak traffic through the learner's components.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use crate::component::{Component, Kind};
use crate::sheet::{Section, Sheet};
use crate::spelling::did_you_mean;
use crate::units::{count, size};
use crate::workload::{Workload, percent};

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

/// The type of a finding. Findings are reported in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Category {
    /// A line can't be understood.
    Syntax,
    /// An entry hasn't been filled in.
    Missing,
    /// An estimate is too high or too low.
    Estimate,
    /// A request can't take its path.
    Path,
    /// A component gets too many requests.
    Bottleneck,
    /// A component has only one replica.
    SinglePointOfFailure,
    /// A component can't hold its data.
    Storage,
    /// A flow is too slow, or not available enough.
    Target,
    /// The design has too many machines.
    Budget,
}

impl Category {
    fn label(self) -> &'static str {
        match self {
            Self::Syntax => "Syntax error",
            Self::Missing => "Missing",
            Self::Estimate => "Wrong estimate",
            Self::Path => "Invalid path",
            Self::Bottleneck => "Bottleneck",
            Self::SinglePointOfFailure => "Single point of failure",
            Self::Storage => "Out of space",
            Self::Target => "Missed target",
            Self::Budget => "Over budget",
        }
    }
}

/// A problem in a capacity sheet. Displaying it never gives an estimate away.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Finding {
    /// The type of the problem.
    pub category: Category,
    message: String,
    /// The calculation that would give an estimate away.
    pub solution: Option<String>,
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.category.label(), self.message)
    }
}

/// The result of a capacity check.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Report {
    /// The problems, grouped by type.
    pub findings: Vec<Finding>,
    /// What the check found to be correct.
    pub passed: Vec<String>,
    /// What the check ignored. These aren't problems.
    pub notes: Vec<String>,
}

impl Report {
    fn add(&mut self, category: Category, message: String) {
        self.findings.push(Finding {
            category,
            message,
            solution: None,
        });
    }
}

/// What the flows demand of one component.
#[derive(Clone, Copy, Default)]
struct Demand {
    reads: f64,
    writes: f64,
    gb: f64,
    used: bool,
}

impl Workload {
    /// Checks the text of a capacity sheet.
    pub fn check(&self, text: &str, scope: Scope) -> Report {
        let sheet = Sheet::parse(text, self);
        let mut report = Report {
            notes: sheet.notes.clone(),
            ..Report::default()
        };

        let mut is_architecture_readable = true;
        for error in &sheet.errors {
            let error_scope = match error.section {
                Some(Section::Estimates) => Scope::Estimates,
                Some(Section::Components | Section::Flows) => Scope::Architecture,
                None => scope,
            };
            if error_scope != Scope::Estimates {
                is_architecture_readable = false;
            }
            if scope == Scope::All || scope == error_scope {
                let message = format!("line {}: {}", error.line, error.message);
                report.add(Category::Syntax, message);
            }
        }

        if scope != Scope::Architecture {
            self.check_estimates(&sheet, &mut report);
        }
        if scope != Scope::Estimates && is_architecture_readable {
            self.check_architecture(&sheet, &mut report);
        }
        report.findings.sort_by_key(|finding| finding.category);
        report
    }

    /// Returns whether the text of a sheet has nothing but comments and empty entries.
    pub fn is_blank(&self, text: &str) -> bool {
        let sheet = Sheet::parse(text, self);
        sheet.estimates.is_empty() && sheet.components.is_empty() && sheet.errors.is_empty()
    }

    /// Reports each estimate that is missing or too far from the exact value.
    fn check_estimates(&self, sheet: &Sheet, report: &mut Report) {
        let estimates = self.estimates();
        let mut correct_count = 0;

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
                Some(Some(value)) if at_most((value / exact - 1.0).abs(), TOLERANCE) => {
                    correct_count += 1;
                    continue;
                }
                Some(Some(value)) => {
                    let direction = if *value < exact { "low" } else { "high" };
                    let value = measure.format(*value);
                    let message = format!("`{name}` = {value} is too {direction}.");
                    (Category::Estimate, message)
                }
            };

            let formula = &estimate.formula;
            let exact = measure.format(exact);
            report.findings.push(Finding {
                category,
                message,
                solution: Some(format!("It is {formula} = {exact}.")),
            });
        }

        if correct_count > 0 {
            let total = estimates.len();
            let passed = format!("Estimates within 20%: {correct_count} of {total}.");
            report.passed.push(passed);
        }
    }

    /// Routes the flows through the components, and checks the targets, the capacity and the budget.
    fn check_architecture(&self, sheet: &Sheet, report: &mut Report) {
        let earlier_findings = report.findings.len();
        let mut extra_paths = sheet.paths.clone();
        extra_paths.retain(|name, _| self.flows.iter().all(|flow| flow.name != *name));

        let mut demands = vec![Demand::default(); sheet.components.len()];
        self.route_flows(sheet, &extra_paths, &mut demands, report);
        let mut caveats = route_extra_paths(sheet, &extra_paths, &mut demands, report);

        self.check_targets(sheet, report);
        for (component, demand) in sheet.components.iter().zip(&demands) {
            if demand.used {
                check_component(component, demand, report);
            } else {
                caveats.push(format!(
                    "No flow uses `{}`, so only its machines count.",
                    component.name
                ));
            }
        }

        let machines: f64 = sheet.components.iter().map(Component::machines).sum();
        let budget = self.machines;
        if machines > budget.into() {
            let message = format!("you use {machines} machines, but the budget is {budget}.");
            report.add(Category::Budget, message);
        }

        let is_sound = report.findings.len() == earlier_findings;
        if is_sound && let Some((name, usage)) = busiest_component(sheet, &demands) {
            report.passed.push(format!(
                "The architecture meets every target with {machines} of {budget} machines. The \
                 busiest component is `{name}`, at {usage:.0}% of its request rate."
            ));
            report.passed.extend(caveats);
        }
    }

    /// Adds each flow's load to `demands`, and checks its path.
    fn route_flows(
        &self,
        sheet: &Sheet,
        extra_paths: &BTreeMap<String, Vec<usize>>,
        demands: &mut [Demand],
        report: &mut Report,
    ) {
        for flow in &self.flows {
            let name = &flow.name;
            let Some(path) = sheet.paths.get(name) else {
                let hint = misspelling(name, extra_paths.keys());
                report.add(
                    Category::Missing,
                    format!("the flow `{name}` has no path.{hint}"),
                );
                continue;
            };

            let is_write = flow.reads.is_none();
            sheet.route(path, is_write, flow.peak(), flow.gb_per_day(), demands);
            if is_write {
                for index in sheet.stores(self, flow) {
                    demands[index].gb += flow.stored_gb();
                }
            }

            if let Some(error) = sheet.path_error(self, flow, path) {
                report.add(Category::Path, format!("`{name}` {error}."));
            }
        }
    }

    /// Reports every flow that is too slow, but only the least available one, because one weak
    /// component usually affects all flows.
    fn check_targets(&self, sheet: &Sheet, report: &mut Report) {
        let component = |at: &usize| &sheet.components[*at];
        let mut worst_flow = "";
        let mut worst_availability = 1.0;
        for flow in &self.flows {
            let Some(path) = sheet.paths.get(&flow.name) else {
                continue;
            };

            // A write returns once it reaches a queue, so the rest of its path doesn't count.
            let is_write = flow.reads.is_none();
            let queue = path.iter().position(|at| component(at).kind == Kind::Queue);
            let synchronous = match queue {
                Some(queue) if is_write => &path[..=queue],
                _ => path.as_slice(),
            };

            let latency = |at: &usize| component(at).kind.limits().p99_ms;
            let name = flow.name.as_str();
            let target = flow.p99_ms;
            let p99: f64 = synchronous.iter().map(latency).sum();
            if !at_most(p99, target) {
                let message =
                    format!("`{name}` has a p99 of {p99} ms, but the target is {target} ms.");
                report.add(Category::Target, message);
            }

            let availability: f64 = BTreeSet::from_iter(synchronous)
                .into_iter()
                .map(component)
                .filter(|component| !component.kind.is_managed())
                .map(Component::availability)
                .product();
            if availability < worst_availability {
                worst_flow = name;
                worst_availability = availability;
            }
        }

        if !at_most(self.availability, worst_availability) {
            let actual = percent(worst_availability);
            let target = percent(self.availability);
            let message =
                format!("`{worst_flow}` is {actual} available, but the target is {target}.");
            report.add(Category::Target, message);
        }
    }
}

/// Compares a value with its limit, tolerating rounding errors when it is exactly at the limit.
fn at_most(value: f64, limit: f64) -> bool {
    value <= limit * (1.0 + 1e-12)
}

/// Asks whether one of the learner's own names was meant to be `name`. Unless it is empty, the
/// sentence starts with a space.
fn misspelling<'a>(name: &str, own: impl Iterator<Item = &'a String>) -> String {
    let similar = did_you_mean(name, own.map(String::as_str));
    similar.map_or_else(String::new, |similar| format!(" Is `{similar}` a typo?"))
}

impl Sheet {
    /// Adds a flow's traffic to the components on its path.
    fn route(
        &self,
        path: &[usize],
        is_write: bool,
        peak: f64,
        gb_per_day: f64,
        demands: &mut [Demand],
    ) {
        // The share of the reads that no cache has served so far.
        let mut share = 1.0;
        for (hop, at) in (1..).zip(path) {
            let component = &self.components[*at];
            let demand = &mut demands[*at];
            demand.used = true;
            if is_write {
                demand.writes += peak;
                continue;
            }

            demand.reads += peak * share;
            let is_last_hop = hop == path.len();
            if !is_last_hop {
                demand.gb += component.working_set_gb(gb_per_day * share);
            }
            share *= 1.0 - component.hit;
        }
    }
}

/// Reports a component that is overloaded, is a single point of failure or lacks storage.
fn check_component(component: &Component, demand: &Demand, report: &mut Report) {
    let name = &component.name;
    let load = component.load(demand.reads, demand.writes);
    let limit = component.safe_load();
    if !at_most(load, limit) {
        let per_machine = match component.kind {
            Kind::Cdn | Kind::Blob => "",
            _ => " per machine",
        };
        let advice = bottleneck_advice(component, demand);
        let load = count(load);
        let limit = count(limit);
        let message = format!(
            "`{name}` gets {load} requests/s{per_machine}, but the safe limit is {limit}. {advice}"
        );
        report.add(Category::Bottleneck, message);
    }

    if !component.kind.is_managed() && component.replicas < 2.0 {
        let message = format!("`{name}` has only one replica.");
        report.add(Category::SinglePointOfFailure, message);
    }

    if !at_most(demand.gb, component.gb()) {
        let needed = size(demand.gb * 1e9);
        let available = size(component.gb() * 1e9);
        let message = format!("`{name}` must hold {needed}, but its shards hold {available}.");
        report.add(Category::Storage, message);
    }
}

fn bottleneck_advice(component: &Component, demand: &Demand) -> &'static str {
    match component.kind {
        Kind::Balancer | Kind::Service => "Add replicas.",
        Kind::Cdn | Kind::Blob => "Serve more of the reads from a cdn.",
        _ => {
            let write_load = component.load(0.0, demand.writes);
            if at_most(write_load, component.safe_load()) {
                "Add shards or read replicas."
            } else {
                "Add shards, because replicas don't share writes."
            }
        }
    }
}

/// Adds the load of the paths that the problem doesn't ask for to `demands`, and checks them. Returns
/// a note for each one whose load is unknown.
fn route_extra_paths(
    sheet: &Sheet,
    extra_paths: &BTreeMap<String, Vec<usize>>,
    demands: &mut [Demand],
    report: &mut Report,
) -> Vec<String> {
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

        // Only a write can pass through a queue. Anything else may be a read, which costs less.
        let is_write = sheet.kinds(path).contains(&Kind::Queue);
        let peak = rate.unwrap_or(0.0);
        let gb_per_day = 0.0;
        sheet.route(path, is_write, peak, gb_per_day, demands);

        if let Some(error) = sheet.extra_path_error(path) {
            report.add(Category::Path, format!("`{name}` {error}."));
        }
    }
    notes
}

/// Returns the name of the component that uses the most of its request rate, and that percentage.
fn busiest_component<'s>(sheet: &'s Sheet, demands: &[Demand]) -> Option<(&'s str, f64)> {
    sheet
        .components
        .iter()
        .zip(demands)
        .map(|(component, demand)| {
            let load = component.load(demand.reads, demand.writes);
            (
                component.name.as_str(),
                100.0 * load / component.kind.limits().rate,
            )
        })
        .max_by(|one, other| one.1.total_cmp(&other.1))
}
