//! Subqueries, such as `rate(x[1m])[10m:30s]`, which turn any expression into a range vector.

use std::collections::BTreeMap;

use super::Expr;
use super::scope::Scope;
use super::shift::Shift;
use super::window::Window;
use crate::Labels;
use crate::error::Result;

#[derive(Clone, Debug)]
pub(super) struct Subquery {
    pub(super) inner: Expr,
    pub(super) range: u64,
    pub(super) step: Option<u64>,
    pub(super) shift: Shift,
}

impl Subquery {
    /// Evaluates the inner expression at every multiple of the step within the range.
    pub(super) fn windows(&self, scope: &Scope, at: u64) -> Result<Vec<(Labels, Window)>> {
        let step = self.step.unwrap_or(scope.step);
        let Some(end) = self.shift.apply(scope, at) else {
            return Ok(Vec::new());
        };
        let first = end
            .checked_sub(self.range)
            .map_or(0, |start| start / step + 1);
        let results = (first..=end / step)
            .map(|index| Ok((index * step, scope.cached(&self.inner, index * step)?)))
            .collect::<Result<Vec<_>>>()?;
        let mut series = BTreeMap::<_, Vec<_>>::new();
        for (time, result) in &results {
            for (labels, value) in result.iter() {
                series
                    .entry(labels)
                    .or_default()
                    .push((*time, Some(*value)));
            }
        }
        let windows = series.into_iter().filter_map(|(labels, points)| {
            Some((labels.clone(), Window::new(&points, end, self.range, at)?))
        });
        Ok(windows.collect())
    }
}
