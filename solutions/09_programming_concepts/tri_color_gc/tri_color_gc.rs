pub mod heap;

use heap::{Heap, Id};

#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Phase {
    #[default]
    Idle,
    Marking,
    /// The slots in `next..end` haven't been swept yet.
    Sweeping {
        next: Id,
        end: Id,
    },
}

#[derive(Debug, Default)]
pub struct Gc {
    pub heap: Heap,
    pub roots: [Option<Id>; 4],
    phase: Phase,
    /// The worklist: marked objects whose fields haven't been scanned yet.
    gray: Vec<Id>,
}

impl Gc {
    pub fn alloc(&mut self, root: usize) -> Id {
        let id = self.heap.alloc();

        // A new object must survive this cycle, so it starts black. It starts white if no sweep is
        // going to reach its slot, because nothing would clear the mark for the next cycle.
        let marked = match self.phase {
            Phase::Idle => false,
            Phase::Marking => true,
            Phase::Sweeping { next, end } => (next..end).contains(&id),
        };
        self.heap.set_marked(id, marked);

        self.roots[root] = Some(id);
        id
    }

    pub fn set_root(&mut self, root: usize, target: Option<Id>) {
        // The roots are scanned only at the start of a cycle, so they need the barrier too.
        self.shade(target);
        self.roots[root] = target;
    }

    pub fn write(&mut self, object: Id, field: usize, target: Option<Id>) {
        // This is the write barrier. A black object isn't scanned again, so a white object that
        // only it references would be freed while it is still reachable.
        self.shade(target);
        self.heap.set_field(object, field, target);
    }

    /// `budget` is at least 1.
    pub fn step(&mut self, budget: usize) -> bool {
        if self.phase == Phase::Idle {
            self.phase = Phase::Marking;
            for root in self.roots {
                self.shade(root);
            }
        }

        for _ in 0..budget {
            if let Phase::Sweeping { next, end } = self.phase {
                if next == end {
                    self.phase = Phase::Idle;
                    return true;
                }
                self.sweep(next);
                self.phase = Phase::Sweeping {
                    next: next + 1,
                    end,
                };
            } else if let Some(id) = self.gray.pop() {
                for target in self.heap.fields(id) {
                    self.shade(target);
                }
            } else {
                // With no gray objects left, every white one is garbage. Fixing `end` now keeps a
                // growing heap from prolonging the sweep forever.
                self.phase = Phase::Sweeping {
                    next: 0,
                    end: self.heap.slots(),
                };
            }
        }
        false
    }

    /// Turns a white object gray during the marking phase.
    fn shade(&mut self, target: Option<Id>) {
        if let Some(id) = target
            && self.phase == Phase::Marking
            && !self.heap.is_marked(id)
        {
            self.heap.set_marked(id, true);
            self.gray.push(id);
        }
    }

    /// Frees a slot's object if it is white.
    fn sweep(&mut self, id: Id) {
        if !self.heap.is_allocated(id) {
            return;
        }
        if self.heap.is_marked(id) {
            // The survivor must start the next cycle white.
            self.heap.set_marked(id, false);
        } else {
            self.heap.free(id);
        }
    }
}

#[cfg(test)]
mod tests;
