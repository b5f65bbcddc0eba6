use super::schedule;
use counted::growth::{LINEAR, grows};
use counted::problem::large;
use seeded::cases;
use std::collections::BTreeMap;

fn tally(tasks: impl Iterator<Item = char>) -> BTreeMap<char, usize> {
    let mut tally = BTreeMap::new();
    for task in tasks {
        *tally.entry(task).or_insert(0) += 1;
    }
    tally
}

/// Returns what is wrong with a schedule, if anything.
fn problem(tasks: &str, cooldown: usize, slots: &[Option<char>]) -> Option<String> {
    let (expected, got) = (tally(tasks.chars()), tally(slots.iter().flatten().copied()));
    if got != expected {
        return Some(format!(
            "expected the task counts {expected:?}, got {got:?}"
        ));
    }
    let mut last = BTreeMap::new();
    for (i, slot) in slots.iter().enumerate() {
        if let Some(task) = slot
            && let Some(previous) = last.insert(task, i)
            && i - previous <= cooldown
        {
            return Some(format!(
                "{task} runs in slots {previous} and {i}, which are too close"
            ));
        }
    }
    let most = expected.values().copied().max().unwrap_or(1);
    let tied = expected.values().filter(|&&count| count == most).count();
    let shortest = tasks.len().max((most - 1) * (cooldown + 1) + tied);
    (slots.len() != shortest).then(|| format!("expected {shortest} slots, got {}", slots.len()))
}

fn check(tasks: &str, cooldown: usize) {
    let tasks = tasks.to_string();
    large(
        &format!("the tasks {tasks:?} with a cooldown of {cooldown}"),
        move || {
            let slots = schedule(&Vec::from_iter(tasks.chars()), cooldown);
            let shown: String = slots.iter().map(|slot| slot.unwrap_or('-')).collect();
            if let Some(problem) = problem(&tasks, cooldown, &slots) {
                panic!("{problem}; your schedule is {shown:?}");
            }
        },
    );
}

#[test]
fn handles_no_tasks_and_no_cooldown() {
    check("", 3);
    check("AAB", 0);
}

#[test]
fn single_type_waits_between_tasks() {
    check("A", 4);
    check("AAA", 2);
}

#[test]
fn other_tasks_fill_the_gaps() {
    check("XXXYYZ", 2);
    check("ABCCC", 1);
    check("AAABC", 1);
}

#[test]
fn handles_several_most_frequent_types() {
    check("AAABBB", 3);
}

#[test]
fn many_types_need_no_idle_slots() {
    check("AABBCCDE", 1);
    check("ABCDEF", 2);
}

#[test]
fn cooldown_may_exceed_the_number_of_types() {
    check("AAB", 30);
    check("ZZ", 256);
}

#[test]
fn random_inputs_get_shortest_schedules() {
    cases(200, |rng| {
        let len = rng.below(15);
        let tasks =
            String::from_iter(rng.vec(len, |rng| *rng.pick(&['A', 'B', 'B', 'B', 'M', 'Z', 'Z'])));
        check(&tasks, rng.below(5));
    });
}

#[test]
fn random_inputs_with_many_types_get_shortest_schedules() {
    cases(200, |rng| {
        let mut tasks = Vec::new();
        for task in ('A'..='Z').take(rng.range(5..=9)) {
            tasks.extend(vec![task; rng.range(1..=5)]);
        }
        rng.shuffle(&mut tasks);
        check(&String::from_iter(tasks), rng.below(10));
    });
}

#[test]
fn handles_many_tasks() {
    grows(LINEAR, 208, 52_000, "tasks", |trial| {
        let tasks = Vec::from_iter(('A'..='Z').flat_map(|task| vec![task; trial.size / 26]));
        let slots = trial.time("equally many of each type, with a cooldown of 25", || {
            schedule(&tasks, 25)
        });
        if let Some(problem) = problem(&String::from_iter(tasks), 25, &slots) {
            panic!("{problem}");
        }
    });
}
