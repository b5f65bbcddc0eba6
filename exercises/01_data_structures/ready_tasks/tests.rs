use super::ready;

#[test]
fn a_task_that_needs_nothing_is_ready() {
    check(&[vec![], vec![]], &[false, false], &[0, 1]);
}

#[test]
fn a_task_that_is_done_is_not_ready_again() {
    check(&[vec![], vec![0]], &[true, false], &[1]);
}

#[test]
fn a_task_waits_for_all_its_needs() {
    check(
        &[vec![], vec![0, 2], vec![0], vec![]],
        &[true, false, false, false],
        &[2, 3],
    );
    // A list has no order, and the open task may stand anywhere in it.
    for list in [[3, 1, 2], [2, 3, 1], [1, 1, 3], [3, 3, 1], [2, 1, 0]] {
        check(
            &[list.to_vec(), vec![], vec![], vec![2, 1, 2]],
            &[false, true, true, false],
            &[3],
        );
    }
}

#[test]
fn tasks_in_a_cycle_are_not_ready() {
    check(&[vec![0]], &[false], &[]);
    check(&[vec![1], vec![0]], &[false, false], &[]);
}

#[test]
fn without_tasks_nothing_is_ready() {
    check(&[], &[], &[]);
}

#[test]
fn all_plans_of_three_tasks_are_right() {
    let members =
        |set: usize| -> Vec<usize> { (0..3).filter(|task| set & (1 << task) != 0).collect() };
    for number in 0..4096 {
        let [open, sets @ ..] = [0, 3, 6, 9].map(|shift| (number >> shift) & 7_usize);
        let mut expected = members(open);
        expected.retain(|&task| sets[task] & open == 0);
        check(
            &sets.map(members),
            &[1, 2, 4].map(|bit| open & bit == 0),
            &expected,
        );
    }
}

#[test]
fn a_list_may_be_long_and_name_tasks_twice() {
    let mut needs = vec![Vec::new(); 10_001];
    needs[0] = (1..=10_000).chain(1..=10_000).collect();
    let mut done = vec![true; 10_001];
    for (task, open) in [(0, "task 0"), (10_000, "tasks 0 and 10000")] {
        done[task] = false;
        let got = ready(&needs, &done);
        assert!(
            got == [task],
            "task 0 lists 1 to 10000 twice, and all is done but {open}: expected [{task}], got {} tasks, beginning with {:?}",
            got.len(),
            &got[..got.len().min(5)]
        );
    }
    let mut needs = vec![Vec::new(); 66_000];
    needs[1] = vec![65_536];
    needs[2] = vec![3; 256];
    let mut done = vec![false; 66_000];
    done[0] = true;
    let got = ready(&needs, &done);
    assert!(
        got.iter().copied().eq(3..66_000),
        "66,000 tasks, 0 is done, 1 needs 65536, 2 lists 3 again and again: expected 3 to 65999, got {} tasks from {:?} to {:?}",
        got.len(),
        got.first(),
        got.last()
    );
}

#[track_caller]
fn check(needs: &[Vec<usize>], done: &[bool], expected: &[usize]) {
    let got = ready(needs, done);
    assert!(
        got == expected,
        "needs {needs:?}, done {done:?}: expected {expected:?}, got {got:?}"
    );
}
