//! Loads and saves what the learner plans to do: their agenda, schedule, interview plan and skipped
//! exercises, and `ROADMAP.md`. The rules are in `backlings_study`.

mod agenda;
mod interview_plan;
mod roadmap_page;
mod selection;
mod skip;

pub use agenda::{agenda, resume_schedule, schedule};
pub use interview_plan::{adapt_plan, plan_status, rebuild_active_plan, rebuild_plan};
pub use selection::{own_filter, select, unfinished};
pub use skip::{marked_as_skipped, select_to_skip, set_skipped, skipping_leaves_nothing};

pub(crate) use roadmap_page::{INDEX, is_index_current, write_index};
