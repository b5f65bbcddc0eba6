//! Writes calendars in iCalendar format (RFC 5545).

use jiff::Timestamp;
use jiff::civil::Date;

/// The maximum line length in octets. Longer lines are folded (section 3.1).
const MAX_LINE_OCTETS: usize = 75;
/// 2026-01-01T00:00:00Z. Counting from here keeps `SEQUENCE` within 32 bits until 2094.
const SEQUENCE_EPOCH: i64 = 1_767_225_600;

/// An all-day event.
pub struct Event {
    /// An identifier that stays the same across exports.
    pub(crate) uid: String,
    pub first: Date,
    pub last: Date,
    pub summary: String,
    pub description: String,
}

/// Returns a calendar that contains `events`.
pub fn calendar(events: impl IntoIterator<Item = Event>) -> String {
    let now = Timestamp::now();
    let stamp = now.strftime("%Y%m%dT%H%M%SZ").to_string();
    // Calendar apps only update an event if its SEQUENCE has increased (section 3.8.7.4). Dates can
    // shift with the learner's pace even if the plan is unchanged, so every export counts as a new
    // revision.
    let sequence = (now.as_second() - SEQUENCE_EPOCH).max(0);
    let mut text = String::new();
    let mut line = |content: &str| text.push_str(&folded(content));
    line("BEGIN:VCALENDAR");
    line("VERSION:2.0");
    line("PRODID:-//backlings//roadmap//EN");
    for event in events {
        // DTEND is exclusive (section 3.6.1).
        let end = event.last.tomorrow().unwrap_or(event.last);
        line("BEGIN:VEVENT");
        line(&format!("UID:{}", escaped(&event.uid)));
        line(&format!("SEQUENCE:{sequence}"));
        line(&format!("DTSTAMP:{stamp}"));
        line(&format!("DTSTART;VALUE=DATE:{}", format_date(event.first)));
        line(&format!("DTEND;VALUE=DATE:{}", format_date(end)));
        line(&format!("SUMMARY:{}", escaped(&event.summary)));
        line(&format!("DESCRIPTION:{}", escaped(&event.description)));
        line("TRANSP:TRANSPARENT");
        line("END:VEVENT");
    }
    line("END:VCALENDAR");
    text
}

fn format_date(day: Date) -> String {
    day.strftime("%Y%m%d").to_string()
}

/// Escapes a TEXT value (section 3.3.11).
fn escaped(text: &str) -> String {
    text.replace('\\', "\\\\")
        .replace(';', "\\;")
        .replace(',', "\\,")
        .replace('\n', "\\n")
}

/// Folds a content line at 75 octets and terminates it with CRLF. Continuation lines start with a
/// space.
fn folded(content: &str) -> String {
    let mut text = String::new();
    let mut used = 0;
    for each in content.chars() {
        if used + each.len_utf8() > MAX_LINE_OCTETS {
            text.push_str("\r\n ");
            used = 1;
        }
        text.push(each);
        used += each.len_utf8();
    }
    text.push_str("\r\n");
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn folding_long_lines_is_lossless() {
        let content = format!("SUMMARY:{}", "äx".repeat(100));
        let text = folded(&content);
        assert!(text.split("\r\n").all(|line| line.len() <= MAX_LINE_OCTETS));
        assert_eq!(text.replace("\r\n ", ""), format!("{content}\r\n"));
    }

    #[test]
    fn separators_are_escaped() {
        assert_eq!(escaped("a, b; c\\d\ne"), "a\\, b\\; c\\\\d\\ne");
    }
}
