//! Shows the check with the real tool in the pager.

use backlings_ops::real_tools::Report;

use super::{Notice, Overlay, Session, Source};
use crate::keybindings::Action;

impl Session {
    /// Opens the pager when a check starts, and fills it when the check finishes.
    pub(super) fn show_real_check(&mut self, item: usize, report: Option<Box<Report>>) {
        let name = &self.items[item].name;
        let waiting = matches!(
            &self.overlay,
            Some(Overlay::Pager(pager)) if pager.source == Source::RealCheck(None)
        );
        if report.is_none() || waiting || self.overlay.is_none() {
            let title = format!("The real tool's report on {name}");
            self.open_pager(Source::RealCheck(report), title);
        } else {
            // Don't replace a list, a question or another text that the learner has opened since.
            let notice = Notice::info(format!("The real tool has finished with {name}."));
            self.notice = Some(notice.press(Action::RealCheck, "to run it again"));
        }
    }
}
