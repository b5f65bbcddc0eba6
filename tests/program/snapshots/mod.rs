//! Snapshots of what the real binary prints: the shape of its JSON, and the main screens.
//!
//! After an intended change, run the tests with `INSTA_UPDATE=always` and review the diff. A JSON
//! snapshot may gain lines, but scripts rely on the ones that it has.

pub mod fixture;
mod json;
mod screens;
mod shape;

/// Compares `text` with the file `DIR/NAME.snap`.
fn assert_snapshot(dir: &str, name: &str, text: &str) {
    let mut settings = insta::Settings::clone_current();
    settings.set_snapshot_path(dir);
    settings.set_prepend_module_to_snapshot(false);
    settings.set_omit_expression(true);
    settings.bind(|| insta::assert_snapshot!(name, text));
}
