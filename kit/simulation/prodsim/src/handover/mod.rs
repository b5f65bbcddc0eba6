//! Checks the findings in `handover.txt` against a replay.
//!
//! A handover has to cite a trace or a log line, which nobody can guess. Until the citation exists,
//! no message depends on the cause. After that, a rejection says where to look for one of the wrong
//! findings. That one is chosen by a hash, so the message doesn't imply that any other is right.

mod affected;
mod citation;
mod fault;
mod file;
mod prose;
#[cfg(test)]
mod tests;
mod time;
mod trigger;

pub use fault::Fault;
pub(crate) use file::{FILE, Handover};

use crate::{Change, Trace};
use citation::Citation;

/// How many seconds a time may be off, because a graph only shows it approximately.
const TOLERANCE: i64 = 5;

/// Whether a trace shows only a symptom, given all of the replay's traces.
pub(crate) type IsSymptom = fn(&Trace, &[Trace]) -> bool;

/// What the learner can see of a replay.
pub(crate) struct Recording {
    pub(crate) service: &'static str,
    pub(crate) changes: Vec<Change>,
    pub(crate) logs: String,
    pub(crate) traces: Vec<Trace>,
}

/// How to find the true answers in a replay.
pub struct Findings {
    /// The kinds of cause that describe this one.
    pub faults: &'static [Fault],
    /// Whether a request or a job was harmed. What is affected follows from these traces.
    pub is_harmed: fn(&Trace) -> bool,
    /// The routes whose responses were wrong although their traces look normal.
    pub silently_harmed: &'static [&'static str],
    /// What else a trace belongs to besides its route and pod, such as `partition 2` or `node-c`.
    pub groups: fn(&Trace) -> Vec<String>,
    /// The second of the first sign of trouble. Any time from then until the first harm is accepted.
    pub onset: i64,
    /// A part of the summary of each change that can be called the trigger, and [`NO_CHANGE`] if
    /// `none` is true.
    pub triggers: &'static [&'static str],
    /// Whether a trace shows the fault even though it wasn't harmed.
    pub shows_fault: fn(&Trace) -> bool,
    /// An attribute, such as a cart's ID. Whatever shares its value with a harmed trace shows the
    /// fault too.
    pub linked_by: Option<&'static str>,
    /// A part of each log line that shows the fault. The lines of a trace that does are accepted too.
    pub log_lines: &'static [&'static str],
}

/// The trigger of an incident that no change on the dashboard set off.
pub const NO_CHANGE: &str = "none";

impl Default for Findings {
    /// The harm is a 5xx status.
    fn default() -> Self {
        Self {
            faults: &[],
            is_harmed: Trace::is_error,
            groups: |_| Vec::new(),
            silently_harmed: &[],
            onset: 0,
            triggers: &[NO_CHANGE],
            shows_fault: |_| false,
            linked_by: None,
            log_lines: &[],
        }
    }
}

impl Findings {
    /// Returns why the handover is rejected. Its citation may also come from the `mitigated` replay.
    pub(crate) fn review(
        &self,
        handover: &Handover,
        is_symptom: IsSymptom,
        outage: &Recording,
        mitigated: impl FnOnce() -> Option<Recording>,
    ) -> Result<(), String> {
        let result = self.compare(handover, is_symptom, outage, mitigated);
        result.map_err(|message| file::with_remarks(message, &handover.ungraded))
    }

    fn compare(
        &self,
        handover: &Handover,
        is_symptom: IsSymptom,
        outage: &Recording,
        mitigated: impl FnOnce() -> Option<Recording>,
    ) -> Result<(), String> {
        let mut citation = citation::check(&handover.evidence, self, is_symptom, outage);
        if citation != Citation::ShowsFault
            && let Some(mitigated) = mitigated()
        {
            citation = citation.max(citation::check(
                &handover.evidence,
                self,
                is_symptom,
                &mitigated,
            ));
        }
        let remark = citation::remark(&handover.evidence);
        if citation == Citation::NotFound {
            let message = format!(
                "{FILE}: the replay has no such trace or log line, so the findings weren't \
                 checked. Copy a trace ID or a whole log line, including its timestamp, from \
                 `backlings inspect` without `--do` or `--scenario`."
            );
            return Err(file::with_remarks(message, remark.as_slice()));
        }
        let triggers = trigger::named(&handover.trigger, &outage.changes)?;
        let is_trigger = |summary: &&str| self.triggers.iter().any(|it| summary.contains(it));
        let findings = [
            (
                self.faults.contains(&handover.cause),
                "Look again at the cause: compare a bad trace with a good one, and ask what keeps \
                 the problem going.",
            ),
            (
                affected::is_true(&handover.affected, self, outage)?,
                "Look again at what is affected: split the symptom by each of its metric's labels.",
            ),
            (
                self.began_at(handover.began, outage),
                "Look again at when it began: find the first sign of this problem in the logs.",
            ),
            (
                triggers.iter().all(is_trigger),
                "Look again at the trigger: read the changes in `backlings inspect --all`, and ask \
                 which, if any, explains the symptom.",
            ),
            (
                citation == Citation::ShowsFault,
                if citation == Citation::Symptom {
                    "Look again at the evidence that you cite: it only shows a symptom. Find the \
                     request or log line in which the fault itself happens."
                } else {
                    "Look again at the evidence that you cite: ask whether it would look any \
                     different without the fault."
                },
            ),
        ];
        let wrong = Vec::from_iter(findings.iter().filter(|(is_true, _)| !is_true));
        if wrong.is_empty() {
            return Ok(());
        }
        let (_, advice) = seeded::Rng::new(handover.hash).pick(&wrong);
        let (cause, began) = (handover.cause.name(), handover.began);
        let (began, triggers) = (time::show(began), triggers.join("; "));
        let message = format!(
            "the replay contradicts at least one of your findings. {advice}\n\
             Your findings were read as:\n  cause: {cause}\n  began: {began}\n  trigger: {triggers}"
        );
        Err(file::with_remarks(message, remark.as_slice()))
    }

    fn began_at(&self, second: i64, outage: &Recording) -> bool {
        let harmed = outage.traces.iter().filter(|it| (self.is_harmed)(it));
        let noticed = harmed.map(|trace| {
            let root = trace.root();
            let wait = trace.status().and(root.duration).unwrap_or_default();
            (root.start + wait).as_secs().cast_signed()
        });
        let first = noticed.filter(|it| *it >= self.onset).min();
        (self.onset - TOLERANCE..=first.unwrap_or(self.onset) + TOLERANCE).contains(&second)
    }
}
