mod form;

use form::{Finding, Story, advise, read, require};

const FILE: &str = "story.toml";

fn started() -> Vec<Story> {
    let story = read(FILE, learner_files::read("story.toml"), false);
    if !story[0].is_started() {
        Finding::new(FILE, story[0].line, "step 1: write your story".into()).todo();
    }
    story
}

/// Returns the story if it has all four parts, so that only one test reports a missing part.
fn story() -> Vec<Story> {
    started().into_iter().filter(Story::is_complete).collect()
}

#[test]
fn story_has_all_four_parts() {
    require(&started(), Story::check_parts);
    advise(&story(), Story::check_length);
}

#[test]
fn the_actions_are_yours() {
    let story = story();
    require(&story, Story::check_own_actions);
    advise(&story, Story::check_mostly_own_actions);
}

#[test]
fn story_is_not_repeated_filler() {
    require(&story(), Story::check_repetition);
}

#[test]
fn story_states_the_metric_if_there_is_one() {
    let story = story();
    require(&story, Story::check_metric);
    advise(&story, Story::check_both_values);
}

#[test]
fn self_scores_follow_the_rubric() {
    require(&story(), Story::check_self_score);
}

#[test]
fn story_differs_from_example() {
    let example = read("example.toml", include_str!("example.toml"), false);
    require(&story(), |story| {
        story.check_differs(&example[0], "the example")
    });
}
