//! Exercises that each violate one `dev check` rule, with the expected findings.

use super::fixture::{Files, replace_once, words};

/// Replaces the first occurrence of `from` in a file, and panics if there is none.
pub type Break = fn(&mut Files);

/// An exercise name, the edit that breaks the exercise, and a prefix and substring of each expected
/// finding.
pub type Case = (&'static str, Break, &'static [(&'static str, &'static str)]);

/// At least one case for each rule that only reads the files.
pub const IN_THE_TEXT: &[Case] = &[
    (
        "bad_key",
        |files| replace_once(files, "exercise.toml", "minutes", "minuts = 5\nminutes"),
        &[("metadata exercises/01_numbers/bad_key", "minuts")],
    ),
    (
        "no_concepts",
        |files| replace_once(files, "exercise.toml", "[\"arithmetic\"]", "[]"),
        &[("metadata ", "`concepts`")],
    ),
    (
        "no_covers",
        |files| {
            replace_once(
                files,
                "exercise.toml",
                "covers = [\"arithmetic\"]",
                "covers = [\" \"]",
            )
        },
        &[("metadata ", "`covers`")],
    ),
    (
        "company",
        |files| replace_once(files, "exercise.toml", "google", "gogle"),
        &[("metadata ", "did you mean \"google\"?")],
    ),
    (
        "minutes",
        |files| replace_once(files, "exercise.toml", "minutes = 5", "minutes = 1"),
        &[("metadata ", "between 2 and 120")],
    ),
    (
        "complexity",
        |files| {
            let table = "complexity = { time = \"O(n\", space = \"1\", where = \"n is 1\" }\nhints";
            replace_once(files, "exercise.toml", "hints", table)
        },
        &[("metadata ", "in `[complexity]`, \"O(n\"")],
    ),
    (
        "needs_nobody",
        |files| {
            replace_once(
                files,
                "exercise.toml",
                "hints",
                "prerequisites = [\"nobody\"]\nhints",
            )
        },
        &[("metadata ", "\"nobody\" does not exist")],
    ),
    (
        "needs_later",
        |files| {
            replace_once(
                files,
                "exercise.toml",
                "hints",
                "prerequisites = [\"no_step\"]\nhints",
            )
        },
        &[("metadata ", "\"no_step\" comes later")],
    ),
    (
        "no_reason",
        |files| {
            let text = files.get_mut("exercise.toml").unwrap();
            text.push_str("[[equivalent_mutants]]\nmutant = \"x\"\nreason = \"\"\n");
        },
        &[("metadata ", "`reason`")],
    ),
    (
        "one_hint",
        |files| {
            replace_once(
                files,
                "exercise.toml",
                "    \"Look at what the function is given and at what it has to give back.\",\n",
                "",
            )
        },
        &[("hints ", "expected 2 to 4 hints, found 1")],
    ),
    (
        "short_hint",
        |files| {
            replace_once(
                files,
                "exercise.toml",
                "Look at what the function is given and at what it has to give back.",
                "Think.",
            )
        },
        &[(
            "hints ",
            "hint 1 is too short: expected at least 8 words, found 1",
        )],
    ),
    (
        "short_text",
        |files| {
            for path in ["short_text.rs", "solution/short_text.rs"] {
                replace_once(
                    files,
                    path,
                    "//!\n//! Read the tests if a rule is not clear: they are the whole specification, and they are\n//! short.\n",
                    "",
                );
            }
            for path in ["plus_two", "square", "same"] {
                replace_once(
                    files,
                    &format!("solution/wrong/{path}.diff"),
                    "@@ -18,5 +18,5 @@",
                    "@@ -15,5 +15,5 @@",
                );
            }
        },
        &[("header exercises/", "has 13 lines")],
    ),
    (
        "other_text",
        |files| replace_once(files, "solution/other_text.rs", "is 4", "is four"),
        &[("header solutions/", "differs")],
    ),
    (
        "step_two",
        |files| replace_once(files, "step_two.rs", "step 1", "step 2"),
        &[(
            "steps exercises/01_numbers/step_two/step_two.rs:20",
            "expected step 1, found step 2",
        )],
    ),
    (
        "no_step",
        |files| replace_once(files, "no_step.rs", "step 1: add", "add"),
        &[("steps exercises/", "must start with `step 1: `")],
    ),
    (
        "last_line",
        |files| {
            files
                .get_mut("last_line.rs")
                .unwrap()
                .push_str("\n/// More.\npub fn more() {}\n")
        },
        &[("layout exercises/", "mod tests;")],
    ),
    (
        "wide",
        |files| {
            replace_once(
                files,
                "wide.rs",
                "/// Twice",
                &format!("// {}\n/// Twice", "x".repeat(108)),
            )
        },
        &[("layout exercises/01_numbers/wide/wide.rs:18", "111 columns")],
    ),
    (
        "short_after",
        |files| drop(files.insert("solution/after.md".into(), words(71))),
        &[("words solutions/", "words, found 71")],
    ),
    (
        "no_after",
        |files| drop(files.remove("solution/after.md")),
        &[("files solutions/01_numbers/no_after/after.md", "missing")],
    ),
    (
        "extra_files",
        |files| {
            files.insert("notes.txt".into(), "x".into());
            files.insert("solution/wrong/old.patch".into(), "x".into());
        },
        &[
            (
                "files exercises/01_numbers/extra_files/notes.txt",
                "unexpected file",
            ),
            (
                "files solutions/01_numbers/extra_files/wrong/old.patch",
                "unexpected file",
            ),
        ],
    ),
    (
        "two_wrong",
        |files| drop(files.remove("solution/wrong/same.diff")),
        &[("wrong ", "wrong answers, found 2")],
    ),
    (
        "no_why",
        |files| replace_once(files, "solution/wrong/same.diff", "why:", "because:"),
        &[(
            "wrong solutions/01_numbers/no_why/wrong/same.diff",
            "`why:`",
        )],
    ),
    (
        "stale_diff",
        |files| {
            replace_once(
                files,
                "solution/wrong/same.diff",
                "-    number + number",
                "-    number + numbre",
            )
        },
        &[("wrong ", "does not apply")],
    ),
    (
        "duplicate",
        |files| {
            replace_once(
                files,
                "solution/wrong/square.diff",
                "number * number",
                "number",
            )
        },
        &[("wrong ", "duplicate of same.diff")],
    ),
];

/// At least one case for each rule that needs the toolchain.
pub const IN_THE_RESULTS: &[Case] = &[
    ("good", |_| {}, &[]),
    (
        "unformatted",
        |files| {
            replace_once(
                files,
                "unformatted.rs",
                "pub fn double(number: i64)",
                "pub fn double( number: i64 )",
            )
        },
        &[(
            "layout exercises/01_numbers/unformatted/unformatted.rs:19",
            "not formatted",
        )],
    ),
    (
        "warns",
        |files| {
            replace_once(
                files,
                "warns.rs",
                "    todo!",
                "    let one = (1);\n    todo!",
            )
        },
        &[(
            "stub ",
            "compiler warning: warning: unnecessary parentheses",
        )],
    ),
    (
        "half_done",
        |files| {
            replace_once(
                files,
                "half_done.rs",
                "    todo!",
                "    if number == 0 {\n        return 0;\n    }\n    todo!",
            )
        },
        &[(
            "stub ",
            "pass before the learner has written anything: zero_stays_zero",
        )],
    ),
    (
        "panics",
        |files| {
            replace_once(
                files,
                "panics.rs",
                "    todo!",
                "    assert!(number > 0, \"positive\");\n    todo!",
            )
        },
        &[
            (
                "stub ",
                "negative_numbers_stay_negative fails, but not at a `todo!`: positive",
            ),
            (
                "stub ",
                "zero_stays_zero fails, but not at a `todo!`: positive",
            ),
        ],
    ),
    (
        "broken_stub",
        |files| {
            replace_once(
                files,
                "broken_stub.rs",
                "    todo!",
                "    let one: u8 = \"\";\n    todo!",
            )
        },
        &[("stub ", "does not compile: error[E0308]")],
    ),
    (
        "bad_solution",
        |files| {
            replace_once(
                files,
                "solution/bad_solution.rs",
                "number + number",
                "number.abs() * 2",
            )
        },
        &[
            ("solution ", "negative_numbers_stay_negative fails"),
            ("wrong ", "does not apply"),
            ("wrong ", "does not apply"),
            ("wrong ", "does not apply"),
        ],
    ),
    (
        "clippy_lint",
        |files| {
            replace_once(
                files,
                "solution/clippy_lint.rs",
                "number + number",
                "return number + number;",
            );
            for path in ["plus_two", "square", "same"] {
                replace_once(
                    files,
                    &format!("solution/wrong/{path}.diff"),
                    "-    number + number",
                    "-    return number + number;",
                );
            }
        },
        &[(
            "clippy solutions/01_numbers/clippy_lint/clippy_lint.rs:20:5",
            "unneeded `return`",
        )],
    ),
    (
        "slow",
        |files| {
            replace_once(
                files,
                "tests.rs",
                "    assert_eq!(double(-1), -2, \"double(-1)\");\n",
                "    assert_eq!(double(-1), -2, \"double(-1)\");\n    if double(7) == 14 {\n        let mut sum = 0_u64;\n        for number in 0..900_000_000 {\n            sum = std::hint::black_box(sum ^ number);\n        }\n    }\n",
            );
            let spec = files.get_mut("exercise.toml").unwrap();
            spec.push_str("[limits]\nseconds = 120\n");
        },
        &[("solution ", "but the limit is 2 s")],
    ),
    (
        "hidden_test",
        |files| {
            let makes = "#[cfg(test)]\nmacro_rules! hidden {\n    () => {\n        #[test]\n        fn nobody_needs_this() {\n            assert_eq!(double(3), 6);\n        }\n    };\n}\n\n#[cfg(test)]\nmod tests;";
            for file in ["hidden_test.rs", "solution/hidden_test.rs"] {
                replace_once(files, file, "#[cfg(test)]\nmod tests;", makes);
            }
            files
                .get_mut("tests.rs")
                .unwrap()
                .push_str("\nhidden!();\n");
        },
        &[("tests ", "nobody_needs_this")],
    ),
    (
        "borrowed",
        |files| {
            let import = "use std::fmt::Debug;\n\n#[cfg(test)]";
            replace_once(files, "borrowed.rs", "#[cfg(test)]", import);
            replace_once(files, "solution/borrowed.rs", "#[cfg(test)]", import);
            replace_once(
                files,
                "tests.rs",
                "#[test]",
                "fn _shown(_: &dyn Debug) {}\n\n#[test]",
            );
        },
        &[("tests ", "rely on the learner's imports for Debug")],
    ),
    (
        "accepted",
        |files| {
            replace_once(
                files,
                "solution/wrong/same.diff",
                "+    number",
                "+    2 * number",
            )
        },
        &[("wrong ", "passes all tests")],
    ),
    (
        "broken_wrong",
        |files| {
            replace_once(
                files,
                "solution/wrong/same.diff",
                "+    number",
                "+    numbre",
            )
        },
        &[("wrong ", "does not compile: error[E0425]")],
    ),
    (
        "endless",
        |files| {
            replace_once(
                files,
                "solution/wrong/same.diff",
                "+    number",
                "+    loop {}",
            );
            files
                .get_mut("exercise.toml")
                .unwrap()
                .push_str("[limits]\nseconds = 1\n");
        },
        &[("wrong ", "only the judge's limit stops this wrong answer")],
    ),
];
