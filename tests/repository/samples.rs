//! Compiles the samples in Conduit's chapters against the real libraries.

use crate::run;

#[test]
#[ignore = "needs outside tools"]
fn deep_samples_in_the_chapters_compile() {
    let script = "tools/checks/samples.py";
    run("python3", &[script, "python", "go", "rust"]);
}
