//! The capacity model for system designs.
