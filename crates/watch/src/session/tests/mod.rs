//! Tests for the session reducer, and their shared fixtures.

mod focus;
mod interview;
mod keys;
mod lists;
mod on_request;
mod own_main;
mod pager;
mod parts;
mod passes;
mod saves;
mod stage_check;
mod tips;

use std::sync::Arc;

use backlings_course::{ContentHash, Difficulty, File};
use backlings_diagnosis::Explained;
use backlings_judge::{Diagnostic, Failure, Level, RunNote, Sources, Verdict, VerdictKind};
use backlings_workspace::rewind::Losses;

use super::*;
use crate::keybindings::Key;

/// Drives a session and formats its effects as strings.
pub struct TestSession {
    pub session: Session,
    pub now: Duration,
    /// What the workspace says about any reset.
    pub reset_preview: ResetPreview,
}

pub fn item(name: &str) -> Item {
    Item {
        place: None,
        is_skipped: false,
        has_real_tool: false,
        runs_on_request: false,
        other_language: None,
        name: name.into(),
        title: format!("All about {name}"),
        other_titles: Vec::new(),
        topic: "Data structures".into(),
        concepts: vec!["hash tables".into()],
        chapter: None,
        difficulty: Difficulty::Medium,
        minutes: 30,
        path: format!("exercises/01_data_structures/{name}/{name}.rs"),
        files: vec![format!("{name}.rs")],
        kind: Kind::Stub,
        hints: vec![
            "Look at `get`.".into(),
            "Think of **tombstones**: what stops a probe?".into(),
        ],
    }
}

pub fn chapter() -> Chapter {
    Chapter {
        title: "Hash tables".into(),
        minutes: 15,
    }
}

pub fn verdict(kind: VerdictKind, code: &str) -> Verdict {
    let failed = kind == VerdictKind::TestsFailed;
    Verdict {
        kind,
        passed: vec![
            "an_empty_map_has_nothing".into(),
            "what_is_put_is_got".into(),
        ],
        failures: failed.then(failure).into_iter().collect(),
        compile: Duration::from_millis(120),
        run: Duration::from_millis(30),
        cpu: Duration::from_millis(30),
        ..Verdict::empty("any", hash(code))
    }
}

fn failure() -> Failure {
    Failure {
        test: "deleted_slots_are_reused".into(),
        message: "assertion `left == right` failed: 3 were removed\n  left: 3\n right: 0".into(),
        location: Some("exercises/01_data_structures/b/tests.rs:41:9".into()),
        ..Failure::default()
    }
}

pub fn hash(code: &str) -> ContentHash {
    sources(code).hash
}

fn sources(code: &str) -> Sources {
    Sources::from_files(vec![File {
        name: "x.rs".into(),
        bytes: code.into(),
    }])
}

fn judged(verdict: impl Into<Explained>) -> Arc<Judged> {
    Arc::new(Judged {
        verdict: verdict.into(),
        own_main: backlings_judge::OwnMain::Unsupported,
        ..Judged::so_far(Verdict::default(), sources("v"))
    })
}

/// Lists exercises a, b, c and so on with the given done flags.
pub fn listing(done: &[bool]) -> Listing {
    let names = &["a", "b", "c", "d", "e", "f"][..done.len()];
    let mut sequence = Sequence::new(names.iter().copied());
    let passed = names.iter().zip(done).filter(|(_, done)| **done);
    sequence
        .done
        .extend(passed.map(|(name, _)| name.to_string()));
    Listing {
        items: names.iter().map(|name| item(name)).collect(),
        sequence,
        current: done.iter().position(|done| !done).unwrap_or(0),
        farewell: "# Well done\n\nThat was *all* of it.".into(),
        interview: None,
    }
}

impl TestSession {
    /// Creates exercises a, b, c and so on with the given done flags, in an 80x24 terminal.
    pub fn new(done: &[bool]) -> Self {
        Self::with(done, true)
    }

    pub fn with(done: &[bool], advance: bool) -> Self {
        let listing = listing(done);
        let current = listing.current;
        let start = Start {
            course_name: "backlings".into(),
            root: "/work".into(),
            listing,
            advance,
            has_editor: true,
            notice: None,
            tips: Vec::new(),
            style: Style::plain(),
            size: Size::new(80, 24),
            layout: &crate::view::ScreenLayout,
        };
        let (session, effects) = Session::new(start);
        assert_eq!(
            brief(&effects),
            [
                format!("Watch({current})"),
                format!("SetCurrent({current})"),
                format!("Judge(1, {current})")
            ]
        );
        Self {
            session,
            now: Duration::ZERO,
            reset_preview: ResetPreview {
                whole: Losses {
                    edits: 1,
                    ..Losses::default()
                },
                ..ResetPreview::default()
            },
        }
    }

    pub fn event(&mut self, event: Event) -> Vec<String> {
        let mut effects = self.session.update(event, self.now);
        if let [.., Effect::PreviewReset(name)] = &effects[..] {
            self.reset_preview.name.clone_from(name);
            effects.pop();
            let preview = Event::ResetPreviewed(self.reset_preview.clone());
            effects.extend(self.session.update(preview, self.now));
        }
        brief(&effects)
    }

    pub fn keys(&mut self, keys: &str) -> Vec<String> {
        let mut effects = Vec::new();
        for key in keys.chars() {
            effects = self.key(Key::Char(key));
        }
        effects
    }

    pub fn open(&mut self, name: &str) -> Vec<String> {
        brief(&self.session.open_exercise(name.into()))
    }

    pub fn key(&mut self, key: Key) -> Vec<String> {
        self.event(Event::Key(key))
    }

    /// Finishes the current run, with the judged code still on disk.
    pub fn judged(&mut self, kind: VerdictKind) -> Vec<String> {
        let verdict = verdict(kind, "v");
        self.judgement(Some(verdict), Some(hash("v")))
    }

    pub(crate) fn judgement(
        &mut self,
        verdict: Option<impl Into<Explained>>,
        on_disk: Option<ContentHash>,
    ) -> Vec<String> {
        let id = self.running();
        self.event(Event::Judged {
            id,
            judged: verdict.map(judged),
            on_disk,
        })
    }

    /// Sets the explanation of the pass on screen.
    pub fn set_after(&mut self, text: String) {
        self.session.passed.as_mut().unwrap().after = backlings_course::Afterword::parse(&text);
    }

    /// Reports a pass in another terminal.
    pub fn pass_elsewhere(&mut self, name: &str) {
        let mut sequence = self.session.sequence.clone();
        sequence.done.insert(name.into());
        self.event(Event::Sequence(Box::new(sequence)));
    }

    pub fn is_done(&self, item: usize) -> bool {
        self.session.is_done(&self.session.items[item])
    }

    pub fn running(&self) -> u64 {
        match self.session.work {
            Work::Judging { id, .. } | Work::Checking { id, .. } => id,
            Work::Idle => panic!("nothing is being judged"),
        }
    }

    pub fn notice(&self) -> &str {
        self.session
            .notice
            .as_ref()
            .map_or("", |notice| &notice.text)
    }

    pub(crate) fn screen(&self) -> String {
        let lines = crate::view::frame(&self.session);
        let lines: Vec<&str> = lines.iter().map(|line| line.trim_end()).collect();
        lines.join("\n")
    }
}

pub(crate) fn brief(effects: &[Effect]) -> Vec<String> {
    let one = |effect: &Effect| match effect {
        Effect::Record(item, judged, occasion) => {
            format!(
                "Record({item}, {}, {occasion:?})",
                judged.verdict.kind.name()
            )
        }
        Effect::Judge(id, item, _) => format!("Judge({id}, {item})"),
        Effect::ShowHint(item, index) => format!("ShowHint({item}, {})", index + 1),
        Effect::Advise(item, _) => format!("Advise({item})"),
        other => format!("{other:?}"),
    };
    effects.iter().map(one).collect()
}

pub fn broken() -> Verdict {
    let diagnostic = |level, rendered: &str, location: &str| Diagnostic {
        level,
        rendered: rendered.into(),
        location: Some(location.into()),
    };
    Verdict {
        passed: Vec::new(),
        diagnostics: vec![diagnostic(
            Level::Error,
            "error[E0308]: mismatched types\n --> exercises/01_data_structures/b/b.rs:12:5\n  |\n12 |     7u8\n  |     ^^^ expected `u32`, found `u8`\n",
            "exercises/01_data_structures/b/b.rs:12:5",
        )],
        ..verdict(VerdictKind::CompileFailed, "v")
    }
}
