/// A timestamp or duration in milliseconds.
pub type Millis = u64;

/// The settings for one probe. Every field except `initial_delay` is at least 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Probe {
    pub initial_delay: Millis,
    pub period: Millis,
    pub timeout: Millis,
    /// Always 1 for startup and liveness.
    pub success_threshold: u32,
    pub failure_threshold: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ContainerProbes {
    pub startup: Option<Probe>,
    pub liveness: Option<Probe>,
    pub readiness: Option<Probe>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ProbeKind {
    Startup,
    Liveness,
    Readiness,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Success,
    Failure,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    KeepRunning,
    Restart,
}

/// One probe and its current streak of results.
struct Worker {
    probe: Probe,
    due: Millis,
    successes: u32,
    failures: u32,
}

impl Worker {
    fn record(&mut self, sent: Millis, outcome: Outcome, now: Millis) {
        // Count the period from the send time, so that slow responses don't stretch the schedule.
        self.due = sent + self.probe.period;

        // The thresholds count consecutive results, so each result ends the opposite streak.
        let on_time = now - sent <= self.probe.timeout;
        if outcome == Outcome::Success && on_time {
            self.successes += 1;
            self.failures = 0;
        } else {
            self.failures += 1;
            self.successes = 0;
        }
    }
}

pub struct ProbeManager {
    probes: ContainerProbes,
    /// `None` once the container has started up.
    startup: Option<Worker>,
    liveness: Option<Worker>,
    readiness: Option<Worker>,
    ready: bool,
}

impl ProbeManager {
    /// Starts monitoring a container that started at `started`.
    pub fn new(probes: ContainerProbes, started: Millis) -> Self {
        let worker = |probe: Probe| Worker {
            probe,
            due: started + probe.initial_delay,
            successes: 0,
            failures: 0,
        };
        Self {
            probes,
            startup: probes.startup.map(worker),
            liveness: probes.liveness.map(worker),
            readiness: probes.readiness.map(worker),
            ready: probes.readiness.is_none(),
        }
    }

    /// Returns whether the container should receive traffic.
    pub fn is_ready(&self) -> bool {
        self.startup.is_none() && self.ready
    }

    /// Returns the next probe to send and when it is due.
    pub fn next_due(&self) -> Option<(Millis, ProbeKind)> {
        // Holding back the other probes keeps liveness from killing a container that starts slowly.
        if let Some(startup) = &self.startup {
            return Some((startup.due, ProbeKind::Startup));
        }

        // On a tie, `min` picks liveness, because it is declared first in `ProbeKind`.
        let liveness = self.liveness.iter().map(|w| (w.due, ProbeKind::Liveness));
        let readiness = self.readiness.iter().map(|w| (w.due, ProbeKind::Readiness));
        liveness.chain(readiness).min()
    }

    /// Records the result of a probe that was sent at `sent` and completed at `now`.
    pub fn on_result(
        &mut self,
        kind: ProbeKind,
        sent: Millis,
        outcome: Outcome,
        now: Millis,
    ) -> Action {
        let worker = match kind {
            ProbeKind::Startup => &mut self.startup,
            ProbeKind::Liveness => &mut self.liveness,
            ProbeKind::Readiness => &mut self.readiness,
        };
        let Some(worker) = worker else {
            return Action::KeepRunning;
        };

        worker.record(sent, outcome, now);
        let passed = worker.successes >= worker.probe.success_threshold;
        let failed = worker.failures >= worker.probe.failure_threshold;

        match kind {
            ProbeKind::Startup | ProbeKind::Liveness if failed => {
                // The new container starts from scratch, including its startup probe.
                *self = Self::new(self.probes, now);
                return Action::Restart;
            }
            ProbeKind::Startup if passed => {
                self.startup = None;
                for other in self.liveness.iter_mut().chain(&mut self.readiness) {
                    other.due = other.due.max(now);
                }
            }
            // Readiness only controls traffic. A restart wouldn't fix a slow dependency.
            ProbeKind::Readiness if passed || failed => self.ready = passed,
            _ => {}
        }
        Action::KeepRunning
    }
}

#[cfg(test)]
mod tests;
