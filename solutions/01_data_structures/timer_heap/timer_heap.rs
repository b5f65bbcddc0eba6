use counted::CountedVec;

/// The caller's reference to a timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Handle {
    ticket: usize,
    generation: u64,
}

/// A priority queue of timers, ordered by deadline.
pub struct TimerHeap<P> {
    /// No timer is due before its parent.
    heap: CountedVec<Timer<P>>,
    tickets: CountedVec<Ticket>,
    /// The free list: tickets that are not currently assigned to a timer.
    free: CountedVec<usize>,
}

struct Timer<P> {
    due: P,
    ticket: usize,
}

struct Ticket {
    /// The generation of the currently valid handle. It is incremented when that handle becomes
    /// stale.
    generation: u64,
    /// The timer's index in the heap, while the ticket is in use.
    position: usize,
}

impl<P: Ord> TimerHeap<P> {
    /// Creates an empty queue.
    pub fn new() -> Self {
        TimerHeap {
            heap: CountedVec::new(),
            tickets: CountedVec::new(),
            free: CountedVec::new(),
        }
    }

    pub fn len(&self) -> usize {
        self.heap.len()
    }

    pub fn is_empty(&self) -> bool {
        self.heap.is_empty()
    }

    /// Returns the earliest deadline.
    pub fn peek(&self) -> Option<&P> {
        self.heap.get(0).map(|timer| &timer.due)
    }

    /// Swaps two timers in the heap.
    fn swap(&mut self, i: usize, j: usize) {
        self.heap.swap(i, j);

        // Both timers have moved, so update their tickets, or their handles would lead to the wrong
        // timers.
        for position in [i, j] {
            let ticket = self.heap[position].ticket;
            self.tickets[ticket].position = position;
        }
    }

    /// Moves a timer up until it is not due before its parent.
    fn sift_up(&mut self, mut i: usize) {
        while i > 0 {
            let parent = (i - 1) / 2;
            if self.heap[parent].due <= self.heap[i].due {
                break;
            }
            self.swap(i, parent);
            i = parent;
        }
    }

    /// Moves a timer down until none of its children is due before it.
    fn sift_down(&mut self, mut i: usize) {
        loop {
            let mut child = 2 * i + 1;
            if child >= self.len() {
                break;
            }

            // Only the earlier child can become the parent of the other one.
            if child + 1 < self.len() && self.heap[child + 1].due < self.heap[child].due {
                child += 1;
            }

            if self.heap[i].due <= self.heap[child].due {
                break;
            }
            self.swap(i, child);
            i = child;
        }
    }

    /// Appends a timer to the heap and assigns it a ticket, without making any comparisons.
    fn append(&mut self, due: P) -> Handle {
        let position = self.len();

        // Reuse a ticket if possible. It keeps its generation, so its old handles stay stale.
        let ticket = match self.free.pop() {
            Some(ticket) => {
                self.tickets[ticket].position = position;
                ticket
            }
            None => {
                self.tickets.push(Ticket {
                    generation: 0,
                    position,
                });
                self.tickets.len() - 1
            }
        };

        self.heap.push(Timer { due, ticket });
        Handle {
            ticket,
            generation: self.tickets[ticket].generation,
        }
    }

    /// Adds a timer.
    pub fn push(&mut self, due: P) -> Handle {
        let handle = self.append(due);
        self.sift_up(self.len() - 1);
        handle
    }

    /// Builds a queue from these deadlines and returns it with their handles, in the same order.
    pub fn from_vec(times: Vec<P>) -> (Self, Vec<Handle>) {
        let mut queue = Self::new();
        let handles = times.into_iter().map(|due| queue.append(due)).collect();

        // Heapify from the last parent back to the root. Most timers are near the bottom and barely
        // move, so this takes O(n) time, while n pushes can take O(n log n).
        for i in (0..queue.len() / 2).rev() {
            queue.sift_down(i);
        }
        (queue, handles)
    }

    /// Returns the heap index of a handle's timer, or `None` if the handle is stale.
    fn position(&self, handle: Handle) -> Option<usize> {
        let ticket = self.tickets.get(handle.ticket)?;
        if ticket.generation != handle.generation {
            return None;
        }
        Some(ticket.position)
    }

    /// Removes the timer at a given heap index.
    fn take(&mut self, i: usize) -> Option<(Handle, P)> {
        // Fill the gap with the last timer, so that the array doesn't have to shift.
        let last = self.len().checked_sub(1)?;
        self.swap(i, last);
        let Timer { due, ticket } = self.heap.pop()?;
        if i < last {
            // The timer moved from the end may be due before its new parent or after its new
            // children.
            self.sift_up(i);
            self.sift_down(i);
        }

        // Incrementing the generation makes the handle stale before its ticket is reused.
        let generation = self.tickets[ticket].generation;
        self.tickets[ticket].generation += 1;
        self.free.push(ticket);
        Some((Handle { ticket, generation }, due))
    }

    /// Removes and returns the earliest timer.
    pub fn pop_min(&mut self) -> Option<(Handle, P)> {
        self.take(0)
    }

    /// Removes the timer that a handle refers to.
    pub fn cancel(&mut self, handle: Handle) -> Option<P> {
        let position = self.position(handle)?;
        let (_, due) = self.take(position)?;
        Some(due)
    }

    /// Changes a timer's deadline. Returns `false` if the handle is stale.
    pub fn update(&mut self, handle: Handle, due: P) -> bool {
        let Some(i) = self.position(handle) else {
            return false;
        };

        // The new deadline may be earlier or later, so the timer may have to move either way.
        self.heap[i].due = due;
        self.sift_up(i);
        self.sift_down(i);
        true
    }
}

impl<P: Ord> Default for TimerHeap<P> {
    fn default() -> Self {
        Self::new()
    }
}

#[cfg(test)]
mod tests;
