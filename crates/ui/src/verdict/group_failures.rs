//! Groups failed tests that hit the same `todo!` or have the same failure message.

use backlings_diagnosis::ExplainedFailure;
use backlings_judge::Failure;
use backlings_judge::markers::{CASE_LINE, TODO_PREFIX};

/// Groups the failures, in order of first occurrence. If `brief`, it is enough that their messages
/// only differ in how to reproduce them.
pub fn group(
    failures: Vec<&ExplainedFailure>,
    brief: bool,
    describes_steps: bool,
) -> Vec<Vec<&ExplainedFailure>> {
    let mut groups: Vec<Vec<&ExplainedFailure>> = Vec::new();
    for failure in failures {
        let is_same = |other: &Failure| match step(failure, describes_steps) {
            Some(own) => {
                step(other, describes_steps) == Some(own) && other.location == failure.location
            }
            None if failure.message.is_empty() => false,
            None if brief => substance(other).eq(substance(failure)),
            None => other.message == failure.message,
        };
        match groups.iter_mut().find(|group| is_same(group[0])) {
            Some(group) => group.push(failure),
            None => groups.push(vec![failure]),
        }
    }
    groups
}

/// Returns a message's lines, except those in which the kit names the test's seed or schema.
fn substance(failure: &Failure) -> impl Iterator<Item = &str> {
    failure
        .message
        .lines()
        .filter(|line| !line.starts_with(CASE_LINE))
}

/// Returns the `todo!` message if that is what caused the failure. It is empty unless `is_described`.
pub fn step(failure: &Failure, is_described: bool) -> Option<&str> {
    let rest = failure.message.strip_prefix(TODO_PREFIX)?;
    if !is_described {
        return Some("");
    }

    let first = rest.lines().next().unwrap_or_default();
    Some(first.trim_start_matches(':').trim())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn failure(test: &str, message: &str, location: &str) -> ExplainedFailure {
        ExplainedFailure::from(Failure {
            test: test.into(),
            message: message.into(),
            location: Some(location.into()),
            ..Failure::default()
        })
    }

    #[test]
    fn groups_tests_by_step_and_by_message() {
        let failures = [
            failure("a", "not yet implemented: step 1: look", "x.rs:1:1"),
            failure("b", "left: 1", "x.rs:1:1"),
            failure(
                "c",
                "not yet implemented: step 1: look\nthis was case 1",
                "x.rs:1:1",
            ),
            failure("d", "not yet implemented: step 2: write", "x.rs:9:1"),
            failure("e", "not yet implemented", "x.rs:10:1"),
            failure("f", "not yet implemented: step 1: look", "other.rs:1:1"),
            failure("g", "left: 1\nthis was case 2", "x.rs:7:1"),
            failure("h", "", "x.rs:1:1"),
            failure("i", "", "x.rs:1:1"),
        ];
        let description: Vec<String> = group(Vec::from_iter(&failures), true, true)
            .into_iter()
            .map(|same| {
                let tests = Vec::from_iter(same.iter().map(|failure| &*failure.test)).join(" ");
                step(same[0], true).map_or(String::new(), |step| format!("{step} <- ")) + &tests
            })
            .collect();
        assert_eq!(
            description,
            [
                "step 1: look <- a c",
                "b g",
                "step 2: write <- d",
                " <- e",
                "step 1: look <- f",
                "h",
                "i"
            ]
        );
    }
}
