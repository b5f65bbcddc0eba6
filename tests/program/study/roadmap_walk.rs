//! Follows the official roadmaps from week 1 to 16 in every language.

use std::collections::HashSet;
use std::ops::RangeInclusive;

use backlings_course::{Course, Exercise, Language};
use backlings_judge::unavailable;
use backlings_progress::Store;
use backlings_workspace::Workspace;
use backlings_workspace::projects::ProjectCode;
use jiff::Timestamp;
use serde_json::Value;

use crate::support::{TestProject, stderr};

const ROADMAPS: [&str; 3] = ["junior", "mid", "senior"];
const LANGUAGES: [&str; 3] = ["rust", "python", "go"];
/// The required exercises in a week. Reading and mock interviews come on top.
const MINUTES_PER_WEEK: RangeInclusive<u64> = 180..=600;
/// A block's subject is its first topic. These topics, projects and exercises teach it too.
const SAME_SUBJECT: [(&str, &[&str]); 12] = [
    ("data_structures", &["coding_practice"]),
    ("computer_networks", &["chat", "httpd"]),
    ("database_internals", &["conduit_articles"]),
    (
        "system_design_fundamentals",
        &[
            "system_design_problems",
            "prep_capacity_drills",
            "recency_list",
            "lru_cache_o1",
            "conduit_replicas",
        ],
    ),
    ("containers", &["conduit_deploy"]),
    ("api_design", &["conduit"]),
    ("distributed_systems", &["respd", "raftkv"]),
    (
        "microservices",
        &[
            "gateway",
            "parcels",
            "conduit_moderation",
            "conduit_payments",
        ],
    ),
    (
        "observability",
        &[
            "cicd",
            "production_incidents",
            "conduit_tracing",
            "conduit_metrics",
            "parcels_tracing",
            "parcels_paging",
        ],
    ),
    (
        "performance",
        &[
            "sql_join_plans",
            "pg_explain_analyze",
            "pg_slow_database",
            "ticket_slow_style_check",
            "ticket_out_of_memory",
            "ticket_load_test",
            "conduit_schema_change",
        ],
    ),
    ("message_brokers", &["conduit_events"]),
    ("cloud_aws", &["orders"]),
];

fn names(list: &Value) -> Vec<&str> {
    let list = list.as_array().unwrap().iter();
    list.map(|it| it.as_str().unwrap()).collect()
}

fn blocks(roadmap: &Value) -> impl Iterator<Item = &Value> {
    roadmap["blocks"].as_array().unwrap().iter()
}

fn teaches(course: &Course, exercise: &Exercise, subject: &str) -> bool {
    let topic = course.topic(exercise).id.as_str();
    let names = [
        topic,
        &exercise.name,
        exercise.project().unwrap_or_default(),
    ];
    let mut same = SAME_SUBJECT
        .iter()
        .filter(|it| it.0 == subject)
        .flat_map(|it| it.1);
    topic == subject || same.any(|it| names.contains(it))
}

#[test]
fn every_block_fills_its_weeks_with_its_subject_and_schedules_its_goals() {
    let course = backlings::official::course().unwrap();
    let mut faults = Vec::new();
    for language in LANGUAGES {
        let project = TestProject::official(&["--language", language]);
        for name in ROADMAPS {
            let (_, roadmap) = project.json(&["roadmap", name, "--show"]);
            let mut so_far = HashSet::new();
            for (block, spec) in blocks(&roadmap).zip(course.roadmap(name).unwrap().blocks()) {
                let place = format!("{name} in {language}, weeks {}", spec.weeks);
                let exercises = names(&block["exercises"]);
                let total = block["minutes"].as_u64().unwrap();
                if !MINUTES_PER_WEEK.contains(&(total / spec.span().unwrap().count() as u64)) {
                    faults.push(format!("{place}: {total} minutes"));
                }
                let accepted = Vec::from_iter(
                    names(&roadmap["languages"])
                        .into_iter()
                        .map(Language::from_name),
                );
                let on_subject = exercises
                    .iter()
                    .map(|it| course.exercise(it).unwrap())
                    .filter(|it| teaches(&course, it, &spec.topics[0]))
                    .map(|it| it.in_language(it.pick_version(&accepted).unwrap()).unwrap());
                let on_subject = Vec::from_iter(on_subject);
                let minutes: u32 = on_subject.iter().map(|it| it.minutes).sum();
                if 2 * u64::from(minutes) <= total {
                    faults.push(format!(
                        "{place}: {minutes} of {total} minutes are on its subject"
                    ));
                }
                if on_subject.iter().all(|it| !it.needs().servers.is_empty()) {
                    faults.push(format!("{place}: its subject needs servers"));
                }
                so_far.extend(exercises);
                for goal in block["practice"].as_array().unwrap() {
                    let mut scheduled = names(&goal["exercises"]);
                    scheduled.retain(|it| so_far.contains(it));
                    if (scheduled.len() as u64) < goal["needed"].as_u64().unwrap() {
                        faults.push(format!("{place}: {} isn't scheduled", goal["line"]));
                    }
                }
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
#[ignore = "needs outside tools"]
fn deep_roadmaps_can_be_finished_with_servers() {
    let course = backlings::official::course().unwrap();
    let mut exercises = course.exercises().iter().filter(|it| !it.runs_on_request());
    if let Some(error) = exercises.find_map(unavailable) {
        return crate::support::skip("the roadmaps with servers", error.what);
    }
    walk_all(&course, true);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_roadmaps_can_be_finished_without_servers() {
    walk_all(&backlings::official::course().unwrap(), false);
}

fn walk_all(course: &Course, has_servers: bool) {
    for roadmap in ROADMAPS {
        for language in LANGUAGES {
            println!("{roadmap} in {language}");
            let project = TestProject::official(&["--roadmap", roadmap, "--language", language]);
            let workspace = Workspace::find(&project.workspace()).unwrap();
            let (store, _) = Store::open(&workspace.state()).unwrap();
            let mut learner = Learner {
                course,
                project,
                workspace,
                store,
                has_servers,
            };
            learner.walk(roadmap);
        }
    }
}

struct Learner<'c> {
    course: &'c Course,
    project: TestProject,
    workspace: Workspace,
    store: Store,
    has_servers: bool,
}

impl Learner<'_> {
    /// Records a pass for each exercise that backlings leads to.
    fn walk(&mut self, name: &str) {
        let roadmap = self.json(&["roadmap"]);
        let all = blocks(&roadmap).flat_map(|block| names(&block["exercises"]));
        let all = Vec::from_iter(all.map(|name| self.course.exercise(name).unwrap()));
        let mut postponed = Vec::new();
        for exercise in &all {
            let needs = exercise.needs();
            let is_waiting = if self.has_servers {
                // The labs' servers don't include a container engine or kind.
                unavailable(exercise).is_some()
            } else {
                !needs.servers.is_empty() || needs.runtime.is_some()
            };
            if is_waiting {
                postponed.push(&exercise.name);
                continue;
            }
            let shown = self.json(&["show"])["exercise"].take();
            assert_eq!(shown["name"], exercise.name);
            for file in names(&shown["files"]) {
                assert!(self.workspace.root().join(file).is_file(), "{file}");
            }
            for needed in &exercise.prerequisites {
                // Another language's version doesn't build on an exercise that is only in Rust.
                let progress = self.store.progress();
                let is_met = progress.is_done(needed)
                    // A lab has to come first, but a missing server only holds back the lab itself.
                    || postponed.contains(&needed)
                    || backlings_study::is_optional(
                        progress,
                        self.course.exercise(needed).unwrap(),
                    )
                    || all.iter().all(|it| it.name != *needed) && self.is_assumed(name, needed);
                assert!(is_met, "{} needs {needed}", exercise.name);
            }
            let previous = self.course.previous_stage(exercise);
            if let Some(previous) = previous.filter(|it| !self.store.progress().is_done(&it.name)) {
                assert!(
                    all.iter().all(|it| it.name != previous.name),
                    "{} comes later",
                    previous.name
                );
                self.join(exercise);
            }
            self.store
                .credit(&exercise.name, "ab", Timestamp::now())
                .unwrap();
            self.store.update(|it| it.current = None).unwrap();
        }
        let roadmap = self.json(&["roadmap"]);
        assert_eq!(roadmap["skipped"], postponed.len());
        assert_eq!(roadmap["done"], all.len() - postponed.len());
        for block in blocks(&roadmap).filter(|block| block["weeks"] != "") {
            assert_ne!(block["done"], 0, "weeks {} are empty", block["weeks"]);
            for goal in block["practice"].as_array().unwrap() {
                // The only skipped exercises are the labs that wait for their servers.
                let count = |key: &str| goal[key].as_u64().unwrap();
                let reached = count("done") + count("skipped");
                assert!(reached >= count("needed"), "{goal}");
            }
        }
    }

    /// Returns whether one of the roadmaps before `roadmap` has the exercise.
    fn is_assumed(&self, roadmap: &str, exercise: &str) -> bool {
        let earlier = ROADMAPS.iter().take_while(|it| **it != roadmap);
        earlier
            .flat_map(|it| self.course.exercises_in_order(it))
            .any(|it| it.name == exercise)
    }

    /// Takes the starting code that is offered for a stage.
    fn join(&self, stage: &Exercise) {
        let progress = self.store.progress();
        let offer =
            || ProjectCode::new(&self.workspace, self.course, stage).starting_code(progress);
        let language = offer().expect("there should be starting code").language;
        assert!(progress.languages.accepts(language), "{language}");
        self.run(&["reset", &stage.name, "--language", language.name()]);
        assert_eq!(offer(), None);
    }

    fn json(&self, args: &[&str]) -> Value {
        serde_json::from_slice(&self.run(&[args, &["--format=json"]].concat())).unwrap()
    }

    fn run(&self, args: &[&str]) -> Vec<u8> {
        let mut command = self.project.command(args);
        if !self.has_servers {
            command.env("BACKLINGS_SERVER_PATH", self.project.path());
        }
        let output = command.output().unwrap();
        assert!(output.status.success(), "{args:?}: {}", stderr(&output));
        output.stdout
    }
}
