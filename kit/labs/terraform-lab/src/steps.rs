//! Skips the slow commands while a step hasn't been started.

/// Panics like `todo!` if a step still has its comment `# TODO step N: …`. `files` has the name of
/// each step's file, starting with step 1.
///
/// backlings groups a step's tests by where they panicked, so call this from one function.
#[track_caller]
pub fn require_steps(files: &[&str]) {
    for (file, step) in files.iter().zip(1..) {
        let prefix = format!("# TODO step {step}: ");
        for (line, number) in learner_files::read(file).lines().zip(1..) {
            if let Some(task) = line.trim().strip_prefix(&prefix) {
                panic!(
                    "not yet implemented: step {step}: {task} (to test it, delete the TODO comment \
                     at {file}:{number})"
                );
            }
        }
    }
}
