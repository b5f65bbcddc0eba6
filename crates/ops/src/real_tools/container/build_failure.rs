//! Tells a build that failed because of the machine from one that failed because of its Dockerfile.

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
    let output = output.to_lowercase();

    let last_error = output.lines().rfind(|line| line.starts_with("error"));
    let error = last_error
        .or(output.lines().next_back())
        .unwrap_or_default();

    let last_step = output.lines().rev().find_map(step);
    let phase = match last_step.map_or(Phase::Other, phase_of) {
        Phase::Other if mentions_any(error, &PULLING) => Phase::Pull,
        phase => phase,
    };

    match phase {
        Phase::Pull if mentions_any(error, &UNKNOWN_IMAGE) => None,
        Phase::Pull => Some("the build couldn't pull an image that it needs"),
        Phase::Engine => Some("the container engine couldn't start or finish the build"),
        Phase::Run | Phase::Other if mentions_any(end, &MACHINE_PROBLEMS) => {
            Some("the build couldn't download or store something that it needs")
        }
        Phase::Run | Phase::Other => None,
    }
}

/// Returns the step that a lowercase line names. BuildKit repeats the failed step at the end, as in
/// ` > [build 1/4] from rust:`. The other builders announce each one, as in `step 1/4: from rust`.
fn step(line: &str) -> Option<&str> {
    let repeated = line.trim_start().strip_prefix("> ");
    if let Some(step) = repeated.and_then(|it| it.strip_suffix(':')) {
        return Some(without_label(step));
    }

    let (number, step) = without_label(line).strip_prefix("step ")?.split_once(':')?;
    let is_number = |it: char| it.is_ascii_digit() || "/ ".contains(it);
    number.chars().all(is_number).then(|| step.trim())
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
