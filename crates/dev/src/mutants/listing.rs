//! Asks cargo-mutants for the mutants of a solution: <https://mutants.rs/list.html>.

use std::path::Path;
use std::time::Duration;

use anyhow::{Context, bail};
use backlings_base::fs_util::save;
use backlings_base::supervise::{Cancel, ExitKind, Job, Limits, Stream, Termination};
use backlings_judge::{Judge, clean_env, set_env};
use serde::{Deserialize, Serialize};

/// cargo-mutants only parses the code to list its mutants, so the package needs no dependencies.
const MANIFEST: &str =
    "[package]\nname = \"solution\"\nversion = \"0.0.0\"\nedition = \"2024\"\n\n[workspace]\n";

/// A mutant that no test caught.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Survivor {
    /// The mutation without its location, as written in `equivalent_mutants`.
    pub name: String,
    /// The line and column in the solution, such as `12:5`.
    pub place: String,
    /// The mutation as a unified diff.
    pub diff: String,
}

/// One small change to a solution.
#[derive(Debug, Deserialize)]
pub(super) struct Mutant {
    /// For example, `src/lib.rs:12:5: replace < with <= in f`.
    name: String,
    diff: String,
    function: Option<Function>,
}

#[derive(Debug, Deserialize)]
struct Function {
    span: Span,
}

#[derive(Debug, Deserialize)]
struct Span {
    start: Position,
    end: Position,
}

#[derive(Debug, Deserialize)]
struct Position {
    /// The 1-based line number.
    line: usize,
}

/// Lists the mutants of `code`, using `dir` for a package that contains nothing else.
pub(super) fn list(
    judge: &Judge,
    tool: &Path,
    dir: &Path,
    code: &str,
) -> anyhow::Result<Vec<Mutant>> {
    save(&dir.join("Cargo.toml"), MANIFEST)?;
    save(&dir.join("src/lib.rs"), code)?;

    let mut env = clean_env();
    set_env(&mut env, "CARGO", &judge.toolchain()?.cargo);
    let args = ["mutants", "--list", "--json", "--no-config", "--no-shuffle"];
    let job = Job {
        program: tool.into(),
        args: args.map(Into::into).into(),
        dir: dir.into(),
        env,
        scratch: None,
        limits: Limits {
            kept_output: 16 << 10,
            max_output: 64 << 20,
            ..Limits::timeout(Duration::from_secs(300))
        },
    };

    let mut json = Vec::new();
    let mut collect = |stream, bytes: &[u8]| {
        if stream == Stream::Out {
            json.extend_from_slice(bytes);
        }
    };
    let outcome = judge.supervisor().run(&job, &Cancel::new(), &mut collect)?;

    if outcome.termination != Termination::Exited(ExitKind::Code(0)) {
        bail!("cargo-mutants failed: {}", outcome.stderr.text().trim());
    }
    serde_json::from_slice(&json).context("cannot parse the output of cargo-mutants")
}

impl Mutant {
    /// Returns whether the mutant is in a function that appears verbatim in the stub.
    pub(super) fn is_provided(&self, solution: &str, stub: &str) -> bool {
        let Some(Function { span }) = &self.function else {
            return false;
        };
        let lines = solution.lines().skip(span.start.line.saturating_sub(1));
        let count = (span.end.line + 1).saturating_sub(span.start.line);
        let function: Vec<&str> = lines.take(count).collect();
        let stub: Vec<&str> = stub.lines().collect();
        !function.is_empty() && stub.windows(function.len()).any(|lines| lines == function)
    }

    /// Returns the mutated solution.
    pub(super) fn apply(&self, solution: &str) -> anyhow::Result<String> {
        // The second header line holds a description instead of a file name.
        let hunks = self.diff.splitn(3, '\n').nth(2).unwrap_or_default();
        let patch = diffy::Patch::from_str(hunks).ok();
        let mutated = patch.and_then(|patch| diffy::apply(solution, &patch).ok());
        mutated.with_context(|| format!("cannot apply the mutant {}", self.name))
    }

    pub(super) fn into_survivor(self) -> Survivor {
        let (place, name) = self.name.split_once(": ").unwrap_or(("", &self.name));
        Survivor {
            name: name.into(),
            place: place.split_once(':').map_or("", |(_, place)| place).into(),
            diff: self.diff,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOLUTION: &str = "fn f() -> u8 {\n    7\n}\nfn g() {}\n";

    fn mutant() -> Mutant {
        let json = r#"{
            "name": "src/lib.rs:2:5: replace f -> u8 with 0",
            "diff": "--- src/lib.rs\n+++ replace f -> u8 with 0\n@@ -1,3 +1,3 @@\n fn f() -> u8 {\n-    7\n+    0\n }\n",
            "function": {"span": {"start": {"line": 1}, "end": {"line": 3}}}
        }"#;
        serde_json::from_str(json).unwrap()
    }

    #[test]
    fn a_mutant_changes_the_solution() {
        assert_eq!(
            mutant().apply(SOLUTION).unwrap(),
            SOLUTION.replace('7', "0")
        );
        assert!(mutant().apply("fn h() {}\n").is_err());
    }

    #[test]
    fn a_survivor_has_a_name_without_its_place() {
        let survivor = mutant().into_survivor();
        assert_eq!(survivor.name, "replace f -> u8 with 0");
        assert_eq!(survivor.place, "2:5");
    }

    #[test]
    fn mutants_in_provided_code_are_recognized() {
        assert!(mutant().is_provided(SOLUTION, &SOLUTION.replace("fn g", "fn h")));
        assert!(!mutant().is_provided(SOLUTION, &SOLUTION.replace('7', "todo!()")));
    }
}
