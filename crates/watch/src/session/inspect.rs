//! Shows an incident's dashboard in the pager.

use backlings_ops::evidence::{Dashboard, Response};

use super::{Effect, Notice, Overlay, Session, Source};

/// The state of collecting an incident's evidence.
#[derive(Clone, Debug, PartialEq)]
pub enum Inspection {
    /// The workload is running.
    Running,
    /// The replay's results, and the directory that holds the evidence files.
    Ready {
        replay: Box<(Dashboard, Response)>,
        dir: String,
        has_traces: bool,
    },
    /// The reason that there is no evidence.
    Failed(String),
}

impl Session {
    /// Returns the item on screen if it is an incident.
    pub(crate) fn shown_incident(&self) -> Option<usize> {
        let item = self.shown_item();
        self.items[item].has_dashboard().then_some(item)
    }

    /// Whether there is a problem statement to show. An incident has a dashboard instead.
    pub(crate) fn has_statement(&self) -> bool {
        !self.current.details.statement.trim().is_empty() && self.shown_incident().is_none()
    }

    /// Shows the problem statement or, for an incident, starts collecting the evidence.
    pub(super) fn inspect(&mut self) -> Option<Effect> {
        if self.has_statement() {
            let title = format!("Instructions for {}", self.item().name);
            self.open_pager(Source::Statement(self.statement()), title);
            self.scroll_to_current_part();
            return None;
        }
        let Some(item) = self.shown_incident() else {
            self.notice = Some(Notice::info("The instructions are in the exercise's file."));
            return None;
        };
        let title = format!("Dashboard for {}", self.items[item].name);
        self.open_pager(Source::Dashboard(item, Inspection::Running), title);
        Some(Effect::Inspect(item))
    }

    /// Collects the evidence again if the item's dashboard is open.
    pub(super) fn reinspect(&mut self, item: usize) -> Option<Effect> {
        self.open_dashboard(item).map(|_| Effect::Inspect(item))
    }

    /// Updates the dashboard, unless the learner has closed it.
    pub(super) fn inspected(&mut self, item: usize, result: Inspection) {
        if let Some(shown) = self.open_dashboard(item) {
            *shown = result;
            self.refresh_pager();
        }
    }

    fn open_dashboard(&mut self, item: usize) -> Option<&mut Inspection> {
        let Some(Overlay::Pager(pager)) = &mut self.overlay else {
            return None;
        };
        match &mut pager.source {
            Source::Dashboard(shown, inspection) if *shown == item => Some(inspection),
            _ => None,
        }
    }
}
