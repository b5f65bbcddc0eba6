//! Synthetic courses and workspaces for the benchmarks.

use std::fmt::Write as _;
use std::fs;
use std::io::{self, Write as _};
use std::path::Path;

use backlings_base::fs_util::save;
use backlings_course::{Course, FULL_ROADMAP};
use backlings_judge::{Fingerprints, PassCache, Sources, Toolchain};
use backlings_progress::Store;
use backlings_workspace::Workspace;
use backlings_workspace::setup::{self, InitOptions};
use jiff::Timestamp;

/// The exercise that the benchmarks judge repeatedly.
pub(super) const NAME: &str = "stock";

/// A typical exercise: about 60 lines, no dependencies and three tests. Both parts that vary
/// between saves are real code, so every save triggers a recompile.
const SOURCE: &str = r#"//! # Stock
//!
//! Tracks the inventory of a warehouse.

use std::collections::HashMap;

/// Changes on every save.
pub const MARK: u32 = 0;

/// The quantity of each item in stock.
#[derive(Debug, Default)]
pub struct Stock {
    counts: HashMap<String, u64>,
    moves: Vec<(String, i64)>,
}

impl Stock {
    /// Creates an empty inventory.
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds units of an item.
    pub fn add(&mut self, article: &str, count: u64) {
        *self.counts.entry(article.to_string()).or_insert(0) += count;
        self.moves.push((article.to_string(), count as i64));
    }

    /// Removes units of an item if enough are in stock.
    pub fn take(&mut self, article: &str, count: u64) -> Result<(), String> {
        match self.counts.get_mut(article) {
            Some(there) if *there >= count => {
                *there -= count;
                self.moves.push((article.to_string(), -(count as i64)));
                Ok(())
            }
            Some(there) => Err(format!("only {there} of {article}")),
            None => Err(format!("no {article}")),
        }
    }

    /// Returns the quantity in stock.
    pub fn count(&self, article: &str) -> u64 {
        self.counts.get(article).copied().unwrap_or(0)/*WRONG*/
    }

    /// Returns the item names in sorted order.
    pub fn articles(&self) -> Vec<&str> {
        let mut names: Vec<&str> = self.counts.keys().map(String::as_str).collect();
        names.sort_unstable();
        names
    }
}

#[cfg(test)]
mod tests;
"#;

const TESTS: &str = r#"use super::*;

#[test]
fn added_items_are_in_stock() {
    let mut stock = Stock::new();
    stock.add("bolt", 3);
    stock.add("bolt", 4);
    assert_eq!(stock.count("bolt"), 7, "after mark-{MARK:06}");
}

#[test]
fn cannot_take_more_than_is_in_stock() {
    let mut stock = Stock::new();
    stock.add("nut", 2);
    assert_eq!(stock.take("nut", 3), Err("only 2 of nut".into()));
    assert_eq!(stock.take("nut", 2), Ok(()));
    assert_eq!(stock.take("gear", 1), Err("no gear".into()));
}

#[test]
fn articles_are_sorted() {
    let mut stock = Stock::new();
    for name in ["c", "a", "b"] {
        stock.add(name, 1);
    }
    assert_eq!(stock.articles(), ["a", "b", "c"]);
}
"#;

/// Returns the source for one save. `mark` makes it unique, and `right` selects whether it passes.
pub(super) fn source(mark: u32, right: bool) -> String {
    let wrong = if right { "" } else { " + 1" };
    SOURCE
        .replace("MARK: u32 = 0", &format!("MARK: u32 = {mark}"))
        .replace("/*WRONG*/", wrong)
}

/// Returns failing source code that runs `print` exactly once. The statement goes into `count`,
/// which only the first test calls.
pub(super) fn noisy(mark: u32, print: &str) -> String {
    const COUNT: &str = "        self.counts.get(article)";
    source(mark, false).replace(COUNT, &format!("        {print}\n{COUNT}"))
}

/// Returns the marker that appears in the test output of the failing code.
pub(super) fn mark(mark: u32) -> String {
    format!("mark-{mark:06}")
}

/// Writes a course with the given number of exercises in up to ten topics. The first exercise is
/// [`NAME`].
pub(super) fn course(dir: &Path, exercises: usize) -> anyhow::Result<Course> {
    const TOPICS: usize = 10;
    let mut manifest = String::from(
        "format_version = 1\nname = \"measured\"\n[lints]\nallow = [\"dead_code\", \"unused_variables\", \"unused_imports\", \"unused_mut\"]\n",
    );

    let topics = TOPICS.min(exercises);
    for topic in 0..topics {
        let names: Vec<String> = (0..exercises)
            .filter(|index| index * topics / exercises == topic)
            .map(name)
            .collect();
        let number = topic + 1;
        let _ = write!(
            manifest,
            "[[topic]]\nid = \"topic{number}\"\nnumber = {number}\ntitle = \"Topic {number}\"\ncategory = \"Any\"\nweeks = \"1\"\nexercises = {names:?}\n"
        );
        for name in &names {
            let topic = format!("{number:02}_topic{number}");
            exercise(dir, &topic, name)?;
        }
    }

    save(&dir.join("info.toml"), manifest)?;
    Ok(Course::from_dir(dir)?)
}

fn name(index: usize) -> String {
    match index {
        0 => NAME.to_string(),
        _ => format!("{NAME}_{index:04}"),
    }
}

fn exercise(dir: &Path, topic: &str, name: &str) -> anyhow::Result<()> {
    let own = dir.join("exercises").join(topic).join(name);
    let solution = dir.join("solutions").join(topic).join(name);

    // The time limit is generous because libtest buffers a flood of output in memory, and a virtual
    // machine can take seconds to allocate that much.
    let spec = format!(
        "title = \"The title of {name}\"\ndifficulty = \"easy\"\nminutes = 15\nconcepts = [\"hash tables\", \"sorting\"]\ncompanies = [\"google\", \"amazon\"]\ncovers = [\"hash tables\"]\nhints = [\"Look at the test that fails, and at the function that it calls.\", \"One of the counts is wrong.\"]\nlimits.seconds = 60\n"
    );

    save(&own.join("exercise.toml"), spec)?;
    save(&own.join("tests.rs"), TESTS)?;
    save(&own.join(format!("{name}.rs")), source(0, true))?;
    save(&solution.join(format!("{name}.rs")), source(0, true))?;
    save(&solution.join("after.md"), "That proved it.\n")?;
    Ok(())
}

/// Creates a workspace with all of a course's exercises.
pub(super) fn workspace(dir: &Path, course: &Course) -> anyhow::Result<Workspace> {
    let options = InitOptions::for_roadmap(FULL_ROADMAP);
    let workspace = setup::init(dir, course, &options)?.workspace;

    for exercise in course.exercises() {
        setup::install_version(&workspace, course, exercise)?;
    }
    Ok(workspace)
}

/// Marks every exercise as done and adds its current source to the pass cache.
pub(super) fn all_done(workspace: &Workspace, course: &Course) -> anyhow::Result<()> {
    let compiler = Toolchain::find(workspace.root())?.describe();
    let mut cache = PassCache::open(&workspace.state());
    let fingerprints = Fingerprints::new(course);

    let mut hashes = Vec::new();
    for exercise in course.exercises() {
        let sources = Sources::read(workspace.root(), exercise)?;
        let key = Fingerprints::verdict(fingerprints.exercise(exercise)?, &sources, &compiler);
        cache.remember(exercise, key, course.apparent_tests(exercise)?.len());
        hashes.push((exercise.name.as_str(), sources.hash.to_string()));
    }

    cache.save();

    let (mut store, _) = Store::open(&workspace.state())?;
    store.update(|progress| {
        for (name, hash) in &hashes {
            progress.pass(name, Timestamp::now(), hash);
        }
    })?;
    Ok(())
}

/// Appends `lines` verdicts to the history, two minutes apart and ending now.
pub(super) fn history(workspace: &Workspace, course: &Course, lines: usize) -> anyhow::Result<()> {
    const EACH: i64 = 120;
    let begin = Timestamp::now().as_second() - EACH * i64::try_from(lines)?;
    let mut text = String::new();

    for line in 0..lines {
        let at = Timestamp::from_second(begin + EACH * i64::try_from(line)?)?;
        let exercise = &course.exercises()[line / 7 % course.exercises().len()].name;
        let verdict = if line % 7 == 6 {
            "passed"
        } else {
            "tests_failed"
        };
        let _ = writeln!(
            text,
            "{{\"at\":\"{at}\",\"exercise\":\"{exercise}\",\"verdict\":\"{verdict}\",\"compile_ms\":133,\"run_ms\":12,\"hash\":\"{line:032x}\"}}"
        );
    }

    let path = workspace.state().join("history.jsonl");
    Ok(append(&path, &text)?)
}

/// Appends to a file, which is created if it is missing.
pub(super) fn append(path: &Path, text: &str) -> io::Result<()> {
    let mut file = fs::File::options().append(true).create(true).open(path)?;
    file.write_all(text.as_bytes())
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use crate::bench::baseline::Baseline;

    #[test]
    fn noisy_source_prints_once_across_all_tests() {
        let dir = tempfile::tempdir().unwrap();
        let dir = dir.path();
        let course = course(&dir.join("track"), 1).unwrap();
        let toolchain = Toolchain::find(dir).unwrap();
        let baseline = Baseline::new(&dir.join("bare"), &course, &toolchain).unwrap();
        let log_path = dir.join("said");
        let file = format!("std::fs::File::options().create(true).append(true).open({log_path:?})");
        let print = format!("std::io::Write::write_all(&mut {file}.unwrap(), b\"x\").unwrap();");
        baseline.measure(&noisy(1, &print)).unwrap();
        assert_eq!(fs::read_to_string(log_path).unwrap(), "x");
    }
}
