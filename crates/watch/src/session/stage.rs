//! Handles what is specific to the stages of a project.

use std::collections::BTreeSet;

use backlings_study::note::{PatchOffer, StartingCode};

use super::{Effect, Session};

/// The display data for a stage.
#[derive(Clone, Debug)]
pub struct Stage {
    /// The project's name.
    pub project: String,
    /// The stage's number among the project's stages on the learner's roadmap, and their total.
    pub position: Option<(usize, usize)>,
    /// Whether it is the first stage of the whole project.
    pub is_first: bool,
    /// Whether it is the last stage of the whole project.
    pub is_last: bool,
    /// The names of the stages that pass along with it, through its regression tests.
    pub earlier: Vec<String>,
    /// Whether the learner has put its project first.
    pub comes_first: bool,
    /// Whether the project has the course's code for it, so that a pass doesn't count.
    pub is_bypassed: bool,
    /// The command that connects to the project's server on the default port.
    pub client: Option<String>,
}

/// The ways to get the course's code for a stage.
#[derive(Clone, Debug, Default)]
pub struct CodeOffers {
    /// The code to join the project with.
    pub start: Option<StartingCode>,
    /// The patch that does some of the stage's work.
    pub patch: Option<PatchOffer>,
    /// The numbers of the parts that have a solution of their own.
    pub part_solutions: BTreeSet<usize>,
    /// The command that takes the reference's commit for the current part.
    pub take_part: Option<String>,
}

impl Session {
    /// Takes the code that is on offer: the stage's patch, or else starting code.
    pub(super) fn take_offered_code(&self) -> Effect {
        match &self.current.details.code_offers.patch {
            Some(offer) if offer.applies => Effect::ApplyPatch(self.current.item),
            _ => Effect::Join {
                item: self.current.item,
                is_confirmed: false,
            },
        }
    }

    /// Returns whether the current exercise is a stage that the learner has yet to pass or get past.
    pub(crate) fn is_at_open_stage(&self) -> bool {
        let item = self.item();
        let is_own_stage = item.stage().is_some_and(|stage| !stage.is_bypassed);
        is_own_stage && !self.sequence.has_passed_own_tests(&item.name)
    }

    /// Returns whether the key for starting code would skip the current stage.
    pub(crate) fn offers_to_skip_stage(&self) -> bool {
        let offers = &self.current.details.code_offers;
        let has_patch = offers.patch.as_ref().is_some_and(|patch| patch.applies);
        self.is_at_open_stage() && offers.start.is_none() && !has_patch
    }

    /// Marks the stages that have passed as the regression tests of `item` as done.
    pub(super) fn credit_earlier_stages(&mut self, item: usize) {
        if let Some(stage) = self.items[item].stage() {
            self.sequence.done.extend(stage.earlier.iter().cloned());
        }
    }

    /// Puts the project on the screen first, or undoes that. After a pass, the screen still shows
    /// the stage that passed.
    pub(super) fn toggle_project(&self) -> Effect {
        let item = match &self.passed {
            Some(pass) if self.items[pass.item].stage().is_some() => pass.item,
            _ => self.current.item,
        };

        if self.items[item].stage().is_some_and(|it| it.comes_first) {
            Effect::FollowRoadmap
        } else {
            Effect::PutProjectFirst(item)
        }
    }

    /// Handles a save in a project while the current exercise isn't one of its stages.
    pub(super) fn saved_project(&mut self, project: &str, reached: String) -> Vec<Effect> {
        let shown = self.shown_item();
        if self.items[shown]
            .stage()
            .is_some_and(|stage| stage.project == project)
        {
            return self.saved_elsewhere(shown);
        }
        if let Some(item) = self.find(&reached) {
            return self.saved_elsewhere(item);
        }

        self.offer_switch(reached);
        Vec::new()
    }
}
