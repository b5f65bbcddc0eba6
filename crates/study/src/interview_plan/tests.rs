//! Checks the plans that the official course produces.

use std::collections::{BTreeMap, HashSet};

use backlings_course::{Course, Language, Level};
use backlings_progress::{InterviewPlan, Progress, TaskKind};
use jiff::ToSpan;
use jiff::civil::{Date, date};
use jiff::tz::TimeZone;

use super::rank::required_exercises;
use super::{Planner, Reason, left_out};
use crate::fixture::{self, GUIDE};

const START: Date = date(2026, 3, 2);
static COURSE_PACE: BTreeMap<TaskKind, u32> = BTreeMap::new();

struct Learner<'c> {
    course: &'c Course,
    progress: Progress,
}

impl Learner<'_> {
    fn new() -> Self {
        Self {
            course: fixture::course(),
            progress: Progress::default(),
        }
    }

    fn writing(language: Language) -> Self {
        Self {
            course: fixture::course_in(language),
            progress: fixture::learner(&[language]),
        }
    }

    fn on(&self, today: Date) -> Planner<'_> {
        Planner {
            course: self.course,
            guide: &GUIDE,
            progress: &self.progress,
            mocks: &[],
            pace: &COURSE_PACE,
            today,
        }
    }

    fn plan(&self, days: i32, hours: u32, level: Level, company: &str) -> InterviewPlan {
        self.on(START).rebuild(&InterviewPlan {
            company: Some(company.into()),
            ..InterviewPlan::new(START, START + days.days(), hours, level)
        })
    }

    /// Passes the exercises of the plan's first `days` days, all on the first day.
    fn work(&mut self, plan: &InterviewPlan, days: i32) {
        let noon = TimeZone::system().to_timestamp(START.at(12, 0, 0, 0));
        let noon = noon.unwrap();
        let tasks = plan.tasks.iter();
        let tasks = tasks.filter(|task| task.date < START + days.days());
        for name in tasks.filter_map(|task| task.exercise()) {
            self.progress.pass(name, noon, "1");
        }
    }
}

fn minutes(plan: &InterviewPlan, kind: TaskKind) -> u32 {
    let tasks = plan.tasks.iter().filter(|task| task.kind == kind);
    tasks.map(|task| task.minutes).sum()
}

#[test]
fn plans_fit_the_time_and_keep_the_last_day_light() {
    let learner = Learner::new();
    for (days, hours) in [(2, 1), (3, 20), (28, 1), (28, 10), (365, 100)] {
        let plan = learner.plan(days, hours, Level::Mid, "amazon");
        let eve = plan.until.yesterday().unwrap();
        let (last, rest): (Vec<_>, Vec<_>) = plan.tasks.iter().partition(|task| task.date >= eve);
        let last: Vec<_> = last.iter().map(|task| (task.date, task.kind)).collect();
        assert_eq!(last, [(eve, TaskKind::Review)], "{days} days, {hours} h");
        let planned: u32 = rest.iter().map(|task| task.minutes).sum();
        let available = days.unsigned_abs() * hours * 60 / 7;
        assert!(planned <= available, "{planned} of {available} minutes");
        let names: HashSet<&str> = plan.exercises().collect();
        assert_eq!(names.len(), plan.exercises().count());
    }
}

#[test]
fn every_mock_follows_its_chapters_and_no_task_is_on_a_day_off() {
    let learner = Learner::new();
    let guide = GUIDE.plan.as_ref().unwrap();
    for (company, days, days_off) in [
        ("amazon", 28, "none"),
        ("google", 10, "mon,thu"),
        ("meta", 90, "sat,sun"),
    ] {
        let plan = learner.on(START).rebuild(&InterviewPlan {
            company: Some(company.into()),
            days_off: days_off.parse().unwrap(),
            ..InterviewPlan::new(START, START + days.days(), 10, Level::Mid)
        });
        assert!(minutes(&plan, TaskKind::MockDesign) > 0, "{company}");
        let mut read = HashSet::new();
        for task in &plan.tasks {
            let weekday = task.date.strftime("%a").to_string().to_lowercase();
            assert!(!days_off.contains(&weekday), "{task:?}");
            read.extend(&task.chapters);
            let mut needed = match (task.kind, &task.name) {
                (TaskKind::MockCoding, _) => guide.coding.before_mock.clone(),
                (TaskKind::MockDesign, Some(name)) => {
                    [&guide.design.before_mock[..], &guide.before_design[name]].concat()
                }
                _ => continue,
            };
            needed.push(company.into());
            assert!(needed.iter().all(|id| read.contains(id)), "{task:?}");
        }
    }
}

#[test]
fn level_and_company_shift_the_balance() {
    let learner = Learner::new();
    let coding = |level, company| minutes(&learner.plan(28, 10, level, company), TaskKind::Coding);
    assert!(coding(Level::Junior, "meta") > coding(Level::Senior, "meta"));
    assert!(coding(Level::Mid, "google") > coding(Level::Mid, "netflix"));
    let rehearsals = |company| {
        let plan = learner.plan(28, 10, Level::Mid, company);
        minutes(&plan, TaskKind::Rehearsal)
    };
    assert!(rehearsals("amazon") > rehearsals("google"));
}

#[test]
fn a_plan_only_changes_when_the_learner_is_behind_or_ahead() {
    let mut learner = Learner::new();
    let plan = learner.plan(28, 10, Level::Mid, "amazon");
    let (tomorrow, later) = (START + 1.day(), START + 7.days());

    let behind = learner.on(later).adapt(&plan).unwrap();
    assert!(behind.tasks.iter().all(|task| task.date >= later));
    assert!(behind.exercises().count() < plan.exercises().count());
    assert_eq!(learner.on(later).adapt(&behind), None);

    learner.work(&plan, 1);
    assert_eq!(learner.on(tomorrow).adapt(&plan), None);

    learner.work(&plan, 4);
    assert_eq!(learner.on(START).adapt(&plan), None);
    let ahead = learner.on(tomorrow).adapt(&plan).unwrap();
    assert!(ahead.exercises().count() > plan.exercises().count());
    assert_eq!(learner.on(tomorrow).adapt(&ahead), None);
}

#[test]
fn above_the_junior_level_a_plan_has_one_exercise_for_each_round() {
    let guide = GUIDE.plan.clone().unwrap();
    for language in [Language::Rust, Language::Python] {
        let learner = Learner::writing(language);
        for (level, days) in [(Level::Mid, 14), (Level::Mid, 28), (Level::Senior, 28)] {
            let plan = learner.plan(days, 10, level, "amazon");
            for round in guide.coding.rounds.iter().chain(&guide.design.rounds) {
                let is_planned = round.iter().any(|name| plan.includes(name));
                assert!(is_planned, "{language}, {level:?}, {days} days: {round:?}");
            }
        }
        let junior = learner.plan(28, 10, Level::Junior, "amazon");
        assert!(
            !guide
                .coding
                .rounds
                .concat()
                .iter()
                .any(|it| junior.includes(it))
        );
    }
}

#[test]
fn every_level_practices_sql_and_a_longer_plan_has_more() {
    let sql = GUIDE.plan.clone().unwrap().sql;
    for language in Language::FOR_EXERCISES {
        let learner = Learner::writing(language);
        for level in Level::ALL {
            let [short, long] = [14, 56].map(|days| {
                let plan = learner.plan(days, 10, level, "amazon");
                sql[&level].iter().filter(|it| plan.includes(it)).count()
            });
            assert!(
                0 < short && short < long,
                "{language}, {level:?}: {short}, {long}"
            );
        }
    }
}

#[test]
fn the_story_bank_is_written_on_several_days_and_checked_on_the_last() {
    for days in [10, 28] {
        let plan = Learner::new().plan(days, 10, Level::Mid, "amazon");
        let sittings = plan.tasks.iter();
        let sittings =
            Vec::from_iter(sittings.filter(|it| it.name.as_deref() == Some("prep_star_stories")));
        let kinds = Vec::from_iter(sittings.iter().map(|it| it.kind));
        assert_eq!(
            kinds,
            [TaskKind::Draft, TaskKind::Draft, TaskKind::Behavioral]
        );
        assert!(
            sittings.is_sorted_by(|one, next| one.date < next.date),
            "{sittings:?}"
        );
        assert_eq!(sittings.iter().map(|it| it.minutes).sum::<u32>(), 120);
    }
}

#[test]
fn a_base_problem_comes_before_its_variant() {
    let learner = Learner::new();
    for (level, days) in [(Level::Junior, 120), (Level::Mid, 60), (Level::Senior, 365)] {
        let plan = learner.plan(days, 20, level, "google");
        let position = |name| plan.exercises().position(|it| it == name);
        for (base, variant) in [
            ("subsets", "subsets_ii"),
            ("permutations", "permutations_ii"),
            ("course_schedule", "course_order"),
            ("house_robber", "house_ring"),
            ("jump_game", "jump_game_ii"),
            ("top_k_frequent_elements", "top_k_frequent_words"),
            ("daily_temperatures", "next_greater_index"),
        ] {
            let (first, second) = (position(base), position(variant));
            assert!(
                first.is_some_and(|at| second.is_none_or(|later| at < later)),
                "{level:?}: {base}"
            );
        }
    }
}

#[test]
fn every_chapter_before_the_last_exercise_is_offered_on_the_way_to_one() {
    let mut learner = Learner::writing(Language::Python);
    let plan = learner.plan(28, 10, Level::Mid, "amazon");
    // This keeps the plan active, whatever the date.
    let until = crate::today();
    learner.progress.interview_plan = Some(InterviewPlan {
        until,
        ..plan.clone()
    });
    let Learner { course, progress } = &learner;
    let exercises = plan.exercises().filter_map(|name| course.exercise(name));
    let offered =
        exercises.flat_map(|it| crate::roadmap::reading::leading_to(course, progress, it));
    let offered = Vec::from_iter(offered.map(|section| section.id.as_str()));
    let last = plan
        .tasks
        .iter()
        .rposition(|task| task.exercise().is_some());
    let reading = plan.tasks[..last.unwrap()]
        .iter()
        .filter(|task| task.kind == TaskKind::Reading);
    let mut expected = vec!["amazon"];
    expected.extend(reading.flat_map(|task| &task.chapters).map(String::as_str));
    assert!(
        expected.len() > 5 && expected.iter().all(|id| offered.contains(id)),
        "{offered:?}"
    );
}

#[test]
fn five_weeks_have_early_practical_problems_and_only_essential_reading() {
    let learner = Learner::writing(Language::Python);
    let today = crate::today();
    let plan = learner.on(today).rebuild(&InterviewPlan::new(
        today,
        today + 35.days(),
        10,
        Level::Mid,
    ));
    let is_practical = |name: &str| name.starts_with("practical_");
    let practical = plan
        .tasks
        .iter()
        .filter(|it| it.exercise().is_some_and(is_practical));
    let days = Vec::from_iter(practical.map(|it| (it.date - today).get_days()));
    assert!(matches!(days[..], [..=15, ..=28]), "{days:?}");

    let guide = GUIDE.plan.as_ref().unwrap();
    let essential = [
        &guide.design.sections[..],
        &guide.design_without_rust.sections,
    ]
    .concat();
    for task in plan.tasks.iter().filter(|it| it.kind == TaskKind::Reading) {
        assert!(essential.contains(task.name.as_ref().unwrap()), "{task:?}");
    }
}

#[test]
fn an_earlier_go_learners_plan_has_the_go_exercises_only_after_the_switch() {
    for has_switched in [false, true] {
        let mut progress = fixture::earlier_go_learner();
        if has_switched {
            fixture::choose(&mut progress, &[Language::Go, Language::Python]);
        }
        let course = &fixture::course_for(&progress);
        let plan = Learner { course, progress }.plan(16 * 7, 30, Level::Senior, "google");
        // Before the switch, the second one would be in Rust.
        for name in ["go_cpu_profile", "async_connection_pool"] {
            assert_eq!(plan.includes(name), has_switched, "{name}");
        }
    }
}

#[test]
fn a_plan_has_coding_mocks_only_if_the_learner_has_coding_problems() {
    for (progress, has_problems) in [
        (fixture::learner(&[Language::Go]), true),
        (fixture::go_learner_without_problems(), false),
    ] {
        let course = fixture::course_in(Language::Go);
        let plan = Learner { course, progress }.plan(28, 10, Level::Mid, "google");
        assert_eq!(minutes(&plan, TaskKind::MockCoding) > 0, has_problems);
        assert_eq!(plan.includes("island_count"), has_problems);
        for exercise in plan.exercises().filter_map(|it| course.exercise(it)) {
            assert!(exercise.pick_version(&[Language::Go]).is_some());
        }
    }
}

#[test]
fn a_plan_drops_no_required_exercise_in_favor_of_one_that_is_not() {
    let guide = GUIDE.plan.as_ref().unwrap();
    // SQL and the other rounds have their own shares of the time.
    let own_share = Vec::from_iter(guide.sql.values().chain(&guide.design.rounds).flatten());

    for language in Language::FOR_EXERCISES {
        let learner = Learner::writing(language);
        let Learner { course, progress } = &learner;
        for level in Level::ALL {
            let required = required_exercises(course, &GUIDE, level, progress);
            for days in [14, 56] {
                let plan = learner.plan(days, 10, level, "google");
                let mut groups = left_out(course, progress, &plan, &GUIDE);
                groups.retain(|group| group.reason == Reason::NoTime);
                let mut dropped = groups.iter().flat_map(|group| &group.exercises);
                let dropped = dropped.find(|it| required.contains(it.name.as_str()));

                let design = plan.tasks.iter().filter(|it| it.kind == TaskKind::Design);
                let mut design = design.filter_map(|task| task.name.as_ref());
                let other = design.find(|it| !required.contains(&***it) && !own_share.contains(it));

                let both = dropped.map(|it| &it.name).zip(other);
                assert_eq!(both, None, "{language}, {level:?}, {days} days");
            }
        }
    }
}

#[test]
fn eight_weeks_have_the_required_design_exercises_and_every_essential_chapter() {
    let guide = GUIDE.plan.as_ref().unwrap();
    for language in Language::FOR_EXERCISES {
        let plan = Learner::writing(language).plan(56, 10, Level::Mid, "meta");
        for name in ["cache_aside_ttl", "hash_ring_virtual_nodes"] {
            assert!(plan.includes(name), "{language}: {name}");
        }

        let read = Vec::from_iter(plan.tasks.iter().flat_map(|task| &task.chapters));
        for section in &guide.design.sections {
            assert!(read.contains(&section), "{language}: {section}");
        }
    }
}
