use std::collections::{BTreeMap, HashMap, VecDeque};
use std::hash::Hash;

/// A page number. The tests also use a type that counts hashes and comparisons.
pub trait Page: Copy + Ord + Hash + std::fmt::Debug {}
impl<P: Copy + Ord + Hash + std::fmt::Debug> Page for P {}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Evicted<P> {
    pub page: P,
    pub dirty: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Touch<P> {
    Hit,
    Fault(Option<Evicted<P>>),
}

pub trait Replacer<P> {
    fn new(frames: usize) -> Self;
    fn touch(&mut self, page: P, write: bool) -> Touch<P>;
}

// The fields of these three types are a suggestion. You may change them.
pub struct Fifo<P> {
    frames: usize,
    dirty: HashMap<P, bool>,
    queue: VecDeque<P>,
}

impl<P: Page> Replacer<P> for Fifo<P> {
    fn new(frames: usize) -> Self {
        Self {
            frames,
            dirty: HashMap::new(),
            queue: VecDeque::new(),
        }
    }

    fn touch(&mut self, page: P, write: bool) -> Touch<P> {
        if let Some(dirty) = self.dirty.get_mut(&page) {
            // A hit doesn't move the page in the queue, and a read never clears the dirty bit.
            *dirty |= write;
            return Touch::Hit;
        }

        let mut evicted = None;
        if self.queue.len() == self.frames
            && let Some(victim) = self.queue.pop_front()
            && let Some(dirty) = self.dirty.remove(&victim)
        {
            evicted = Some(Evicted {
                page: victim,
                dirty,
            });
        }

        self.queue.push_back(page);
        self.dirty.insert(page, write);
        Touch::Fault(evicted)
    }
}

struct LruEntry {
    last_use: u64,
    dirty: bool,
}

pub struct Lru<P> {
    frames: usize,
    accesses: u64,
    resident: HashMap<P, LruEntry>,
    by_last_use: BTreeMap<u64, P>,
}

impl<P: Page> Replacer<P> for Lru<P> {
    fn new(frames: usize) -> Self {
        Self {
            frames,
            accesses: 0,
            resident: HashMap::new(),
            by_last_use: BTreeMap::new(),
        }
    }

    fn touch(&mut self, page: P, write: bool) -> Touch<P> {
        // The access count serves as a timestamp, so the first entry of `by_last_use` is always the
        // least recently used page.
        self.accesses += 1;
        self.by_last_use.insert(self.accesses, page);

        if let Some(entry) = self.resident.get_mut(&page) {
            self.by_last_use.remove(&entry.last_use);
            entry.last_use = self.accesses;
            entry.dirty |= write;
            return Touch::Hit;
        }

        let mut evicted = None;
        if self.resident.len() == self.frames
            && let Some((_, victim)) = self.by_last_use.pop_first()
            && let Some(entry) = self.resident.remove(&victim)
        {
            evicted = Some(Evicted {
                page: victim,
                dirty: entry.dirty,
            });
        }

        self.resident.insert(
            page,
            LruEntry {
                last_use: self.accesses,
                dirty: write,
            },
        );
        Touch::Fault(evicted)
    }
}

struct Frame<P> {
    page: P,
    referenced: bool,
    dirty: bool,
}

pub struct Clock<P> {
    frames: usize,
    hand: usize,
    circle: Vec<Frame<P>>,
    index: HashMap<P, usize>,
}

impl<P: Page> Replacer<P> for Clock<P> {
    fn new(frames: usize) -> Self {
        Self {
            frames,
            hand: 0,
            circle: Vec::new(),
            index: HashMap::new(),
        }
    }

    fn touch(&mut self, page: P, write: bool) -> Touch<P> {
        if let Some(&i) = self.index.get(&page) {
            self.circle[i].referenced = true;
            self.circle[i].dirty |= write;
            return Touch::Hit;
        }

        let loaded = Frame {
            page,
            referenced: true,
            dirty: write,
        };

        if self.circle.len() < self.frames {
            self.index.insert(page, self.circle.len());
            self.circle.push(loaded);
            return Touch::Fault(None);
        }

        // A referenced page gets a second chance. The hand clears bits as it goes, so it stops
        // after at most one full turn.
        while self.circle[self.hand].referenced {
            self.circle[self.hand].referenced = false;
            self.hand = (self.hand + 1) % self.frames;
        }

        let victim = std::mem::replace(&mut self.circle[self.hand], loaded);
        self.index.remove(&victim.page);
        self.index.insert(page, self.hand);
        self.hand = (self.hand + 1) % self.frames;
        Touch::Fault(Some(Evicted {
            page: victim.page,
            dirty: victim.dirty,
        }))
    }
}

pub fn optimal_faults(trace: &[u32], frames: usize) -> usize {
    let mut resident = Vec::new();
    let mut faults = 0;
    for (now, page) in trace.iter().enumerate() {
        if resident.contains(page) {
            continue;
        }

        faults += 1;
        if resident.len() == frames {
            // A page that is never used again is the best victim, so treat it as furthest away.
            let next_use = |page: &u32| {
                trace[now..]
                    .iter()
                    .position(|next| next == page)
                    .unwrap_or(usize::MAX)
            };
            let victim = resident.iter().copied().max_by_key(next_use);
            resident.retain(|&page| Some(page) != victim);
        }
        resident.push(*page);
    }
    faults
}

#[cfg(test)]
mod tests;
