//! A text progress bar.

use backlings_base::text;

use super::style::{Mark, Style, Tone};

/// Renders `█████░░░░░ 12/300 steps done` in at most `columns` columns. If space is tight, only the
/// numbers are shown.
pub fn bar(done: usize, total: usize, columns: usize, style: &Style) -> String {
    labeled(done, total, "steps done", columns, style)
}

/// Like [`bar`], with `label` after the numbers.
pub fn labeled(done: usize, total: usize, label: &str, columns: usize, style: &Style) -> String {
    let numbers = format!("{done}/{total} {label}");
    let room = columns.saturating_sub(text::width(&numbers) + 1).min(60);
    if room < 6 || !style.draws_bars() {
        return style.cut(&numbers, columns).into_owned();
    }
    format!("{} {numbers}", cells(done, total, room, style))
}

/// Renders the bar alone, in exactly `room` columns.
pub fn cells(done: usize, total: usize, room: usize, style: &Style) -> String {
    let full = filled(done, total, room);
    format!(
        "{}{}",
        style.paint(Tone::Good, style.mark(Mark::Full).repeat(full)),
        style.paint(Tone::Dim, style.mark(Mark::Empty).repeat(room - full)),
    )
}

/// Returns the number of filled cells. Any progress fills at least one, and the bar is full only
/// when everything is done.
fn filled(done: usize, total: usize, room: usize) -> usize {
    if total == 0 || done == 0 {
        return 0;
    }
    if done >= total {
        return room;
    }
    let share = (done as u128 * room as u128 / total as u128) as usize;
    share.clamp(1, room.saturating_sub(1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn partial_progress_is_neither_empty_nor_full() {
        assert_eq!(filled(0, 300, 20), 0);
        assert_eq!(filled(1, 300, 20), 1);
        assert_eq!(filled(299, 300, 20), 19);
        assert_eq!(filled(300, 300, 20), 20);
        assert_eq!(filled(usize::MAX - 1, usize::MAX, 20), 19);
        assert_eq!(filled(5, 0, 20), 0);
    }

    #[test]
    fn the_bar_fits_every_width() {
        let style = Style::plain();
        assert_eq!(bar(1, 2, 24, &style), "████░░░░░ 1/2 steps done");
        for columns in 0..200 {
            assert!(text::width(&bar(17, 300, columns, &style)) <= columns);
        }
        assert_eq!(bar(1, 2, 5, &style), "1/2 …");
    }
}
