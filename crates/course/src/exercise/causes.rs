//! Incidents that have several possible causes, one of which is selected by a seed.
//!
//! The seed is one of the learner's files, so the judge, `grade`, cargo and snapshots all see the
//! same one. It isn't stored in the course. Each cause has a solution directory of its own.

use std::ops::Range;

use backlings_base::encoding::decode_lossy;
use borsh::{BorshDeserialize, BorshSerialize};

use super::{Exercise, ExerciseKind};
use crate::{ContentHash, File, is_name};

/// The name of the file that holds the seed.
pub const SEED: &str = "seed.txt";
/// How the name of a wrong answer starts if it is another cause's solution. The name of a diff
/// can't contain a hyphen.
pub const OTHER_FIX: &str = "fix-for-";

const SEEDS: Range<u64> = 100_000_000..1_000_000_000;

/// An incident's possible causes. The list is empty if it always has the same one.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct Causes {
    names: Vec<String>,
    /// An index into `names`, if the exercise is one of its [`Exercise::variants`].
    selected: Option<usize>,
}

impl Causes {
    /// Checks the `causes` key. `file_names` contains the names in `files` and `given`.
    pub(crate) fn new<'a>(
        names: Vec<String>,
        mut file_names: impl Iterator<Item = &'a String>,
    ) -> Result<Self, String> {
        // The list is empty for an incident that always has the same cause.
        let is_unique = |name| names.iter().filter(|other| *other == name).count() == 1;
        let has_valid_names = names.iter().all(|name| is_name(name) && is_unique(name));
        if names.len() == 1 || !has_valid_names {
            return Err(
                "`causes` needs two or more different names, using lowercase letters, digits and \
                 underscores"
                    .into(),
            );
        }

        let lists_seed = file_names.any(|name| name == SEED);
        if !names.is_empty() && lists_seed {
            return Err(format!(
                "remove {SEED} from `files` and `given`, because backlings creates it"
            ));
        }

        Ok(Self {
            names,
            selected: None,
        })
    }
}

pub(crate) fn seed_file(seed: u64) -> File {
    let text = format!(
        "# This number selects the incident's cause. `backlings reset` draws another one.\n{seed}\n"
    );
    File::new(SEED, text)
}

/// Reads the number on the first line that isn't blank or a comment, as `prodsim::cause` does.
fn parse_seed(bytes: &[u8]) -> Option<u64> {
    let text = decode_lossy(bytes);
    let mut lines = text.lines().map(str::trim);
    let line = lines.find(|line| !line.is_empty() && !line.starts_with('#'))?;
    line.parse().ok()
}

impl Exercise {
    /// Returns the possible causes, if the exercise is an incident.
    pub(super) fn incident_causes(&self) -> Option<&Causes> {
        match &self.kind {
            ExerciseKind::Incident(causes) => Some(causes),
            _ => None,
        }
    }

    /// Returns the names of the causes that a seed selects from. Most exercises have none.
    pub fn causes(&self) -> &[String] {
        self.incident_causes().map_or(&[], |causes| &causes.names)
    }

    /// Returns the index of the selected cause, which is the first one by default.
    pub fn cause(&self) -> usize {
        self.selected_cause().unwrap_or(0)
    }

    fn selected_cause(&self) -> Option<usize> {
        self.incident_causes()?.selected
    }

    /// Returns whether one of the exercise's files is its seed.
    pub fn is_seed(&self, file: &str) -> bool {
        !self.causes().is_empty() && file == SEED
    }

    /// Returns the name of the selected cause.
    pub fn cause_name(&self) -> Option<&str> {
        self.causes().get(self.cause()).map(String::as_str)
    }

    /// Returns a copy of the exercise for each cause, or only one if there is nothing to select.
    pub fn variants(&self) -> Vec<Self> {
        if self.causes().is_empty() || self.selected_cause().is_some() {
            return vec![self.clone()];
        }
        (0..self.causes().len())
            .map(|it| self.variant(it))
            .collect()
    }

    pub(crate) fn variant(&self, cause: usize) -> Self {
        Self {
            kind: ExerciseKind::Incident(Causes {
                names: self.causes().into(),
                selected: Some(cause),
            }),
            ..self.clone()
        }
    }

    /// Returns the variant that the seed among `files` selects, or `None` if the seed is missing or
    /// invalid.
    pub fn variant_in(&self, files: &[File]) -> Option<Self> {
        if self.causes().is_empty() {
            return Some(self.clone());
        }
        let seed = files.iter().find(|file| file.name == SEED)?;
        Some(self.variant(self.cause_of(parse_seed(&seed.bytes)?)))
    }

    fn cause_of(&self, seed: u64) -> usize {
        (seed % self.causes().len() as u64) as usize
    }

    /// Returns a seed that depends only on `key` and the exercise's name.
    pub fn derive_seed(&self, key: &[u8]) -> File {
        let hash = ContentHash::of([(self.name.as_str(), key)]);
        seed_file(SEEDS.start + hash.to_small_int())
    }

    /// Returns a random seed whose cause differs from that of the `previous` seed.
    pub fn draw_seed(&self, previous: Option<&[u8]>) -> File {
        let previous = previous.and_then(parse_seed).map(|it| self.cause_of(it));
        loop {
            let seed = fastrand::u64(SEEDS);
            if Some(self.cause_of(seed)) != previous {
                return seed_file(seed);
            }
        }
    }
}
