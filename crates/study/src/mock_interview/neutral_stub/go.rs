//! The neutral stub of a Go version.

use backlings_course::steps::GO_STEP;

/// What each step becomes. The tests still report it as unwritten code rather than as a panic.
pub const NEUTRAL_STEP: &str = "panic(\"step 1: write your solution\")";

/// Returns `stub` without the messages of its steps.
pub(crate) fn neutral_stub(stub: &str) -> String {
    let neutral = |line: &str| {
        let (before, rest) = line.split_once(GO_STEP)?;
        let (_, after) = rest.rsplit_once("\")")?;
        Some(format!("{before}{NEUTRAL_STEP}{after}"))
    };
    let lines = stub.split_inclusive('\n');
    lines.map(|it| neutral(it).unwrap_or(it.into())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steps_lose_their_messages() {
        let stub = "func a() {\n\tpanic(\"step 2: call f(\\\"x\\\")\")\n\tpanic(\"full\")\n}\n";
        let neutral = format!("func a() {{\n\t{NEUTRAL_STEP}\n\tpanic(\"full\")\n}}\n");
        assert_eq!(neutral_stub(stub), neutral);
    }
}
