//! Measures what the learner knows: the placement test, skills, interview readiness and practice goals.

pub mod placement;
pub mod practice;
pub mod readiness;
pub mod skills;
