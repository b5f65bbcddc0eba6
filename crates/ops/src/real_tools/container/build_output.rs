//! Reads a build's output: its current step, why it failed, and whether the machine is at fault.

use backlings_base::text::mentions_any;

/// Lowercase messages of a registry that has no such image. Any other failure to pull one is the
/// machine's, whatever it says.
const UNKNOWN_IMAGE: [&str; 7] = [
    ": not found",
    "base name",
    "invalid reference format",
    "manifest unknown",
    "name unknown",
    "pull access denied",
    "requested access to the resource is denied",
];

/// Lowercase parts of an error that show that the engine was pulling an image.
const PULLING: [&str; 9] = [
    "creating build container",
    "credential",
    "dial tcp",
    "failed to resolve source metadata",
    "httpreadseeker",
    "initializing source",
    "registry",
    "short-name",
    "toomanyrequests",
];

/// Lowercase messages of a command that can't reach the network or write to the disk. Only its
/// output can tell those from a mistake.
const MACHINE_PROBLEMS: [&str; 9] = [
    "429 too many requests",
    "certificate signed by unknown authority",
    "could not resolve host",
    "dial tcp: lookup",
    "i/o timeout",
    "network is unreachable",
    "no space left on device",
    "temporary failure",
    "tls handshake timeout",
];

/// What the engine was doing when the build failed.
#[derive(PartialEq, Eq)]
enum Phase {
    Pull,
    Run,
    /// Starting the builder or storing the image, which the Dockerfile doesn't affect.
    Engine,
    Other,
}

/// Returns what the machine failed to do, if it is at fault. `output` is the build's whole output,
/// and `end` is the part that is shown.
pub(super) fn machine_problem(output: &str, end: &str) -> Option<&'static str> {
    let last_step = failed_step(output).map(str::to_lowercase);
    let output = output.to_lowercase();

    let last_error = output.lines().rfind(|line| line.starts_with("error"));
    let error = last_error
        .or(output.lines().next_back())
        .unwrap_or_default();

    let phase = match last_step.as_deref().map_or(Phase::Other, phase_of) {
        Phase::Other if mentions_any(error, &PULLING) => Phase::Pull,
        phase => phase,
    };

    match phase {
        Phase::Pull if is_unknown_image(error) => None,
        Phase::Pull => Some("the build couldn't pull an image that it needs"),
        Phase::Engine => Some("the container engine couldn't start or finish the build"),
        Phase::Run | Phase::Other if mentions_any(end, &MACHINE_PROBLEMS) => {
            Some("the build couldn't download or store something that it needs")
        }
        Phase::Run | Phase::Other => None,
    }
}

/// Returns whether a registry has responded that it has no such image.
pub(super) fn is_unknown_image(error: &str) -> bool {
    mentions_any(error, &UNKNOWN_IMAGE)
}

/// Returns the step that a build is at, as in `3/9 RUN make`, short enough for a status line.
pub(super) fn current_step(output: &str) -> Option<String> {
    const MAX_CHARACTERS: usize = 48;

    let mut latest_first = output.lines().rev();
    let (number, step) = latest_first.find_map(|line| announced(line).or_else(|| started(line)))?;
    let mut text = format!("{number} {step}");
    if let Some((end, _)) = text.char_indices().nth(MAX_CHARACTERS) {
        text.replace_range(end.., "...");
    }
    Some(text)
}

/// Returns the instruction at which a build has failed.
pub(super) fn failed_step(output: &str) -> Option<&str> {
    output.lines().rev().find_map(step)
}

/// Returns the line that best says why a build has failed: the failed step's first error, or else the
/// last thing that the step printed.
pub(super) fn cause(output: &str) -> &str {
    let lines: Vec<&str> = output.lines().collect();
    let step_index = lines.iter().rposition(|line| step(line).is_some());
    let after_step = &lines[step_index.map_or(0, |index| index + 1)..];

    let step_output = buildkit_step_output(&lines);
    let texts = step_output.iter().chain(after_step);
    let texts = texts.map(|line| without_decoration(line));
    let texts = Vec::from_iter(texts.filter(|text| !text.is_empty()));
    let engine_start = texts.iter().position(|text| is_from_engine(text));
    let (printed, from_engine) = texts.split_at(engine_start.unwrap_or(texts.len()));

    let cause = printed.iter().find(|text| is_error(text));
    let cause = cause.or(printed.last());
    let cause = cause.or_else(|| from_engine.iter().rfind(|text| is_error(text)));
    cause.or(from_engine.last()).unwrap_or(&"no output")
}

/// Returns what a step printed before BuildKit reported its failure, as in `#7 0.912 text`. The report
/// only repeats the last few of those lines, and sometimes none.
fn buildkit_step_output<'a>(lines: &[&'a str]) -> Vec<&'a str> {
    let numbered = lines.iter().filter(|line| line.starts_with('#'));
    let numbered = numbered.filter_map(|line| line.split_once(' '));
    let failure = numbered.clone().find(|(_, text)| text.starts_with("ERROR"));
    let Some((failed_number, _)) = failure else {
        return Vec::new();
    };

    let own = numbered.filter(|(number, _)| *number == failed_number);
    let texts = own.map(|(_, text)| text);
    texts.filter(|text| after_time(text).is_some()).collect()
}

/// Returns what follows BuildKit's timestamp, if a line starts with one.
fn after_time(text: &str) -> Option<&str> {
    let (time, rest) = text.split_once(' ').unwrap_or((text, ""));
    let is_time = time.contains('.') && time.parse::<f64>().is_ok();
    is_time.then_some(rest)
}

fn is_error(text: &str) -> bool {
    let text = text.to_lowercase();
    let has_label = ["error:", "error[", "error ", "e: "].map(|label| text.starts_with(label));
    has_label.contains(&true) || text.contains("error: ")
}

/// Returns whether a line begins the engine's own report, which follows the output of the failed step.
fn is_from_engine(text: &str) -> bool {
    const STARTS: [&str; 4] = [
        "------",
        "Error: building at STEP",
        "Removing intermediate container",
        "The command '",
    ];
    STARTS.iter().any(|start| text.starts_with(start))
}

/// Removes BuildKit's timestamp, and the classic builder's colors and container IDs.
fn without_decoration(line: &str) -> &str {
    let text = line.trim_start_matches("\x1b[0m");
    let text = text.trim_start_matches("\x1b[91m").trim();
    match text.split_once(' ') {
        Some(("--->", rest)) if rest.starts_with("Removing") => rest,
        Some(("--->", _)) => "",
        _ => after_time(text).unwrap_or(text),
    }
}

/// Returns the step that a line names. BuildKit repeats the failed step at the end, as in
/// ` > [build 1/4] FROM rust:`, and the other builders announce each one.
fn step(line: &str) -> Option<&str> {
    let repeated = line.trim_start().strip_prefix("> ");
    match repeated.and_then(|it| it.strip_suffix(':')) {
        Some(step) => Some(without_label(step)),
        None => announced(line).map(|(_, step)| step),
    }
}

/// Returns the number and the instruction in a line such as `STEP 1/4: FROM rust`.
fn announced(line: &str) -> Option<(&str, &str)> {
    let (word, rest) = without_label(line).split_once(' ')?;
    let (number, step) = rest.split_once(':')?;
    let is_step = word.eq_ignore_ascii_case("step") && is_step_number(number.trim());
    is_step.then(|| (number.trim(), step.trim()))
}

/// Like [`announced`], for BuildKit's `#5 [build 1/4] FROM rust`.
fn started(line: &str) -> Option<(&str, &str)> {
    let (_, rest) = line.strip_prefix('#')?.split_once(' ')?;
    let (label, step) = rest.strip_prefix('[')?.split_once("] ")?;
    let number = label.rsplit(' ').next()?;
    is_step_number(number).then_some((number, step))
}

fn is_step_number(text: &str) -> bool {
    text.split('/').all(|number| number.parse::<u32>().is_ok())
}

fn without_label(text: &str) -> &str {
    let labeled = text.strip_prefix('[').and_then(|it| it.split_once("] "));
    labeled.map_or(text, |(_, rest)| rest)
}

fn phase_of(step: &str) -> Phase {
    let words: Vec<&str> = step.split_whitespace().collect();
    match words[..] {
        ["from", ..] | ["load", "metadata", ..] | ["resolve", "image", ..] => Phase::Pull,
        [image, ..] if image.starts_with("docker-image://") => Phase::Pull,
        ["run", ..] => Phase::Run,
        ["booting" | "exporting", ..] => Phase::Engine,
        _ => Phase::Other,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PIP_ERROR: &str = "ERROR: Could not find a version that satisfies the requirement x";

    #[test]
    fn each_builder_reports_its_current_step() {
        for output in [
            "[1/2] STEP 2/9: WORKDIR /app\n[1/2] STEP 3/9: RUN make\ncc main.c",
            "Step 2/9 : WORKDIR /app\nStep 3/9 : RUN make\n ---> Running in 0a1b",
            "#4 [internal] load build context\n#5 [build 3/9] RUN make\n#5 0.3 [1/2] cc main.c",
        ] {
            assert_eq!(current_step(output).unwrap(), "3/9 RUN make", "{output}");
        }
        assert_eq!(current_step("Sending build context to Docker daemon"), None);
    }

    #[test]
    fn the_cause_is_the_failed_steps_first_error_and_not_the_engines() {
        for output in [
            format!(
                "STEP 3/9: RUN pip install x\n{PIP_ERROR}\nERROR: No matching distribution\n\
                 Error: building at STEP \"RUN pip install x\": exit status 1"
            ),
            format!(
                "Step 3/9 : RUN pip install x\n ---> Running in 0a1b\n\x1b[91m{PIP_ERROR}\n\
                 \x1b[0mRemoving intermediate container 0a1b\n\
                 The command '/bin/sh -c pip install x' returned a non-zero code: 1"
            ),
            format!(
                "#7 ERROR: process did not complete\n------\n > [3/9] RUN pip install x:\n\
                 0.912 {PIP_ERROR}\n------\nDockerfile:6\nERROR: failed to solve: exit code: 1"
            ),
            format!(
                "#6 0.100 error: of another step\n#7 [3/9] RUN pip install x\n#7 0.912 {PIP_ERROR}\n\
                 #7 ERROR: executor failed\n------\n > [3/9] RUN pip install x:\n------\n\
                 executor failed running [/bin/sh -c pip install x]: exit code: 1"
            ),
        ] {
            assert_eq!(failed_step(&output), Some("RUN pip install x"), "{output}");
            assert_eq!(cause(&output), PIP_ERROR, "{output}");
        }
    }

    #[test]
    fn without_an_error_the_cause_is_the_last_line() {
        for (output, expected) in [
            (
                "STEP 2/3: RUN carg\n/bin/sh: 1: carg: not found\nError: building at STEP",
                "/bin/sh: 1: carg: not found",
            ),
            (
                "Step 2/3 : COPY a b\nCOPY failed: file not found",
                "COPY failed: file not found",
            ),
            (
                " > [2/3] COPY a b:\n------\nDockerfile:2\nERROR: \"/a\": not found\nView details",
                "ERROR: \"/a\": not found",
            ),
        ] {
            assert_eq!(cause(output), expected);
        }
    }
}
