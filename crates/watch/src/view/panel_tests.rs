//! Tests for the sizes of an editor's terminal panel, below the code or next to it.

use backlings_diagnosis::{Explained, Frame, Trace, TraceKind};
use backlings_judge::{Dependent, JudgeStep, Section, SectionKind, VerdictKind};
use backlings_study::note::Note;
use backlings_ui::Size;

use crate::keybindings::Action;
use crate::session::tests::{TestSession, broken, chapter, hash, verdict};
use crate::session::{Details, Event, Kind, Notice, Stage};

const PATH: &str = "exercises/01_data_structures/first_step_back/python/first_step_back.py";
const CLIENT: &str = "curl -i http://127.0.0.1:8080/health";

/// Returns each panel's width and height.
pub(super) fn sizes() -> impl Iterator<Item = (usize, usize)> {
    let heights = |width| (10..=19).chain([40]).map(move |height| (width, height));
    [50, 72, 89, 130].into_iter().flat_map(heights)
}

pub(super) fn session() -> TestSession {
    let mut play = TestSession::new(&[false, false]);
    for item in &mut play.session.items {
        item.path = PATH.into();
        item.chapter = Some(chapter());
    }
    play
}

fn stage(number: usize) -> Kind {
    Kind::Stage(Stage {
        project: "conduit".into(),
        position: Some((number, 33)),
        is_first: number == 1,
        is_last: number == 33,
        earlier: Vec::new(),
        comes_first: false,
        is_bypassed: false,
        client: Some(CLIENT.into()),
    })
}

/// Calls `check` with the screen at every size, and a description for a failed assertion.
fn at_every_size(play: &mut TestSession, check: impl Fn(&str, &str)) {
    for (width, height) in sizes() {
        play.event(Event::Resized(Size::new(width, height)));
        let screen = play.screen();
        check(&screen, &format!("at {width}x{height}:\n{screen}"));
    }
}

pub(super) fn fail(play: &mut TestSession, verdict: impl Into<Explained>) {
    play.judgement(Some(verdict), Some(hash("v")));
}

pub(super) fn server_error() -> Explained {
    server_error_saying("POST /api/articles returned status 500, but 201 was expected")
}

pub(super) fn server_error_saying(message: &str) -> Explained {
    let mut failed = verdict(VerdictKind::TestsFailed, "v");
    let failure = &mut failed.failures[0];
    failure.test = "an_article_can_be_created_and_read_back".into();
    failure.message = message.into();
    let request = r#"POST /api/articles
{"article":{"title":"How to train your dragon","body":"Believe"}}"#;
    let response = r#"500 {"errors":{"body":["internal error"]}}"#;
    let log = r#"Traceback (most recent call last):
  File "conduit/articles.py", line 31, in create
    db.execute(INSERT, row)
sqlite3.OperationalError: no such table: articles
POST /api/articles 500"#;
    let commands = "To reproduce it, in separate terminals:
  backlings serve conduit_articles
  curl -i localhost:8080/api/articles";
    failure.set_sections(&[
        Section::new(SectionKind::Request, "Request: ", request),
        Section::new(SectionKind::Response, "Response: ", response),
        Section::new(SectionKind::Log, "Log: ", log),
        Section::new(SectionKind::Reproduction, "", commands),
    ]);

    let mut failed = Explained::from(failed);
    failed.failures[0].trace = Some(Trace {
        kind: TraceKind::Error,
        summary: "sqlite3.OperationalError: no such table: articles".into(),
        frame: Some(Frame {
            path: "projects/conduit/conduit/articles.py".into(),
            line: 31,
            code: "db.execute(INSERT, row)".into(),
        }),
    });
    failed
}

fn way_back() -> Notice {
    Notice::info("").press(Action::GoTo, "to go back")
}

pub(super) fn warn(play: &mut TestSession) {
    let warning = Notice::warn("A long notice of many words. ".repeat(9));
    play.event(Event::Notice(warning));
}

#[test]
fn every_state_names_the_file_to_edit() {
    let states: [fn(&mut TestSession); 10] = [
        |_| {},
        |play| {
            play.event(Event::Details(Box::new(Details {
                statement: "1. A rule.\n".repeat(40),
                ..Details::default()
            })));
            play.event(Event::Untouched);
        },
        |play| fail(play, broken()),
        |play| fail(play, server_error()),
        |play| {
            fail(play, server_error());
            warn(play);
        },
        |play| {
            fail(play, server_error());
            play.keys("h");
        },
        |play| {
            fail(play, server_error());
            play.keys("x");
        },
        |play| {
            play.judged(VerdictKind::Passed);
            play.set_after("- A point.\n".repeat(40));
        },
        warn,
        |play| drop(play.event(Event::Unreadable(Notice::warn("the file is missing")))),
    ];

    for state in states {
        let mut play = session();
        state(&mut play);
        at_every_size(&mut play, |screen, description| {
            assert!(screen.contains("/first_step_back.py"), "{description}");
            let has_start = screen.contains("exercises/01_data_structures/");
            let is_lowest_panel = screen.lines().count() == 10;
            assert!(has_start || is_lowest_panel, "{description}");
        });
    }
}

#[test]
fn a_path_that_fits_is_shown_whole() {
    let mut play = session();
    play.event(Event::Resized(Size::new(72, 10)));
    assert!(play.screen().contains(PATH), "{}", play.screen());
}

#[test]
fn a_failure_keeps_the_servers_error_and_the_learners_line() {
    let mut play = session();
    fail(&mut play, server_error());

    at_every_size(&mut play, |screen, description| {
        let words = backlings_base::text::one_line(screen);
        assert!(words.contains("no such table: articles"), "{description}");
        assert!(words.contains("returned status 500"), "{description}");
        assert!(words.contains("articles.py:31 db.execute"), "{description}");
    });
}

#[test]
fn the_editor_opens_at_the_line_where_a_service_crashed() {
    let mut play = session();
    play.session.items[0].kind = stage(8);
    fail(&mut play, server_error());

    let effects = play.keys("o").concat();
    let place = r#"conduit/articles.py", line: Some(31)"#;
    assert!(effects.contains(place), "{effects}");
}

#[test]
fn a_failure_in_the_panel_of_vs_code() {
    let mut play = session();
    fail(&mut play, server_error());

    for (width, height) in [(89, 14), (50, 10)] {
        play.event(Event::Resized(Size::new(width, height)));
        insta::assert_snapshot!(format!("a_failure_at_{width}x{height}"), play.screen());
    }
}

#[test]
fn a_new_stage_keeps_its_status_and_the_key_for_its_instructions() {
    let mut play = session();
    play.session.items[0].kind = stage(8);
    play.event(Event::Details(Box::new(Details {
        statement: "1. A rule.\n".repeat(40),
        reading: vec![("hashing".into(), chapter())],
        ..Details::default()
    })));
    play.event(Event::Untouched);

    at_every_size(&mut play, |screen, description| {
        assert!(screen.contains("Starting"), "{description}");
        assert!(screen.contains("Press i"), "{description}");
    });
}

pub(super) fn open_with_statement(play: &mut TestSession) {
    play.event(Event::Details(Box::new(Details {
        statement: format!("Write `run`.\n\n{}", "1. A rule.\n".repeat(40)),
        ..Details::default()
    })));
    play.event(Event::Untouched);
}

#[test]
fn the_task_stays_on_screen_until_the_first_result() {
    let mut play = session();
    let shows_task = |screen: &str, description: &str| {
        assert!(screen.contains("Write `run`.\n1. A rule."), "{description}");
    };

    open_with_statement(&mut play);
    at_every_size(&mut play, shows_task);
    play.event(Event::Saved);
    at_every_size(&mut play, shows_task);
}

#[test]
fn at_most_one_row_of_the_body_explains_keys() {
    let states: [fn(&mut TestSession); 6] = [
        open_with_statement,
        |play| {
            fail(play, server_error());
            play.event(Event::Notice(way_back()));
        },
        |play| {
            play.judged(VerdictKind::Passed);
            let notes = &mut play.session.passed.as_mut().unwrap().judged.notes;
            notes.push(Note::RealCheck {
                exercise: "a".into(),
                tools: "Git",
            });
        },
        |play| {
            open_with_statement(play);
            play.keys("hh");
        },
        |play| {
            open_with_statement(play);
            play.event(Event::Notice(way_back()));
        },
        |play| {
            play.judged(VerdictKind::Passed);
            play.set_after("- A point.\n".repeat(40));
        },
    ];

    for state in states {
        let mut play = session();
        state(&mut play);
        at_every_size(&mut play, |screen, description| {
            let explains_keys = |row: &&str| row.contains("ress ") || row.contains("Esc");
            let mut rows: Vec<&str> = screen.lines().collect();
            // A notice may take the key bar's place.
            rows.pop();
            let key_rows = rows.into_iter().filter(explains_keys).count();
            assert!(key_rows <= 1, "{description}");
            assert!(screen.lines().any(|it| explains_keys(&it)), "{description}");
        });
    }
}

#[test]
fn the_key_bar_offers_the_chapter_while_a_notice_explains_a_key() {
    let mut play = session();
    play.session.items[0].kind = stage(8);
    open_with_statement(&mut play);
    assert!(!play.screen().contains("t chapter"), "{}", play.screen());

    play.event(Event::Notice(way_back()));
    let screen = play.screen();
    assert!(screen.contains("t chapter  i instructions"), "{screen}");
}

#[test]
fn a_long_hint_gets_the_panel_and_keeps_its_code() {
    let mut play = session();
    let prose = "This explains the code. ".repeat(12);
    let hint = format!("{prose}\n\n```\n{}```", "call();\n".repeat(10));
    play.session.items[0].hints = vec![hint.as_str().into()];
    play.event(Event::Resized(Size::new(89, 14)));
    fail(&mut play, server_error());

    play.keys("h");
    let screen = play.screen();
    assert_eq!(screen.matches("call();").count(), 10, "{screen}");
    assert!(screen.contains("a full hint · s solution"), "{screen}");
}

#[test]
fn the_pass_of_a_last_stage_says_that_the_project_ends() {
    let mut play = session();
    play.session.items[0].kind = stage(33);
    play.judged(VerdictKind::Passed);
    play.session.sequence.done.clear();
    play.session.sequence.waiting.insert("a".into());

    let screen = play.screen();
    assert!(screen.contains("That was the last stage."), "{screen}");
}

#[test]
fn the_pass_of_a_first_stage_shows_how_to_try_the_server() {
    for (number, is_shown) in [(1, true), (2, false)] {
        let mut play = session();
        play.session.items[0].kind = stage(number);
        play.event(Event::Resized(Size::new(89, 14)));
        play.judged(VerdictKind::Passed);
        play.set_after("- A point.\n".repeat(40));
        warn(&mut play);

        let screen = play.screen();
        assert_eq!(screen.contains("backlings serve a"), is_shown, "{screen}");
        assert_eq!(screen.contains(CLIENT), is_shown, "{screen}");
    }
}

#[test]
fn the_two_builds_of_a_stage_have_different_names() {
    let mut play = session();
    play.session.items[0].kind = stage(8);

    for (of, expected) in [
        (Dependent::Group("respd".into()), "test dependencies"),
        (Dependent::Project("respd".into()), "project dependencies"),
    ] {
        let step = JudgeStep::Dependencies {
            of,
            done: 1,
            total: 2,
            name: "libc".into(),
        };
        play.event(Event::Step(1, step));
        assert!(play.screen().contains(expected), "{}", play.screen());
    }
}
