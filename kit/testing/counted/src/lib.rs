//! Operation counters for testing complexity without measuring time.
//!
//! A test that times a function fails on a busy machine. A test that counts operations does not,
//! and its message is more useful: "40,000 comparisons for 200 elements" points to a nested loop.
//!
//! * [`Counted`] and [`Probe`] are elements that count comparisons, hashes, reads, clones and
//!   drops.
//! * [`CountedVec`] and [`CountedBox`] hold list and tree nodes and count every access.
//! * [`Slots`] is a fixed-size buffer that counts reads and moves and detects overwritten values.
//! * [`Arena`] stores nodes by ID, counts visits and detects dangling links.
//! * [`Blocks`] is a block device that counts reads and writes.
//! * [`Stack`] allows only stack operations and counts pushes and pops.
//! * [`Alloc`] is a global allocator that counts calls and bytes. Read it with [`allocations`].
//! * [`at_most`] and [`Budget`] turn an infinite loop into a failure message.
//! * [`ends`] does the same for a loop that performs no counted operations.
//! * [`expect!`], [`expect_at_most!`] and [`no_panic!`] show a failure's input, even after a panic.
//!   [`fail`] words any other check in the same way, and [`fail_over_limit`] reports too much work.
//! * [`growth`] judges how the time grows, where counting would distort a signature.
//! * [`problem`] has the assertions that the coding problems' tests share.
//! * [`Scenario`] and [`lines`] show the steps that led to a failure, one per line.
//! * [`small_stack`] runs code on a stack that deep recursion will overflow, and [`big_stack`]
//!   provides enough room for it.
//!
//! The counters are thread-local, so tests that run in parallel don't interfere with each other.
//! Printing a value with `{:?}` is never counted.
//!
//! ```
//! use counted::{Probe, counts};
//!
//! let xs = [3, 1, 2].map(Probe::new);
//! let (max, did) = counts(|| xs.iter().max().copied());
//! assert_eq!(max.map(|m| *m.inner()), Some(3));
//! assert_eq!(did.comparisons, 2);
//! ```

#![warn(missing_docs)]

pub mod growth;
pub mod problem;

mod alloc;
mod arena;
mod blocks;
mod boxed;
mod budget;
mod counts;
mod deadline;
mod element;
mod expect;
mod lifo;
mod scenario;
mod slots;
mod stack;
mod thread_clock;
mod vec;

pub use alloc::{Alloc, Allocations, allocations};
pub use arena::Arena;
pub use blocks::Blocks;
pub use boxed::CountedBox;
pub use budget::Budget;
pub use counts::{Counts, at_most, counts};
pub use deadline::{Doing, ends};
pub use element::{Counted, Probe};
pub use expect::{Case, fail, fail_over_limit};
pub use lifo::Stack;
pub use scenario::{Scenario, lines, lines_with};
pub use slots::Slots;
pub use stack::{big_stack, small_stack};
pub use vec::CountedVec;
