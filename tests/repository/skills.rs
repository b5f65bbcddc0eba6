//! Proves that the official course's skills and checklists can be met on every roadmap and in every
//! language.

use std::collections::HashSet;

use backlings_course::{Course, Exercise, Filter, Guide, Language, Level, Practice};
use backlings_judge::Invocation;
use backlings_progress::{Activity, Languages, Progress, Store};
use backlings_report::checklist::Checklists;
use backlings_study::catch_up::bypass_stages_before;
use backlings_study::skills::Skills;
use backlings_study::{is_optional, roadmap_exercises};
use backlings_workspace::{Context, Workspace};
use jiff::Timestamp;
use serde_json::{Value, json};
use tempfile::TempDir;

fn official() -> (Course, Guide) {
    let course = Course::in_repository();
    let guide = course.guide().unwrap();
    (course, guide)
}

fn learner(roadmap: &str, language: Language) -> Progress {
    let mut progress = Progress::default();
    progress.set_roadmap(roadmap);
    progress.languages = Languages::new(&[language], language);
    progress
}

/// Passes the roadmap's required exercises, except for the stages that came with starting code.
fn finish_roadmap(course: &Course, progress: &mut Progress) {
    for exercise in roadmap_exercises(course, progress) {
        if !progress.is_bypassed(&exercise.name) {
            progress.pass(&exercise.name, Timestamp::now(), "1");
        }
    }
}

fn skills(course: &Course, guide: &Guide, progress: &Progress) -> Skills {
    Skills::of(course, guide, progress, &Activity::default()).unwrap()
}

fn roadmaps_and_languages() -> impl Iterator<Item = (&'static str, Language)> {
    let roadmaps = Level::ALL.into_iter().map(Level::name);
    roadmaps.flat_map(|roadmap| Language::KNOWN.map(|language| (roadmap, language)))
}

#[test]
fn every_required_exercise_belongs_to_one_of_its_roadmaps_skills() {
    let (course, guide) = official();
    assert_eq!(course.roadmaps().len(), guide.skills.len() + 1);

    for (roadmap, language) in roadmaps_and_languages() {
        let progress = learner(roadmap, language);
        let skills = skills(&course, &guide, &progress);
        assert_eq!(skills.met, 0, "{roadmap}, {language}");
        assert_eq!(skills.total, guide.skills[roadmap].skills.len());

        let mut left = roadmap_exercises(&course, &progress);
        assert_eq!(skills.counts().total, left.len(), "{roadmap}, {language}");
        for skill in &skills.items {
            let name = &skill.name;
            assert!(skill.counts.total >= 2, "{roadmap}, {language}: {name}");
            left.retain(|it| skill.exercises.iter().all(|own| own.exercise != it.name));
        }
        let left = Vec::from_iter(left.iter().map(|it| &it.name));
        assert!(left.is_empty(), "add to a skill of {roadmap}: {left:?}");
    }
}

#[test]
fn a_roadmaps_required_steps_meet_its_skills_wherever_the_learner_joins_a_project() {
    let (course, guide) = official();
    for (roadmap, language) in roadmaps_and_languages() {
        let new = learner(roadmap, language);
        let mut stages = roadmap_exercises(&course, &new);
        stages.retain(|it| it.is_stage());

        for joined in stages.into_iter().map(Some).chain([None]) {
            let mut progress = new.clone();
            if let Some(stage) = joined {
                bypass_stages_before(&course, &mut progress, stage);
            }
            finish_roadmap(&course, &mut progress);

            let skills = skills(&course, &guide, &progress);
            let joined = joined.map(|it| &it.name);
            assert_eq!(skills.weakest(), None, "{roadmap}, {language}, {joined:?}");
        }
    }
}

fn context_in(dir: &TempDir, course: Course) -> Context {
    let workspace = Workspace::at(dir.path());
    let (store, _) = Store::open(&workspace.state()).unwrap();
    Context {
        workspace,
        store,
        course,
        cwd: dir.path().into(),
        invocation: Invocation::default(),
    }
}

#[test]
fn the_three_roadmaps_meet_every_readiness_goal_apart_from_the_medium_problems() {
    let (mut course, guide) = official();
    for language in Language::KNOWN {
        let dir = TempDir::new().unwrap();
        let mut context = context_in(&dir, course);
        let open_goals = |context: &Context| {
            let report = json!(Checklists::new(context, &guide, None).unwrap());
            let mut goals = report["readiness"].as_array().unwrap().clone();
            goals.retain(|goal| goal["done"].as_u64() < goal["needed"].as_u64());
            goals.retain(|goal| goal["line"] != "solve 80% of the medium coding problems");
            goals
        };

        for level in Level::ALL {
            assert!(!open_goals(&context).is_empty(), "{language}");
            let finished = context.store.update(|progress| {
                progress.set_roadmap(level.name());
                progress.languages = Languages::new(&[language], language);
                finish_roadmap(&context.course, progress);
            });
            finished.unwrap();
        }

        assert_eq!(open_goals(&context), [] as [Value; 0], "{language}");
        course = context.course;
    }
}

/// Returns each line of every checklist and of the readiness list, as JSON.
fn checklist_lines(context: &Context, guide: &Guide) -> Vec<Value> {
    let report = json!(Checklists::new(context, guide, None).unwrap());
    let lists = report["checklists"].as_array().unwrap().iter();
    let lists = lists
        .map(|list| &list["items"])
        .chain([&report["readiness"]]);
    let lines = lists.flat_map(|items| items.as_array().unwrap());
    lines.cloned().collect()
}

/// Each roadmap joins the main project at its first stage, and `mid` and `senior` take starting code.
#[test]
fn every_checklist_can_be_met_in_each_language_and_from_each_roadmaps_starting_code() {
    let (mut course, guide) = official();
    for (roadmap, language) in roadmaps_and_languages() {
        let dir = TempDir::new().unwrap();
        let mut context = context_in(&dir, course);

        let joined = context.store.update(|progress| {
            progress.set_roadmap(roadmap);
            progress.languages = Languages::new(&[language], language);
            let mut exercises = roadmap_exercises(&context.course, progress).into_iter();
            let first = exercises.find(|it| it.is_stage() && it.project() == Some("conduit"));
            bypass_stages_before(&context.course, progress, first.unwrap());
        });
        joined.unwrap();
        for line in checklist_lines(&context, &guide) {
            let is_open = line["optional"].is_null() && line["planned"] == false;
            let has_work = line["needed"] != 0 || line["mocks"].is_object();
            assert!(is_open && has_work, "{roadmap}, {language}: {line}");
        }

        let finished = context.store.update(|progress| {
            for exercise in context.course.exercises() {
                if !is_optional(progress, exercise) && !progress.is_bypassed(&exercise.name) {
                    progress.pass(&exercise.name, Timestamp::now(), "1");
                }
            }
        });
        finished.unwrap();
        for line in checklist_lines(&context, &guide) {
            let is_met = line["done"].as_u64() >= line["needed"].as_u64();
            assert!(is_met, "{roadmap}, {language}: {line}");
            assert_eq!(line["skipped"], 0, "{roadmap}, {language}: {line}");
        }
        course = context.course;
    }
}

/// Reduces a tag to the subjects that it names, so that "DFS/BFS" has "dfs" and "Tries" has "trie".
fn subjects(tag: &str) -> HashSet<String> {
    let tag = tag.to_lowercase().replace('-', " ");
    let subjects = tag.split(['/', '&']).map(str::trim);
    subjects.map(|it| it.trim_end_matches('s').into()).collect()
}

/// Returns the tags in an item's filter, and the exercises that meet the filter's other conditions.
fn tags_and_scope<'c>(
    course: &'c Course,
    item: &'c Practice,
) -> Option<(Vec<&'c str>, Vec<&'c Exercise>)> {
    let (others, tags) = item.filter.as_ref()?.split_once("concept=")?;
    let others = Vec::from_iter(others.split_whitespace());
    let scope = Filter::parse(&others, course).unwrap().select(course);
    let tags = tags.split(',').map(|tag| tag.trim_matches('"'));
    Some((tags.collect(), scope))
}

#[test]
fn the_tags_of_each_checklist_match_those_of_the_exercises() {
    let (course, guide) = official();
    let mut checked = 0;
    for item in guide.checklists.iter().flat_map(|list| &list.items) {
        let Some((tags, scope)) = tags_and_scope(&course, item) else {
            continue;
        };
        let line = &item.line;
        let selected = course.practice(item);
        checked += 1;

        for tag in &tags {
            let mut used = selected.iter().flat_map(|it| &it.concepts);
            let is_used = used.any(|concept| concept.eq_ignore_ascii_case(tag));
            assert!(is_used, "{line}: no exercise has the tag \"{tag}\"");
        }

        let names = tags.iter().copied().chain([line.as_str()]);
        let wanted = HashSet::from_iter(names.flat_map(subjects));
        for exercise in scope {
            let mut concepts = exercise.concepts.iter();
            let is_on_subject = concepts.any(|it| !subjects(it).is_disjoint(&wanted));
            let is_selected = selected.iter().any(|it| it.name == exercise.name);
            assert_eq!(is_selected, is_on_subject, "{line}: {}", exercise.name);
        }
    }
    assert!(checked > 20);
}
