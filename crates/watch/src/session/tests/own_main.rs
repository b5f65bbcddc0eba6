//! The output of the learner's own `main`.

use backlings_diagnosis::ExplainedMain;
use backlings_judge::OwnMain;

use super::*;
use crate::view::Transcript;

#[test]
fn a_new_list_forgets_the_output_for_an_old_item() {
    let mut play = TestSession::new(&[true, false]);
    let judged = Judged {
        own_main: OwnMain::Present,
        ..Judged::so_far(verdict(VerdictKind::TestsFailed, "v"), sources("v"))
    };
    play.event(Event::Judged {
        id: play.running(),
        judged: Some(Arc::new(judged)),
        on_disk: None,
    });

    let run = ExplainedMain {
        blocked_write: None,
        output: "my output".into(),
        ending: verdict(VerdictKind::Passed, "v").into(),
    };
    play.event(Event::MainRan(1, Arc::new(run)));
    assert!(play.screen().contains("my output"));

    play.event(Event::Listed(Box::new(listing(&[false]))));
    let printed = Transcript::default().lines(&play.session).join("\n");
    assert!(!printed.contains("my output"), "{printed}");
}
