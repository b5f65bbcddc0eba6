//! Pod termination: the preStop hook, SIGTERM and SIGKILL, while requests are still arriving.

use super::Cluster;
use crate::field::Field;
use crate::{Program, Request, Server};

/// How many seconds requests keep reaching a pod after it starts terminating.
const LAG: i64 = 5;
/// The minimum number of seconds that the kubelet allows between SIGTERM and SIGKILL.
const LAST_CHANCE: i64 = 2;

/// A terminating pod that still uses resources on its node.
#[derive(Clone)]
pub(super) struct Leaving {
    pub node: usize,
    pub gone: i64,
}

/// A pod's shutdown timeline, in seconds from the start of termination.
#[derive(Clone)]
pub(super) struct Shutdown {
    sigterm: i64,
    kill: i64,
    hook_fails: bool,
}

impl Shutdown {
    pub fn read(pod: &Field, container: &Field) -> Self {
        let sigterm = container.at("lifecycle.preStop.sleep.seconds").int();
        Self {
            sigterm,
            kill: pod
                .at("terminationGracePeriodSeconds")
                .int()
                .max(sigterm + LAST_CHANCE),
            hook_fails: container.has("lifecycle.preStop.exec"),
        }
    }

    /// Simulates a shutdown with maximum-length requests arriving at these times. Returns the time
    /// at which the program exits and, if a request was dropped, the reason.
    fn play(&self, program: &Program, arrivals: &[i64]) -> (i64, Option<String>) {
        let request = |at: &i64| Request {
            arrives: at - self.sigterm,
            ends: at - self.sigterm + program.longest_request,
        };
        let requests: Vec<Request> = arrivals.iter().map(request).collect();
        let exit = Server::terminate(program.on_sigterm, &requests);
        let (closed, exited) = (self.sigterm + exit.closed, self.sigterm + exit.exited);
        let gone = exited.min(self.kill);
        let lost = arrivals.last().and_then(|&last| {
            let ends = last + program.longest_request;
            let how = if exited > self.kill {
                "is killed"
            } else {
                "exits"
            };
            if last > closed {
                Some(format!(
                    "stops accepting at {closed}, and a request arrives at {last}"
                ))
            } else {
                (ends > gone).then(|| {
                    format!("{how} at {gone}, during a request that runs from {last} to {ends}")
                })
            }
        });
        (gone, lost)
    }
}

impl Cluster {
    /// Starts terminating the pod at this index.
    pub(super) fn terminate(&mut self, index: usize) {
        let pod = self.pods.remove(index);
        let Some(node) = pod.node else { return };
        self.log
            .note(self.now, format!("pod {} starts terminating", pod.id));
        // Every other pod is idle until its last request arrives.
        let first = if pod.id % 2 == 0 { LAG } else { -LAG };
        let arrivals: Vec<i64> = (first..=LAG)
            .filter(|_| pod.ready_since.is_some())
            .collect();
        let (gone, lost) = self.shutdown.play(&pod.program, &arrivals);
        if let Some(how) = lost {
            let hook = if self.shutdown.hook_fails {
                "\nFailedPreStopHook: the image has no shell and no `sleep` program"
            } else {
                ""
            };
            let sigterm = self.shutdown.sigterm;
            self.record.lost.get_or_insert(format!(
                "a pod starts terminating at second 0, gets SIGTERM at {sigterm}, {how}{hook}"
            ));
        }
        self.leaving.push(Leaving {
            node,
            gone: self.now + gone,
        });
    }
}
