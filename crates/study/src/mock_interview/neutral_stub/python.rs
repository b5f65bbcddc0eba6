//! The neutral stub of a Python version.

use backlings_course::steps;

/// What each step becomes.
pub const NEUTRAL_STEP: &str = "raise NotImplementedError\n";

/// Returns `stub` without the messages of its steps.
pub(crate) fn neutral_stub(stub: &str) -> String {
    let mut text = stub.to_string();
    for (arguments, _) in steps::not_implemented_calls(stub).into_iter().rev() {
        text.replace_range(arguments, "");
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steps_lose_their_messages() {
        let stub = "def a():\n    raise NotImplementedError(\"step 1: call `f(x)`\")\n\
            def b():\n    raise NotImplementedError(\n        'step 2: say \"hi\" '\n        \"twice\"\n    )\n";
        assert_eq!(
            neutral_stub(stub),
            format!("def a():\n    {NEUTRAL_STEP}def b():\n    {NEUTRAL_STEP}")
        );
    }
}
