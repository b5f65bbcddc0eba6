//! Tests what the reports say about the official course to learners of each language.

use backlings_course::Language::{self, Go, Python, Rust};
use backlings_course::{Course, FULL_ROADMAP};
use backlings_judge::Invocation;
use backlings_progress::Store;
use backlings_study::Sequence;
use backlings_workspace::{Context, Workspace, languages, planning};
use jiff::civil::{Date, date};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::checklist::readiness;
use crate::list;
use crate::progress::Progress;
use crate::roadmap::RoadmapJson;

/// A new learner. Reports don't read the exercises' files, so the workspace has none.
struct Learner {
    context: Context,
    _dir: TempDir,
}

impl Learner {
    fn new(roadmap: &str, languages: &[Language]) -> Self {
        let dir = TempDir::new().unwrap();
        let workspace = Workspace::at(dir.path());
        let (mut store, _) = Store::open(&workspace.state()).unwrap();
        let chosen = store.update(|progress| {
            progress.set_roadmap(roadmap);
            progress.languages = backlings_progress::Languages::new(languages, languages[0]);
        });
        chosen.unwrap();
        let mut context = Context {
            workspace,
            store,
            course: Course::in_repository(),
            cwd: dir.path().into(),
            invocation: Invocation::default(),
        };
        languages::open_in_languages(&mut context).unwrap();
        Self { context, _dir: dir }
    }

    fn schedule(&mut self, start: Date, hours: &str) {
        let (start, hours) = (Some(start), Some(hours.parse().unwrap()));
        let store = &mut self.context.store;
        let saved = store.update(|it| backlings_study::reschedule(it, start, hours, None));
        saved.unwrap();
    }

    fn roadmap(&self) -> Value {
        json!(RoadmapJson::new(&self.context, self.context.roadmap()))
    }

    fn progress(&self) -> Value {
        let guide = self.context.course.guide().unwrap();
        json!(Progress::new(&self.context, &guide).unwrap())
    }

    /// Returns the text of `progress` without its line breaks.
    fn progress_text(&self) -> String {
        let guide = self.context.course.guide().unwrap();
        let progress = Progress::new(&self.context, &guide).unwrap();
        crate::progress::text::summary(&progress, None).join(" ")
    }

    /// Returns each line of the readiness list, followed by its state.
    fn readiness(&self) -> String {
        let guide = self.context.course.guide().unwrap();
        let items = readiness(&self.context, &guide).into_iter();
        items
            .map(|it| format!("{} {}\n", it.line, it.state()))
            .collect()
    }
}

#[test]
fn only_go_learners_have_the_go_exercises_in_roadmaps_reading_and_readiness() {
    for languages in [&[Rust][..], &[Python], &[Go, Python]] {
        let learner = Learner::new(FULL_ROADMAP, languages);
        for (name, report) in [
            ("roadmap", learner.roadmap()),
            ("progress", learner.progress()),
        ] {
            let report = report.to_string();
            let has_exercise = report.contains("go_cpu_profile");
            assert_eq!(has_exercise, languages[0] == Go, "{languages:?}: {name}");
            // Other exercises that a learner can't do leave their chapters as reading.
            let has_chapter = ["concurrency_go_", "perf_go_pprof"]
                .iter()
                .any(|it| report.contains(it));
            assert!(has_exercise || !has_chapter, "{languages:?}: {name}");
        }
    }
}

#[test]
fn every_line_of_the_readiness_list_can_be_met_in_python() {
    let text = Learner::new(FULL_ROADMAP, &[Python]).readiness();
    assert!(
        text.contains("trade-offs of an architecture 0 of"),
        "{text}"
    );
    assert!(!text.contains("can't be met"), "{text}");
}

#[test]
fn a_schedule_has_time_for_the_reading_and_none_for_optional_exercises() {
    let mut learner = Learner::new("junior", &[Rust]);
    // Seven hours a week is one hour a day.
    learner.schedule(date(2027, 1, 4), "7");
    let blocks = &learner.roadmap()["blocks"];
    let has = |list: &Value, name: &str| list.as_array().unwrap().contains(&json!(name));
    let networks = &blocks[1];
    assert!(has(&networks["optional_exercises"], "http1_server"));
    assert!(has(&networks["optional_exercises"], "chat_websocket"));
    assert!(!has(&networks["exercises"], "http1_server"));
    assert_eq!(networks["reading"][0]["section"], "websocket_talk");
    // The first block only postpones this one.
    assert!(!has(&blocks[0]["optional_exercises"], "lru_cache_o1"));
    assert!(has(&blocks[3]["exercises"], "lru_cache_o1"));

    // Windows skips the stages.
    if cfg!(unix) {
        let day = |key: &str| networks[key].as_str().unwrap().parse::<Date>().unwrap();
        let days = (day("last_day") - day("first_day")).get_days() + 1;
        let [work, reading] =
            ["minutes", "reading_minutes"].map(|it| networks[it].as_u64().unwrap());
        assert!(reading > 60);
        assert_eq!(days as u64, (work + reading).div_ceil(60));
    }
}

#[test]
fn progress_has_today_and_all_sixteen_weeks_on_one_screen() {
    for (roadmap, language) in [("junior", Rust), ("mid", Python), ("senior", Go)] {
        let context = &Learner::new(roadmap, &[language]).context;
        let guide = context.course.guide().unwrap();
        let lines = crate::progress::text::summary(&Progress::new(context, &guide).unwrap(), None);
        let text = lines.join("\n");
        assert!(text.contains(" of 16") && text.contains("-16  "), "{text}");
        assert!(
            text.contains("Next step ") && !text.contains("Today"),
            "{text}"
        );
        // In a narrow terminal, the tests get narrow lines too.
        assert!(
            lines.len() < 24 || backlings_ui::output::page() < 80,
            "{text}"
        );

        let agenda = planning::agenda(&context.workspace, &context.course, &context.store).unwrap();
        let style = backlings_ui::Style::colored();
        for width in [30, 56, 80] {
            let weeks = &agenda.week().unwrap().all_weeks;
            let map = backlings_ui::week::map(weeks, Some(16), width, &style).unwrap();
            assert!(
                map.contains('▸') && backlings_base::text::width(&map) <= width,
                "{map}"
            );
        }
    }
}

#[test]
fn the_panel_has_the_roadmaps_total_and_no_row_that_reports_nothing() {
    let context = &Learner::new("junior", &[Rust]).context;
    let guide = context.course.guide().unwrap();
    let lines = crate::progress::text::summary(&Progress::new(context, &guide).unwrap(), Some(14));

    let roadmap = Sequence::of_roadmap(&context.course, context.store.progress());
    let total = format!(" 0/{} steps done", roadmap.completion().total);
    assert!(lines[0].contains(&total) && lines.len() <= 12, "{lines:#?}");

    let text = lines.join("\n");
    assert!(text.contains("Next step "), "{text}");
    for empty in ["Review ", "Unfinished", "Weak spots", "Current", "0 hints"] {
        assert!(!text.contains(empty), "{text}");
    }
}

#[test]
fn a_terminal_gets_the_map_and_the_names_of_the_unfinished_exercises() {
    let mut learner = Learner::new("junior", &[Rust]);
    let names = ["sql_self_joins", "sql_ranking"];
    let Context { store, course, .. } = &mut learner.context;
    for name in names {
        let exercise = course.exercise(name).unwrap();
        store.update(|it| it.pass_parts_of(exercise, 1)).unwrap();
    }

    let guide = learner.context.course.guide().unwrap();
    let progress = Progress::new(&learner.context, &guide).unwrap();
    for height in [14, 16, 24, 30] {
        let lines = crate::progress::text::summary(&progress, Some(height));
        let text = lines.join("\n");
        assert!(lines.len() <= height - 2, "{text}");
        assert!(names.iter().all(|name| text.contains(name)), "{text}");

        let map_rows = lines.iter().filter(|line| line.contains("Weeks ")).count();
        assert!(map_rows > 0 && (map_rows == 1) == (height < 20), "{text}");
    }
}

#[test]
fn the_full_roadmap_lists_its_next_steps() {
    let context = &Learner::new(FULL_ROADMAP, &[Rust]).context;
    let guide = context.course.guide().unwrap();
    let progress = Progress::new(context, &guide).unwrap();

    let text = crate::progress::text::summary(&progress, Some(14)).join("\n");
    assert!(
        text.contains("Next step") && !text.contains("Weeks"),
        "{text}"
    );
}

#[test]
fn the_panel_names_a_current_exercise_that_is_outside_the_roadmap() {
    let mut learner = Learner::new("junior", &[Rust]);
    let store = &mut learner.context.store;
    store
        .update(|it| it.set_current("worker_pool_bounded"))
        .unwrap();

    let context = &learner.context;
    let guide = context.course.guide().unwrap();
    let lines = crate::progress::text::summary(&Progress::new(context, &guide).unwrap(), Some(14));

    let row = lines.iter().find(|line| line.contains("Current"));
    assert!(
        row.is_some_and(|it| it.contains("worker_pool_bounded")),
        "{lines:#?}"
    );
}

#[test]
fn the_list_of_the_full_roadmap_has_its_total() {
    for language in [Rust, Python, Go] {
        let context = &Learner::new(FULL_ROADMAP, &[language]).context;
        let query = list::Query {
            filters: &[],
            filter: list::parse(&context.course, &[]).unwrap(),
            wants_overview: true,
        };
        let lines = list::render(&list::Learner::of(context), &query).unwrap();

        let roadmap = Sequence::of_roadmap(&context.course, context.store.progress());
        let total = format!("0/{} steps done", roadmap.completion().total);
        let ending = lines[lines.len() - 6..].join(" ");
        assert!(ending.contains(&total), "{total} in {language}: {ending}");
    }
}

#[test]
fn a_skip_changes_no_total() {
    let mut learner = Learner::new("junior", &[Rust]);
    let before = learner.progress();
    let skipped = learner
        .context
        .store
        .update(|it| it.set_skipped("two_sum", true));
    skipped.unwrap();

    let text = learner.progress_text();
    assert!(text.contains(" skipped"), "{text}");
    let after = learner.progress();
    assert_eq!(after["week"]["steps"], before["week"]["steps"]);
    assert_eq!(after["total"], before["total"]);
    assert_eq!(after["total"], learner.roadmap()["total"]);
}

#[test]
fn readiness_says_how_it_differs_from_the_skills_before_it_lists_its_goals() {
    let context = &Learner::new("mid", &[Rust]).context;
    let guide = context.course.guide().unwrap();
    let checklists = crate::checklist::Checklists::new(context, &guide, Some("readiness")).unwrap();

    let lines = crate::checklist::lines(&checklists, false);
    let heading = lines.iter().position(|it| it.contains("The whole course"));
    assert!(
        lines[heading.unwrap() + 1].contains("These goals"),
        "{lines:#?}"
    );
}

#[test]
fn the_short_roadmap_leaves_the_weeks_to_progress() {
    let context = &Learner::new("junior", &[Rust]).context;
    let roadmap = RoadmapJson::new(context, "junior");
    let [short, full] = [false, true]
        .map(|all| crate::roadmap::text::lines(context, &roadmap, None, all).join("\n"));
    assert!(!short.contains("15-16"), "{short}");
    assert!(full.contains("http1_server") && !short.contains("http1_server"));
}

#[test]
fn lists_of_exercises_add_the_title_to_a_name_that_uses_other_words() {
    let context = &Learner::new("mid", &[Rust]).context;
    let guide = context.course.guide().unwrap();
    let skills = crate::checklist::Checklists::new(context, &guide, Some("skills")).unwrap();
    let roadmap = RoadmapJson::new(context, "mid");

    for (lines, label) in [
        (
            crate::checklist::lines(&skills, true),
            "fewest_edits \"Edit",
        ),
        (
            crate::roadmap::text::lines(context, &roadmap, None, true),
            "small_shop \"",
        ),
    ] {
        let text = backlings_base::text::one_line(&lines.join(" "));
        assert!(text.contains(label), "{text}");
    }
}

#[test]
fn the_calendar_has_a_day_for_each_part() {
    let mut learner = Learner::new("junior", &[Rust]);
    learner.schedule(date(2027, 1, 4), "7");
    let calendar = crate::roadmap::ics::calendar(&learner.context, "junior").unwrap();
    assert!(calendar.replace("\r\n ", "").contains(" part 2/"));
}
