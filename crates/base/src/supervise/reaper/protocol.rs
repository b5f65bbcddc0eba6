//! The messages that a reaper sends over the control socket.

use std::time::Duration;

use crate::supervise::outcome::{ExitKind, LimitExceeded};

/// A message from the reaper. A normal run sends `Started`, then `Exited` or `Exceeded` (neither if
/// the parent stops the job), then `CpuTime` and `Finished`. A failed start ends with
/// `ScratchFailed` or `SpawnFailed`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReaperMessage {
    /// Creating the scratch directory failed with this `errno`. No message follows.
    ScratchFailed(i32),
    /// Starting the program failed with this `errno`. No message follows, but `Started` precedes it
    /// if `exec` failed.
    SpawnFailed(i32),
    /// The program is about to run with this PID, as the leader of its own process group.
    Started(i32),
    /// The program ended on its own.
    Exited(ExitKind),
    /// The job exceeded a limit and is being killed.
    Exceeded(LimitExceeded),
    /// The total CPU time of the program and its terminated descendants.
    CpuTime(Duration),
    /// All processes are gone. Contains the number that had to be killed after the program exited.
    Finished(i32),
}

/// The size of an encoded message, in bytes.
pub const SIZE: usize = 9;

impl ReaperMessage {
    /// Encodes the message as a tag byte followed by a little-endian `i64`.
    pub fn encode(self) -> [u8; SIZE] {
        let (tag, value) = match self {
            Self::ScratchFailed(errno) => (b'S', errno.into()),
            Self::SpawnFailed(errno) => (b'P', errno.into()),
            Self::Started(pid) => (b'R', pid.into()),
            Self::Exited(ExitKind::Code(code)) => (b'C', code.into()),
            Self::Exited(ExitKind::Signal(signal)) => (b'K', signal.into()),
            Self::Exceeded(LimitExceeded::Memory(bytes)) => (b'M', signed(bytes.into())),
            Self::Exceeded(LimitExceeded::Cpu(time)) => (b'W', signed(time.as_micros())),
            Self::Exceeded(LimitExceeded::Idle(time)) => (b'I', signed(time.as_micros())),
            Self::CpuTime(time) => (b'T', signed(time.as_micros())),
            Self::Finished(left) => (b'E', left.into()),
        };
        let mut bytes = [tag; SIZE];
        bytes[1..].copy_from_slice(&value.to_le_bytes());
        bytes
    }

    /// Decodes a message, or returns `None` if it is invalid.
    pub fn decode([tag, value @ ..]: [u8; SIZE]) -> Option<Self> {
        let value = i64::from_le_bytes(value);
        let small = i32::try_from(value).ok();
        let large = u64::try_from(value).ok();
        let time = large.map(Duration::from_micros);
        Some(match tag {
            b'S' => Self::ScratchFailed(small?),
            b'P' => Self::SpawnFailed(small?),
            b'R' => Self::Started(small?),
            b'C' => Self::Exited(ExitKind::Code(small?)),
            b'K' => Self::Exited(ExitKind::Signal(small?)),
            b'M' => Self::Exceeded(LimitExceeded::Memory(large?)),
            b'W' => Self::Exceeded(LimitExceeded::Cpu(time?)),
            b'I' => Self::Exceeded(LimitExceeded::Idle(time?)),
            b'T' => Self::CpuTime(time?),
            b'E' => Self::Finished(small?),
            _ => return None,
        })
    }
}

/// Converts to `i64`, saturating on overflow.
fn signed(value: u128) -> i64 {
    value.try_into().unwrap_or(i64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_message_round_trips() {
        let messages = [
            ReaperMessage::ScratchFailed(28),
            ReaperMessage::SpawnFailed(2),
            ReaperMessage::Started(i32::MAX),
            ReaperMessage::Exited(ExitKind::Code(-1)),
            ReaperMessage::Exited(ExitKind::Signal(9)),
            ReaperMessage::Exceeded(LimitExceeded::Memory(1 << 40)),
            ReaperMessage::Exceeded(LimitExceeded::Cpu(Duration::from_secs(10))),
            ReaperMessage::Exceeded(LimitExceeded::Idle(Duration::from_secs(10))),
            ReaperMessage::CpuTime(Duration::from_micros(1 << 40)),
            ReaperMessage::Finished(0x0102_0304),
        ];
        for message in messages {
            assert_eq!(ReaperMessage::decode(message.encode()), Some(message));
        }
        assert_eq!(ReaperMessage::decode([0; SIZE]), None);
    }
}
