//! Tests that the path, the count and the keys keep their rows, and that every view closes the same way.

use backlings_judge::VerdictKind;
use backlings_ui::Size;

use super::panel_tests::{
    fail, open_with_statement, server_error, server_error_saying, session, sizes, warn,
};
use crate::keybindings::Key;
use crate::session::tests::{TestSession, broken};
use crate::session::{AgendaPanel, Event};

/// Returns the rows of the path, the count and the keys.
fn frame_rows(screen: &str) -> [usize; 3] {
    ["first_step_back.py", "/2", "q quit"].map(|text| {
        let lines = Vec::from_iter(screen.lines());
        let row = lines.iter().rposition(|line| line.contains(text));
        row.unwrap_or_else(|| panic!("{text} is missing:\n{screen}"))
    })
}

#[test]
fn the_path_the_count_and_the_keys_stay_in_their_rows() {
    let states: [fn(&mut TestSession); 7] = [
        |play| drop(play.event(Event::Saved)),
        |play| drop(play.judged(VerdictKind::TestsFailed)),
        |play| fail(play, broken()),
        |play| fail(play, server_error_saying(&"line\n".repeat(30))),
        |play| {
            fail(play, server_error());
            warn(play);
        },
        |play| drop(play.keys("h")),
        |play| drop(play.judged(VerdictKind::Passed)),
    ];

    for (width, height) in sizes().chain([(80, 24), (100, 30)]) {
        let mut play = session();
        // After a pass, the full frame goes on to name the next exercise's file.
        play.session.advance = height < 20;
        play.event(Event::Resized(Size::new(width, height)));
        open_with_statement(&mut play);
        let expected = frame_rows(&play.screen());

        for state in states {
            play.event(Event::Saved);
            state(&mut play);
            let screen = play.screen();
            assert_eq!(frame_rows(&screen), expected, "{width}x{height}:\n{screen}");
        }
    }
}

#[test]
fn q_and_escape_close_the_agenda() {
    for key in [Key::Char('q'), Key::Escape] {
        let mut play = session();
        play.session.agenda_panel = AgendaPanel::Requested;
        assert!(play.screen().contains("q back"), "{}", play.screen());

        assert!(play.key(key).is_empty());
        assert_eq!(play.session.agenda_panel, AgendaPanel::Closed);
    }
}
