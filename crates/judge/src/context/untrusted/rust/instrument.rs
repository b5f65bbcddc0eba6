//! Rewrites `tests.rs` so that each test writes a [receipt](crate::context::untrusted::receipts) when it passes.
//!
//! A test's function is nested, unchanged, in a wrapper with the same name and attributes. No line
//! breaks are added, so messages keep their line numbers.

use crate::sources::rust_source::test_functions::{self, Success, Test};

/// The result of rewriting `tests.rs`.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Instrumented {
    pub(crate) source: String,
    /// The wrapped tests, named as in a verdict. Some may be disabled by `#[cfg]`.
    pub(crate) tests: Vec<String>,
    /// Whether a macro generates more wrapped tests, whose names only the compiler knows.
    pub(crate) has_generated: bool,
}

/// Wraps the tests in `source`. `signer` is the path of the module that writes the receipts.
/// Source that can't be tokenized is returned unchanged, so that the compiler reports the error.
pub(crate) fn instrument(source: &str, signer: &str) -> Instrumented {
    let tests = test_functions::find(source);

    let mut source = source.to_string();
    for test in tests.iter().rev() {
        source.insert_str(test.body.end, " }");
        source.insert_str(test.start, &wrapper(test, signer));
    }

    Instrumented {
        source,
        has_generated: tests.iter().any(|test| test.path.is_none()),
        tests: tests.into_iter().filter_map(|test| test.path).collect(),
    }
}

/// Returns the start of a function with the test's name, which signs a receipt if the test succeeds.
fn wrapper(test: &Test, signer: &str) -> String {
    let name = &test.name;
    let test_id = format!("{signer}::module_path!(), {signer}::stringify!({name})");
    let (keyword, call) = if test.is_async {
        ("async fn", format!("{name}().await"))
    } else {
        ("fn", format!("{name}()"))
    };

    let body = match test.success {
        Success::Returns => format!("{{ {call}; {signer}::sign({test_id});"),
        Success::ReturnsOk => {
            format!("-> {signer}::ExitCode {{ return {signer}::sign_if_ok({call}, {test_id});")
        }
        Success::Panics => format!("{{ let _guard = {signer}::SignOnPanic({test_id}); {call};"),
    };

    format!(" {keyword} {name}() {body}")
}
