//! Benchmarks that check whether backlings meets its performance targets on this machine.
//!
//! Wall-clock times are noisy on a busy machine, so measurements that are compared with each other
//! are interleaved, and each result is the median and a high percentile of many samples.

pub mod commands;
mod comparison;
mod contender;
// The watch mode helpers are unused on platforms without pseudo-terminals.
#[cfg_attr(not(unix), allow(dead_code))]
mod fixture;
mod plan;
mod row;
pub mod sample;
mod startup;
#[cfg_attr(not(unix), allow(dead_code))]
mod stats;

#[cfg(unix)]
mod baseline;
#[cfg(unix)]
mod harness;
#[cfg(unix)]
pub mod parts;
#[cfg(unix)]
pub mod project;
#[cfg(unix)]
mod rustlings;
#[cfg(unix)]
mod timeline;
#[cfg(unix)]
mod watch;
#[cfg(unix)]
pub mod whole_run;

use std::path::Path;

pub use comparison::Comparison;
pub use plan::Plan;
pub use row::Row;

/// Benchmarks the executable at `program`, passing a description of each step to `on`.
///
/// # Errors
/// Fails if one of the benchmarked operations fails.
pub fn run(program: &Path, plan: &Plan, on: &mut dyn FnMut(&str)) -> anyhow::Result<Vec<Row>> {
    let temp_dir = tempfile::TempDir::with_prefix("backlings-bench-")?;
    let dir = temp_dir.path();

    let mut rows = Vec::new();
    #[cfg(unix)]
    {
        rows.extend(watch::measure(&dir.join("one"), program, plan, on)?);
        rows.extend(rustlings::measure(&dir.join("rustlings"), &rows, plan, on)?);
    }
    rows.extend(startup::measure(&dir.join("thousand"), program, plan, on)?);
    Ok(rows)
}

#[cfg(test)]
mod tests {
    use super::stats::Samples;
    use super::*;

    #[test]
    fn target_is_an_inclusive_upper_bound() {
        let row = |value| Row::number("x", "ms", value).at_most(2.0).holds;
        assert_eq!((row(2.0), row(2.1)), (Some(true), Some(false)));
        assert_eq!(row(f64::NAN), Some(false));
        let mut samples = Samples::default();
        samples.push(1.0);
        samples.push(9.0);
        let row = Row::samples("x", "ms", &samples).p95_at_most(8.0);
        assert_eq!((row.value, row.holds), (1.0, Some(false)));
    }
}
