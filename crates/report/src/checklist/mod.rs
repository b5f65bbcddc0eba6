//! Gathers the learner's progress on the interview preparation checklists, the skills of their roadmap
//! and the readiness metrics.

mod item;
mod readiness;
mod text;

pub(crate) use item::ItemJson;
pub(crate) use readiness::readiness;
pub use text::lines;

use backlings_course::{Countdown, Guide};
use backlings_study::skills::Skills;
use backlings_workspace::Context;
use serde::Serialize;

const SKILLS: &str = "skills";
const READINESS: &str = "readiness";
const COUNTDOWN: &str = "countdown";

/// The names that select a checklist in addition to those in the guide.
pub const BUILTIN_CHECKLISTS: [&str; 3] = [SKILLS, READINESS, COUNTDOWN];

#[derive(Serialize)]
struct ListJson<'a> {
    name: &'a str,
    title: &'a str,
    items: Vec<ItemJson<'a>>,
}

#[derive(Serialize)]
pub struct Checklists<'a> {
    checklists: Vec<ListJson<'a>>,
    readiness: Vec<ItemJson<'a>>,
    countdown: Vec<&'a Countdown>,
    skills: Option<Skills>,
    /// The name of the checklist that was asked for.
    #[serde(skip)]
    name: Option<&'a str>,
}

impl<'a> Checklists<'a> {
    /// Gathers the checklist with this name, or all of them. The skills accompany `readiness`.
    ///
    /// # Errors
    /// Fails if the history is unreadable.
    pub fn new(
        context: &'a Context,
        guide: &'a Guide,
        name: Option<&'a str>,
    ) -> anyhow::Result<Self> {
        let is_requested = |list_name: &str| name.is_none_or(|name| name == list_name);

        let lists = guide
            .checklists
            .iter()
            .filter(|list| is_requested(&list.name));
        let checklists = lists.map(|list| ListJson {
            name: &list.name,
            title: &list.title,
            items: list
                .items
                .iter()
                .map(|item| ItemJson::new(context, item))
                .collect(),
        });
        let readiness = if is_requested(READINESS) {
            readiness(context, guide)
        } else {
            Vec::new()
        };
        let countdown = if is_requested(COUNTDOWN) {
            guide.countdowns.iter().collect()
        } else {
            Vec::new()
        };

        let skills = if is_requested(SKILLS) || is_requested(READINESS) {
            let progress = context.store.progress();
            Skills::of(&context.course, guide, progress, &context.activity()?)
        } else {
            None
        };

        Ok(Self {
            checklists: checklists.collect(),
            readiness,
            countdown,
            skills,
            name,
        })
    }
}
