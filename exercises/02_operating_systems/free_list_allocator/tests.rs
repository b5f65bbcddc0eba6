use super::Heap;
use Call::*;
use counted::{fail, no_panic};
use std::fmt;

#[global_allocator]
static ALLOC: counted::Alloc = counted::Alloc;

#[test]
fn splits_block_if_remainder_can_hold_a_header() {
    for size in 0..=49 {
        check(64, &[Alloc(size, 1), Alloc(0, 1)]);
    }
}

#[test]
fn the_payload_is_aligned_and_the_gap_stays_free() {
    for power in 0..=12 {
        for size in [5, 16, 24, 32] {
            check(4200, &[Alloc(size, 1), Alloc(8, 1 << power), Alloc(8, 1)]);
        }
    }
}

#[test]
fn coalesces_free_neighbors_in_any_order() {
    for [a, b, c] in [[16, 48, 80], [48, 16, 80], [16, 80, 48], [80, 48, 16]] {
        check(
            96,
            &[
                Alloc(16, 1),
                Alloc(16, 1),
                Alloc(16, 1),
                Free(a),
                Free(b),
                Free(c),
                Alloc(80, 1),
            ],
        );
    }
    check(16, &[Alloc(0, 16), Free(16), Alloc(0, 1)]);
}

#[test]
fn rejects_invalid_offsets() {
    for at in (0..=104).chain([usize::MAX]) {
        check(
            96,
            &[
                Alloc(16, 1),
                Alloc(16, 1),
                Free(16),
                Free(at),
                Free(at),
                Realloc(at, 0, 1),
            ],
        );
    }
}

#[test]
fn rejects_fake_header_inside_a_payload() {
    let mut bytes = [0; 256];
    let mut heap = Heap::new(&mut bytes);
    heap.alloc(8, 1);
    heap.alloc(40, 1);
    heap.bytes.copy_within(..16, 56);
    assert!(
        heap.realloc(72, 1, 1).is_none() && heap.free(72).is_err(),
        "72 is inside a payload, right after a copy of a header: expected both calls to fail, \
         got success"
    );
}

#[test]
fn huge_requests_fail_cleanly() {
    for less in 0..64 {
        check(
            96,
            &[
                Alloc(8, 1),
                Alloc(usize::MAX - less, 8),
                Realloc(16, usize::MAX - less, 8),
                Alloc(less, usize::MAX / 2 + 1),
            ],
        );
    }
    for n in (7..usize::BITS).map(|power| 1 << power) {
        check(
            96,
            &[
                Alloc(8, 1),
                Alloc(n, 1),
                Realloc(16, n, 1),
                Realloc(16, 8, n),
                Free(n + 16),
            ],
        );
    }
}

#[test]
fn realloc_keeps_the_contents() {
    for size in [0, 5, 40, 41, 120, 121] {
        for align in [1, 32] {
            check(192, &[Alloc(40, 1), Realloc(16, size, align)]);
        }
    }
    // The new payload is 8 bytes larger than requested.
    check(112, &[Alloc(40, 1), Realloc(16, 8, 32)]);
    check(140_000, &[Alloc(66_000, 1), Realloc(16, 66_001, 1)]);
    // An empty payload at the very end.
    check(
        64,
        &[
            Alloc(32, 1),
            Alloc(0, 1),
            Realloc(64, 0, 1),
            Free(16),
            Realloc(64, 8, 1),
        ],
    );
}

#[test]
fn random_calls_agree_with_the_model() {
    seeded::cases(60, |rng| {
        let mut bytes = [0xee; 512];
        let (mut heap, mut model) = (
            Heap::new(&mut bytes),
            Model {
                len: 512,
                used: vec![],
            },
        );
        for _ in 0..60 {
            let (size, align) = (rng.below(90), 1 << rng.below(7));
            let at = model.used.get(rng.below(6)).map_or(0, |u| u.0);
            step(
                &mut heap,
                &mut model,
                *rng.pick(&[Alloc(size, align), Free(at), Realloc(at, size, align)]),
            );
        }
    });
}

#[derive(Clone, Copy, Debug)]
enum Call {
    Alloc(usize, usize),
    Free(usize),
    Realloc(usize, usize, usize),
}

/// The allocated payloads, in order. Everything else is free.
struct Model {
    len: usize,
    used: Vec<(usize, Vec<u8>)>,
}

impl Model {
    fn blocks(&self) -> Vec<(usize, usize, bool)> {
        let (mut all, mut at) = (Vec::new(), 0);
        for (offset, data) in &self.used {
            all.push((at, offset - 16, false));
            at = offset + data.len();
            all.push((offset - 16, at, true));
        }
        all.push((at, self.len, false));
        all.retain(|b| b.0 < b.1);
        all
    }

    fn find(&self, offset: usize) -> Option<usize> {
        self.used.iter().position(|u| u.0 == offset)
    }

    fn call(&mut self, call: Call) -> Option<usize> {
        match call {
            Alloc(size, align) => {
                self.blocks()
                    .into_iter()
                    .filter(|b| !b.2)
                    .find_map(|(start, end, _)| {
                        let at = (start + 16..=end)
                            .step_by(8)
                            .find(|at| at % align == 0 && at - start != 24 && size <= end - at)?;
                        let size = size.next_multiple_of(8);
                        self.used.push((
                            at,
                            vec![0; if end - at - size < 16 { end - at } else { size }],
                        ));
                        self.used.sort();
                        Some(at)
                    })
            }
            Free(at) => self.find(at).map(|i| self.used.remove(i).0),
            Realloc(at, size, align) => {
                if size <= self.used[self.find(at)?].1.len() && at % align == 0 {
                    return Some(at);
                }
                let new = self.call(Alloc(size, align))?;
                self.call(Free(at));
                Some(new)
            }
        }
    }
}

fn layout(blocks: &[(usize, usize, bool)]) -> impl fmt::Display {
    fmt::from_fn(move |f| {
        blocks.iter().try_for_each(|&(start, end, used)| {
            write!(f, "[{start}..{end} {}]", if used { "used" } else { "free" })
        })
    })
}

fn step(heap: &mut Heap, model: &mut Model, call: Call) {
    let before = model.blocks();
    let call_text = match call {
        Alloc(size, align) => format!("alloc(size: {size}, align: {align})"),
        Free(at) => format!("free({at})"),
        Realloc(at, size, align) => format!("realloc({at}, size: {size}, align: {align})"),
    };
    let what = format_args!("the blocks: {}\n{call_text}", layout(&before));
    let old = match call {
        Realloc(at, ..) => model.find(at).map(|i| model.used[i].1.clone()),
        _ => None,
    };
    let run = || match call {
        Alloc(size, align) => heap.alloc(size, align),
        Free(at) => heap.free(at).ok().map(|()| at),
        Realloc(at, size, align) => heap.realloc(at, size, align),
    };
    let (got, taken) = no_panic!(counted::allocations(run), "{what}");
    let result = model.call(call);
    let show = |r: Option<usize>| r.map_or("failure".into(), |at| format!("success at {at}"));
    if got != result {
        fail(what, show(result), show(got));
    }
    assert!(
        taken.calls == 0,
        "{call:?}: expected no memory use outside the slice, got an allocation"
    );
    let got: Vec<_> = no_panic!(
        heap.blocks().map(|b| (b.start, b.end, b.used)).collect(),
        "{what}\nreading the headers afterward, which the call must leave intact"
    );
    if got != model.blocks() {
        let input = format_args!("{what}\nthe blocks afterward");
        fail(input, layout(&model.blocks()), layout(&got));
    }
    for (at, data) in &mut model.used {
        let payload = &mut heap.bytes[*at..*at + data.len()];
        if Some(*at) == result {
            if let Some(old) = &old {
                expect_bytes(
                    payload,
                    old,
                    format_args!("{what}\nthe old contents at {at}"),
                );
            }
            *data = (0..data.len())
                .map(|i| ((*at * 7 + i) % 251) as u8)
                .collect();
            payload.copy_from_slice(data);
        }
        expect_bytes(payload, data, format_args!("{what}\nthe payload at {at}"));
    }
}

/// Reports the first byte that differs.
#[track_caller]
fn expect_bytes(actual: &[u8], expected: &[u8], what: std::fmt::Arguments) {
    for (i, (actual, expected)) in actual.iter().zip(expected).enumerate() {
        if actual != expected {
            fail(
                format_args!("{what} must be preserved"),
                format_args!("{expected:#04x} in byte {i}"),
                format_args!("{actual:#04x}"),
            );
        }
    }
}

fn check(len: usize, calls: &[Call]) {
    let mut bytes = vec![0xee; len];
    let (mut heap, mut model) = (Heap::new(&mut bytes), Model { len, used: vec![] });
    for &call in calls {
        step(&mut heap, &mut model, call);
    }
}
