//! An exercise's status, and the values of the filter `status=`.

/// Whether an exercise is done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// The exercise has passed.
    Done,
    /// The exercise hasn't passed yet.
    Pending,
}

impl Status {
    /// Returns the name used in filters and output.
    pub fn name(self) -> &'static str {
        match self {
            Self::Done => "done",
            Self::Pending => "pending",
        }
    }
}

/// A value of `status=`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StatusFilter {
    Is(Status),
    /// The pending exercises that the learner has worked on.
    Started,
    /// The stages that only need their check.
    Waiting,
}

impl StatusFilter {
    pub(super) const ALL: [Self; 4] = [
        Self::Is(Status::Done),
        Self::Is(Status::Pending),
        Self::Started,
        Self::Waiting,
    ];

    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Is(status) => status.name(),
            Self::Started => "started",
            Self::Waiting => "waiting",
        }
    }
}
