//! Generates the files of a new exercise and adds it to `info.toml`.

use std::path::Path;

use anyhow::Context as _;
use backlings_base::exit::bail_usage;
use backlings_base::fs_util::save;
use backlings_course::incident::RUNBOOK;
use backlings_course::{Bundle, Course, Runner, Topic, go, is_name, names};
use toml::Spanned;
use toml::de::{DeTable, DeValue};

/// What a new exercise starts from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, clap::ValueEnum)]
pub enum Template {
    /// A Rust source file
    #[default]
    Rust,
    /// A Python source file
    Python,
    /// A Go source file
    Go,
    /// Other files, which the tests inspect
    Files,
    /// A running service with a fault to find
    Incident,
}

/// The exercise to create.
#[derive(Clone, Debug)]
pub struct NewExercise<'a> {
    /// A section ID, or a topic's ID, number or directory.
    pub topic: &'a str,
    /// The exercise's name.
    pub name: &'a str,
    /// What kind of file the learner edits.
    pub template: Template,
    /// The exercise to insert it after, or `None` to append it.
    pub after: Option<&'a str>,
}

/// Creates an exercise. Returns the paths of the written files, relative to the course directory.
///
/// # Errors
/// Fails instead of overwriting an existing exercise. `info.toml` is updated last, so an earlier
/// error leaves it unchanged.
pub fn make(dir: &Path, new: &NewExercise<'_>) -> anyhow::Result<Vec<String>> {
    let course = Course::from_dir_lenient(dir)?;
    let topic = topic(&course, new.topic)?;
    let name = new.name;
    check_names(&course, topic, new)?;

    let exercise_dir = format!("exercises/{}/{name}", topic.dir());
    let solution_dir = format!("solutions/{}/{name}", topic.dir());
    for new_dir in [&exercise_dir, &solution_dir] {
        if dir.join(new_dir).exists() {
            bail_usage!("{new_dir} already exists: add it to info.toml, or remove it");
        }
    }

    let manifest = dir.join("info.toml");
    let manifest_text = std::fs::read_to_string(&manifest)
        .with_context(|| format!("cannot read {}", manifest.display()))?;
    let list = List::of(topic, new);
    let updated_manifest =
        insert_name(&manifest_text, &list, name, new.after).with_context(|| {
            format!(
                "cannot add \"{name}\" to {} automatically: add `exercises = [\"{name}\"]` to \
                 its topic by hand",
                manifest.display()
            )
        })?;

    let mut written_paths = Vec::new();
    let readme = format!("exercises/{}/README.md", topic.dir());
    let mut files = files(&exercise_dir, &solution_dir, name, new.template);
    if !dir.join(&readme).exists() {
        files.push((readme, README.replace("TITLE", &topic.title)));
    }

    for (path, text) in files {
        save(&dir.join(&path), &text)?;
        written_paths.push(path);
    }
    save(&manifest, &updated_manifest)?;
    written_paths.push("info.toml".into());
    Ok(written_paths)
}

/// Checks that the new name is valid and unused, and that `after` names an exercise in the topic.
fn check_names(course: &Course, topic: &Topic, new: &NewExercise<'_>) -> anyhow::Result<()> {
    let name = new.name;
    if !is_name(name) {
        bail_usage!(
            "invalid name \"{name}\": use up to 48 lowercase letters, digits and underscores, \
             starting with a letter"
        );
    }
    if course.exercise(name).is_some() || course.broken_exercise(name).is_some() {
        bail_usage!("an exercise named \"{name}\" already exists");
    }

    if let Some(after) = new.after
        && !topic.exercises.iter().any(|name| name == after)
    {
        let exercise_names = topic.exercises.iter().map(String::as_str);
        let hint = names::hint(after, exercise_names);
        bail_usage!(
            "the topic \"{}\" has no exercise \"{after}\"{hint}",
            topic.id
        );
    }
    Ok(())
}

/// Copies the Go kit from the `official` course, unless the course in `dir` has one. Returns what
/// it wrote.
pub fn add_go_kit(dir: &Path, official: &Bundle) -> anyhow::Result<Vec<String>> {
    if dir.join(go::KIT).exists() {
        return Ok(Vec::new());
    }
    for file in go::kit(official)? {
        save(&dir.join(go::KIT).join(file.name), file.bytes)?;
    }
    save(&dir.join(go::MODULE), go::shared_module(go::KIT).bytes)?;
    Ok(vec![go::KIT.into(), go::MODULE.into()])
}

/// Identifies a list of exercises in the manifest by its `key` and the `id` of the table that
/// contains it.
struct List<'t> {
    id: &'t str,
    key: &'static str,
}

impl<'t> List<'t> {
    /// Chooses the list to add a new exercise to. Prefers the list that contains `after`, then the
    /// specified section, and finally the topic's last section.
    fn of(topic: &'t Topic, new: &NewExercise<'_>) -> Self {
        let contains_after = |names: &[String]| match new.after {
            Some(after) => names.iter().any(|name| name == after),
            None => false,
        };
        if let Some(section) = topic
            .sections
            .iter()
            .find(|section| contains_after(&section.deeper))
        {
            return Self {
                id: &section.id,
                key: "deeper",
            };
        }

        // `new.topic` may be the id of one of the topic's sections.
        let mut section = topic
            .sections
            .iter()
            .find(|section| contains_after(&section.core) || section.id == new.topic);
        if section.is_none() && new.after.is_none() {
            section = topic.sections.last();
        }

        match section {
            Some(section) => Self {
                id: &section.id,
                key: "core",
            },
            None => Self {
                id: &topic.id,
                key: "exercises",
            },
        }
    }
}

/// Finds a topic by its ID, number or directory, or by the ID of one of its sections.
fn topic<'t>(course: &'t Course, word: &str) -> anyhow::Result<&'t Topic> {
    if let Some((topic, _)) = course.section(word) {
        return Ok(topic);
    }
    let matches = |topic: &&Topic| {
        topic.id == word || topic.dir() == word || word.parse() == Ok(topic.number)
    };
    let known = course.topics().iter().map(|it| it.id.as_str());
    let found = course.topics().iter().find(matches);
    Ok(found.ok_or_else(|| names::unknown("topic", word, known))?)
}

/// Adds `name` to a list in `info.toml`, keeping the comments and the layout. Returns `None` if
/// there is no such list.
fn insert_name(text: &str, list: &List<'_>, name: &str, after: Option<&str>) -> Option<String> {
    let manifest = DeTable::parse(text).ok()?.into_inner();
    let topics = items(manifest.get("topic"));
    let sections = topics
        .iter()
        .flat_map(|topic| items(topic.get_ref().get("section")));
    let has_id = |table: &&DeValue<'_>| table.get("id").and_then(string) == Some(list.id);
    let tables = topics.iter().chain(sections).map(Spanned::get_ref);
    let array = tables
        .filter(has_id)
        .find_map(|table| table.get(list.key))?;
    let names = items(Some(array));

    // The name goes after `after` or the last name, or else right after the opening bracket.
    let previous = match after {
        Some(_) => Some(names.iter().find(|listed| string(listed) == after)?),
        None => names.last(),
    };
    let is_multiline = text[array.span()].contains('\n');
    let (offset, separator) = match previous {
        None => (array.span().start + 1, ""),
        Some(previous) if is_multiline => (previous.span().end, ",\n    "),
        Some(previous) => (previous.span().end, ", "),
    };

    let (start, end) = text.split_at(offset);
    Some(format!("{start}{separator}\"{name}\"{end}"))
}

fn items<'a, 't>(array: Option<&'a Spanned<DeValue<'t>>>) -> &'a [Spanned<DeValue<'t>>] {
    let array = array.and_then(|it| it.get_ref().as_array());
    array.map_or(&[], |it| it)
}

fn string<'a>(value: &'a Spanned<DeValue<'_>>) -> Option<&'a str> {
    value.get_ref().as_str()
}

/// Returns the path and the contents of each file of a new exercise.
fn files(
    exercise_dir: &str,
    solution_dir: &str,
    name: &str,
    kind: Template,
) -> Vec<(String, String)> {
    let (file, keys, [stub, tests, solution]) = match kind {
        Template::Rust => ("NAME.rs", "", RUST),
        Template::Python => {
            return version_files(exercise_dir, solution_dir, name, Runner::Python, PYTHON);
        }
        Template::Go => return version_files(exercise_dir, solution_dir, name, Runner::Go, GO),
        Template::Files => ("NAME.txt", FILES_KEYS, FILES),
        Template::Incident => ("checkout.rs", INCIDENT_KEYS, INCIDENT),
    };
    let file = file.replace("NAME", name);
    let fill = |text: &str| text.replace("NAME", name).replace("FILE", &file);

    let hints = match kind {
        Template::Incident => INCIDENT_HINTS,
        _ => HINTS,
    };
    let spec = SPEC.replace("KIND\n", keys).replace("HINTS", hints);

    let mut files = vec![
        (format!("{exercise_dir}/{file}"), stub),
        (format!("{exercise_dir}/tests.rs"), tests),
        (format!("{exercise_dir}/exercise.toml"), spec.as_str()),
        (format!("{solution_dir}/{file}"), solution),
        (format!("{solution_dir}/after.md"), AFTER),
    ];
    if kind == Template::Incident {
        files.insert(0, (format!("{exercise_dir}/{name}.rs"), INCIDENT_ROOT));
        files.insert(1, (format!("{exercise_dir}/{RUNBOOK}"), INCIDENT_RUNBOOK));
    }

    let filled = files.into_iter().map(|(path, text)| (path, fill(text)));
    filled.collect()
}

/// Returns the path and the contents of each file of a new Python or Go exercise.
fn version_files(
    exercise_dir: &str,
    solution_dir: &str,
    name: &str,
    runner: Runner,
    [stub, tests, solution]: [&str; 3],
) -> Vec<(String, String)> {
    // The hints and the limits belong to the version, and the rest is shared.
    let (shared_spec, _) = SPEC.split_once("KIND\n").unwrap_or_default();
    let version_spec = VERSION_SPEC.replace("HINTS", HINTS);
    let language = runner.language().name();
    let extension = runner.extension();

    let files = [
        (
            format!("{exercise_dir}/{language}/{name}.{extension}"),
            stub,
        ),
        (
            format!("{exercise_dir}/{language}/{}", runner.tests_file(name)),
            tests,
        ),
        (
            format!("{exercise_dir}/{language}/exercise.toml"),
            &version_spec,
        ),
        (format!("{exercise_dir}/exercise.toml"), shared_spec),
        (
            format!("{solution_dir}/{language}/{name}.{extension}"),
            solution,
        ),
        (format!("{solution_dir}/after.md"), AFTER),
    ];
    files
        .map(|(path, text)| (path, text.replace("NAME", name)))
        .into()
}

const PYTHON: [&str; 3] = [
    include_str!("templates/python/stub.py.txt"),
    include_str!("templates/python/tests.py.txt"),
    include_str!("templates/python/solution.py.txt"),
];
const RUST: [&str; 3] = [
    include_str!("templates/exercise/stub.rs.txt"),
    include_str!("templates/exercise/tests.rs.txt"),
    include_str!("templates/exercise/solution.rs.txt"),
];
const FILES: [&str; 3] = [
    include_str!("templates/exercise/stub.txt"),
    include_str!("templates/exercise/tests_of_files.rs.txt"),
    include_str!("templates/exercise/solution.txt"),
];
const INCIDENT: [&str; 3] = [
    include_str!("templates/incident/checkout.rs.txt"),
    include_str!("templates/incident/tests.rs.txt"),
    include_str!("templates/incident/solution.rs.txt"),
];
const GO: [&str; 3] = [
    include_str!("templates/go/stub.go.txt"),
    include_str!("templates/go/tests.go.txt"),
    include_str!("templates/go/solution.go.txt"),
];
const VERSION_SPEC: &str = include_str!("templates/python/exercise.toml.txt");
const SPEC: &str = include_str!("templates/exercise/exercise.toml.txt");
const FILES_KEYS: &str = "kind = \"files\"\nfiles = [\"FILE\"] # the files the learner edits; list read-only files in `given`\n";
const INCIDENT_ROOT: &str = include_str!("templates/incident/root.rs.txt");
const INCIDENT_RUNBOOK: &str = include_str!("templates/incident/RUNBOOK.md");
const INCIDENT_KEYS: &str =
    "kind = \"incident\"\nfiles = [\"NAME.rs\", \"FILE\"]\ngiven = [\"RUNBOOK.md\"]\n";
const HINTS: &str = "\
# Write two to four hints, each more specific than the last: where to look, the key idea, an outline of the code.
# Refer to the stub's steps, and never give away the solution.";
const INCIDENT_HINTS: &str = "# Write three to five hints that lead through the investigation: which graph, which query, which file.";
const AFTER: &str = include_str!("templates/exercise/after.md");
const README: &str = include_str!("templates/exercise/README.md");

#[cfg(test)]
mod tests {
    use super::*;

    const MANIFEST: &str = "# top\n[[topic]]\nid = \"one\" # the first\nexercises = [\"a\", \"b\"] # short\n\n[[topic]]\nid = \"two\"\nexercises = [\n    \"c\", # ] not the end\n    \"d\",\n]\n\n[[topic]]\nid = \"three\"\nexercises = []\n";

    fn in_topic(id: &str) -> List<'_> {
        let key = "exercises";
        List { id, key }
    }

    #[test]
    fn inserts_a_name_into_a_section() {
        let text = "[[topic]]\nid = \"one\"\n\n[[topic.section]]\nid = \"part\"\ncore = [\"a\"]\ndeeper = [\"b\"]\n";
        let list = |key| List { id: "part", key };
        let change = |key| insert_name(text, &list(key), "new", None).unwrap();
        assert_eq!(change("core"), text.replace("\"a\"", "\"a\", \"new\""));
        assert_eq!(change("deeper"), text.replace("\"b\"", "\"b\", \"new\""));
    }

    #[test]
    fn inserting_a_name_preserves_everything_else() {
        let change = |id, after| insert_name(MANIFEST, &in_topic(id), "new", after).unwrap();
        assert_eq!(
            change("one", None),
            MANIFEST.replace("\"b\"]", "\"b\", \"new\"]")
        );
        assert_eq!(
            change("one", Some("a")),
            MANIFEST.replace("\"a\",", "\"a\", \"new\",")
        );
        assert_eq!(
            change("two", None),
            MANIFEST.replace("    \"d\",\n", "    \"d\",\n    \"new\",\n")
        );
        assert_eq!(
            change("two", Some("c")),
            MANIFEST.replace("\"c\", #", "\"c\",\n    \"new\", #")
        );
        assert_eq!(change("three", None), MANIFEST.replace("[]", "[\"new\"]"));
    }

    #[test]
    fn unsupported_manifest_is_left_unchanged() {
        assert_eq!(insert_name(MANIFEST, &in_topic("four"), "new", None), None);
        assert_eq!(
            insert_name(MANIFEST, &in_topic("one"), "new", Some("z")),
            None
        );
        assert_eq!(insert_name("[[topic", &in_topic("one"), "new", None), None);
    }

    #[test]
    fn inserts_a_name_into_an_inline_table() {
        let text = "topic = [{ id = \"one\", exercises = [] }]";
        let changed = insert_name(text, &in_topic("one"), "new", None);
        assert_eq!(changed, Some(text.replace("[]", "[\"new\"]")));
    }
}
