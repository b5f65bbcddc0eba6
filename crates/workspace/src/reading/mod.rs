//! Provides what the learner reads, such as chapters, problem statements and solutions, and holds
//! back what would spoil an exercise.

mod editor_copy;
mod part_solution;
mod solution_access;
mod solutions;
mod spoilers;
mod texts;
mod tips;

pub use editor_copy::write_reading_copy;
pub use part_solution::{PartSolution, diff_for_reading, part_solution, parts_with_solution};
pub use solution_access::{SolutionAccess, record_solution_use};
pub use spoilers::{Spoilers, spoilers};
pub use texts::{afterword, chapter, problem, record_reading};
pub use tips::{record_tip, seen_tips};

pub(crate) use solutions::{
    hide_solutions, hide_solutions_again, reveal_solutions, write_solution,
};
pub(crate) use tips::tips_file;
