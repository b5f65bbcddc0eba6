//! Graphs and trees to use as test inputs.
//!
//! This crate is independent of the learner's types: a graph is a set of adjacency lists, and a
//! [`Shape`] is a tree without keys. An exercise's tests convert them into the learner's graph or
//! tree.
//!
//! * [`graphs_of_three`] and [`Shape::all`] enumerate every small input. Most bugs show up with a
//!   handful of nodes, which keeps failure messages short.
//! * [`random_graph`] and [`Shape::random`] generate larger inputs from a seed.
//! * [`long_path`] is deep enough to overflow the stack of a recursive search.
//! * [`Watched`] allows each adjacency list to be read only once.
//!
//! ```
//! use shapes::{Shape, Watched};
//!
//! assert_eq!(Shape::all(3).len(), 5);
//! let graph = Watched::new("neighbors", shapes::long_path(3));
//! assert_eq!(graph.ask(0), [2]);
//! assert!(graph.was_asked(0) && !graph.was_asked(1));
//! ```

#![warn(missing_docs)]

mod graphs;
mod trees;
mod watched;

pub use graphs::{graphs_of_three, long_path, random_graph};
pub use trees::Shape;
pub use watched::Watched;
