use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

use super::Scheduler;

const NONE: Option<()> = None;
const EMPTY: [(); 0] = [];

#[track_caller]
fn same(calls: &[String], expected: &dyn Debug, actual: &dyn Debug) {
    let (expected, actual) = (format!("{expected:?}"), format!("{actual:?}"));
    if let [earlier @ .., last] = calls
        && expected != actual
    {
        let earlier = if earlier.is_empty() {
            "none".to_string()
        } else {
            earlier.join(", ")
        };
        let actual = format_args!("{actual}\nearlier calls: {earlier}");
        counted::fail(last, expected, actual);
    }
}

/// Makes the calls on a new `Scheduler`, and checks the results that follow a `=>`.
macro_rules! check {
    ($($method:ident $args:tt $(=> $expected:expr)?;)*) => {
        let (mut subject, mut calls) = (Scheduler::new(), Vec::new());
        $(
            calls.push(format!("{}{}", stringify!($method), stringify!($args)));
            let _actual = subject.$method $args;
            $(same(&calls, &$expected, &_actual);)?
        )*
    };
}

/// Calls a part's first method, so that its tests stop here until you start it.
fn require_part(part: usize) {
    let mut subject = Scheduler::new();
    match part {
        2 => _ = subject.submit_after("a", 1, &[]),
        3 => _ = subject.fail("a"),
        4 => _ = subject.boost("a", 1),
        _ => {}
    }
}

#[test]
fn part_1_example() {
    check! {
        submit("report", 1) => true;
        submit("export", 5) => true;
        start_next() => Some("export");
        cancel("export") => false;
        complete("export") => true;
        status("export") => Some("done");
        status("report") => Some("queued");
    }
}

#[test]
fn part_1_job_is_queued_then_running_then_done() {
    check! {
        status("a") => NONE;
        start_next() => NONE;
        submit("a", 0) => true;
        status("a") => Some("queued");
        start_next() => Some("a");
        status("a") => Some("running");
        start_next() => NONE;
        complete("a") => true;
        status("a") => Some("done");
    }
}

#[test]
fn part_1_starts_the_highest_priority_first() {
    check! {
        submit("a", -1);
        submit("b", 5_000_000_000);
        submit("c", -7);
        start_next() => Some("b");
        submit("d", 0);
        start_next() => Some("d");
        start_next() => Some("a");
        start_next() => Some("c");
    }
}

#[test]
fn part_1_breaks_ties_by_submission_order() {
    check! {
        submit("b", 1);
        submit("c", 1);
        submit("a", 1);
        start_next() => Some("b");
        start_next() => Some("c");
        start_next() => Some("a");
    }
}

#[test]
fn part_1_never_reuses_an_id() {
    check! {
        submit("a", 1);
        submit("b", 2);
        submit("a", 3) => false;
        start_next() => Some("b");
        complete("b");
        cancel("a");
        submit("a", 1) => false;
        submit("b", 1) => false;
        start_next() => NONE;
    }
}

#[test]
fn part_1_completes_only_a_running_job() {
    check! {
        complete("a") => false;
        submit("a", 1);
        complete("a") => false;
        start_next() => Some("a");
        complete("a") => true;
        complete("a") => false;
        cancel("a") => false;
    }
}

#[test]
fn part_1_cancels_only_a_queued_job() {
    check! {
        cancel("a") => false;
        submit("a", 2);
        submit("b", 1);
        cancel("a") => true;
        cancel("a") => false;
        complete("a") => false;
        status("a") => Some("canceled");
        start_next() => Some("b");
        cancel("b") => false;
        status("b") => Some("running");
    }
}

#[test]
fn part_1_matches_the_model_on_random_calls() {
    compare_with_model(1);
}

#[test]
fn part_2_example() {
    require_part(2);
    check! {
        submit("load", 1);
        submit_after("report", 9, &["load"]) => true;
        submit_after("email", 9, &["report"]) => true;
        blockers("email") => ["load", "report"];
        start_next() => Some("load");
        complete("load");
        status("report") => Some("queued");
        status("email") => Some("blocked");
    }
}

#[test]
fn part_2_waits_until_every_dependency_is_done() {
    require_part(2);
    check! {
        submit("a", 1);
        submit("b", 1);
        submit_after("c", 9, &["a", "b", "a"]) => true;
        start_next() => Some("a");
        start_next() => Some("b");
        start_next() => NONE;
        complete("a");
        status("c") => Some("blocked");
        complete("c") => false;
        complete("b");
        start_next() => Some("c");
    }
}

#[test]
fn part_2_is_queued_if_it_has_nothing_to_wait_for() {
    require_part(2);
    check! {
        submit_after("a", 1, &[]) => true;
        start_next() => Some("a");
        complete("a");
        submit_after("b", 1, &["a"]) => true;
        status("b") => Some("queued");
        start_next() => Some("b");
    }
}

#[test]
fn part_2_rejects_unknown_and_canceled_dependencies() {
    require_part(2);
    check! {
        submit("a", 1);
        submit("b", 1);
        cancel("b");
        submit_after("c", 1, &["a", "x"]) => false;
        submit_after("c", 1, &["a", "b"]) => false;
        submit_after("c", 1, &["c"]) => false;
        submit_after("a", 1, &[]) => false;
        status("c") => NONE;
        submit("c", 1) => true;
        cancel("a");
        status("c") => Some("queued");
    }
}

#[test]
fn part_2_unblocked_job_keeps_its_submission_order() {
    require_part(2);
    check! {
        submit("a", 5);
        submit("d", 1);
        submit_after("c", 1, &["a"]);
        submit("b", 1);
        start_next() => Some("a");
        complete("a");
        start_next() => Some("d");
        start_next() => Some("c");
        start_next() => Some("b");
    }
}

#[test]
fn part_2_cancels_indirect_dependents() {
    require_part(2);
    check! {
        submit("a", 1);
        submit_after("b", 1, &["a"]);
        submit_after("c", 1, &["a", "b"]);
        submit_after("d", 1, &["c"]);
        cancel("b") => true;
        status("d") => Some("canceled");
        cancel("d") => false;
        start_next() => Some("a");
        complete("a");
        status("b") => Some("canceled");
        start_next() => NONE;
    }
}

#[test]
fn part_2_lists_each_blocker_once() {
    require_part(2);
    check! {
        submit("z", 1);
        submit_after("c", 1, &["z"]);
        submit_after("b", 1, &["z"]);
        submit_after("d", 1, &["c", "b"]);
        start_next();
        blockers("d") => ["b", "c", "z"];
        complete("z");
        cancel("b");
        blockers("d") => ["b", "c"];
        blockers("z") => EMPTY;
        blockers("x") => EMPTY;
    }
}

#[test]
fn part_2_matches_the_model_on_random_calls() {
    compare_with_model(2);
}

#[test]
fn part_3_example() {
    require_part(3);
    check! {
        submit("export", 1);
        start_next() => Some("export");
        fail("export") => true;
        advance_to(10);
        start_next() => Some("export");
        advance_to(89);
        status("export") => Some("delayed");
        advance_to(90);
        status("export") => Some("queued");
    }
}

#[test]
fn part_3_fails_only_a_running_job() {
    require_part(3);
    check! {
        fail("a") => false;
        submit("a", 1);
        fail("a") => false;
        start_next();
        fail("a") => true;
        fail("a") => false;
        complete("a") => false;
        advance_to(10);
        start_next() => Some("a");
        complete("a") => true;
        fail("a") => false;
    }
}

#[test]
fn part_3_delays_for_10_and_then_20_seconds() {
    require_part(3);
    check! {
        submit("a", 1);
        start_next();
        advance_to(5);
        fail("a");
        advance_to(14);
        start_next() => NONE;
        advance_to(15);
        start_next() => Some("a");
        fail("a");
        advance_to(34);
        status("a") => Some("delayed");
        advance_to(35);
        status("a") => Some("queued");
    }
}

#[test]
fn part_3_times_out_60_seconds_after_the_start() {
    require_part(3);
    check! {
        submit("a", 1);
        submit("b", 1);
        advance_to(1_700_000_000);
        start_next();
        start_next();
        advance_to(1_700_000_059);
        complete("a") => true;
        advance_to(1_700_000_060);
        complete("b") => false;
        status("b") => Some("delayed");
        status("a") => Some("done");
    }
}

#[test]
fn part_3_one_jump_covers_a_timeout_and_its_delay() {
    require_part(3);
    check! {
        submit("a", 1);
        submit("b", 1);
        start_next();
        start_next();
        advance_to(70);
        status("b") => Some("queued");
        start_next() => Some("a");
        advance_to(1000);
        start_next() => Some("a");
    }
}

#[test]
fn part_3_retry_gets_its_own_60_seconds() {
    require_part(3);
    check! {
        submit("a", 1);
        start_next();
        fail("a");
        advance_to(30);
        start_next() => Some("a");
        advance_to(89);
        status("a") => Some("running");
        advance_to(90);
        status("a") => Some("delayed");
    }
}

#[test]
fn part_3_retry_keeps_its_submission_order() {
    require_part(3);
    check! {
        submit("b", 1);
        submit("a", 1);
        start_next() => Some("b");
        fail("b");
        advance_to(10);
        start_next() => Some("b");
    }
}

#[test]
fn part_3_canceled_job_is_not_retried() {
    require_part(3);
    check! {
        submit("a", 1);
        submit_after("b", 1, &["a"]);
        start_next();
        fail("a");
        status("b") => Some("blocked");
        cancel("a") => true;
        advance_to(100);
        start_next() => NONE;
        status("b") => Some("canceled");
    }
}

#[test]
fn part_3_third_failure_is_final() {
    require_part(3);
    check! {
        submit("a", 1);
        submit_after("b", 1, &["a"]);
        start_next();
        advance_to(100);
        start_next();
        advance_to(200);
        start_next();
        fail("a") => true;
        advance_to(300);
        status("a") => Some("failed");
        status("b") => Some("canceled");
        cancel("a") => false;
        submit_after("c", 1, &["a"]) => false;
        blockers("b") => ["a"];
    }
}

#[test]
fn part_3_third_timeout_cancels_dependents() {
    require_part(3);
    check! {
        submit("a", 1);
        submit_after("b", 1, &["a"]);
        submit_after("c", 1, &["b"]);
        start_next();
        fail("a");
        advance_to(10);
        start_next();
        fail("a");
        advance_to(30);
        start_next();
        advance_to(90);
        status("c") => Some("canceled");
        status("a") => Some("failed");
    }
}

#[test]
fn part_3_delay_also_applies_to_a_job_with_dependencies() {
    require_part(3);
    check! {
        submit("a", 1);
        submit_after("b", 9, &["a"]);
        submit("c", 1);
        start_next() => Some("a");
        complete("a");
        start_next() => Some("b");
        fail("b");
        start_next() => Some("c");
        complete("c");
        status("b") => Some("delayed");
        advance_to(10);
        start_next() => Some("b");
    }
}

#[test]
fn part_3_matches_the_model_on_random_calls() {
    compare_with_model(3);
}

#[test]
fn part_4_example() {
    require_part(4);
    check! {
        submit("load", 1);
        submit("backup", 5);
        submit_after("report", 7, &["load"]);
        effective_priority("load") => Some(1);
        boost("report", 9) => true;
        effective_priority("load") => Some(9);
        cancel("report");
        start_next() => Some("backup");
    }
}

#[test]
fn part_4_boost_changes_the_order() {
    require_part(4);
    check! {
        submit("a", 1);
        submit("b", 5);
        submit("c", 1);
        submit("d", 1);
        boost("c", 5) => true;
        boost("a", 5);
        boost("d", 6);
        start_next() => Some("d");
        start_next() => Some("a");
        start_next() => Some("b");
        start_next() => Some("c");
        start_next() => NONE;
    }
}

#[test]
fn part_4_boosts_only_an_unfinished_job() {
    require_part(4);
    check! {
        boost("a", 9) => false;
        effective_priority("a") => NONE;
        submit("a", 1);
        submit("b", 1);
        start_next();
        boost("a", 9) => true;
        complete("a");
        cancel("b");
        boost("a", 9) => false;
        boost("b", 9) => false;
        effective_priority("a") => NONE;
        effective_priority("b") => NONE;
    }
}

#[test]
fn part_4_new_boost_replaces_the_old_one() {
    require_part(4);
    check! {
        submit("a", -5);
        submit("b", 2);
        effective_priority("a") => Some(-5);
        boost("a", 9);
        boost("a", 0);
        effective_priority("a") => Some(0);
        boost("a", -8);
        effective_priority("a") => Some(-5);
        start_next() => Some("b");
    }
}

#[test]
fn part_4_indirect_dependencies_inherit_a_boost() {
    require_part(4);
    check! {
        submit("x", 5);
        submit("a", 1);
        submit_after("b", 99, &["a"]);
        submit_after("c", 1, &["b"]);
        submit_after("d", 1, &["c"]);
        boost("c", 9);
        effective_priority("a") => Some(9);
        effective_priority("b") => Some(99);
        effective_priority("d") => Some(1);
        start_next() => Some("a");
    }
}

#[test]
fn part_4_falls_back_to_the_next_highest_boost() {
    require_part(4);
    check! {
        submit("a", 1);
        submit_after("b", 1, &["a"]);
        submit_after("c", 1, &["a"]);
        submit_after("d", 1, &["a"]);
        boost("b", 5);
        boost("c", 9);
        boost("d", 7);
        effective_priority("a") => Some(9);
        cancel("c");
        effective_priority("a") => Some(7);
        boost("d", 2);
        effective_priority("a") => Some(5);
    }
}

#[test]
fn part_4_boost_ends_when_a_dependency_is_canceled() {
    require_part(4);
    check! {
        submit("a", 1);
        submit("b", 1);
        submit_after("c", 1, &["a", "b"]);
        boost("c", 9);
        cancel("a");
        effective_priority("b") => Some(1);
        boost("c", 9) => false;
    }
}

#[test]
fn part_4_boost_lasts_through_retries() {
    require_part(4);
    check! {
        submit("a", 1);
        submit("b", 5);
        submit_after("c", 1, &["a", "b"]);
        boost("c", 9);
        boost("a", 10);
        start_next() => Some("a");
        advance_to(70);
        start_next() => Some("a");
        fail("a");
        effective_priority("a") => Some(10);
        advance_to(90);
        start_next() => Some("a");
        advance_to(150);
        effective_priority("b") => Some(5);
        effective_priority("a") => NONE;
        boost("a", 9) => false;
    }
}

#[test]
fn part_4_matches_the_model_on_random_calls() {
    compare_with_model(4);
}

fn compare_with_model(part: usize) {
    require_part(part);
    seeded::cases(400, |rng| {
        let (mut subject, mut model) = (Scheduler::new(), Model::default());
        let mut calls = Vec::new();
        macro_rules! both {
            ($method:ident($($arg:expr),*)) => {{
                let args: &[String] = &[$(format!("{:?}", $arg)),*];
                calls.push(format!("{}({})", stringify!($method), args.join(", ")));
                same(&calls, &model.$method($($arg),*), &subject.$method($($arg),*));
            }};
        }
        both!(submit("a", 0));
        let mut now = 0;
        for _ in 0..=rng.size() / 2 {
            now += rng.pick(&[0, 10]);
            let jobs = ["a", "b", "c", "d", "e"];
            let (job, priority) = (*rng.pick(&jobs), rng.range(-1..=2));
            let mut needs = vec![*rng.pick(&jobs[..2]), *rng.pick(&jobs)];
            needs.truncate(rng.range(1..=2));
            match rng.below([8, 12, 15, 19][part - 1]) {
                0..=1 => both!(submit(job, priority)),
                2..=3 => both!(start_next()),
                4 => both!(complete(job)),
                5 => both!(cancel(job)),
                6..=7 => both!(status(job)),
                8..=10 => both!(submit_after(job, priority, &needs)),
                11 => both!(blockers(job)),
                12 => both!(fail(job)),
                13..=14 => both!(advance_to(now)),
                15..=16 => both!(boost(job, priority + 1)),
                _ => both!(effective_priority(job)),
            }
        }
    });
}

// The model solves all four parts, so don't read it until you have finished.

type Name = &'static str;

/// Stores every status, and updates them all after each change.
#[derive(Default)]
struct Model {
    jobs: BTreeMap<Name, ModelJob>,
    submitted: Vec<Name>,
    now: u64,
}

#[derive(Default)]
struct ModelJob {
    status: Name,
    priority: i64,
    boost: Option<i64>,
    needs: BTreeSet<Name>,
    attempts: u64,
    timer: u64,
}

impl Model {
    fn job(&mut self, job: Name) -> &mut ModelJob {
        self.jobs.get_mut(job).unwrap()
    }

    fn is(&self, job: Name, statuses: &str) -> bool {
        self.status(job).is_some_and(|it| statuses.contains(it))
    }

    fn change(&mut self, job: Name, old: &str, new: Name) -> bool {
        if !self.is(job, old) {
            return false;
        }
        self.job(job).status = new;
        for other in self.submitted.clone() {
            let blockers = self.blockers(other);
            if blockers.iter().any(|it| self.is(it, "canceled failed")) {
                self.job(other).status = "canceled";
            } else if blockers.is_empty() && self.is(other, "blocked") {
                self.job(other).status = "queued";
            }
        }
        true
    }

    fn status(&self, job: Name) -> Option<Name> {
        Some(self.jobs.get(job)?.status)
    }

    fn submit(&mut self, job: Name, priority: i64) -> bool {
        self.submit_after(job, priority, &[])
    }

    fn submit_after(&mut self, job: Name, priority: i64, needs: &[Name]) -> bool {
        let is_usable = |need: &Name| self.is(need, "queued blocked running delayed done");
        if self.jobs.contains_key(job) || !needs.iter().all(is_usable) {
            return false;
        }
        let mut new = ModelJob {
            status: "blocked",
            priority,
            ..ModelJob::default()
        };
        for need in needs {
            new.needs.extend(self.jobs[need].needs.iter().chain([need]));
        }
        self.jobs.insert(job, new);
        self.submitted.push(job);
        self.change(job, "blocked", "blocked")
    }

    fn start_next(&mut self) -> Option<Name> {
        let queued = self.submitted.iter().filter(|it| self.is(it, "queued"));
        let job = *queued.rev().max_by_key(|it| self.effective_priority(it))?;
        self.job(job).status = "running";
        self.job(job).attempts += 1;
        self.job(job).timer = self.now + 60;
        Some(job)
    }

    fn complete(&mut self, job: Name) -> bool {
        self.change(job, "running", "done")
    }

    fn cancel(&mut self, job: Name) -> bool {
        self.change(job, "queued blocked delayed", "canceled")
    }

    fn blockers(&self, job: Name) -> Vec<Name> {
        let needs = self.jobs.get(job).into_iter().flat_map(|it| &it.needs);
        needs.copied().filter(|it| !self.is(it, "done")).collect()
    }

    fn fail(&mut self, job: Name) -> bool {
        if !self.is(job, "running") {
            return false;
        }
        let attempts = self.jobs[job].attempts;
        self.job(job).timer = self.now + 10 * attempts;
        let status = if attempts < 3 { "delayed" } else { "failed" };
        self.change(job, "running", status)
    }

    fn advance_to(&mut self, now: u64) {
        while self.now < now {
            self.now += 10; // Every time in the random calls is a multiple of 10.
            for job in self.submitted.clone() {
                if self.jobs[job].timer == self.now && !self.fail(job) {
                    self.change(job, "delayed", "queued");
                }
            }
        }
    }

    fn is_unfinished(&self, job: Name) -> bool {
        self.is(job, "queued blocked running delayed")
    }

    fn boost(&mut self, job: Name, priority: i64) -> bool {
        if self.is_unfinished(job) {
            self.job(job).boost = Some(priority);
        }
        self.is_unfinished(job)
    }

    fn effective_priority(&self, job: Name) -> Option<i64> {
        let mut best = Some(self.jobs.get(job)?.priority);
        for (&name, other) in &self.jobs {
            if self.is_unfinished(name) && (name == job || other.needs.contains(job)) {
                best = best.max(other.boost);
            }
        }
        best.filter(|_| self.is_unfinished(job))
    }
}

/// Lets the tests compile before you have written the later parts. A type's own methods take
/// priority over a trait's.
#[allow(dead_code)]
trait LaterParts {
    fn submit_after(&mut self, _: &str, _: i64, _: &[&str]) -> bool {
        todo!("step 2: add the method `submit_after`")
    }

    fn blockers(&mut self, _: &str) -> Vec<String> {
        todo!("step 2: add the method `blockers`")
    }

    fn fail(&mut self, _: &str) -> bool {
        todo!("step 3: add the method `fail`")
    }

    fn advance_to(&mut self, _: u64) {
        todo!("step 3: add the method `advance_to`")
    }

    fn boost(&mut self, _: &str, _: i64) -> bool {
        todo!("step 4: add the method `boost`")
    }

    fn effective_priority(&mut self, _: &str) -> Option<i64> {
        todo!("step 4: add the method `effective_priority`")
    }
}

impl LaterParts for Scheduler {}
