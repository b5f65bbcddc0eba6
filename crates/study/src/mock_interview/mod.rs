//! Mock interviews: their records and timers, the draw, stubs, score and complexity questions of a
//! coding interview, and the material and capacity check of a design interview.
//!
//! `workspace::interviews` decides where their files are in a workspace.

mod attempt;
mod complexity;
pub mod design;
mod draw;
mod neutral_file;
mod neutral_stub;
mod record;
mod score;
mod timer;

pub use attempt::{DesignAttempt, SelfScore};
pub use complexity::{ComplexityAnswer, ComplexityAnswers};
pub use design::{Answer, Material, Report, Rubric, SHEET, closest_passages};
pub use draw::{draw, draw_practical};
pub use neutral_file::{neutral_file, neutral_problem};
pub use neutral_stub::{go as neutral_go, python as neutral_python};
pub use record::{Help, Mock, MockKind, Problem};
pub use timer::Stopwatch;
