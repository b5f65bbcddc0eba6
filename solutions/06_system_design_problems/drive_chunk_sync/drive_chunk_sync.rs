use std::collections::{BTreeMap, BTreeSet};

use sha2::{Digest, Sha256};

pub type Name = [u8; 32];
pub type Manifest = Vec<Name>;

/// Given: returns the content hash of a chunk.
pub fn name_of(chunk: &[u8]) -> Name {
    Sha256::digest(chunk).into()
}

/// Given: returns a fixed pseudorandom number for each byte value.
pub fn gear(byte: u8) -> u64 {
    let x = (u64::from(byte) + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    (x ^ (x >> 29)).wrapping_mul(0xbf58_476d_1ce4_e5b9)
}

/// `1 <= min <= max`, and `bits` ranges from 1 to 32.
#[derive(Clone, Copy, Debug)]
pub struct Sizes {
    pub min: usize,
    pub bits: u32,
    pub max: usize,
}

pub const SIZES: Sizes = Sizes {
    min: 64,
    bits: 9,
    max: 4096,
};

pub fn chunks(data: &[u8], sizes: Sizes) -> Vec<&[u8]> {
    let mut chunks = Vec::new();
    let mut start = 0;
    let mut hash = 0u64;

    for (index, &byte) in data.iter().enumerate() {
        // The shift makes the hash depend only on the last 64 bytes. Boundaries therefore follow
        // the content, and an edit changes only the chunks near it.
        hash = (hash << 1).wrapping_add(gear(byte));
        let len = index + 1 - start;
        let is_boundary = len >= sizes.min && hash.leading_zeros() >= sizes.bits;
        if is_boundary || len == sizes.max || index + 1 == data.len() {
            chunks.push(&data[start..=index]);
            start = index + 1;
            hash = 0;
        }
    }
    chunks
}

#[derive(Debug, PartialEq)]
pub enum Commit {
    /// The new version.
    Done(u64),
    /// The path of the conflicted copy.
    Conflict(String),
    Refused,
}

#[derive(Default)]
pub struct Store {
    pub chunks: BTreeMap<Name, Vec<u8>>,
    /// The version and manifest for each path. Old versions aren't retained.
    pub files: BTreeMap<String, (u64, Manifest)>,
    /// The manifests of the open uploads, by upload ID.
    open: BTreeMap<u64, Manifest>,
    last_upload_id: u64,
}

impl Store {
    /// Returns the upload ID and the missing chunks.
    pub fn begin(&mut self, manifest: Manifest) -> (u64, Vec<Name>) {
        let mut seen = BTreeSet::new();
        let missing: Vec<Name> = manifest
            .iter()
            .copied()
            .filter(|name| !self.chunks.contains_key(name) && seen.insert(*name))
            .collect();

        self.last_upload_id += 1;
        self.open.insert(self.last_upload_id, manifest);
        (self.last_upload_id, missing)
    }

    /// Given.
    pub fn put(&mut self, chunk: &[u8]) {
        self.chunks.insert(name_of(chunk), chunk.to_vec());
    }

    pub fn commit(&mut self, upload: u64, path: &str, base: u64) -> Commit {
        // A file must never refer to a chunk that the store doesn't have.
        let is_complete =
            |manifest: &&Manifest| manifest.iter().all(|name| self.chunks.contains_key(name));
        let Some(manifest) = self.open.get(&upload).filter(is_complete).cloned() else {
            return Commit::Refused;
        };
        self.open.remove(&upload);

        // Optimistic concurrency control: only a device that has seen the current version may
        // replace it.
        let version = self.files.get(path).map_or(0, |(version, _)| *version);
        if base == version {
            self.files.insert(path.into(), (version + 1, manifest));
            return Commit::Done(version + 1);
        }

        // Another device got there first, so keep both edits.
        let mut names = (1u64..).map(|n| format!("{path} (conflict {n})"));
        let copy_path = names
            .find(|name| !self.files.contains_key(name))
            .expect("some conflict number is always unused");
        self.files.insert(copy_path.clone(), (1, manifest));
        Commit::Conflict(copy_path)
    }

    /// Called when a device times out. The upload may already be closed.
    pub fn abandon(&mut self, upload: u64) {
        self.open.remove(&upload);
    }

    pub fn collect_garbage(&mut self) {
        // An open upload relies on the chunks that `begin` didn't report as missing, so keep them
        // too.
        let committed = self.files.values().map(|(_, manifest)| manifest);
        let needed: BTreeSet<&Name> = committed.chain(self.open.values()).flatten().collect();
        self.chunks.retain(|name, _| needed.contains(name));
    }
}

#[derive(Debug, PartialEq)]
pub struct Lost;

/// The store's network API, as seen by a device.
pub trait Link {
    fn begin(&mut self, manifest: Manifest) -> Result<(u64, Vec<Name>), Lost>;
    fn put(&mut self, chunk: &[u8]) -> Result<(), Lost>;
    fn commit(&mut self, upload: u64, path: &str, base: u64) -> Result<Commit, Lost>;
}

pub fn upload(link: &mut dyn Link, path: &str, base: u64, data: &[u8]) -> Result<Commit, Lost> {
    let file_chunks = chunks(data, SIZES);
    let manifest: Manifest = file_chunks.iter().map(|chunk| name_of(chunk)).collect();
    let by_name: BTreeMap<Name, &[u8]> = manifest.iter().copied().zip(file_chunks).collect();

    // Send only the chunks that the store lacks, which is what makes a small edit cheap.
    let (upload_id, missing) = link.begin(manifest)?;
    for name in missing {
        link.put(by_name[&name])?;
    }
    link.commit(upload_id, path, base)
}

#[cfg(test)]
mod tests;
