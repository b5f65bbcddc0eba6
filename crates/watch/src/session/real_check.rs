//! Shows the check with the real tool in the pager.

use backlings_ops::real_tools::Report;

use super::{Notice, Overlay, Session, Source};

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
            self.notice = Some(Notice::info(format!(
                "The real tool has finished with {name}. Press e to run it again."
            )));
        }
    }
}
