//! Renders what a running test is waiting for.

use std::time::Duration;

use backlings_diagnosis::{ExplainedFailure, ExplainedWait};
use backlings_judge::CpuUse;

use super::failures::{error_rows, location, plain, title};
use super::rows::{Ranking, Tier};
use super::wrapping::Format;
use crate::style::{Mark, Style};

/// Renders a wait that ends in `remaining`. With a `height`, it is shortened to fit.
pub fn wait(
    explained: &ExplainedWait,
    remaining: Duration,
    width: usize,
    height: Option<usize>,
    style: &Style,
) -> Vec<String> {
    let wait = &explained.wait;
    let format = Format::brief(width, style);
    let row = |tier, text: &str| format.rows(tier, &format!("    {text}"));

    let test = wait.test.as_deref().unwrap_or("A test");
    let mut rows = format.rows(Tier::Input, &title(Mark::Started, test, style));
    let expected = format!("Waiting for {}.", plain(&wait.expected));
    rows.extend(row(Tier::Headline, &expected));
    if let Some(received) = &wait.received {
        let received = format!("So far: {}", plain(received));
        rows.extend(row(Tier::Cause, &received));
    }

    if explained.trace.is_some() {
        let mut hang = ExplainedFailure::default();
        hang.trace.clone_from(&explained.trace);
        rows.extend(error_rows(&hang, format));
        rows.extend(location(&hang, format));
    } else if let Some(cpu_use) = wait.cpu_use {
        rows.extend(row(Tier::Lead, activity(cpu_use)));
    }
    rows.extend(row(Tier::Cause, &deadline(remaining, wait.cpu_use)));

    let rows = Ranking::new(rows);
    let wanted = rows.wanted_height();
    rows.lines(height.map_or(wanted, |it| it.min(wanted)), format)
}

fn activity(cpu_use: CpuUse) -> &'static str {
    match cpu_use {
        CpuUse::Busy => "Your service is using the CPU.",
        CpuUse::Idle => "Your service is idle.",
    }
}

fn deadline(remaining: Duration, cpu_use: Option<CpuUse>) -> String {
    // A service that is computing gets more time if it has to share the CPU.
    let condition = match cpu_use {
        Some(CpuUse::Busy) => ", unless your machine is busy",
        _ => "",
    };
    match remaining.as_millis().div_ceil(1000) {
        0 => format!("The test is about to give up{condition}."),
        seconds => format!("The test gives up in {seconds} s{condition}."),
    }
}
