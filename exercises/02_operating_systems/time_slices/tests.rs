use super::time_slices;
use counted::expect;

fn check(work: &[u32], quantum: u32) {
    let (mut left, mut expected) = (work.to_vec(), Vec::new());
    while left.iter().any(|&n| n > 0) {
        for (task, n) in left.iter_mut().enumerate().filter(|(_, n)| **n > 0) {
            expected.push((task, quantum.min(*n)));
            *n = n.saturating_sub(quantum);
        }
    }
    expect!(
        time_slices(work, quantum),
        expected,
        "work {work:?}, quantum {quantum}\nthe turns, as (task, ticks)"
    );
}

#[test]
fn short_task_ends_its_turn_early() {
    check(&[2, 1], 3);
}

#[test]
fn preempted_task_moves_to_back_of_queue() {
    check(&[5, 3, 1], 2);
    check(&[5], 2);
}

#[test]
fn skips_tasks_with_no_work() {
    check(&[], 1);
    check(&[2], 2);
    check(&[0, 1], 2);
}

#[test]
fn large_values_do_not_overflow() {
    check(&[u32::MAX; 2], 1 << 31);
    check(&[u32::MAX, 1], u32::MAX);
}

#[test]
fn schedules_all_small_inputs_correctly() {
    for n in 0..1296 {
        for quantum in 1..=4 {
            check(&[n % 6, n / 6 % 6, n / 36 % 6, n / 216], quantum);
        }
    }
}

#[test]
fn handles_many_tasks_and_many_turns() {
    for (tasks, ticks) in [(300, 2), (1, 70_000)] {
        let turns = time_slices(&vec![ticks; tasks], 1);
        let all = tasks * ticks as usize;
        for i in 0..=all {
            let expected = (i < all).then_some((i % tasks, 1));
            expect!(
                turns.get(i).copied(),
                expected,
                "{tasks} tasks of {ticks} ticks, quantum 1, turn {i}"
            );
        }
    }
}
