//! An in-memory machine that can crash or return a disk error at any operation.
//!
//! Every file and directory has two copies: the live one that processes see, and the durable one
//! that survives a power failure. `sync` and `sync_dir` make the live copy durable. Without
//! them, a crash can leave any state between the two.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};

use super::random::Random;

/// A fault to inject at the operation with the given zero-based index.
#[derive(Clone, Copy, Debug)]
pub enum Fault {
    /// The process crashes. If the operation is a write, `torn` determines how much of it
    /// completes.
    Crash { at: usize, torn: Torn },
    /// The operation fails once.
    Error { at: usize },
    /// The disk is full from this operation on.
    Full { from: usize, torn: Torn },
}

/// The kind of a disk operation, which determines how it can fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    /// Needs no disk space.
    Plain,
    /// Needs disk space, and either completes or has no effect.
    Growing,
    /// Needs disk space, and can be torn.
    Write,
}

impl Operation {
    /// Returns the ways in which this operation can be interrupted.
    pub fn tears(self) -> &'static [Torn] {
        match self {
            Self::Plain | Self::Growing => &[Torn::Nothing],
            Self::Write => &Torn::ALL,
        }
    }
}

/// How much of an interrupted write completes.
#[derive(Clone, Copy, Debug)]
pub enum Torn {
    Nothing,
    OneByte,
    Half,
    AllButOneByte,
}

impl Torn {
    pub const ALL: [Self; 4] = [
        Self::Nothing,
        Self::OneByte,
        Self::Half,
        Self::AllButOneByte,
    ];

    pub(super) fn of(self, len: usize) -> usize {
        match self {
            Self::Nothing => 0,
            Self::OneByte => 1.min(len),
            Self::Half => len / 2,
            Self::AllButOneByte => len.saturating_sub(1),
        }
    }
}

/// The data that a crash loses.
#[derive(Clone, Copy, Debug)]
pub enum Loss {
    /// Nothing is lost, because only the process crashed.
    Nothing,
    /// Everything that wasn't synced is lost.
    Unsynced,
    /// Directory entries survive, but unsynced file contents are lost.
    Content,
    /// Directory entries survive, but unsynced file contents read as zeros.
    Zeros,
    /// File contents survive, but unsynced directory changes are lost.
    Names,
    /// A random prefix of the directory changes and of each file's unsynced contents survives.
    Random(u64),
}

#[derive(Clone)]
pub(super) enum Node {
    File { live: Vec<u8>, synced: Vec<u8> },
    Folder { live: Names, synced: Names },
}

/// The contents of each path on a disk, or `None` for a directory.
pub type Tree = BTreeMap<String, Option<Vec<u8>>>;

pub(super) type Names = BTreeMap<String, usize>;

/// A change to a directory's entries that is not yet durable.
#[derive(Clone)]
pub(super) struct Change {
    pub(super) folder: usize,
    pub(super) entries: Vec<(String, Option<usize>)>,
}

impl Change {
    pub(super) fn apply(&self, names: &mut Names) {
        for (name, node) in &self.entries {
            match node {
                Some(node) => names.insert(name.clone(), *node),
                None => names.remove(name),
            };
        }
    }
}

pub(super) struct Inner {
    pub(super) nodes: Vec<Node>,
    /// The number of times each node has changed.
    pub(super) generations: Vec<u64>,
    pub(super) pending: Vec<Change>,
    pub(super) fault: Option<Fault>,
    pub(super) operations: Vec<Operation>,
    pub(super) down: bool,
}

/// A handle to a simulated machine. Clones share the same state.
#[derive(Clone)]
pub struct Machine(Arc<Mutex<Inner>>);

pub(super) const ROOT: usize = 0;

impl Machine {
    pub fn new() -> Self {
        let root = Node::Folder {
            live: Names::new(),
            synced: Names::new(),
        };
        Self::of(vec![root])
    }

    fn of(nodes: Vec<Node>) -> Self {
        Self(Arc::new(Mutex::new(Inner {
            generations: vec![0; nodes.len()],
            nodes,
            pending: Vec::new(),
            fault: None,
            operations: Vec::new(),
            down: false,
        })))
    }

    pub(super) fn inner(&self) -> MutexGuard<'_, Inner> {
        self.0.lock().unwrap()
    }

    /// Sets the fault to inject and resets the operation counter.
    pub fn fail(&self, fault: Option<Fault>) {
        let mut inner = self.inner();
        inner.fault = fault;
        inner.operations.clear();
    }

    /// Runs `action` without advancing the operation counter.
    pub fn uncounted(&self, action: impl FnOnce()) {
        let count = self.inner().operations.len();
        action();
        self.inner().operations.truncate(count);
    }

    /// Returns whether the machine has crashed.
    pub fn is_down(&self) -> bool {
        self.inner().down
    }

    /// Returns the operations since the last [`Self::fail`].
    pub fn operations(&self) -> Vec<Operation> {
        self.inner().operations.clone()
    }

    /// Returns the machine as it would be after a crash and restart.
    pub fn reboot(&self, loss: Loss) -> Self {
        let inner = self.inner();
        if matches!(loss, Loss::Nothing) {
            // Unsynced data is still in the page cache, so a later crash can lose it.
            let machine = Self::of(inner.nodes.clone());
            machine.inner().pending.clone_from(&inner.pending);
            return machine;
        }
        let mut random = Random::new(match loss {
            Loss::Random(seed) => seed,
            _ => 0,
        });
        let survived = match loss {
            Loss::Content | Loss::Zeros => inner.pending.len(),
            Loss::Nothing | Loss::Unsynced | Loss::Names => 0,
            Loss::Random(_) => random.below(inner.pending.len() + 1),
        };
        let mut nodes = inner.nodes.clone();
        for change in &inner.pending[..survived] {
            if let Node::Folder { synced, .. } = &mut nodes[change.folder] {
                change.apply(synced);
            }
        }
        for node in &mut nodes {
            match node {
                Node::Folder { live, synced } => live.clone_from(synced),
                Node::File { live, synced } => {
                    let unsynced = live.len().saturating_sub(synced.len());
                    match loss {
                        Loss::Names => synced.clone_from(live),
                        Loss::Nothing | Loss::Unsynced | Loss::Content => live.clone_from(synced),
                        Loss::Zeros => synced.resize(live.len(), 0),
                        Loss::Random(_) => {
                            let len = live.len() - unsynced + random.below(unsynced + 1);
                            let zeros = random.below(2) == 0;
                            synced.clone_from(&live[..len].to_vec());
                            synced.resize(if zeros { live.len() } else { len }, 0);
                        }
                    }
                    live.clone_from(synced);
                }
            }
        }
        Self::of(nodes)
    }

    /// Makes all data durable.
    pub fn sync_all(&self) {
        let mut inner = self.inner();
        inner.pending.clear();
        for node in &mut inner.nodes {
            match node {
                Node::Folder { live, synced } => synced.clone_from(live),
                Node::File { live, synced } => synced.clone_from(live),
            }
        }
    }

    /// Returns every path on the disk, sorted.
    pub fn paths(&self) -> Vec<String> {
        self.tree().into_keys().collect()
    }

    /// Returns everything that a process can read from the disk.
    pub fn tree(&self) -> Tree {
        let inner = self.inner();
        let mut found = Tree::new();
        let mut todo = vec![(String::new(), ROOT)];
        while let Some((path, node)) = todo.pop() {
            if let Node::Folder { live, .. } = &inner.nodes[node] {
                for (name, child) in live {
                    let path = format!("{path}/{name}");
                    let contents = match &inner.nodes[*child] {
                        Node::File { live, .. } => Some(live.clone()),
                        Node::Folder { .. } => None,
                    };
                    found.insert(path.clone(), contents);
                    todo.push((path, *child));
                }
            }
        }
        found
    }
}
