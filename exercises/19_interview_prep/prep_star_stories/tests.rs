mod form;

use form::{Check, Finding, Story, advise, read, require};

const FILE: &str = "stories.toml";
const MIN_STORIES: usize = 10;
const TAG_LIMIT: &str =
    "A story covers at most two questions and two principles, in the order listed.";

/// A tag's name, followed by other names that people use for it.
type Tag = &'static [&'static str];

const QUESTIONS: &[Tag] = &[
    &["technical", "complex problem", "technical problem"],
    &["conflict", "disagreement"],
    &["failure", "mistake"],
    &["challenge", "hardest project", "challenging project"],
    &["performance"],
    &["trade-off"],
];
/// The Leadership Principles that the bank has to cover.
const COVERED_PRINCIPLES: &[Tag] = &[
    &["customer obsession", "customer obsessed"],
    &["ownership"],
    &["invent and simplify"],
    &["learn and be curious"],
    &["dive deep", "deep dive"],
];
const OTHER_PRINCIPLES: &[Tag] = &[
    &["are right, a lot", "right a lot", "are right"],
    &["hire and develop the best", "hire and develop"],
    &[
        "insist on the highest standards",
        "insist on high standards",
        "highest standards",
        "high standards",
    ],
    &["think big"],
    &["bias for action", "bias toward action"],
    &["frugality", "frugal"],
    &["earn trust", "earn trust of others"],
    &[
        "have backbone; disagree and commit",
        "have backbone",
        "backbone",
        "disagree and commit",
    ],
    &["deliver results"],
    &[
        "strive to be earth's best employer",
        "earth's best employer",
        "best employer",
    ],
    &[
        "success and scale bring broad responsibility",
        "success and scale",
        "broad responsibility",
    ],
];

#[test]
fn each_story_has_all_four_parts() {
    advise(&stories(), Story::check_length);
    let started: Vec<Story> = entries().into_iter().filter(Story::is_started).collect();
    require(&started, Story::check_parts);
}

#[test]
fn each_story_has_a_title_and_tags() {
    require(&stories(), check_tags);
}

#[test]
fn the_actions_are_yours() {
    let stories = stories();
    require(&stories, Story::check_own_actions);
    advise(&stories, Story::check_mostly_own_actions);
}

#[test]
fn no_story_is_repeated_filler() {
    require(&stories(), Story::check_repetition);
}

#[test]
fn each_story_states_its_metric_if_there_is_one() {
    let stories = stories();
    require(&stories, Story::check_metric);
    advise(&stories, Story::check_both_values);
}

#[test]
fn performance_stories_have_a_metric() {
    require(&stories(), |story| {
        story.ensure(
            story.metric().is_some() || !topics(story).contains(&"performance"),
            "metric",
            "is about performance, so it needs a line such as \
             `metric = { before = 4000, after = 300, unit = \"ms\" }`.",
        )
    });
}

#[test]
fn self_scores_follow_the_rubric() {
    require(&stories(), Story::check_self_score);
}

#[test]
fn stories_include_lessons_and_failures_include_mistakes() {
    require(&stories(), |story| {
        let check = |key, problem| {
            story.ensure(story.has_sentence(key), key, problem)?;
            story.check_filler(key)
        };
        check("learned", "needs a sentence in `learned`.")?;
        if topics(story).contains(&"failure") {
            let problem = "is about a failure, so it needs a sentence in `mistake`.";
            check("mistake", problem)?;
        }
        Ok(())
    });
}

#[test]
fn no_placeholder_is_left() {
    require(&stories(), |story| {
        let mut keys = "title situation task actions result learned mistake".split(' ');
        keys.try_for_each(|key| {
            let is_finished = !story.texts(key).into_iter().any(has_placeholder);
            let problem = format!("still has a TODO or TBD in `{key}`.");
            story.ensure(is_finished, key, &problem)
        })
    });
}

#[test]
fn the_stories_are_different() {
    let stories = stories();
    let example = read("example.toml", include_str!("example.toml"), false);
    require(&stories, |story| {
        story.check_differs(&example[0], "the example")?;
        let mut others = stories.iter().filter(|other| other.name != story.name);
        others.try_for_each(|other| story.check_differs(other, &other.name))
    });
}

#[test]
fn story_1_is_written() {
    at_least(1);
}

#[test]
fn story_2_is_written() {
    at_least(2);
}

#[test]
fn story_3_is_written() {
    at_least(3);
}

#[test]
fn story_4_is_written() {
    at_least(4);
}

#[test]
fn story_5_is_written() {
    at_least(5);
}

#[test]
fn story_6_is_written() {
    at_least(6);
}

#[test]
fn story_7_is_written() {
    at_least(7);
}

#[test]
fn story_8_is_written() {
    at_least(8);
}

#[test]
fn story_9_is_written() {
    at_least(9);
}

#[test]
fn story_10_is_written() {
    at_least(10);
}

/// By Hall's marriage theorem, it is enough to count the stories that cover each group of topics.
#[test]
fn any_eight_topics_get_different_stories() {
    let (stories, all) = (at_least(MIN_STORIES), all_topics());
    let covered: Vec<_> = stories.iter().map(topics).collect();
    for size in 1..=8 {
        for bits in (0..1u32 << all.len()).filter(|bits| bits.count_ones() as usize == size) {
            let group: Vec<&str> = (0..all.len())
                .filter(|i| (bits >> i) & 1 == 1)
                .map(|i| all[i])
                .collect();
            let covers = |topics: &&Vec<&str>| topics.iter().any(|it| group.contains(it));
            let got = covered.iter().filter(covers).count();
            if got >= size {
                continue;
            }
            let gap = match group[..] {
                [topic] => format!("No story covers \"{topic}\"."),
                _ => format!(
                    "These {size} topics need {size} different stories, but have only {got}: {}.",
                    group.join(", ")
                ),
            };
            let message = format!("{gap} Write another story, or tag one that fits. {TAG_LIMIT}");
            Finding::new(FILE, stories[stories.len() - 1].line, message).fail();
        }
    }
}

/// Returns every entry, including those that only have a title and tags so far.
fn entries() -> Vec<Story> {
    let entries = read(FILE, learner_files::read("stories.toml"), true);
    if !entries.iter().any(Story::is_started) {
        let step = "step 1: fill in this template, and copy it for each additional story";
        let line = entries.first().map_or(1, |entry| entry.line);
        Finding::new(FILE, line, step.into()).todo();
    }
    entries
}

/// Returns the stories that have all four parts, so that only one test reports a missing part.
fn stories() -> Vec<Story> {
    entries().into_iter().filter(Story::is_complete).collect()
}

/// Ignores case, punctuation, spacing, plurals and minor words.
fn normalize(tag: &str) -> String {
    let tag = tag.to_lowercase().replace(['\'', '’'], "");
    tag.split(|c: char| !c.is_alphanumeric())
        .filter(|word| !["a", "and", "be", "for", "on", "the", "to"].contains(word))
        .map(|word| word.trim_end_matches('s'))
        .collect()
}

fn find(tags: &[Tag], written: &str) -> Option<&'static str> {
    let written = normalize(written);
    let is_match = |tag: &&Tag| tag.iter().any(|name| normalize(name) == written);
    tags.iter().find(is_match).map(|tag| tag[0])
}

fn names(tags: &[Tag]) -> Vec<&'static str> {
    tags.iter().map(|tag| tag[0]).collect()
}

/// Returns the topics that a story covers: its first two questions and its first two principles
/// among those that need coverage.
fn topics(story: &Story) -> Vec<&'static str> {
    let first_two = |key, tags| {
        let written = story.texts(key).into_iter();
        written.filter_map(move |it| find(tags, it)).take(2)
    };
    first_two("questions", QUESTIONS)
        .chain(first_two("principles", COVERED_PRINCIPLES))
        .collect()
}

fn all_topics() -> Vec<&'static str> {
    [names(QUESTIONS), names(COVERED_PRINCIPLES)].concat()
}

/// Returns the stories if there are `count` of them, and otherwise says what is left to write.
fn at_least(count: usize) -> Vec<Story> {
    let (stories, entries) = (stories(), entries());
    if stories.len() >= count {
        return stories;
    }
    let mut step = format!(
        "step 1: you have written {} of {MIN_STORIES} stories.",
        stories.len()
    );
    let covered: Vec<&str> = stories.iter().flat_map(topics).collect();
    let mut open = all_topics();
    open.retain(|topic| !covered.contains(topic));
    if !open.is_empty() {
        step += &format!(" Topics that still need a story: {}.", open.join(", "));
    }
    let known = [QUESTIONS, COVERED_PRINCIPLES].concat();
    let mut tags =
        (stories.iter()).flat_map(|it| [it.texts("questions"), it.texts("principles")].concat());
    if tags.any(|tag| find(&known, tag).is_some_and(|topic| open.contains(&topic))) {
        step += &format!(" {TAG_LIMIT}");
    }
    let next = entries.iter().find(|entry| !entry.is_complete());
    let line = next.or(entries.last()).map_or(1, |entry| entry.line);
    Finding::new(FILE, line, step).todo()
}

fn check_tags(story: &Story) -> Check {
    let has = |key| !story.texts(key).is_empty();
    story.ensure(has("title"), "title", "needs a title.")?;
    let problem = format!(
        "needs a tag in `questions`, such as {}.",
        names(QUESTIONS).join(", ")
    );
    story.ensure(has("questions"), "questions", &problem)?;
    let help = "`backlings read amazon` lists all 16.";
    let problem = format!("needs a Leadership Principle in `principles`. {help}");
    story.ensure(has("principles"), "principles", &problem)?;
    let known = [COVERED_PRINCIPLES, OTHER_PRINCIPLES].concat();
    story.texts("principles").into_iter().try_for_each(|tag| {
        let problem = format!("is tagged \"{tag}\", which isn't a Leadership Principle. {help}");
        story.ensure(find(&known, tag).is_some(), "principles", &problem)
    })
}

/// Returns whether TODO or TBD starts a sentence or follows a bracket. Elsewhere, it may be part of
/// the story, as in "I found a TODO comment".
fn has_placeholder(text: &str) -> bool {
    text.split(['.', '!', '?', '(', '[', '<']).any(|sentence| {
        let mut words = sentence.trim_start().split(|c: char| !c.is_alphanumeric());
        matches!(words.next(), Some("TODO" | "TBD"))
    })
}
