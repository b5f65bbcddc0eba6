//! A global allocator that counts allocations.

use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::Cell;

/// The system allocator, with counters for [`allocations`]. Install it in a test file like this:
///
/// ```
/// #[global_allocator]
/// static ALLOC: counted::Alloc = counted::Alloc;
/// # fn main() {}
/// ```
pub struct Alloc;

/// A closure's heap usage on its own thread, as returned by [`allocations`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Allocations {
    /// The number of allocations, including reallocations.
    pub calls: u64,
    /// The total number of bytes requested.
    pub bytes: u64,
    /// The peak number of live bytes, relative to the start.
    pub peak: u64,
    /// The net change in live bytes. It is negative if older allocations were freed.
    pub left: i64,
}

#[derive(Clone, Copy)]
struct Heap {
    calls: u64,
    bytes: u64,
    live: i64,
    peak: i64,
}

thread_local! {
    // Const-initialized and has no destructor, so accessing it never allocates.
    static HEAP: Cell<Heap> = const { Cell::new(Heap { calls: 0, bytes: 0, live: 0, peak: 0 }) };
}

/// Runs `f` and returns its result and the allocations it made on this thread.
///
/// # Panics
/// Panics if [`Alloc`] is not the global allocator, because every count would be zero.
pub fn allocations<R>(f: impl FnOnce() -> R) -> (R, Allocations) {
    assert_installed();
    measure(f)
}

/// Like [`allocations`], but returns zeros if the allocator is not installed.
pub(crate) fn measure<R>(f: impl FnOnce() -> R) -> (R, Allocations) {
    let before = HEAP.get();
    let outer = OuterPeak(before.peak);
    HEAP.set(Heap {
        peak: before.live,
        ..before
    });

    let result = f();
    let after = HEAP.get();
    drop(outer);

    let did = Allocations {
        calls: after.calls - before.calls,
        bytes: after.bytes - before.bytes,
        peak: (after.peak - before.live) as u64,
        left: after.live - before.live,
    };
    (result, did)
}

/// Restores the peak of the enclosing measurement, even if the closure panics.
struct OuterPeak(i64);

impl Drop for OuterPeak {
    fn drop(&mut self) {
        let heap = HEAP.get();
        HEAP.set(Heap {
            peak: heap.peak.max(self.0),
            ..heap
        });
    }
}

fn assert_installed() {
    let before = HEAP.get().calls;
    drop(std::hint::black_box(Box::new(0_u8)));
    assert!(
        HEAP.get().calls > before,
        "the tests are missing `#[global_allocator] static ALLOC: counted::Alloc = counted::Alloc;`"
    );
}

/// Adds the allocations that another thread made on behalf of this one.
pub(crate) fn add(other: Allocations) {
    let heap = HEAP.get();
    HEAP.set(Heap {
        calls: heap.calls + other.calls,
        bytes: heap.bytes + other.bytes,
        live: heap.live + other.left,
        peak: heap.peak.max(heap.live + other.peak as i64),
    });
}

fn record_allocation(size: usize, grown_by: i64) {
    let heap = HEAP.get();
    let live = heap.live + grown_by;
    HEAP.set(Heap {
        calls: heap.calls + 1,
        bytes: heap.bytes + size as u64,
        live,
        peak: heap.peak.max(live),
    });
}

// SAFETY: every call is forwarded unchanged to the system allocator, and counting never allocates.
unsafe impl GlobalAlloc for Alloc {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        record_allocation(layout.size(), layout.size() as i64);
        unsafe { System.alloc(layout) }
    }

    unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
        record_allocation(layout.size(), layout.size() as i64);
        unsafe { System.alloc_zeroed(layout) }
    }

    unsafe fn realloc(&self, block: *mut u8, layout: Layout, new_size: usize) -> *mut u8 {
        record_allocation(new_size, new_size as i64 - layout.size() as i64);
        unsafe { System.realloc(block, layout, new_size) }
    }

    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        let heap = HEAP.get();
        HEAP.set(Heap {
            live: heap.live - layout.size() as i64,
            ..heap
        });
        unsafe { System.dealloc(block, layout) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[global_allocator]
    static ALLOC: Alloc = Alloc;

    #[test]
    fn counts_calls_bytes_and_peak() {
        let (_, did) = allocations(|| {
            drop(vec![0_u8; 1000]);
            drop(vec![0_u8; 600]);
        });
        assert_eq!((did.calls, did.bytes), (2, 1600));
        assert_eq!((did.peak, did.left), (1000, 0));
    }

    #[test]
    fn catches_a_leak_and_reports_retained_bytes() {
        let (kept, did) = allocations(|| vec![0_u8; 10]);
        assert_eq!(did.left, 10);
        assert_eq!(allocations(|| drop(kept)).1.left, -10);
        let (block, did) = allocations(|| Box::leak(Box::new([0_u8; 32])));
        assert_eq!(did.left, 32);
        // SAFETY: the pointer was just leaked from a box and is not used again.
        drop(unsafe { Box::from_raw(block) });
    }

    #[test]
    fn catches_growth_one_element_at_a_time() {
        let thrifty = |n: u32| (0..n).fold(Vec::new(), |xs: Vec<u32>, x| [xs, vec![x]].concat());
        let doubling = |n: u32| {
            let mut xs = Vec::new();
            (0..n).for_each(|x| xs.push(x));
            xs
        };
        assert!(allocations(|| thrifty(1000)).1.calls >= 1000);
        assert!(allocations(|| doubling(1000)).1.calls <= 11);
    }

    #[test]
    fn nested_measurements_keep_their_own_peaks() {
        let (inner, outer) = allocations(|| {
            drop(vec![0_u8; 500]);
            let _held = Box::new([0_u8; 100]);
            allocations(|| drop(vec![0_u8; 50])).1
        });
        assert_eq!((inner.peak, outer.peak), (50, 500));
    }

    #[test]
    fn other_threads_are_not_counted() {
        let (_, did) = allocations(|| {
            std::thread::scope(|s| {
                s.spawn(|| drop(vec![0_u8; 1 << 20]));
            });
        });
        assert!(did.bytes < 1 << 19, "{did:?}");
    }
}
