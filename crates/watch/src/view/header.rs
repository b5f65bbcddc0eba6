//! Renders the header: the exercise's name, its status, the count and an interview's clock.

use std::time::Duration;

use backlings_base::text;
use backlings_ui::{Mark, Tone, bar};

use super::line::{GAP, justify, rule};
use super::{file, layout};
use crate::session::{Item, Session};

/// An interview's clock changes color when this much time is left.
const LOW_ON_TIME: Duration = Duration::from_secs(5 * 60);

/// A long title is cut to make room for the facts next to it, but never to less than this.
const MIN_TITLE_WIDTH: usize = 12;

/// The most columns that the progress bar and its numbers take next to the path.
const SHORT_BAR_WIDTH: usize = 44;

/// Renders the header. In the small frame, that is the path and the count, and the title if it gets a row.
pub(super) fn lines(session: &Session, rows: usize) -> Vec<String> {
    let header = Header::of(session);
    let mut lines = if layout::is_small(session) {
        [header.path_lines(), vec![header.title_line()]].concat()
    } else if rows == 1 {
        vec![header.name_line()]
    } else {
        vec![header.breadcrumb_line(), header.title_line(), rule(session)]
    };

    lines.resize(rows, String::new());
    lines
}

/// Returns the count if it goes next to the keys, because the small frame's path leaves no room for it.
pub(super) fn displaced_count(session: &Session) -> Option<String> {
    let header = Header::of(session);
    let is_displaced = layout::is_small(session) && header.room_for_count().is_none();
    is_displaced.then(|| header.count(0))
}

/// The exercise that the header describes, which is the one that just passed if there is one.
struct Header<'a> {
    session: &'a Session,
    index: usize,
    item: &'a Item,
    /// The number of the part that the learner is working on.
    current_part: Option<usize>,
}

impl<'a> Header<'a> {
    fn of(session: &'a Session) -> Self {
        let passed = session.passed.as_ref().map(|pass| pass.item);
        let solved = session.debrief().map(|debrief| debrief.item);
        let index = passed.or(solved).unwrap_or(session.current.item);
        let current_part = if passed.is_none() {
            session.current_part()
        } else {
            None
        };

        Self {
            session,
            index,
            item: &session.items[index],
            current_part,
        }
    }

    fn path_lines(&self) -> Vec<String> {
        let session = self.session;
        let width = session.size.width;

        let mut lines = file::lines(session);
        let Some(room) = self.room_for_count() else {
            return lines;
        };
        let count = self.count(room);

        let mut path_end = lines.pop().unwrap_or_default();
        if file::space(session).is_shortened {
            path_end = file::shortened(session, width.saturating_sub(room + GAP));
        }
        lines.push(justify(&path_end, &count, width, &session.style));
        lines
    }

    /// Returns the columns next to the path, if the count will fit in them however far the learner gets.
    fn room_for_count(&self) -> Option<usize> {
        let total = self.session.sequence.completion().total;
        let widest_count = self.clock().unwrap_or_else(|| format!("{total}/{total}"));
        let needed = text::width(&widest_count);

        let space = file::space(self.session);
        if space.is_shortened {
            return Some(needed);
        }
        let room = self
            .session
            .size
            .width
            .saturating_sub(space.last_width + GAP);
        (room >= needed).then_some(room)
    }

    /// Renders an interview's clock, or else the steps that are done, with as much detail as fits in `room`.
    fn count(&self, room: usize) -> String {
        if let Some(clock) = self.clock() {
            return clock;
        }

        let steps = self.session.sequence.completion();
        let numbers = format!("{}/{}", steps.done, steps.total);
        if text::width(&steps.to_string()) <= room {
            bar::bar(steps, room.min(SHORT_BAR_WIDTH), &self.session.style)
        } else if text::width(&numbers) + " done".len() <= room {
            numbers + " done"
        } else {
            numbers
        }
    }

    fn name_line(&self) -> String {
        let style = &self.session.style;
        let name = style.paint(Tone::Strong, &self.item.name);
        let right = self
            .clock()
            .unwrap_or_else(|| style.paint(Tone::Dim, self.facts()));
        justify(&name, &right, self.session.size.width, style)
    }

    /// Renders the course and the topic on the left, and the learner's pace on the right.
    fn breadcrumb_line(&self) -> String {
        let session = self.session;
        let style = &session.style;
        let width = session.size.width;
        let dot = style.mark(Mark::Dot);

        let course = style.paint(Tone::Strong, &session.course_name);
        if let Some(clock) = self.clock() {
            return justify(
                &format!("{course} {dot} Mock interview"),
                &clock,
                width,
                style,
            );
        }
        let breadcrumb = format!("{course} {dot} {}", self.item.topic);

        let pace = session.shown_schedule_status().unwrap_or_default();
        justify(&breadcrumb, &style.paint(Tone::Dim, pace), width, style)
    }

    fn title_line(&self) -> String {
        let style = &self.session.style;
        let width = self.session.size.width;
        let dot = style.mark(Mark::Dot);

        let name = style.paint(Tone::Dim, format!("{dot} {}", self.item.name));
        let title = format!("{} {name}", style.paint(Tone::Strong, &self.item.title));
        let facts = self.facts();

        let room = width.saturating_sub(text::width(&facts) + 2);
        let room = if room < MIN_TITLE_WIDTH { width } else { room };
        justify(
            &style.cut(&title, room),
            &style.paint(Tone::Dim, facts),
            width,
            style,
        )
    }

    /// Lists the exercise's status, stage, language, difficulty or part, and duration.
    fn facts(&self) -> String {
        let session = self.session;
        let item = self.item;
        let mut facts = Vec::new();

        if session.is_done(item) {
            if session.current.details.in_review && self.index == session.current.item {
                facts.push("review".to_string());
            } else {
                facts.push(format!("{} done", session.style.mark(Mark::Passed)));
            }
        } else if session.sequence.is_waiting(&item.name) {
            facts.push("waiting".to_string());
        } else if item.is_skipped {
            facts.push("skipped".to_string());
        }
        if let Some((number, total)) = item.stage().and_then(|stage| stage.position) {
            facts.push(format!("stage {number}/{total}"));
        } else if !session.sequence.counts(&item.name) {
            facts.push(self.optional_label());
        }
        if let Some(language) = item.other_language {
            facts.push(format!("in {language}"));
        }

        let steps = session.sequence.steps_of(&item.name);
        if let Some(part) = self.current_part
            && steps.len() > 1
        {
            let step = part.min(steps.len());
            facts.push(format!("part {step}/{}", steps.len()));
            facts.push(format!("{} min", steps[step - 1].minutes));
        } else {
            facts.push(item.difficulty.name().to_string());
            facts.push(format!("{} min", item.minutes));
        }

        facts.join(&format!(" {} ", session.style.mark(Mark::Dot)))
    }

    /// Labels an exercise that doesn't count. The warm-up doesn't move the bar, so it shows its own
    /// position, as in "optional 3/20".
    fn optional_label(&self) -> String {
        let session = self.session;
        let is_optional =
            |item: &&Item| item.place.is_some() && !session.sequence.counts(&item.name);
        let optional: Vec<_> = session.items.iter().filter(is_optional).collect();

        match optional.iter().position(|it| it.name == self.item.name) {
            Some(index) => format!("optional {}/{}", index + 1, optional.len()),
            None => "optional".into(),
        }
    }

    /// Renders an interview's remaining time, followed by the position.
    fn clock(&self) -> Option<String> {
        let style = &self.session.style;
        let left = self.session.left()?;

        let tone = if left <= LOW_ON_TIME {
            Tone::Warn
        } else {
            Tone::Info
        };
        let seconds = left.as_secs();
        let clock = style.strong(tone, format!("{}:{:02} left", seconds / 60, seconds % 60));

        let dot = style.mark(Mark::Dot);
        let position = format!("{dot} {}/{}", self.index + 1, self.session.items.len());
        Some(format!("{clock} {}", style.paint(Tone::Dim, position)))
    }
}
