//! The project's stages, and the functions that each one adds.

use std::fmt;

/// A stage's tests only invoke the functions up to that stage, so they keep passing later.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs)]
pub enum Stage {
    Api,
    Events,
    Stock,
    Payment,
    Recovery,
}

/// One of the learner's Lambda functions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Function {
    PlaceOrder,
    GetOrder,
    Setup,
    Announce,
    ReserveStock,
    Charge,
    Ship,
}

impl Stage {
    /// Returns the last state that a successful order reaches.
    pub(crate) fn final_state(self) -> &'static str {
        match self {
            Self::Api | Self::Events => "placed",
            Self::Stock => "reserved",
            Self::Payment => "paid",
            Self::Recovery => "shipped",
        }
    }
}

impl Function {
    pub(crate) const ALL: [Self; 7] = [
        Self::PlaceOrder,
        Self::GetOrder,
        Self::Setup,
        Self::Announce,
        Self::ReserveStock,
        Self::Charge,
        Self::Ship,
    ];

    /// The functions that consume a queue, each with the name of its queue.
    pub const CONSUMERS: [(Self, &str); 3] = [
        (Self::ReserveStock, "placed"),
        (Self::Charge, "reserved"),
        (Self::Ship, "paid"),
    ];

    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::PlaceOrder => "place_order",
            Self::GetOrder => "get_order",
            Self::Setup => "setup",
            Self::Announce => "announce",
            Self::ReserveStock => "reserve_stock",
            Self::Charge => "charge",
            Self::Ship => "ship",
        }
    }

    pub(crate) fn stage(self) -> Stage {
        match self {
            Self::PlaceOrder | Self::GetOrder => Stage::Api,
            Self::Setup | Self::Announce => Stage::Events,
            Self::ReserveStock => Stage::Stock,
            Self::Charge => Stage::Payment,
            Self::Ship => Stage::Recovery,
        }
    }

    pub(crate) fn has_event_source(self) -> bool {
        !matches!(self, Self::PlaceOrder | Self::GetOrder | Self::Setup)
    }
}

impl fmt::Display for Function {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
