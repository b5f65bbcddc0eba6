use crate::apply;
use crate::model::CloudError::{Denied, NotFound, Throttled, Timeout};
use crate::model::Outcome::{Done, Failed, Skipped};
use crate::model::{
    Action, ApplyError, Change, Cloud, CloudError, Id, Object, Outcome, Plan, State, StateStore,
    StoreError,
};
use clock::Clock;
use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};

#[track_caller]
fn same<T: PartialEq + std::fmt::Debug>(input: &str, expected: T, got: T) {
    assert!(
        expected == got,
        "{input}\nexpected {expected:?}\ngot      {got:?}"
    );
}

#[derive(Debug)]
struct Real {
    address: String,
    token: String,
    inputs: Vec<Id>,
    configured: bool,
}

struct World {
    state: State,
    real: BTreeMap<Id, Real>,
    last_id: Id,
    /// The results of the next cloud calls. A call that times out takes effect.
    faults: VecDeque<Option<CloudError>>,
    /// The number of calls, to the cloud or the store, before the run is killed and nothing takes
    /// effect.
    life: usize,
    store_failed: bool,
    clock: Clock,
    /// The time of each cloud call in milliseconds.
    times: Vec<u128>,
    log: String,
}

struct Handle<'a>(&'a RefCell<World>);

impl World {
    fn alive(&mut self) -> bool {
        assert!(
            !self.store_failed,
            "{}\nexpected no more calls after the store failed",
            self.log
        );
        let alive = self.life > 0;
        self.life -= usize::from(alive);
        alive
    }

    fn call<T: std::fmt::Debug>(
        &mut self,
        name: &str,
        effect: impl FnOnce(&mut Self) -> Result<T, CloudError>,
    ) -> Result<T, CloudError> {
        assert!(
            self.times.len() < 300,
            "expected at most 6 attempts per call, got 300 calls in one run"
        );
        self.times.push(self.clock.now().as_millis());
        let result = match if self.alive() {
            self.faults.pop_front().flatten()
        } else {
            Some(Denied)
        } {
            None => effect(self),
            Some(Timeout) => {
                let _ = effect(self);
                Err(Timeout)
            }
            Some(error) => Err(error),
        };
        self.log += &format!("{name}: {result:?}; ");
        result
    }

    fn access_store(&mut self, name: &str) -> Result<(), StoreError> {
        self.store_failed = !self.alive();
        self.log += &format!("{name}{}; ", if self.store_failed { " fails" } else { "" });
        if self.store_failed {
            Err(StoreError)
        } else {
            Ok(())
        }
    }
}

impl Cloud for Handle<'_> {
    fn create(&mut self, address: &str, inputs: &[Id], token: &str) -> Result<Id, CloudError> {
        self.0
            .borrow_mut()
            .call(&format!("create {address}"), |world| {
                if let Some((&id, _)) = world.real.iter().find(|(_, real)| real.token == token) {
                    return Ok(id);
                }
                world.last_id += 1;
                world.real.insert(
                    world.last_id,
                    Real {
                        address: address.into(),
                        token: token.into(),
                        inputs: inputs.to_vec(),
                        configured: false,
                    },
                );
                Ok(world.last_id)
            })
    }

    fn configure(&mut self, id: Id) -> Result<(), CloudError> {
        let mut world = self.0.borrow_mut();
        let saved = world
            .state
            .objects
            .values()
            .any(|object| *object == Object { id, tainted: true });
        assert!(
            saved,
            "{}\nexpected object {id} to be saved as tainted before configure, got {:?}",
            world.log, world.state
        );
        world.call(&format!("configure {id}"), |world| {
            world
                .real
                .get_mut(&id)
                .map(|real| real.configured = true)
                .ok_or(NotFound)
        })
    }

    fn delete(&mut self, id: Id) -> Result<(), CloudError> {
        self.0.borrow_mut().call(&format!("delete {id}"), |world| {
            world.real.remove(&id).map(drop).ok_or(NotFound)
        })
    }
}

impl StateStore for Handle<'_> {
    fn load(&mut self) -> Result<State, StoreError> {
        let mut world = self.0.borrow_mut();
        world.access_store("load").map(|()| world.state.clone())
    }

    fn save(&mut self, state: &State) -> Result<(), StoreError> {
        let mut world = self.0.borrow_mut();
        world.access_store("save")?;
        let (old, log) = (&world.state, &world.log);
        assert!(
            state.serial > old.serial && state.lineage == old.lineage,
            "{log}\nexpected the same lineage and a greater serial than {old:?}, got {state:?}"
        );
        for (address, object) in &old.objects {
            assert!(
                state.objects.contains_key(address) || !world.real.contains_key(&object.id),
                "{log}\nexpected {address} to stay in the state, because it still exists"
            );
        }
        world.state = state.clone();
        Ok(())
    }
}

fn world() -> RefCell<World> {
    let state = State {
        lineage: 1,
        serial: 7,
        objects: BTreeMap::new(),
    };
    RefCell::new(World {
        state,
        real: BTreeMap::new(),
        last_id: 0,
        faults: VecDeque::new(),
        life: 0,
        store_failed: false,
        clock: Clock::new(),
        times: vec![],
        log: String::new(),
    })
}

/// Resources with their inputs, in dependency order. Each letter is an address.
type Config<'a> = &'a [(char, &'a str)];

const CONFIG: Config = &[('n', ""), ('s', "n"), ('d', "sn"), ('b', "")];

/// Deletes tainted and unconfigured resources, and creates the missing ones.
fn plan(world: &RefCell<World>, config: Config) -> Plan {
    let State {
        lineage,
        serial,
        objects,
    } = world.borrow().state.clone();
    let mut changes: Vec<Change> = Vec::new();
    for (address, object) in &objects {
        if object.tainted || !config.iter().any(|(name, _)| address.contains(*name)) {
            changes.push(Change {
                address: address.clone(),
                action: Action::Delete,
                after: vec![],
            });
        }
    }
    for (name, inputs) in config {
        let (address, inputs) = (
            name.to_string(),
            Vec::from_iter(inputs.chars().map(String::from)),
        );
        if objects.get(&address).is_none_or(|object| object.tainted) {
            let after = (0..changes.len())
                .filter(|&i| changes[i].address == address || inputs.contains(&changes[i].address))
                .collect();
            changes.push(Change {
                address,
                action: Action::Create { inputs },
                after,
            });
        }
    }
    Plan {
        lineage,
        serial,
        changes,
    }
}

fn run(
    world: &RefCell<World>,
    plan: &Plan,
    faults: &[Option<CloudError>],
    life: usize,
) -> Result<Vec<Outcome>, ApplyError> {
    let clock = Clock::new();
    {
        let mut world = world.borrow_mut();
        (world.faults, world.life, world.store_failed) =
            (faults.iter().copied().collect(), life, false);
        (world.clock, world.times) = (clock.clone(), vec![]);
        world.log += "\napply: ";
    }
    let result = apply(plan, &mut Handle(world), &mut Handle(world), &clock);
    let world = world.borrow();
    same(
        &format!("{}\ntime at the end, in ms", world.log),
        world.times.last().copied().unwrap_or(0),
        clock.now().as_millis(),
    );
    if world.store_failed {
        same(&world.log, &Err(ApplyError::Store), &result);
    }
    for (address, object) in &world.state.objects {
        assert!(
            object.tainted
                || world
                    .real
                    .get(&object.id)
                    .is_none_or(|real| real.configured),
            "{}\nexpected {address} to be tainted, because it was never configured",
            world.log
        );
    }
    result
}

/// `saved` lists the addresses in the state afterward, with a ! after each tainted one.
#[track_caller]
fn check(
    world: &RefCell<World>,
    config: Config,
    faults: &[Option<CloudError>],
    outcomes: &[Outcome],
    saved: &str,
) {
    let got = run(world, &plan(world, config), faults, usize::MAX);
    let world = world.borrow();
    let input = format!("resources and their inputs: {config:?}{}", world.log);
    same(&input, Ok(outcomes.to_vec()), got);
    let state =
        Vec::from_iter(world.state.objects.iter().map(|(address, object)| {
            format!("{address}{}", if object.tainted { "!" } else { "" })
        }));
    same(
        &format!("{input}\nsaved addresses (! means tainted)"),
        saved,
        &state.join(" "),
    );
}

fn check_converged(world: &RefCell<World>, config: Config) {
    let World {
        state, real, log, ..
    } = &*world.borrow();
    same(
        &format!("{log}\nobjects in the state and in the cloud"),
        (config.len(), config.len()),
        (state.objects.len(), real.len()),
    );
    for (name, inputs) in config {
        let id = |name: char| state.objects[&name.to_string()].id;
        let got = real
            .get(&id(*name))
            .map(|real| (real.address.clone(), real.inputs.clone(), real.configured));
        same(
            &format!("{log}\naddress, inputs and configured"),
            Some((name.to_string(), inputs.chars().map(id).collect(), true)),
            got,
        );
    }
}

#[test]
fn new_ids_are_passed_to_dependents() {
    let world = world();
    check(&world, &CONFIG[..1], &[], &[Done], "n");
    check(&world, CONFIG, &[], &[Done; 3], "b d n s");
    check_converged(&world, CONFIG);
}

#[test]
fn a_stale_plan_is_rejected() {
    for (lineage, serial) in [(1, 6), (1, 8), (2, 7)] {
        let world = world();
        let got = run(
            &world,
            &Plan {
                lineage,
                serial,
                ..plan(&world, CONFIG)
            },
            &[],
            1,
        );
        same(
            &format!(
                "the state has lineage 1 and serial 7, and the plan has {lineage} and {serial}"
            ),
            Err(ApplyError::Stale),
            got,
        );
        same(
            "cloud calls for a stale plan",
            0,
            world.borrow().times.len(),
        );
    }
}

#[test]
fn a_failure_skips_only_its_dependents() {
    check(
        &world(),
        &[('n', ""), ('s', "n"), ('d', "s"), ('b', "")],
        &[Some(Denied)],
        &[Failed(Denied), Skipped, Skipped, Done],
        "b",
    );
    check(
        &world(),
        CONFIG,
        &[None, None, Some(Denied)],
        &[Done, Failed(Denied), Skipped, Done],
        "b n",
    );
}

#[test]
fn a_change_needs_all_of_its_dependencies() {
    let config = &[('a', ""), ('b', ""), ('c', "ab")];
    check(
        &world(),
        config,
        &[Some(Denied)],
        &[Failed(Denied), Done, Skipped],
        "b",
    );
    check(
        &world(),
        config,
        &[None, None, Some(Denied)],
        &[Done, Failed(Denied), Skipped],
        "a",
    );
}

#[test]
fn a_half_created_object_is_tainted_and_then_replaced() {
    let world = world();
    check(
        &world,
        CONFIG,
        &[None, Some(Denied)],
        &[Failed(Denied), Skipped, Skipped, Done],
        "b n!",
    );
    check(&world, CONFIG, &[], &[Done; 4], "b d n s");
    check_converged(&world, CONFIG);
}

#[test]
fn an_object_stays_in_the_state_until_it_is_gone() {
    let world = world();
    check(&world, &[('a', ""), ('b', "")], &[], &[Done; 2], "a b");
    check(
        &world,
        &[],
        &[Some(Denied), Some(Timeout)],
        &[Failed(Denied), Done],
        "a",
    );
    same(
        "calls for a denied delete and one that timed out after taking effect",
        3,
        world.borrow().times.len(),
    );
    check(
        &world,
        &[],
        &[Some(Throttled); 6],
        &[Failed(Throttled)],
        "a",
    );
    check(&world, &[], &[Some(Timeout); 6], &[Failed(Timeout)], "a");
    check(&world, &[], &[], &[Done], "");
}

#[test]
fn retries_back_off_and_give_up() {
    for error in [Throttled, Timeout, NotFound] {
        let world = world();
        let faults = [
            &[Some(error); 5][..],
            &[None],
            &[Some(Throttled); 5],
            &[Some(error)],
        ]
        .concat();
        check(&world, &CONFIG[..1], &faults, &[Failed(error)], "n!");
        let delays = Vec::from_iter(
            world
                .borrow()
                .times
                .windows(2)
                .map(|pair| pair[1] - pair[0]),
        );
        let limits = [100, 200, 400, 800, 1000, 0, 100, 200, 400, 800, 1000];
        let valid = delays.len() == limits.len()
            && delays
                .iter()
                .zip(limits)
                .all(|(delay, limit)| (limit / 2..=limit).contains(delay));
        assert!(
            valid,
            "{}\nexpected delays of half to all of {limits:?} ms, got {delays:?}",
            world.borrow().log
        );
    }
}

#[test]
fn the_token_is_stable_across_runs_and_unique_to_the_state() {
    let world = world();
    let config = &[('n', ""), ('b', "")];
    check(
        &world,
        config,
        &[Some(Timeout); 6],
        &[Failed(Timeout), Done],
        "b",
    );
    check(
        &world,
        config,
        &[Some(Timeout), None, Some(NotFound)],
        &[Done],
        "b n",
    );
    check_converged(&world, config);
    world.borrow_mut().state = State {
        lineage: 2,
        serial: 7,
        objects: BTreeMap::new(),
    };
    check(&world, config, &[], &[Done; 2], "b n");
    same(
        "objects after two lineages created the same two addresses",
        4,
        world.borrow().real.len(),
    );
}

#[test]
fn the_token_keeps_the_address_and_the_lineage_apart() {
    let world = world();
    for (address, lineage) in [("web1", 2), ("web", 12)] {
        world.borrow_mut().state = State {
            lineage,
            serial: 7,
            objects: BTreeMap::new(),
        };
        let mut plan = plan(&world, &CONFIG[..1]);
        plan.changes[0].address = address.into();
        let _ = run(&world, &plan, &[], usize::MAX);
    }
    same(
        "objects after lineage 2 created web1 and lineage 12 created web",
        2,
        world.borrow().real.len(),
    );
}

#[test]
fn progress_is_saved_before_the_next_cloud_call() {
    for life in 0..24 {
        let world = world();
        check(&world, &[('x', ""), ('y', "")], &[], &[Done; 2], "x y");
        let _ = run(&world, &plan(&world, CONFIG), &[], life);
        let World {
            state, real, log, ..
        } = &*world.borrow();
        let unsaved = real
            .values()
            .filter(|real| {
                state
                    .objects
                    .get(&real.address)
                    .is_none_or(|object| object.tainted == real.configured)
            })
            .count()
            + state
                .objects
                .values()
                .filter(|object| !real.contains_key(&object.id))
                .count();
        assert!(
            unsaved <= 1,
            "killed after {life} calls{log}\nexpected at most one unsaved change, got {unsaved}"
        );
    }
}

#[test]
fn interrupted_runs_converge_without_duplicates() {
    seeded::cases(300, |rng| {
        let world = world();
        check(&world, &[('x', "")], &[], &[Done], "x");
        for _ in 0..1 + rng.size().min(4) {
            let faults = rng.vec(20, |rng| {
                [None, Some(Throttled), Some(Timeout), Some(Denied)][rng.weighted(&[8, 2, 4, 1])]
            });
            let _ = run(&world, &plan(&world, CONFIG), &faults, rng.below(25));
        }
        let last = plan(&world, CONFIG);
        check(
            &world,
            CONFIG,
            &[],
            &vec![Done; last.changes.len()],
            "b d n s",
        );
        check_converged(&world, CONFIG);
    });
}

#[test]
fn the_example_from_the_statement() {
    check(
        &world(),
        &[('n', ""), ('s', "n"), ('b', "")],
        &[None, Some(Denied)],
        &[Failed(Denied), Skipped, Done],
        "b n!",
    );
}

#[test]
fn the_token_depends_only_on_the_whole_address_and_lineage() {
    let world = world();
    let long = "module.platform.module.network.aws_subnet.private_application_tier";
    let addresses =
        ["[\"a-b\"]", "[\"a_b\"]", "[\"b-a\"]", "[\"A-b\"]"].map(|key| format!("{long}{key}"));
    for lineage in [1, 1 + (1 << 32)] {
        for input in [1000, 2000] {
            world.borrow_mut().state = State {
                lineage,
                serial: 7,
                objects: BTreeMap::new(),
            };
            let changes = addresses.iter().map(|address| Change {
                address: address.clone(),
                action: Action::Create {
                    inputs: vec!["n".into()],
                },
                after: vec![],
            });
            let plan = Plan {
                lineage,
                serial: 7,
                changes: changes.collect(),
            };
            let mut guard = world.borrow_mut();
            guard.state.objects.insert(
                "n".into(),
                Object {
                    id: input,
                    tainted: false,
                },
            );
            guard.log.clear();
            drop(guard);
            let _ = run(&world, &plan, &[Some(Timeout); 24], usize::MAX);
        }
    }
    same(
        &format!(
            "objects after the lineages 1 and 2^32 + 1 each tried twice to create {addresses:?}; every call timed out, and an input was replaced between the runs"
        ),
        8,
        world.borrow().real.len(),
    );
}

#[test]
fn random_plans_match_a_model() {
    seeded::cases(300, |rng| {
        let world = world();
        let config = &[('a', ""), ('b', ""), ('c', ""), ('d', ""), ('e', "")];
        check(&world, config, &[], &[Done; 5], "a b c d e");
        world.borrow_mut().log.clear();
        let mut plan = plan(&world, config);
        let (mut outcomes, mut faults, mut limits) = (Vec::new(), Vec::new(), Vec::<u128>::new());
        for (index, &(name, _)) in config.iter().enumerate().take(1 + rng.size()) {
            let (address, action, calls) = if rng.chance(0.5) {
                (name.to_string(), Action::Delete, 1)
            } else {
                (format!("new_{name}"), Action::Create { inputs: vec![] }, 2)
            };
            let mut after = Vec::from_iter((0..index).filter(|_| rng.chance(0.5)));
            rng.shuffle(&mut after);
            let mut outcome = if after.iter().all(|&i| outcomes[i] == Done) {
                Done
            } else {
                Skipped
            };
            for _ in 0..calls {
                if outcome != Done {
                    break;
                }
                let retries = rng.weighted(&[10, 3, 1, 1, 1, 3]);
                let retried = &[Throttled, Timeout, NotFound][..calls + 1];
                faults.extend(rng.vec(retries, |rng| Some(*rng.pick(retried))));
                limits.extend(&[0, 100, 200, 400, 800, 1000][..=retries]);
                let last = match rng.below(8) {
                    0 => Some(Denied),
                    1..=4 if retries == 5 => Some(*rng.pick(retried)),
                    _ => None,
                };
                faults.push(last);
                outcome = last.map_or(Done, Failed);
            }
            outcomes.push(outcome);
            plan.changes.push(Change {
                address,
                action,
                after,
            });
        }
        let got = run(&world, &plan, &faults, usize::MAX);
        let world = world.borrow();
        let input = format!("{:?}{}", plan.changes, world.log);
        same(&input, Ok(outcomes), got);
        same(
            &format!("{input}\ncloud calls"),
            faults.len(),
            world.times.len(),
        );
        let mut previous = 0;
        for (call, (&time, &limit)) in (1..).zip(world.times.iter().zip(&limits)) {
            let delay: u128 = time - previous;
            assert!(
                (limit / 2..=limit).contains(&delay),
                "{input}\nexpected a delay of half to all of {limit} ms before cloud call {call}, got {delay} ms"
            );
            previous = time;
        }
    });
}

#[test]
fn a_plan_without_changes_can_be_stale() {
    for (lineage, serial, expected) in [
        (1, 7, Ok(vec![])),
        (1, 6, Err(ApplyError::Stale)),
        (1, 8, Err(ApplyError::Stale)),
        (2, 7, Err(ApplyError::Stale)),
    ] {
        let plan = Plan {
            lineage,
            serial,
            changes: vec![],
        };
        same(
            &format!("the state has lineage 1 and serial 7, and the plan is {plan:?}"),
            expected,
            run(&world(), &plan, &[], usize::MAX),
        );
    }
}
