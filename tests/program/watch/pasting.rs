//! Tests that pasted text isn't a series of commands.

use super::fixture::Workspace;

const IGNORED: &str = "Pasted text was ignored";

#[test]
fn pasted_text_is_ignored_but_quick_keys_are_not() {
    let workspace = Workspace::new();
    let mut watch = workspace.watch(&[]);
    watch.wait_for_text("Not started");
    assert!(watch.raw().contains("\x1b[?2004h"));
    for text in [
        " source /home/me/my-backlings/.venv/bin/activate\r",
        "\x03conda activate shop\r",
        "\x1b[200~h\x1b[201~",
        &"echo next quit\n".repeat(500),
    ] {
        watch.send(text);
        let screen = watch.wait_for_text(IGNORED);
        assert!(screen.contains("· one"), "{screen}");
        watch.send("\r");
        watch.wait_for("the notice to go", |text| !text.contains(IGNORED));
    }
    watch.send("nngh");
    watch.wait_for_text("Hint 1 of 2");
    watch.send("ljjjjj\r");
    watch.wait_for_text("three · three");

    // A search takes one line.
    watch.send("l/");
    watch.wait_for_text("The number two");
    watch.send("\x1b[200~two\rquit\x1b[201~");
    watch.wait_for_text("two · two");
    watch.send("h");
    watch.wait_for_text("Hint 1 of 2");
    watch.send("q");
    assert_eq!(watch.wait_for_exit().code(), Some(0));
    watch.assert_restored();
}
