//! The time axis that all of a dashboard's graphs share.

use backlings_base::text;
use backlings_ops::evidence::{Alert, Change, Dashboard, Series};
use jiff::Timestamp;

/// The label of the point at which the alert began to fire.
pub(super) const ALERT: char = '!';

/// Formats the UTC time that is `seconds` after the start.
fn time(dashboard: &Dashboard, seconds: f64, format: &str) -> String {
    let time = Timestamp::from_second(dashboard.start.saturating_add(seconds as i64));
    time.map_or("?".into(), |time| time.strftime(format).to_string())
}

/// Formats the time of day that is `seconds` after the start.
pub fn clock(dashboard: &Dashboard, seconds: f64) -> String {
    time(dashboard, seconds, "%H:%M:%S")
}

/// Formats the time of day of a point.
pub(super) fn point_time(dashboard: &Dashboard, point: usize) -> String {
    clock(dashboard, point as f64 * dashboard.step_seconds)
}

/// Says when a series ended, if it has values but none at the last point.
pub(super) fn ending(dashboard: &Dashboard, series: &Series) -> Option<String> {
    let end = series.end().filter(|end| end + 1 < dashboard.points())?;
    Some(format!("ended {}", point_time(dashboard, end)))
}

/// Describes the period that the graphs cover.
pub(super) fn period(dashboard: &Dashboard) -> String {
    let start = time(dashboard, 0.0, "%Y-%m-%d %H:%M:%S");
    format!("{start} to {} UTC", clock(dashboard, dashboard.duration()))
}

/// Describes the state of the alert, to follow its name.
pub(super) fn alert_state(dashboard: &Dashboard, alert: &Alert) -> String {
    let since = alert.firing_since.map(|since| clock(dashboard, since));
    match (alert.firing, since) {
        (true, Some(since)) => format!("has been firing since {since}"),
        (true, None) => "is firing".into(),
        (false, Some(since)) => format!("fired at {since} and has resolved"),
        (false, None) => "did not fire".into(),
    }
}

/// Says when a change was made.
pub(super) fn change_time(dashboard: &Dashboard, change: &Change) -> String {
    const DAY: u64 = 24 * 60 * 60;
    let earlier = match -change.at as u64 {
        0 => return clock(dashboard, change.at),
        seconds if seconds < 2 * DAY => text::hours(seconds).replace(" 00 min", ""),
        seconds => format!("{} days", seconds / DAY),
    };
    format!("{earlier} earlier")
}

/// Returns the changes, each with a letter if it was made during the period of the graphs.
pub(super) fn changes(dashboard: &Dashboard) -> Vec<(Option<char>, &Change)> {
    let period = 0.0..=dashboard.duration();
    let mut letters = 'A'..='Z';

    let mut changes = Vec::new();
    for change in &dashboard.changes {
        let letter = if period.contains(&change.at) {
            letters.next()
        } else {
            None
        };
        changes.push((letter, change));
    }
    changes
}

/// Returns the label of each change and of the alert, with its position from 0 to 1.
pub(super) fn markers(dashboard: &Dashboard) -> Vec<(char, f64)> {
    let duration = dashboard.duration();
    let changes = changes(dashboard).into_iter();
    let changes = changes.filter_map(|(letter, change)| Some((letter?, change.at)));
    let alert = dashboard.firing_since().map(|since| (ALERT, since));
    let markers = changes.chain(alert.filter(|(_, at)| (0.0..=duration).contains(at)));
    markers.map(|(label, at)| (label, at / duration)).collect()
}

/// Returns round times with their positions from 0 to 1, leaving room for the labels on an axis
/// that is `columns` characters wide.
pub(super) fn ticks(dashboard: &Dashboard, columns: usize) -> Vec<(String, f64)> {
    const INTERVALS: [i64; 13] = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1800, 3600, 21_600];
    let duration = dashboard.duration();
    let format = |interval| if interval < 60 { "%H:%M:%S" } else { "%H:%M" };
    let has_room = |interval: &i64| {
        let needed = time(dashboard, 0.0, format(*interval)).len() + 4;
        *interval as f64 / duration * columns as f64 >= needed as f64
    };
    let interval = INTERVALS.into_iter().find(has_room);
    let interval = interval.unwrap_or(duration.ceil() as i64);
    let first = (-dashboard.start).rem_euclid(interval);
    let offsets = (first..=duration as i64).step_by(interval as usize);
    let tick = |at: f64| (time(dashboard, at, format(interval)), at / duration);
    offsets.map(|at| tick(at as f64)).collect()
}
