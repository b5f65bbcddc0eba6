//! Decides which unsynced changes survive a crash.

use crate::log::{Entry, Op, story};
use crate::state::{Change, Content, Names, State};
use seeded::Rng;
use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

/// Which unsynced changes survive a crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Survival {
    /// None of them. Only synced data remains.
    Nothing,
    /// All of them.
    Everything,
    /// Only the change with this index, which is below [`Disk::unsynced`](crate::Disk::unsynced).
    Only(usize),
    /// All except the change with this index and any changes that depend on it.
    AllBut(usize),
    /// A random subset determined by the seed. Some writes may be torn.
    Seeded(u64),
}

/// The outcome of one change.
enum Fate {
    Lost,
    Torn(usize),
    /// The new length survived, but only this many bytes of data were written. The rest reads as
    /// zeros.
    Zeros(usize),
    Kept,
}

/// Chooses the outcome of each change. Each crash has its own survival probability, so the extremes
/// (almost everything and almost nothing) also occur.
struct Luck {
    survival: Survival,
    rng: Rng,
    keep: f64,
    /// The changes whose outcome has been decided.
    told: Vec<(Told, Fate)>,
}

/// An unsynced change, as shown in the history.
enum Told {
    Name(Op),
    Write(Arc<str>, usize, usize),
    Append(Arc<str>, usize),
    Cut(Arc<str>, usize),
}

/// The operations before a crash and the crash's effect. It is only formatted when a test fails.
pub(crate) struct Chapter {
    log: Arc<Vec<Entry>>,
    /// The change during which the power failed.
    step: Option<u64>,
    fates: Vec<(Told, Fate)>,
}

pub(crate) fn survivors(state: &State, survival: Survival) -> State {
    let mut rng = Rng::new(match survival {
        Survival::Seeded(seed) => seed,
        _ => 0,
    });
    let keep = *rng.pick(&[0.2, 0.5, 0.8]);
    let mut luck = Luck {
        survival,
        rng,
        keep,
        told: Vec::new(),
    };
    let names = luck.names(state);
    let mut files = BTreeMap::new();
    for (id, file) in &state.files {
        let bytes = luck.bytes(file);
        let name = names.iter().find(|(_, named)| *named == id);
        if let Some((name, _)) = name {
            files.insert(*id, Content::new(name.clone(), bytes));
        }
    }
    let chapter = Chapter {
        log: state.log.clone(),
        step: state.fail_at.filter(|step| *step == state.steps),
        fates: luck.told,
    };
    let mut next = State::safe(files, names);
    next.history = state.history.clone();
    next.history.push(Arc::new(chapter));
    next
}

impl Luck {
    /// Applies directory changes. They survive independently, except that changes to the same name
    /// survive in order.
    fn names(&mut self, state: &State) -> Names {
        let mut names = state.safe_names.clone();
        let mut lost = Vec::new();
        for change in &state.name_changes {
            let touches = change.touches();
            let possible = !touches.iter().any(|name| lost.contains(name));
            let kept = possible && self.whole();
            if kept {
                change.apply(&mut names);
            } else {
                lost.extend(touches);
            }
            let fate = if kept { Fate::Kept } else { Fate::Lost };
            self.told.push((Told::Name(change.op()), fate));
        }
        names
    }

    /// Applies a file's changes. Overwrites survive independently, and length changes survive in
    /// order.
    fn bytes(&mut self, file: &Content) -> Vec<u8> {
        let mut bytes = file.safe.clone();
        let lengths = file.changes.iter().enumerate();
        let lengths = lengths.filter(|(_, change)| !matches!(change, Change::Overwrite { .. }));
        let lengths: Vec<usize> = lengths.map(|(i, _)| self.told.len() + i).collect();
        let mut to_keep = self.first_of(&lengths);
        let name = || file.name.clone();
        for change in &file.changes {
            let (fate, what) = match change {
                Change::Overwrite { at, bytes } => {
                    let fate = if !self.whole() {
                        Fate::Lost
                    } else if self.tears() {
                        self.torn(bytes.len())
                    } else {
                        Fate::Kept
                    };
                    (fate, Told::Write(name(), bytes.len(), *at))
                }
                Change::Append(bytes) => {
                    let fate = match to_keep {
                        Some(0) if self.tears() => {
                            if self.rng.chance(0.5) {
                                self.torn(bytes.len())
                            } else {
                                Fate::Zeros(self.rng.below(bytes.len().max(1)))
                            }
                        }
                        Some(0) => Fate::Lost,
                        Some(_) => Fate::Kept,
                        None => Fate::Lost,
                    };
                    to_keep = to_keep.and_then(|n| n.checked_sub(1));
                    (fate, Told::Append(name(), bytes.len()))
                }
                Change::Cut(len) => {
                    let fate = if to_keep > Some(0) {
                        Fate::Kept
                    } else {
                        Fate::Lost
                    };
                    to_keep = to_keep.and_then(|n| n.checked_sub(1));
                    (fate, Told::Cut(name(), *len))
                }
            };
            match &fate {
                Fate::Lost => {}
                Fate::Torn(part) => change.apply(&mut bytes, *part),
                Fate::Zeros(part) => {
                    let len = bytes.len();
                    change.apply(&mut bytes, usize::MAX);
                    bytes[len + part..].fill(0);
                }
                Fate::Kept => change.apply(&mut bytes, usize::MAX),
            }
            self.told.push((what, fate));
        }
        bytes
    }

    /// Returns whether the next independent change survives.
    fn whole(&mut self) -> bool {
        match self.survival {
            Survival::Nothing => false,
            Survival::Everything => true,
            Survival::Only(one) => one == self.told.len(),
            Survival::AllBut(one) => one != self.told.len(),
            Survival::Seeded(_) => self.rng.chance(self.keep),
        }
    }

    /// Returns how many of these changes survive. The surviving changes always form a prefix.
    fn first_of(&mut self, changes: &[usize]) -> Option<usize> {
        let n = changes.len();
        let before =
            |lost: &dyn Fn(usize) -> bool| changes.iter().take_while(|i| !lost(**i)).count();
        Some(match self.survival {
            Survival::Nothing => 0,
            Survival::Everything => n,
            Survival::Only(one) => before(&|i| i != one),
            Survival::AllBut(one) => before(&|i| i == one),
            Survival::Seeded(_) => self.rng.range(0..=n),
        })
    }

    fn tears(&mut self) -> bool {
        matches!(self.survival, Survival::Seeded(_)) && self.rng.chance(0.6)
    }

    fn torn(&mut self, len: usize) -> Fate {
        match len {
            0 | 1 => Fate::Lost,
            _ => Fate::Torn(self.rng.range(1..len)),
        }
    }
}

impl fmt::Display for Chapter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}\n  power failed", story(&self.log))?;
        if let Some(step) = self.step {
            write!(f, " during the last operation above (change {step})")?;
        }
        let fates = self
            .fates
            .iter()
            .map(|(what, fate)| format!("{what} {fate}"));
        match &fates.collect::<Vec<_>>()[..] {
            [] => f.write_str("; everything was synced"),
            fates => write!(f, "; unsynced changes: {}", fates.join("; ")),
        }?;
        f.write_str("\n  power restored")
    }
}

impl fmt::Display for Told {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Told::Name(op) => op.fmt(f),
            Told::Write(file, len, at) => {
                write!(f, "write of {len} bytes at offset {at} of {file}")
            }
            Told::Append(file, len) => write!(f, "append of {len} bytes to {file}"),
            Told::Cut(file, len) => write!(f, "truncation of {file} to {len} bytes"),
        }
    }
}

impl fmt::Display for Fate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Fate::Lost => write!(f, "was lost"),
            Fate::Torn(part) => write!(f, "was torn after {part} bytes"),
            Fate::Zeros(part) => write!(f, "was torn after {part} bytes and zero-filled"),
            Fate::Kept => write!(f, "survived"),
        }
    }
}
