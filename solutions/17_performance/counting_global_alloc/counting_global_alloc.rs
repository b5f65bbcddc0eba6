use atomic::AtomicIsize;
use std::alloc::{GlobalAlloc, Layout};
use std::cell::Cell;
use std::sync::atomic::Ordering::Relaxed;

pub mod atomic;

#[derive(Debug, Default, Clone, Copy, PartialEq)]
pub struct Usage {
    /// The number of calls to `alloc` and `alloc_zeroed`.
    pub allocations: u64,
    pub reallocations: u64,
    /// Bytes allocated minus bytes freed.
    pub net: isize,
    /// The maximum value that `net` has reached. Starts at 0.
    pub peak: isize,
}

thread_local! {
    /// This thread's usage. Supports `get()`, `set(new)` and `replace(new)`.
    static USAGE: Cell<Usage> = const {
        Cell::new(Usage { allocations: 0, reallocations: 0, net: 0, peak: 0 })
    };
}

/// The kind of allocator call that changed the number of live bytes.
#[derive(Clone, Copy, PartialEq)]
enum Call {
    Alloc,
    Realloc,
    Dealloc,
}

pub struct Counting<A> {
    inner: A,
    live: AtomicIsize,
    peak: AtomicIsize,
}

impl<A> Counting<A> {
    /// Provided, as are `live` and `peak`.
    pub const fn new(inner: A) -> Self {
        Self {
            inner,
            live: AtomicIsize::new(0),
            peak: AtomicIsize::new(0),
        }
    }

    pub fn live(&self) -> isize {
        self.live.load(Relaxed)
    }

    pub fn peak(&self) -> isize {
        self.peak.load(Relaxed)
    }

    /// Records one call. This must not allocate, or the allocator would call itself forever.
    fn count(&self, call: Call, net: isize) {
        // Use one atomic operation for each update. With a separate load and store, another thread
        // could get in between, and a peak would be lost.
        let live = self.live.fetch_add(net, Relaxed) + net;
        self.peak.fetch_max(live, Relaxed);

        USAGE.set(USAGE.get().followed_by(Usage {
            allocations: u64::from(call == Call::Alloc),
            reallocations: u64::from(call == Call::Realloc),
            net,
            peak: net.max(0),
        }));
    }
}

impl Usage {
    /// Combines the usage of two consecutive periods.
    fn followed_by(self, next: Self) -> Self {
        Self {
            allocations: self.allocations + next.allocations,
            reallocations: self.reallocations + next.reallocations,
            net: self.net + next.net,
            // The second period's peak is relative to where the first one ended.
            peak: self.peak.max(self.net + next.peak),
        }
    }
}

// SAFETY: every call is forwarded to `inner` unchanged, so the caller's guarantees apply there too.
unsafe impl<A: GlobalAlloc> GlobalAlloc for Counting<A> {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        let block = unsafe { self.inner.alloc(layout) };
        if !block.is_null() {
            self.count(Call::Alloc, layout.size() as isize);
        }
        block
    }

    unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
        let block = unsafe { self.inner.alloc_zeroed(layout) };
        if !block.is_null() {
            self.count(Call::Alloc, layout.size() as isize);
        }
        block
    }

    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        self.count(Call::Dealloc, -(layout.size() as isize));
        unsafe { self.inner.dealloc(block, layout) }
    }

    /// `layout` holds the old size.
    unsafe fn realloc(&self, block: *mut u8, layout: Layout, new_size: usize) -> *mut u8 {
        let moved = unsafe { self.inner.realloc(block, layout, new_size) };
        // If this fails, the old block is still live, so nothing has changed.
        if !moved.is_null() {
            self.count(Call::Realloc, new_size as isize - layout.size() as isize);
        }
        moved
    }
}

/// `work` does not panic.
pub fn measure<R>(work: impl FnOnce() -> R) -> (R, Usage) {
    // Start from zero, so that an earlier peak doesn't count.
    let before = USAGE.take();
    let result = work();
    let during = USAGE.get();

    // Add the earlier usage back, so that an enclosing `measure` sees everything.
    USAGE.set(before.followed_by(during));
    (result, during)
}

#[cfg(test)]
mod tests;
