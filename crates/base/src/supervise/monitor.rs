//! Enforces the memory, CPU time and idle limits by sampling a job's resource usage. Each platform
//! only has to provide the measurements, so the limits mean the same everywhere.

use std::time::{Duration, Instant};

use super::outcome::LimitExceeded;
use super::pause::pause_since;

/// An upper bound on how fast a machine can fill memory, in bytes per second. It determines when
/// the next sample is due.
const MAX_FILL_RATE: u64 = 50 << 30;

/// The bounds on the normal interval between samples.
const MIN_INTERVAL: Duration = Duration::from_millis(1);
const MAX_INTERVAL: Duration = Duration::from_millis(20);

/// Sampling many processes is slow, so the interval is at least this multiple of the last sample's
/// duration, up to [`MAX_SLOW_INTERVAL`].
const SAMPLE_COST_FACTOR: u32 = 10;
const MAX_SLOW_INTERVAL: Duration = Duration::from_millis(100);

/// The same multiple for a job that is far from its memory limit, such as a stage with many services.
const RELAXED_COST_FACTOR: u32 = 50;

/// The memory that must stay available for the machine to remain usable.
const MEMORY_RESERVE: u64 = 128 << 20;

/// The idle threshold. A job with a CPU limit of T seconds is idle if it uses less than T / N
/// seconds of CPU time in T seconds, where N is this constant.
const IDLE_DIVISOR: u32 = 25;

/// The combined resource usage of a job's processes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Usage {
    /// The memory in use, in bytes. A shared page may count once for each process.
    pub memory: u64,
    /// CPU time, including that of terminated processes.
    pub cpu: Duration,
}

/// Measures a job on one platform.
pub trait UsageSource {
    /// Returns the job's current usage.
    fn usage(&self) -> Usage;

    /// Returns the job's memory with shared pages counted once, if the platform can tell. This may
    /// be slow, so it is only called to confirm that the job is over its limit.
    fn exact_memory(&self) -> Option<u64> {
        None
    }

    /// Returns the part of the job's CPU time that doesn't count against its limit. It is only
    /// called once the total has reached the limit.
    fn free_cpu(&self) -> Duration {
        Duration::ZERO
    }

    /// Returns how many bytes the machine can still allocate without swapping, if that is known.
    fn available_memory(&self) -> Option<u64> {
        None
    }
}

/// Periodically samples a job's resource usage.
pub struct UsageMonitor {
    memory: Option<u64>,
    cpu: Option<Duration>,
    /// When the next sample is due, or `None` if the job is not monitored.
    next: Option<Instant>,
    /// When the job last made progress, and the CPU time it had used by then.
    last_progress: (Instant, Duration),
}

impl UsageMonitor {
    /// Starts monitoring a job that has just been spawned.
    pub fn new(memory: Option<u64>, cpu: Option<Duration>) -> Self {
        let now = Instant::now();
        let watched = memory.is_some() || cpu.is_some();
        Self {
            memory,
            cpu,
            next: watched.then(|| now + interval(memory.unwrap_or(u64::MAX), Duration::ZERO)),
            last_progress: (now, Duration::ZERO),
        }
    }

    /// Returns when the next sample is due.
    pub fn next(&self) -> Option<Instant> {
        self.next
    }

    /// Takes a sample if one is due, and returns the limit that the job exceeded, if any.
    pub fn sample(&mut self, job: &impl UsageSource) -> Option<LimitExceeded> {
        let start = Instant::now();
        if self.next.is_none_or(|next| start < next) {
            return None;
        }

        let usage = job.usage();
        let mut headroom = u64::MAX;
        if let Some(limit) = self.memory {
            // Confirm the estimate with an exact measurement before ending the job.
            let memory = if usage.memory > limit {
                job.exact_memory().unwrap_or(usage.memory)
            } else {
                usage.memory
            };
            let available = job.available_memory().unwrap_or(u64::MAX);
            if memory > limit || is_low_on_memory(available, memory) {
                return Some(LimitExceeded::Memory(memory));
            }
            headroom = (limit - memory).min(available.saturating_sub(MEMORY_RESERVE));
        }

        let now = Instant::now();
        self.skip_pause(now);
        self.next = Some(now + interval(headroom, now - start));
        self.check_cpu(now, usage.cpu, job)
    }

    /// Keeps a pause since the sample was due from counting as idle time.
    fn skip_pause(&mut self, now: Instant) {
        if let Some(due) = self.next {
            self.last_progress.0 += pause_since(due, now);
        }
    }

    /// Returns the limit that the job exceeded by using too much CPU time, or by being idle for too
    /// long.
    fn check_cpu(
        &mut self,
        now: Instant,
        cpu_used: Duration,
        job: &impl UsageSource,
    ) -> Option<LimitExceeded> {
        let limit = self.cpu?;
        if cpu_used >= limit {
            let charged_cpu = cpu_used.saturating_sub(job.free_cpu());
            if charged_cpu >= limit {
                return Some(LimitExceeded::Cpu(charged_cpu));
            }
        }

        let (progress_time, cpu_at_progress) = self.last_progress;
        let has_progressed = cpu_used >= cpu_at_progress + limit / IDLE_DIVISOR;
        if has_progressed {
            self.last_progress = (now, cpu_used);
        } else if now - progress_time >= limit {
            return Some(LimitExceeded::Idle(now - progress_time));
        }

        None
    }
}

/// Returns the time until the next sample, given how many more bytes the job may use and how long
/// the last sample took.
fn interval(headroom: u64, sample: Duration) -> Duration {
    let filled = Duration::from_micros(headroom / (MAX_FILL_RATE / 1_000_000));
    let cost_factor = if filled > MAX_INTERVAL {
        RELAXED_COST_FACTOR
    } else {
        SAMPLE_COST_FACTOR
    };

    let paced = (sample * cost_factor).min(MAX_SLOW_INTERVAL);
    filled.clamp(MIN_INTERVAL, MAX_INTERVAL).max(paced)
}

/// Returns whether the machine is low on memory and the job uses enough of it to be partly
/// responsible.
fn is_low_on_memory(available: u64, used: u64) -> bool {
    available < MEMORY_RESERVE && used > MEMORY_RESERVE
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A platform that reports only the basic usage, as macOS does.
    impl UsageSource for Usage {
        fn usage(&self) -> Usage {
            *self
        }
    }

    #[test]
    fn basic_usage_is_enough_to_enforce_the_limits() {
        let (memory, cpu) = (512 << 20, Duration::from_secs(1000));
        let sample = |memory_used, cpu_used| {
            let mut monitor = UsageMonitor::new(Some(memory), Some(cpu));
            monitor.next = Some(Instant::now());
            monitor.sample(&Usage {
                memory: memory_used,
                cpu: cpu_used,
            })
        };
        assert_eq!(sample(memory, cpu / 2), None);
        assert_eq!(
            sample(memory + 1, cpu / 2),
            Some(LimitExceeded::Memory(memory + 1))
        );
        assert_eq!(sample(memory, cpu), Some(LimitExceeded::Cpu(cpu)));
    }

    #[test]
    fn samples_more_often_near_the_memory_limit() {
        assert_eq!(interval(u64::MAX, Duration::ZERO), MAX_INTERVAL);
        assert_eq!(interval(0, Duration::ZERO), MIN_INTERVAL);
        let near = interval(500 << 20, Duration::ZERO);
        assert!(MIN_INTERVAL < near && near < MAX_INTERVAL, "{near:?}");
    }

    #[test]
    fn slow_samples_lengthen_the_interval_up_to_a_cap() {
        let sample = Duration::from_millis(5);
        assert_eq!(interval(0, sample), sample * SAMPLE_COST_FACTOR);
        assert_eq!(interval(0, sample * 100), MAX_SLOW_INTERVAL);
        assert!(interval(2 << 30, sample) > interval(500 << 20, sample));
    }

    #[test]
    fn a_small_job_is_not_killed_when_others_exhaust_memory() {
        assert!(is_low_on_memory(MEMORY_RESERVE / 2, MEMORY_RESERVE * 2));
        assert!(!is_low_on_memory(MEMORY_RESERVE / 2, MEMORY_RESERVE / 2));
        assert!(!is_low_on_memory(MEMORY_RESERVE * 2, MEMORY_RESERVE * 2));
    }

    #[test]
    fn a_job_is_idle_only_if_it_uses_almost_no_cpu() {
        let limit = Duration::from_secs(1000);
        let mut monitor = UsageMonitor::new(None, Some(limit));
        let (start, _) = monitor.last_progress;
        let mut at = |after: Duration, cpu: Duration| {
            monitor.check_cpu(start + after, cpu, &Usage::default())
        };
        let base = Duration::from_secs(100);
        assert_eq!(at(limit / 2, base), None);
        assert_eq!(at(limit, base + limit / 100), None);
        let idle = limit + limit / 2;
        assert_eq!(
            at(idle, base + limit / 100),
            Some(LimitExceeded::Idle(limit))
        );
        assert!(matches!(at(idle, limit), Some(LimitExceeded::Cpu(_))));
    }

    #[test]
    fn a_pause_is_not_idle_time() {
        let limit = Duration::from_secs(10);
        let mut monitor = UsageMonitor::new(None, Some(limit));
        let resumed = monitor.next().unwrap() + limit * 2;
        monitor.skip_pause(resumed);

        let mut at = |now| monitor.check_cpu(now, Duration::ZERO, &Usage::default());
        assert_eq!(at(resumed), None);
        assert!(matches!(at(resumed + limit), Some(LimitExceeded::Idle(_))));
    }
}
