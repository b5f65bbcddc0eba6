//! Injects a crash at every step of a workload and at every step of its recovery.

use crate::disk::Disk;
use crate::survive::Survival;
use seeded::Rng;

/// The maximum number of unsynced changes that are also tested individually.
const SINGLE: usize = 6;
/// The number of additional random outcomes per crash.
const OUTCOMES: usize = 4;
/// The number of random outcomes per crash during recovery.
const OUTCOMES_OF_RECOVERY: usize = 1;

/// Statistics about a [`sweep`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Swept {
    /// The number of crash points: one for each change the workload makes, plus one at the end.
    pub moments: u64,
    /// The number of disk states checked.
    pub disks: u64,
}

/// Runs `workload` on copies of `start`, crashing at each change and once after the end, and calls
/// `check` on the resulting disk states.
///
/// `workload` returns what the code under test acknowledged, and should stop at the first error.
/// `check` receives that value and the disk as it would be found after a restart. For each crash,
/// it sees these outcomes, without duplicates: no unsynced change survives, all survive, all but
/// one or only one survives (for up to six changes), and four random outcomes.
///
/// Then `recover` runs on each of those disks, again crashing at each change and once after the
/// end, and `check` is called on the results. `recover` should open the store under test and drop
/// it.
///
/// A panic propagates, and the disk's history is printed after its message.
pub fn sweep<T>(
    start: &Disk,
    seed: u64,
    workload: impl Fn(&Disk) -> T,
    recover: impl Fn(&Disk),
    check: impl Fn(&Disk, &T),
) -> Swept {
    let mut rng = Rng::new(seed);
    let mut swept = Swept {
        moments: 0,
        disks: 0,
    };
    let mut check = |disk: &Disk, promised: &T| {
        swept.disks += 1;
        telling(disk, || check(disk, promised));
    };
    let steps = steps_of(&start.copy(), &workload);
    for step in 1..=steps + 1 {
        let disk = start.copy();
        let promised = crash(&disk, step, &workload);
        for found in outcomes(&disk, &mut rng, OUTCOMES) {
            check(&found.same(), &promised);
            let steps = steps_of(&found.same(), &recover);
            if steps == 0 {
                continue;
            }
            for step in 1..=steps + 1 {
                let disk = found.same();
                crash(&disk, step, &recover);
                for found in outcomes(&disk, &mut rng, OUTCOMES_OF_RECOVERY) {
                    check(&found, &promised);
                }
            }
        }
    }
    swept.moments = steps + 1;
    swept
}

fn steps_of<T>(disk: &Disk, run: impl Fn(&Disk) -> T) -> u64 {
    telling(disk, || run(disk));
    disk.steps()
}

fn crash<T>(disk: &Disk, step: u64, run: impl Fn(&Disk) -> T) -> T {
    disk.fail_at(step);
    let result = telling(disk, || run(disk));
    disk.fail();
    result
}

/// Returns the distinct disk states that a crash can leave.
fn outcomes(disk: &Disk, rng: &mut Rng, seeded: usize) -> Vec<Disk> {
    let mut survivals = vec![Survival::Nothing, Survival::Everything];
    if let several @ 2..=SINGLE = disk.unsynced() {
        survivals.extend((0..several).map(Survival::AllBut));
        survivals.extend((0..several).map(Survival::Only));
    }
    survivals.extend((0..seeded).map(|_| Survival::Seeded(rng.next_u64())));
    let mut found: Vec<Disk> = Vec::new();
    for survival in survivals {
        let one = disk.after_crash(survival);
        if !found.iter().any(|other| other.has_files_of(&one)) {
            found.push(one);
        }
    }
    found
}

impl Disk {
    fn has_files_of(&self, other: &Disk) -> bool {
        fn files(state: &crate::state::State) -> impl Iterator<Item = (&str, &[u8])> {
            let names = state.names.iter();
            names.map(|(name, id)| (&**name, &state.content(*id).now[..]))
        }
        let (this, other) = (self.state(), other.state());
        files(&this).eq(files(&other))
    }

    /// Returns a copy that keeps the history.
    fn same(&self) -> Disk {
        let state = self.state().clone();
        Disk::of(state)
    }
}

/// Calls `f` and prints the disk's history if it panics.
fn telling<R>(disk: &Disk, f: impl FnOnce() -> R) -> R {
    struct Story<'a>(&'a Disk);
    impl Drop for Story<'_> {
        fn drop(&mut self) {
            eprintln!("disk history:{}", self.0.story());
        }
    }
    let story = Story(disk);
    let result = f();
    std::mem::forget(story);
    result
}
