//! The judge's thread. It runs one job at a time, and a new job cancels any running or queued job.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::iter;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use backlings_base::supervise::{Cancel, cores, run_parallel};
use backlings_base::sync::lock;
use backlings_course::{Exercise, Runner};
use backlings_diagnosis::{EarlyResult, explain_main, explain_step, relocate_failure};
use backlings_judge::{
    Fingerprints, JudgeStep, OwnMain, PassCache, Rechecked, Request, Sources, TestPlan, Verdict,
    disk_use, linters, needed_servers,
};
use backlings_ops::real_tools::run_stage;
use backlings_study::note::Audience;
use backlings_ui::verdict::ViewOptions;
use backlings_workspace::judging::{self, Annotated};
use backlings_workspace::{WorkingCopy, Workspace, feedback, reading};

use super::background::{BackgroundTask, Shared};
use super::message::Message;
use crate::session::{AnswerStatus, Event, Judged};

/// How often an idle thread looks whether a background build has ended.
const BUILD_POLL_INTERVAL: Duration = Duration::from_millis(250);

/// A job for the thread.
pub(crate) enum Job {
    /// Judge these sources for an item.
    Judge {
        id: u64,
        item: usize,
        sources: Sources,
        plan: TestPlan,
    },
    /// Check that these items' files on disk still pass.
    Check { id: u64, items: Vec<usize> },
    /// Run a linter on an item's passing sources.
    Advise(usize, Arc<Judged>),
    /// Run the learner's own `main` in an item's sources.
    RunMain(usize, Arc<Judged>),
}

/// A handle to the thread.
pub(crate) struct Worker {
    queue: Arc<Queue>,
    /// Dropping this waits for the thread.
    _thread: BackgroundTask,
}

#[derive(Default)]
struct Queue {
    state: Mutex<QueueState>,
    ready: Condvar,
}

#[derive(Default)]
struct QueueState {
    jobs: VecDeque<Job>,
    running: Cancel,
    closed: bool,
}

impl Worker {
    /// Starts the thread.
    pub(crate) fn start(shared: Shared) -> std::io::Result<Self> {
        let queue = Arc::new(Queue::default());
        let worker = WorkerThread {
            queue: Arc::clone(&queue),
            shared,
        };
        let _thread = BackgroundTask::spawn("judge", move |_| worker.run())?;
        Ok(Self { queue, _thread })
    }

    /// Submits a job, canceling any running or queued work.
    pub(crate) fn submit(&self, job: Job) {
        self.cancel();
        self.enqueue(job);
    }

    /// Adds a job that starts once the others are done.
    pub(crate) fn enqueue(&self, job: Job) {
        self.queue.lock().jobs.push_back(job);
        self.queue.ready.notify_one();
    }

    /// Cancels all running and queued work.
    pub(crate) fn cancel(&self) {
        let mut state = self.queue.lock();
        state.jobs.clear();
        state.running.cancel();
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        self.cancel();
        self.queue.lock().closed = true;
        self.queue.ready.notify_one();
    }
}

impl Queue {
    fn lock(&self) -> MutexGuard<'_, QueueState> {
        lock(&self.state)
    }

    /// Waits up to `timeout` for a job or for the queue to close, and returns whether neither happened.
    fn stays_idle(&self, timeout: Duration) -> bool {
        let is_idle = |state: &mut QueueState| state.jobs.is_empty() && !state.closed;
        let waited = self.ready.wait_timeout_while(self.lock(), timeout, is_idle);
        let (_state, result) = waited.unwrap_or_else(PoisonError::into_inner);
        result.timed_out()
    }

    /// Waits for the next job. Returns `None` once the queue is closed.
    fn next(&self) -> Option<(Job, Cancel)> {
        let mut state = self.lock();
        loop {
            if state.closed {
                return None;
            }
            if let Some(job) = state.jobs.pop_front() {
                state.running = Cancel::new();
                return Some((job, state.running.clone()));
            }
            state = self
                .ready
                .wait(state)
                .unwrap_or_else(PoisonError::into_inner);
        }
    }
}

/// The state that the thread owns.
struct WorkerThread {
    queue: Arc<Queue>,
    shared: Shared,
}

impl Drop for WorkerThread {
    fn drop(&mut self) {
        if std::thread::panicking() {
            self.shared.send(Message::Broken);
        }
    }
}

impl WorkerThread {
    fn run(mut self) {
        // The servers of the exercise that the learner is working on. No others are kept running.
        let mut servers = Vec::new();
        let mut current_item = None;
        while let Some((job, cancel)) = self.queue.next() {
            self.shared.judge = self.shared.judge.for_run(&cancel);
            match job {
                Job::Judge {
                    id,
                    item,
                    sources,
                    plan,
                } => {
                    servers = needed_servers(self.shared.list.exercise(item), &sources);
                    self.shared.judge.servers().keep_only(&servers);

                    let judged = self.judge(id, item, sources, plan, &cancel);
                    self.shared.send(Message::Judged(id, judged));

                    current_item = Some(item);
                    disk_use::evict_old_builds(self.shared.judge.cache(), &cancel);
                }
                Job::Check { id, items } => {
                    log::info!("check {id} of {} exercises started", items.len());
                    let results = self.check(id, &items, &cancel);
                    match &results {
                        Some(_) => log::info!("check {id} ended"),
                        None => log::info!("check {id} was canceled"),
                    }
                    self.shared.send(Message::Work(Event::Checked(id, results)));
                    self.shared.judge.servers().keep_only(&servers);
                    disk_use::evict_old_builds(self.shared.judge.cache(), &cancel);
                }
                Job::Advise(item, judged) => self.advise(item, &judged.sources, &cancel),
                Job::RunMain(item, judged) => self.run_main(item, &judged.sources, &cancel),
            }

            if let Some(item) = current_item {
                self.build_ahead(item);
            }
        }
    }

    /// Judges an item as run `id`, and reports each step to the session. Returns `None` if canceled.
    fn judge(
        &self,
        id: u64,
        item: usize,
        sources: Sources,
        plan: TestPlan,
        cancel: &Cancel,
    ) -> Option<Arc<Judged>> {
        let (course, exercise) = self.shared.exercise(item);
        let judge = self.shared.judge.with_plan(plan);
        let request = judge.request(course, exercise, &sources, cancel);

        let last_step: RefCell<Option<JudgeStep>> = RefCell::default();
        let mut on_step = |step: JudgeStep| {
            if let JudgeStep::PartPassed(verdict) = step {
                let judged = Judged::so_far(*verdict, sources.clone());
                return self.shared.send(Message::PartPassed(id, Arc::new(judged)));
            }
            if last_step.replace(Some(step.clone())).as_ref() == Some(&step) {
                return;
            }

            let event = match explain_step(&request, &step) {
                Some(EarlyResult::Failed(mut failure)) => {
                    relocate_failure(&request, &mut failure);
                    Event::EarlyResult(id, EarlyResult::Failed(failure))
                }
                Some(result) => Event::EarlyResult(id, result),
                None => Event::Step(id, step),
            };
            self.shared.send(Message::Work(event));
        };

        let name = &exercise.name;
        log::info!("run {id} of {name} started");
        let state = self.shared.workspace.state();
        let verdict = match exercise.runtime() {
            // The session only submits such a stage when the learner asks.
            Some(runtime) => run_stage(&request, runtime, &state, cancel, &on_step),
            None => request.judge_once(&mut on_step),
        };
        let Ok(verdict) = verdict else {
            log::info!("run {id} of {name} was canceled");
            return None;
        };

        log::info!("run {id} of {name} ended: {}", verdict.kind.name());
        Some(Arc::new(judged(&self.shared.workspace, &request, verdict)))
    }

    /// Builds the dependencies of upcoming exercises while the learner works on this one. Returns once
    /// they are built, a build has failed or there is another job.
    fn build_ahead(&self, item: usize) {
        let judge = &self.shared.judge;
        let course = self.shared.list.course();

        for exercise in self.upcoming(item) {
            if judge.prepare(course, exercise) {
                continue;
            }

            // Build for one exercise at a time, so that the learner's own runs keep a core.
            while judge.is_building() {
                if !self.queue.stays_idle(BUILD_POLL_INTERVAL) {
                    return;
                }
            }

            let is_built = judge.prepare(course, exercise);
            if !is_built {
                return;
            }
        }
    }

    /// Returns the exercises that the learner may reach soon after `item`, most urgent first.
    fn upcoming(&self, item: usize) -> Vec<&Exercise> {
        /// Roughly the number of exercises in a topic.
        const AHEAD: usize = 16;
        /// A project's build is much larger, so it waits until the learner is about an hour away.
        const PROJECT_AHEAD: usize = 4;

        let list = &self.shared.list;
        let (course, current) = self.shared.exercise(item);

        // A learner may go straight from one stage to the next, however far apart the roadmap has them.
        let stages = iter::successors(course.next_stage(current), |stage| course.next_stage(stage));
        let mut upcoming: Vec<&Exercise> = stages.take(PROJECT_AHEAD).collect();

        for index in (item + 1..list.len()).take(AHEAD) {
            let exercise = list.exercise(index);
            let max_distance = if exercise.edits_project() {
                PROJECT_AHEAD
            } else if current.runner().uses_cargo() {
                AHEAD
            } else {
                // A learner who works in Python may never reach the Rust exercises further on.
                1
            };
            if index - item <= max_distance {
                upcoming.push(exercise);
            }
        }

        // All Go exercises share one build, which takes a minute if Go's cache is cold.
        let first_go_exercise = (item..list.len())
            .take(AHEAD)
            .map(|index| list.exercise(index))
            .find(|exercise| exercise.runner() == Runner::Go);
        upcoming.extend(first_go_exercise);
        upcoming
    }

    fn advise(&self, item: usize, sources: &Sources, cancel: &Cancel) {
        let (course, exercise) = self.shared.exercise(item);
        let advice = linters::after_pass(&self.shared.judge, course, exercise, sources, cancel);
        let rendered: Vec<String> = advice.into_iter().map(|lint| lint.rendered).collect();
        if !rendered.is_empty() {
            self.shared
                .send(Message::Work(Event::Advice(item, rendered)));
        }
    }

    fn run_main(&self, item: usize, sources: &Sources, cancel: &Cancel) {
        let (course, exercise) = self.shared.exercise(item);
        let request = self.shared.judge.request(course, exercise, sources, cancel);
        if let Ok(run) = request.run_main() {
            let event = Event::MainRan(item, Arc::new(explain_main(&request, run)));
            self.shared.send(Message::Work(event));
        }
    }

    /// Rechecks items on all cores, skipping those that haven't changed since they passed.
    fn check(
        &self,
        id: u64,
        items: &[usize],
        cancel: &Cancel,
    ) -> Option<Vec<(usize, AnswerStatus)>> {
        let mut cache = PassCache::open(&self.shared.workspace.state());
        let fingerprints = Fingerprints::new(self.shared.list.course());
        let work = |_, &item| self.check_one(item, &fingerprints, &cache, cancel);

        let total = items.len();
        let mut finished = Vec::new();
        run_parallel(
            items,
            cores(),
            &work,
            &mut |index, (result, cache_entry)| {
                finished.push((items[index], result, cache_entry));
                let done = finished.len();
                self.shared
                    .send(Message::Work(Event::Checking { id, done, total }));
            },
        );
        let was_canceled = finished.len() < total;
        if was_canceled {
            return None;
        }

        let mut results = Vec::with_capacity(total);
        for (item, result, cache_entry) in finished {
            if let Some((key, tests)) = cache_entry {
                cache.remember(self.shared.list.exercise(item), key, tests);
            }
            results.push((item, result));
        }
        cache.save();

        results.sort_by_key(|(item, _)| *item);
        Some(results)
    }

    /// Rechecks one item and returns the result and its pass cache entry, or `None` if canceled.
    fn check_one(
        &self,
        item: usize,
        fingerprints: &Fingerprints<'_>,
        cache: &PassCache,
        cancel: &Cancel,
    ) -> Option<(AnswerStatus, Option<(String, usize)>)> {
        let exercise = self.shared.list.exercise(item);
        let root = self.shared.workspace.root();
        let checked = backlings_judge::recheck(
            &self.shared.judge,
            root,
            exercise,
            fingerprints,
            Some(cache),
            cancel,
            &mut |_| {},
        )
        .ok()?;

        // A failure takes the learner's pass away, so it requires a verdict that counts.
        Some(match checked {
            Rechecked::Unchanged(_) => (AnswerStatus::Passes, None),
            Rechecked::Judged { verdict, key, .. } if verdict.passed() => {
                (AnswerStatus::Passes, Some((key, verdict.passed.len())))
            }
            Rechecked::Judged { verdict, .. } if verdict.counts() => (AnswerStatus::Fails, None),
            Rechecked::Judged { .. } | Rechecked::Unreadable(_) | Rechecked::Broken(_) => {
                (AnswerStatus::Unknown, None)
            }
        })
    }
}

/// Explains a verdict, and gathers what the session shows with it.
pub(crate) fn judged(workspace: &Workspace, request: &Request<'_>, verdict: Verdict) -> Judged {
    let Request {
        course,
        exercise,
        sources,
        ..
    } = *request;
    let Annotated { verdict, notes } =
        judging::annotate(workspace, request, verdict, Some(Audience::Watch));

    let finished_hints = feedback::finished_hints(course, exercise, sources, &verdict);
    let mut after = String::new();
    if verdict.passed()
        && let Some(variant) = exercise.variant_in(&sources.files)
    {
        after = reading::afterword(WorkingCopy::new(workspace, course, &variant));
    }

    Judged {
        verdict,
        notes,
        view_options: ViewOptions::default(),
        sources: sources.clone(),
        finished_hints,
        after,
        own_main: OwnMain::of(course, exercise, sources),
    }
}
