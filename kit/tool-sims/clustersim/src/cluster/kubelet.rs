//! Runs containers and acts on their probe results. Restarts are instantaneous.

use super::probe::{Health, Probes};
use super::{Cluster, Log};
use crate::Program;

/// A container's state since its last start.
#[derive(Clone)]
pub(super) struct Process {
    started: i64,
    hung: bool,
    ready: bool,
    probes: Probes,
}

impl Process {
    fn health(&self, now: i64, program: &Program, database_up: bool) -> Health {
        let age = now - self.started;
        if age < program.listens_after {
            Health::NotListening
        } else if self.hung {
            Health::Hung
        } else if age < program.ready_after || !database_up {
            Health::NotReady
        } else {
            Health::Ready
        }
    }

    /// Runs the probes that are due. Returns an error with the reason if the container must be
    /// restarted.
    fn probe(&mut self, now: i64, health: Health, log: &mut Log) -> Result<(), String> {
        let age = now - self.started;
        if let Some(startup) = &mut self.probes.startup {
            let Some(result) = startup.poll(age, health) else {
                return Ok(());
            };
            result.map_err(|why| format!("Startup probe failed: {why}"))?;
            self.probes.startup = None;
        }
        if let Some(Err(why)) = self
            .probes
            .liveness
            .as_mut()
            .and_then(|probe| probe.poll(age, health))
        {
            return Err(format!("Liveness probe failed: {why}"));
        }
        match self
            .probes
            .readiness
            .as_mut()
            .map_or(Some(Ok(())), |probe| probe.poll(age, health))
        {
            Some(Ok(())) => self.ready = true,
            Some(Err(why)) => {
                self.ready = false;
                log.note(now, format!("Readiness probe failed: {why}"));
            }
            None => {}
        }
        Ok(())
    }
}

impl Cluster {
    /// Makes all running programs stop responding until they are restarted.
    pub fn hang(&mut self) {
        for process in self.pods.iter_mut().filter_map(|pod| pod.process.as_mut()) {
            process.hung = true;
        }
    }

    pub(super) fn run_containers(&mut self) {
        let now = self.now;
        for pod in self.pods.iter_mut().filter(|pod| pod.node.is_some()) {
            let id = pod.id;
            let process = pod.process.get_or_insert_with(|| Process {
                started: now,
                hung: false,
                ready: false,
                probes: self.probes.clone(),
            });
            let health = process.health(now, &pod.program, self.database_up);
            if let Err(why) = process.probe(now, health, &mut self.log) {
                self.log.note(now, format!("pod {id} is restarted. {why}"));
                self.record.restarts += 1;
                (pod.process, pod.ready_since) = (None, None);
            } else if !process.ready {
                pod.ready_since = None;
            } else {
                if pod.ready_since.is_none() {
                    pod.ready_since = Some(now);
                    self.log.note(now, format!("pod {id} is ready"));
                }
                if health != Health::Ready {
                    let age = now - process.started;
                    self.record.lost.get_or_insert_with(|| {
                        format!(
                            "pod {id} is marked ready {age} s after starting, but cannot serve \
                             requests"
                        )
                    });
                }
            }
        }
    }
}
