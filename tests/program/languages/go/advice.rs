//! Tests the suggestions of `go vet` after a pass.

use std::path::Path;

use backlings_judge::GoToolchain;

use super::{answer, own_file, workspace};
use crate::support::pty::Terminal;
use crate::support::{skip, write};

#[test]
fn go_vet_advises_after_a_pass() {
    if let Err(error) = GoToolchain::find(Path::new(".")) {
        return skip("a Go test", error.what);
    }
    let project = workspace(&["--language=go"]);
    write(&own_file(&project), &answer("n = n\nreturn n"));
    // A cold cache takes longer than the terminal waits.
    project.succeed(&["run", "count"]);

    let watch = Terminal::spawn(&project.workspace(), &["watch", "count"]);
    watch.wait_for_text("1 lint suggestion");
    watch.send("a");
    watch.wait_for_text("go vet: self-assignment");
    watch.wait_for_text("count/go/count.go:5");
}
