//! Counts a design's machines, and checks them against the budget.

use crate::component::{Component, Kind};
use crate::load::Demand;
use crate::report::{Category, Report};
use crate::sheet::Sheet;
use crate::workload::Workload;

/// The number of components that a message about the budget names.
const MAX_COSTLIEST: usize = 3;

type Cost<'s> = (&'s Component, &'s Demand);

impl Workload {
    /// Reports a design with too many machines, or too many in its databases.
    pub(crate) fn check_budget(&self, sheet: &Sheet, demands: &[Demand], report: &mut Report) {
        let mut costs = costs(sheet, demands);
        check_limit(&costs, self.machines, "machines", report);

        if let Some(limit) = self.database_machines {
            costs.retain(|(component, _)| component.kind == Kind::Database);
            check_limit(&costs, limit, "database machines", report);
        }
    }
}

/// Returns the number of machines that count toward the budget.
pub(crate) fn machines(sheet: &Sheet, demands: &[Demand]) -> f64 {
    total(&costs(sheet, demands))
}

/// Returns the components that count toward the budget, largest first. The budget was made for the
/// problem's own work, so it leaves out those that only do work that the learner added.
fn costs<'s>(sheet: &'s Sheet, demands: &'s [Demand]) -> Vec<Cost<'s>> {
    let mut costs = Vec::from_iter(sheet.components.iter().zip(demands));
    costs.retain(|(component, demand)| {
        component.machines() > 0.0 && (demand.is_required || !demand.used)
    });
    costs.sort_by(|one, two| two.0.machines().total_cmp(&one.0.machines()));
    costs
}

fn total(costs: &[Cost<'_>]) -> f64 {
    let each = costs.iter().map(|(component, _)| component.machines());
    each.fold(0.0, |all, next| all + next)
}

/// Reports machines beyond a limit, and points to the component that could save the most.
fn check_limit(costs: &[Cost<'_>], limit: u32, noun: &str, report: &mut Report) {
    let machines = total(costs);
    if machines <= limit.into() {
        return;
    }

    let costliest: Vec<String> = costs
        .iter()
        .take(MAX_COSTLIEST)
        .map(|(it, _)| format!("{} for the {} `{}`", it.machines(), it.kind.name(), it.name))
        .collect();
    let message = format!(
        "you use {machines} {noun}, but the budget is {limit}. That includes {}.",
        costliest.join(", ")
    );

    // The traffic dictates the size of a stateless component, whereas a store can be replaced.
    let avoidable = costs.iter().map(|(component, demand)| {
        let needed = if component.is_stateful() {
            0.0
        } else {
            demand.load(component) / component.safe_load()
        };
        (component.line, component.machines() * (1.0 - needed))
    });
    let most_avoidable = avoidable.max_by(|one, two| one.1.total_cmp(&two.1));
    report.add(Category::Budget, most_avoidable.map(|it| it.0), message);
}
