//! Failure reports, and the files that go with them.

use std::io;
use std::path::Path;
use std::sync::Mutex;
use std::{fs, iter};

use subprocess::report::{flood, log_section, section};
use subprocess::{lock, replay};
use test_events::SectionKind;

use super::Simulation;
use super::timeline::shorten;
use crate::launcher::{self, node_command};
use crate::process::{NodeProcess, StepError};
use crate::protocol::{Node, Output, is_prose, name};

/// About how many lines a report has.
const LINES: usize = 14;
pub(super) const WIDTH: usize = 200;

/// About how much disk space all of a stage's failures may take.
const MAX_SAVED_BYTES: usize = 64 << 20;

/// How many lines after an invalid one are searched for the node's response.
const LOOKAHEAD: usize = 10;

const README: &str = "\
timeline.html draws the run up to the violation, with a lane for each node. Open it in a browser.

timeline.txt has every event of the failed run, in order. `in` is the event, `log` is what the node wrote to
standard error while handling it, `out` is its output, and `net` is what the network did. Lines with `==` are
faults and changes of leader. The times on the left are the simulator's. A node's `now` falls behind when its
clock stalls.

n2.3:37 means line 37 of n2.3.jsonl, which is the input of the third process of n2. To replay that process
in a debugger, run one of these in your project, with the full path of the file:

    python3 -m pdb main.py FILE
    dlv debug -- FILE
    cargo build && rust-gdb --args target/debug/raftkv FILE

The starters read the file that their argument names. Any program can also read it from standard input. To
stop at one event, make a breakpoint conditional on that event's `random`, which is practically unique.

Once the test passes, look for rarer bugs with more seeds: RAFTBED_SEEDS=5 backlings run STAGE

If a run has many megabytes of events, timeline.txt only has the last ones, and the other files the first.
";

pub(super) struct Failure {
    /// The panic message, which doesn't depend on the implementation or the seed.
    pub guarantee: String,
    pub evidence: Vec<String>,
    /// The number of steps up to and including the one in which it happened.
    pub step: usize,
    /// The number of notes up to the end of the events that the report lists.
    notes: usize,
}

impl Simulation {
    /// Fails the test, and shows `detail` and the state of each node. `guarantee` is the panic message.
    pub fn fail(&mut self, guarantee: &str, detail: &str) -> ! {
        let nodes = self.describe_nodes(&[]);
        self.fail_with_sections(guarantee, detail, &nodes)
    }

    /// Fails because the cluster makes no progress, and shows what holds back the `stuck` nodes.
    pub(crate) fn fail_stuck(&mut self, guarantee: &str, detail: &str, stuck: &[Node]) -> ! {
        let sections = [
            self.describe_missing_timers(stuck),
            self.describe_nodes(stuck),
            self.describe_last_exchange(stuck),
        ];
        self.fail_with_sections(guarantee, detail, &sections.concat())
    }

    pub(super) fn fail_with_sections(
        &mut self,
        guarantee: &str,
        detail: &str,
        sections: &str,
    ) -> ! {
        let mut evidence = vec![format!("{:>6} ms  {detail}", self.network.now())];
        evidence.extend(sections.lines().map(String::from));

        let failure = self.failure(guarantee, evidence);
        // A lack of progress is often the late result of an unsafe decision.
        let failure = self.unsafe_decision.take().unwrap_or(failure);
        self.report(failure)
    }

    pub(super) fn failure(&self, guarantee: &str, evidence: Vec<String>) -> Failure {
        Failure {
            guarantee: guarantee.into(),
            evidence,
            step: self.timeline.steps.len(),
            notes: self.timeline.notes.len(),
        }
    }

    /// Returns a failure that happened in an earlier step.
    pub(super) fn failure_in(
        &self,
        step: usize,
        guarantee: &str,
        evidence: Vec<String>,
    ) -> Failure {
        Failure {
            step: step + 1,
            notes: self.timeline.notes_before(step),
            ..self.failure(guarantee, evidence)
        }
    }

    /// Fails because a safety rule is broken. If an unsafe decision came first, the report's events end
    /// there, because the later ones only expose it.
    pub(super) fn fail_unsafe(&mut self, mut failure: Failure) -> ! {
        let decision = self.unsafe_decision.take();
        if let Some(decision) = decision.filter(|it| it.step < failure.step) {
            let time = self.timeline.steps[decision.step - 1].time;
            let summary = format!("{time} ms  {}", decision.guarantee);
            failure
                .evidence
                .push(section("Earlier:", &[summary]).trim_end().into());
            failure.notes = decision.notes;
        }
        self.report(failure)
    }

    pub(super) fn fail_with(&mut self, guarantee: &str, evidence: Vec<String>) -> ! {
        self.report(self.failure(guarantee, evidence))
    }

    /// Fails with the input, the log and the output of the latest step.
    pub(super) fn fail_at_last_step(&mut self, guarantee: &str, detail: Option<String>) -> ! {
        let evidence = self.describe_last_step(detail);
        self.fail_with(guarantee, evidence)
    }

    pub(super) fn fail_to_respond(&mut self, error: &StepError) -> ! {
        let detail = match error {
            StepError::Exited(how) => Some(format!("the process {how}")),
            StepError::TooLong(line)
            | StepError::NotUtf8(line)
            | StepError::EndlessOutput(line) => Some(format!(
                "it wrote {}",
                shorten(line, WIDTH).replace('\n', "\\n")
            )),
            StepError::Silent | StepError::EndlessLog => None,
        };
        let mut evidence = self.describe_last_step(detail);
        if let StepError::Silent = error
            && let Some(step) = self.timeline.steps.last()
            && let Some(process) = &mut self.members[step.node].process
        {
            evidence.extend(process.stacks().lines().map(String::from));
        }

        let message = match error {
            StepError::EndlessOutput(_) | StepError::EndlessLog => flood(&error.to_string()),
            _ => error.to_string(),
        };
        self.print_and_panic(&self.failure(&message, evidence))
    }

    /// Fails because `line` isn't a response. Each cause has a message of its own, because backlings
    /// chooses its hint by the message.
    pub(super) fn fail_invalid(&mut self, node: Node, line: &str, error: String) -> ! {
        if self.members[node].lines == 1
            && !line.starts_with('{')
            && let Some(advice) = launcher::advice(&node_command(), line)
        {
            self.fail_at_last_step(&advice, Some(error));
        }
        if launcher::is_debugger(line) {
            self.fail_in_debugger();
        }
        // A structured log line is recognized by the response that follows it.
        let (nodes, process) = (self.members.len(), &mut self.members[node].process);
        let mut later = iter::from_fn(|| process.as_mut()?.surplus_line()).take(LOOKAHEAD);
        let is_response = |line: String| Output::parse(&line, nodes).is_ok();
        if is_prose(line) || line.trim().len() > 1 && later.any(is_response) {
            let detail = format!("{error}. Logs go to standard error");
            self.fail_at_last_step(
                "a node wrote an invalid line to standard output",
                Some(detail),
            );
        }
        self.fail_at_last_step("a node's line doesn't follow the protocol", Some(error))
    }

    /// Fails with the command that replays the input of the process that has reached a breakpoint.
    fn fail_in_debugger(&self) -> ! {
        let mut evidence = self.describe_last_step(None);
        if let Some((root, step)) = replay::dir().zip(self.timeline.steps.last()) {
            let input = root.join(&self.label).join(step.file());
            evidence
                .push("To stop at the breakpoint, run this in your project's directory:".into());
            evidence.push(launcher::replay_command(&input));
        }
        let guarantee = "a node stopped at a breakpoint, but the simulator has its standard input. Replay \
                         its events instead";
        self.print_and_panic(&self.failure(guarantee, evidence))
    }

    fn describe_last_step(&self, detail: Option<String>) -> Vec<String> {
        let number = self.timeline.steps.len() - 1;
        let step = &self.timeline.steps[number];
        let heading = detail.unwrap_or_else(|| format!("{} handles this event", name(step.node)));

        let mut sections = section("In:", &[shorten(&step.input, WIDTH)]);
        if !step.output.is_empty() {
            sections += &section("Out:", &[shorten(&step.output, WIDTH)]);
        }
        sections += &log_section("Log:", &Vec::from_iter(step.log.lines()));

        let mut evidence = vec![self.timeline.cite(number, &heading)];
        evidence.extend(sections.lines().map(String::from));
        evidence
    }

    /// Fails the test, after checking for problems that would explain the failure.
    pub(super) fn report(&mut self, failure: Failure) -> ! {
        let has_valid_lines = self
            .timeline
            .steps
            .last()
            .is_none_or(|step| self.parse(&step.output).is_some());
        if has_valid_lines {
            let mut processes = self
                .members
                .iter_mut()
                .filter_map(|member| member.process.as_mut());
            if let Some(line) = processes.find_map(NodeProcess::surplus_line) {
                self.fail_surplus(&line);
            }
            self.note_nondeterminism();
        }
        self.print_and_panic(&failure)
    }

    /// Checks that the first node exits at the end of its input, without having written too many lines.
    pub(super) fn check_exit(&mut self) {
        match self.members[0].process.as_mut().map(NodeProcess::close) {
            Some(Ok(line)) => self.fail_surplus(&line),
            Some(Err(StepError::Exited(_))) | None => {}
            Some(Err(_)) => self
                .print_and_panic(&self.failure("a node must exit when its input ends", Vec::new())),
        }
    }

    fn fail_surplus(&self, line: &str) -> ! {
        let evidence = vec![format!(
            "The first line that was left over: {}",
            shorten(line, WIDTH)
        )];
        let guarantee = "a node wrote more lines to standard output than it had events";
        self.print_and_panic(&self.failure(guarantee, evidence))
    }

    fn print_and_panic(&self, failure: &Failure) -> ! {
        let room = LINES.saturating_sub(failure.evidence.len()).max(4);
        let events = self.timeline.last_notes(failure.notes, room);
        let mut lines = failure.evidence.clone();
        let schedule = self.timeline.schedule(failure.step);
        if let Some((label, title)) = schedule.and_then(|it| it.split_once(' ')) {
            lines.push(section(label, &[title]).trim_end().into());
        }

        let text = lines.join("\n") + "\n" + &section("Events:", &events);
        print!("{text}");
        if let Some(root) = replay::dir() {
            let dir = root.join(&self.label);
            match self.save(&dir, failure, &format!("{}\n{text}", failure.guarantee)) {
                Ok(()) => {
                    let diagram = format!(
                        "Diagram for a browser: {} (for a debugger, see README.txt beside it)",
                        replay::shell_path(&dir.join("timeline.html"))
                    );
                    print!("{}", SectionKind::Pointer.of(&diagram));
                }
                Err(error) => println!(
                    "The timeline can't be written to {}: {error}",
                    dir.display()
                ),
            }
        }
        panic!("{}", failure.guarantee)
    }

    fn save(&self, dir: &Path, failure: &Failure, summary: &str) -> io::Result<()> {
        // An earlier failure may have had more processes.
        fs::remove_dir_all(dir).ok();
        fs::create_dir_all(dir)?;
        fs::write(dir.join("README.txt"), README)?;
        // A failure takes at most a quarter of the room that is left, so that later ones get some too.
        static ROOM: Mutex<usize> = Mutex::new(MAX_SAVED_BYTES);
        let mut room = lock(&ROOM);
        let (share, processes) = (*room / 12, self.timeline.processes());
        let mut write = |file: &str, text: String| {
            *room = room.saturating_sub(text.len());
            fs::write(dir.join(file), text)
        };
        let heading = format!("Seed {}: {summary}\nThe whole run:\n", self.rng.seed());
        write("timeline.txt", heading + &self.timeline.render(share))?;
        write("timeline.html", self.picture(failure, share))?;
        let has_room = self
            .timeline
            .steps
            .iter()
            .map(|it| it.input.len())
            .sum::<usize>()
            <= share;
        for (file, steps) in &processes {
            let mut lines = String::new();
            for step in steps {
                if has_room || lines.len() <= share / processes.len() {
                    lines.extend([&step.input, "\n"]);
                }
            }
            write(file, lines)?;
        }
        Ok(())
    }

    pub(super) fn parse(&self, line: &str) -> Option<Output> {
        Output::parse(line, self.members.len()).ok()
    }

    /// Gives the input of the busiest process to a new one, and tells the learner if the output differs.
    pub(super) fn note_nondeterminism(&self) {
        let processes = self.timeline.processes();
        let Some(steps) = processes.values().max_by_key(|steps| steps.len()) else {
            return;
        };
        let Ok(mut process) = NodeProcess::spawn(node_command()) else {
            return;
        };
        let differs = |step: &&&super::Step| match process.step(&step.input) {
            Ok(line) => {
                line.trim_end() != step.output && self.parse(&line) != self.parse(&step.output)
            }
            Err(_) => true,
        };
        if steps.iter().take(2_000).find(differs).is_some() {
            test_events::note(
                "Your node gave different output for the same input, so a seed may not replay a \
                 failure. Does it iterate over a hash map or a set, or use the real clock or its \
                 own random numbers?",
            );
        }
    }
}
