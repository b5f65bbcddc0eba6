//! Checks the rhythm of the official roadmaps, in each language.

use std::sync::LazyLock;

use backlings_course::{Difficulty, Language};
use jiff::civil::date;

use super::outline::outline;
use super::reading;
use super::*;
use crate::fixture::{course, course_for, course_in, learner};
use crate::{Schedule, Step, reschedule};

const ROADMAPS: [&str; 3] = ["junior", "mid", "senior"];

/// Calls `check` for each roadmap and language, with a label for its failures.
fn for_each_learner(check: impl Fn(&str, &Course, &Progress)) {
    use Language::{Go, Python, Rust};
    static MIXED: LazyLock<Course> = LazyLock::new(|| course_for(&learner(&[Go, Python])));
    for languages in [&[Rust][..], &[Python], &[Go], &[Go, Python]] {
        let course = match languages {
            [only] => course_in(*only),
            _ => &*MIXED,
        };
        for roadmap in ROADMAPS {
            let mut progress = learner(languages);
            progress.set_roadmap(roadmap);
            let label = format!("{roadmap} in {languages:?}");
            check(&label, course, &progress);
        }
    }
}

fn is_puzzle(exercise: &Exercise) -> bool {
    ["data_structures", "coding_practice"].contains(&&*course().topic(exercise).id)
}

#[test]
fn backend_work_starts_within_45_minutes() {
    for_each_learner(|label, course, progress| {
        let exercises = roadmap_exercises(course, progress);
        let puzzles = exercises.iter().take_while(|it| is_puzzle(it));
        assert!(puzzles.map(|it| it.minutes).sum::<u32>() <= 45, "{label}");
    });
}

/// Like [`for_each_learner`], for one roadmap.
fn for_each_learner_on(roadmap: &str, check: impl Fn(&str, &Course, &Progress)) {
    for_each_learner(|label, course, progress| {
        if progress.roadmap() == roadmap {
            check(label, course, progress);
        }
    });
}

fn before_first_stage<'c>(course: &'c Course, progress: &Progress) -> Vec<&'c Exercise> {
    let exercises = roadmap_exercises(course, progress).into_iter();
    exercises.take_while(|it| !it.is_stage()).collect()
}

/// Returns the exercises of weeks 1 to 4.
fn first_month<'c>(course: &'c Course, progress: &Progress) -> Vec<&'c Exercise> {
    let mut blocks = blocks(course, progress, progress.roadmap());
    blocks.retain(|it| *it.block.unwrap().span().unwrap().end() <= 4);
    blocks.into_iter().flat_map(|it| it.exercises).collect()
}

#[test]
fn junior_starts_a_project_within_an_hour_including_the_reading() {
    for_each_learner_on("junior", |label, course, progress| {
        let units = outline(course, progress);
        let entries = units[0].entries.iter();
        let before = entries.take_while(|it| !it.exercise().is_some_and(Exercise::is_stage));
        let minutes: u32 = before.map(|it| it.minutes).sum();
        assert!(minutes <= 60, "{label}: {minutes} minutes");
    });
}

#[test]
fn juniors_first_month_has_a_backend_step_on_every_weekday() {
    for_each_learner_on("junior", |label, course, progress| {
        let mut progress = progress.clone();
        let weekend = "sat,sun".parse().unwrap();
        reschedule(&mut progress, Some(date(2027, 1, 4)), None, Some(weekend));
        let schedule = Schedule::of(course, &progress, |_| unreachable!("no hours are set"));

        let month = &schedule.blocks[0].due;
        let days = Vec::from_iter(month.chunk_by(|(_, one), (_, next)| one == next));
        assert_eq!(days.len(), 20, "{label}");

        for steps in days {
            let mut exercises = steps
                .iter()
                .flat_map(|(it, _)| course.exercise(&it.exercise));
            assert!(exercises.any(|it| !is_puzzle(it)), "{label}: {steps:?}");
        }
    });
}

#[test]
fn juniors_first_month_has_50_easy_problems_and_a_service_with_a_database() {
    for_each_learner_on("junior", |label, course, progress| {
        let month = first_month(course, progress);

        let is_easy_problem = |it: &Exercise| {
            course.topic(it).id == "coding_practice" && it.difficulty == Difficulty::Easy
        };
        let count = month.iter().filter(|it| is_easy_problem(it)).count();
        assert!(count >= 50, "{label}: {count} problems");

        for stage in ["conduit_tokens", "conduit_logs", "conduit_database"] {
            assert!(month.iter().any(|it| it.name == stage), "{label}: {stage}");
        }
    });
}

#[test]
fn juniors_main_project_never_waits_for_more_than_three_weeks() {
    for_each_learner_on("junior", |label, course, progress| {
        let is_stage = |it: &Exercise| it.is_stage() && it.project() == main_project(course);

        let mut previous_week = 1;
        for entry in outline(course, progress).iter().flat_map(|it| &it.entries) {
            if entry.exercise().is_some_and(is_stage) {
                let week = entry.week.unwrap();
                assert!(week - previous_week <= 3, "{label}: until week {week}");
                previous_week = week;
            }
        }
    });
}

#[test]
fn mid_starts_a_project_within_three_hours_and_has_three_stages_in_its_first_month() {
    for_each_learner_on("mid", |label, course, progress| {
        let exercises = before_first_stage(course, progress);
        let minutes: u32 = exercises.iter().map(|it| it.minutes).sum();
        assert!(minutes < 180, "{label}: {minutes} minutes");

        let month = first_month(course, progress);
        let stages = Vec::from_iter(month.iter().filter(|it| it.is_stage()).map(|it| &it.name));
        assert_eq!(
            stages,
            ["respd_protocol", "respd_strings", "respd_expiry"],
            "{label}"
        );
    });
}

#[test]
fn the_first_project_of_junior_and_mid_has_a_client_for_its_pass_screen() {
    for (roadmap, program) in [("junior", "curl "), ("mid", "redis-cli ")] {
        for_each_learner_on(roadmap, |label, course, progress| {
            let exercises = roadmap_exercises(course, progress);
            let stage = exercises.iter().find(|it| it.is_stage()).unwrap();
            assert!(course.previous_stage(stage).is_none(), "{label}");

            let address = "127.0.0.1:8080".parse().unwrap();
            let client = course.project_of(stage).unwrap().client_command(address);
            assert!(client.is_some_and(|it| it.starts_with(program)), "{label}");
        });
    }
}

#[test]
fn mids_first_month_has_its_coding_problems_sql_and_incidents() {
    for_each_learner_on("mid", |label, course, progress| {
        let month = first_month(course, progress);

        for (difficulty, goal) in [(Difficulty::Medium, 30), (Difficulty::Hard, 10)] {
            let problems = month
                .iter()
                .filter(|it| course.topic(it).id == "coding_practice");
            let count = problems.filter(|it| it.difficulty == difficulty).count();
            assert!(count >= goal, "{label}: {count} are {difficulty:?}");
        }

        for name in [
            "index_prefix",
            "index_tuning_explain",
            "batch_n_plus_one",
            "sql_ranking",
            "sql_recursive_ctes",
            "sql_running_totals",
            "incident_checkout_errors",
            "incident_order_history_latency",
            "incident_login_latency",
        ] {
            assert!(month.iter().any(|it| it.name == name), "{label}: {name}");
        }
    });
}

/// Races start when clients share state, and leaks when a goroutine works in the background.
#[test]
fn go_learners_debug_races_and_leaks_before_the_stages_that_need_it() {
    for (roadmap, exercise, stage) in [
        ("junior", "go_data_race", "chat_broadcast"),
        ("junior", "go_goroutine_leak", "chat_slow_clients"),
        ("junior", "go_goroutine_leak", "conduit_shutdown"),
        ("mid", "go_data_race", "respd_strings"),
        ("mid", "go_goroutine_leak", "respd_expiry"),
        ("mid", "go_goroutine_leak", "gateway_routing"),
        ("senior", "go_data_race", "conduit_payments"),
        ("senior", "go_goroutine_leak", "conduit_payments"),
    ] {
        for_each_learner_on(roadmap, |label, course, progress| {
            let exercises = roadmap_exercises(course, progress);
            let mut earlier = exercises.iter().take_while(|it| it.name != stage);
            assert_eq!(
                earlier.any(|it| it.name == exercise),
                progress.languages.accepts(Language::Go),
                "{label}: {exercise} before {stage}"
            );
        });
    }
}

#[test]
fn at_most_135_minutes_of_puzzles_come_in_a_row() {
    for_each_learner(|label, course, progress| {
        for run in roadmap_exercises(course, progress).split(|it| !is_puzzle(it)) {
            let minutes: u32 = run.iter().map(|it| it.minutes).sum();
            assert!(minutes <= 135, "{label}: {minutes} from {}", run[0].name);
        }
    });
}

#[test]
fn every_roadmap_has_at_least_three_tickets() {
    for_each_learner(|label, course, progress| {
        let exercises = roadmap_exercises(course, progress);
        let count = exercises.iter().filter(|it| it.is_ticket()).count();
        assert!(count >= 3, "{label}: {count} tickets");
    });
}

#[test]
fn every_block_has_a_theme_and_four_to_ten_hours_a_week() {
    for_each_learner(|label, course, progress| {
        for entry in blocks(course, progress, progress.roadmap()) {
            let block = entry.block.expect("every exercise belongs to a week");
            let label = format!("{label}, weeks {}", block.weeks);
            assert!(!block.theme.is_empty() && !block.why.is_empty(), "{label}");
            let minutes: u32 = entry.exercises.iter().map(|it| it.minutes).sum();
            let weeks = block.span().unwrap().count() as u32;
            assert!(
                (240..=600).contains(&minutes.div_ceil(weeks)),
                "{label}: {minutes} minutes"
            );
        }
    });
}

#[test]
fn every_block_of_junior_and_mid_starts_with_an_easy_exercise() {
    for roadmap in ["junior", "mid"] {
        for_each_learner_on(roadmap, |label, course, progress| {
            for entry in blocks(course, progress, roadmap) {
                let first = entry.exercises[0];
                assert_eq!(
                    first.difficulty,
                    Difficulty::Easy,
                    "{label}: {}",
                    first.name
                );
            }
        });
    }
}

#[test]
fn senior_starts_with_its_project() {
    for_each_learner_on("senior", |label, course, progress| {
        let first = roadmap_exercises(course, progress)[0];
        assert_eq!(first.name, "raftkv_single_node", "{label}");
    });
}

#[test]
fn every_hard_problem_on_mid_follows_a_medium_one_of_its_pattern() {
    for_each_learner_on("mid", |label, course, progress| {
        let pattern = |problem: &Exercise| course.section_of(problem).unwrap().id.clone();
        let mut problems = roadmap_exercises(course, progress);
        problems.retain(|it| course.topic(it).id == "coding_practice");

        for (index, problem) in problems.iter().enumerate() {
            let leads_to_it = |earlier: &&Exercise| {
                pattern(earlier) == pattern(problem) && earlier.difficulty == Difficulty::Medium
            };
            if problem.difficulty == Difficulty::Hard {
                let is_prepared = problems[..index].iter().any(leads_to_it);
                assert!(is_prepared, "{label}: {}", problem.name);
            }
        }
    });
}

#[test]
fn every_practice_goal_can_be_met() {
    for_each_learner(|label, course, progress| {
        let blocks = blocks(course, progress, progress.roadmap());
        for goal in blocks.iter().flat_map(|it| &it.block.unwrap().practice) {
            let best = crate::assessment::practice::best_alternative(course, progress, goal);
            assert!(best.is_open(progress), "{label}: {}", goal.line);
        }
    });
}

#[test]
fn no_step_is_longer_than_two_hours() {
    for_each_learner(|label, course, progress| {
        for exercise in roadmap_exercises(course, progress) {
            let minutes = Vec::from_iter(Step::of(exercise).iter().map(|it| it.minutes));
            let label = format!("{label}: {} has {minutes:?}", exercise.name);
            assert!(minutes.iter().all(|it| *it <= 120), "{label}");
            assert_eq!(minutes.iter().sum::<u32>(), exercise.minutes, "{label}");
        }
    });
}

#[test]
fn every_exercise_follows_those_that_prepare_for_it() {
    assert_eq!(course().roadmap_errors(), [""; 0]);
}

#[test]
fn a_chapter_with_a_step_of_its_own_is_read_there() {
    let course = course_in(Language::Python);
    let mut progress = learner(&[Language::Python]);
    progress.set_roadmap("senior");
    let chapter = course.section("distributed_commit").unwrap().1;
    for (name, uses_it) in [("prep_one_story", false), ("cancelled_before_placed", true)] {
        let exercise = course.exercise(name).unwrap();
        let before = reading::leading_to(course, &progress, exercise);
        assert_eq!(before.iter().any(|it| it.id == chapter.id), uses_it);
        assert_eq!(reading::builds_on(course, exercise, chapter), uses_it);
    }
}
