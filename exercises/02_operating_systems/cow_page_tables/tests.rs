use super::pool::Pool;
use super::{AddressSpace, Fault};
use Call::*;
use std::collections::{BTreeMap, BTreeSet};
use std::mem::ManuallyDrop;
use std::rc::Rc;

#[derive(Clone, Copy, Debug)]
enum Call {
    Map(u64),
    MapReadOnly(u64),
    Unmap(u64),
    Write(u64),
    Fork,
    End,
}

const PAGES: [u64; 8] = [
    0,
    511,
    512,
    (1 << 18) - 1,
    1 << 18,
    (1 << 27) - 1,
    1 << 27,
    (1 << 36) - 1,
];

/// For each page: whether it is writable, and its first and last byte.
type Model = BTreeMap<u64, (bool, Rc<[u8; 2]>)>;

/// Each call specifies its address space. A forked child gets the next unused number.
fn check(calls: &[(usize, Call)]) {
    run(calls, true);
    run(calls, false);
}

/// Reading fills the TLB. With `reads` off, calls also hit pages that are not in the TLB.
fn run(calls: &[(usize, Call)], reads: bool) {
    let pool = Pool::default();
    let mut spaces = vec![Some((
        ManuallyDrop::new(AddressSpace::new(&pool)),
        Model::new(),
    ))];
    let mut copies = 0;
    for (i, &(who, call)) in calls.iter().enumerate() {
        let done = &calls[..=i];
        let (space, model) = spaces[who].as_mut().unwrap();
        let same = |expected: bool, got: bool| {
            assert!(
                got == expected,
                "last call in the (space, call) sequence {done:?}: expected {expected}, got {got}"
            )
        };
        match call {
            Map(page) | MapReadOnly(page) => {
                let writable = matches!(call, Map(_));
                same(!model.contains_key(&page), space.map(page, writable));
                model.entry(page).or_insert((writable, Rc::default()));
            }
            Unmap(page) => same(model.remove(&page).is_some(), space.unmap(page)),
            Write(page) => {
                let expected = match model.get_mut(&page) {
                    None => Err(Fault::NotMapped),
                    Some((false, _)) => Err(Fault::ReadOnly),
                    Some((true, bytes)) => {
                        copies += usize::from(Rc::strong_count(bytes) > 1);
                        Rc::make_mut(bytes)[i % 2] = i as u8;
                        Ok(())
                    }
                };
                let got = space.write(page * 4096 + i as u64 % 2 * 4095, i as u8);
                assert!(
                    got == expected,
                    "last call in the (space, call) sequence {done:?}: expected {expected:?}, \
                     got {got:?}"
                );
            }
            Fork => {
                let child = (ManuallyDrop::new(space.fork()), model.clone());
                spaces.push(Some(child));
            }
            End => drop(ManuallyDrop::into_inner(spaces[who].take().unwrap().0)),
        }
        let (mut tables, mut data) = (BTreeSet::new(), BTreeSet::new());
        for (n, each) in spaces.iter_mut().enumerate() {
            let Some((space, model)) = each else { continue };
            tables.insert((n, 4, 0));
            for page in PAGES.into_iter().filter(|_| reads || i + 1 == calls.len()) {
                let expected = model.get(&page).map(|p| *p.1).ok_or(Fault::NotMapped);
                let got = space
                    .read(page * 4096)
                    .and_then(|first| Ok([first, space.read(page * 4096 + 4095)?]));
                assert!(
                    got == expected,
                    "after (space, call) {done:?}\nfirst and last byte of page {page} in space {n}: expected {expected:?}, got {got:?}"
                );
            }
            for (page, (_, bytes)) in model {
                tables.extend((1..4).map(|level| (n, level, page >> (9 * level))));
                data.insert(Rc::as_ptr(bytes));
            }
        }
        let (expected, got) = ([tables.len(), data.len(), copies], pool.counts());
        assert!(
            got == expected,
            "after (space, call) {done:?}\n[tables, data frames, copies]: expected {expected:?}, got {got:?}"
        );
    }
}

#[test]
fn mapped_page_retains_writes() {
    for page in PAGES {
        check(&[Map(page), Write(page), MapReadOnly(page), Write(page)].map(|c| (0, c)));
    }
}

#[test]
fn unmap_releases_exactly_the_empty_tables() {
    for page in PAGES {
        check(
            &[
                MapReadOnly(0),
                Unmap(page),
                Map(page),
                Write(page),
                Unmap(page),
                Map(page),
                Unmap(0),
                Unmap(page),
            ]
            .map(|c| (0, c)),
        );
    }
}

#[test]
fn drop_releases_a_space_that_never_forked() {
    check(&[(0, End)]);
    for page in PAGES {
        check(&[MapReadOnly(0), Map(page), End].map(|c| (0, c)));
    }
}

#[test]
fn first_writer_copies_and_last_owner_does_not() {
    for first in 0..2 {
        check(&[
            (0, Map(0)),
            (0, Write(0)),
            (0, Fork),
            (0, Map(511)),
            (first, Write(0)),
            (1 - first, Write(0)),
            (0, Fork),
            (2, Fork),
            (3, Write(0)),
            (2, Unmap(0)),
            (0, Write(0)),
        ]);
    }
    for page in PAGES {
        for first in 0..2 {
            check(&[
                (0, Map(0)),
                (0, Map(page)),
                (0, Fork),
                (first, Write(0)),
                (first, Write(page)),
                (1 - first, Write(page)),
                (first, End),
            ]);
        }
    }
}

#[test]
fn a_read_only_page_stays_read_only() {
    check(&[
        (0, MapReadOnly(0)),
        (0, Fork),
        (1, Write(0)),
        (0, Write(0)),
        (0, Unmap(0)),
    ]);
    for page in PAGES {
        check(&[
            (0, MapReadOnly(0)),
            (0, Map(page)),
            (0, Fork),
            (1, Map(page)),
            (1, Write(page)),
            (1, Write(0)),
        ]);
    }
}

#[test]
fn drop_releases_all_frames_and_tables() {
    for first in 0..2 {
        check(&[
            (0, Map(0)),
            (0, Map(1 << 27)),
            (0, Fork),
            (first, End),
            (1 - first, Write(0)),
            (1 - first, End),
        ]);
    }
}

#[test]
fn random_calls_match_the_model() {
    seeded::cases(30, |rng| {
        let pages = rng.vec(3, |rng| *rng.pick(&PAGES));
        let (mut alive, mut next, mut calls) = (vec![0], 1, Vec::new());
        for _ in 0..30 {
            let (who, page) = (*rng.pick(&alive), *rng.pick(&pages));
            let call = [
                Map(page),
                MapReadOnly(page),
                Unmap(page),
                Write(page),
                Fork,
                End,
            ][rng.weighted(&[4, 1, 2, 6, 2, 1])];
            match call {
                Fork if next < 6 => {
                    alive.push(next);
                    next += 1;
                }
                End if alive.len() > 1 => alive.retain(|&n| n != who),
                Fork | End => continue,
                _ => {}
            }
            calls.push((who, call));
        }
        calls.extend(alive.into_iter().map(|who| (who, End)));
        check(&calls);
    });
}
