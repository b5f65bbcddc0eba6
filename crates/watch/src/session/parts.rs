//! Keeps the screen on the part of a long exercise that the learner has reached.

use backlings_judge::Failure;

use super::{Overlay, Session, Source};

impl Session {
    fn current_part(&self) -> Option<usize> {
        self.current.verdict.as_ref()?.verdict.current_part()
    }

    /// Returns the path of the file that the current part is named after, as in a shell exercise.
    pub(crate) fn file_of_part(&self) -> Option<String> {
        let parts = &self.current.verdict.as_ref()?.verdict.parts;
        let (title, item) = (&parts.get(self.current_part()? - 1)?.title, self.item());
        let (dir, _) = item.path.rsplit_once('/')?;
        item.files.contains(title).then(|| format!("{dir}/{title}"))
    }

    /// Whether a failure is in a part that the previous verdict hadn't reached.
    pub(super) fn is_in_later_part(&self, failure: &Failure) -> bool {
        let part = self
            .current
            .verdict
            .as_ref()
            .and_then(|it| it.verdict.part_of(&failure.test));
        part > self.current_part().or(Some(1))
    }

    /// Shows the part of a practical problem that the latest verdict has revealed.
    pub(super) fn show_next_part(&mut self, text: String) {
        let passed = self.current_part().map_or(1, |number| number - 1);
        let title = format!("Part {passed} passed. Press i to read the next one again later.");
        self.open_pager(Source::Statement(text), title);
    }

    /// Scrolls the statement to the current part's heading, unless that is the first part.
    pub(super) fn scroll_to_current_part(&mut self) {
        let page = self.page();
        if let Some(number @ 2..) = self.current_part()
            && let Some(Overlay::Pager(pager)) = &mut self.overlay
        {
            let heading = format!("Part {number}: ");
            pager.top = pager
                .lines
                .iter()
                .position(|it| it.contains(&heading))
                .unwrap_or(0);
            pager.clamp(page);
        }
    }
}
