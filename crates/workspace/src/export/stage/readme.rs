//! Writes a README that describes a revision of a project, from the course's template.
//!
//! The template's values are the commands `build`, `start` and `test`. These are its conditions:
//!
//! | Condition | Holds if |
//! | --- | --- |
//! | `STAGE` | the code has reached that numbered stage |
//! | `reference` | some of the code was taken from the reference |
//! | `COMMAND`, `COMMAND:TEXT` | the command is set, or contains the text |
//! | `language:NAME`, `server:NAME` | `backlings.toml` names it |
//! | `file:PATH`, `code:IDENTIFIER` | the project has that file, or uses that identifier |
//! | `dependency:NAME` | a manifest, such as `requirements.txt`, has that lowercase name |

use backlings_base::text::has_word;
use backlings_course::project::config::{CONFIG, ProjectConfig};
use backlings_course::project::export::{README, README_TEMPLATE};
use backlings_course::{CourseError, File};
use backlings_judge::ProjectTree;

use super::replay::Scope;
use super::template;
use super::timeline::Archive;

/// Gives `tree` a new README and returns `true`, unless it has the learner's own, the course has no
/// template, or the project's commands are unknown.
pub(super) fn replace(
    archive: &Archive<'_>,
    scope: &Scope,
    tree: &mut ProjectTree,
) -> Result<bool, CourseError> {
    let course = &archive.context.course;
    let first_stage = archive.stages[0];
    let template = course.export_file(first_stage, README_TEMPLATE)?;
    let (Some(template), Ok(config)) = (template, ProjectConfig::among(&tree.files)) else {
        return Ok(false);
    };

    let has_own_readme = match tree.contents(README) {
        Some(contents) => !archive.provided.has_readme(contents),
        None => tree
            .names()
            .any(|name| name.to_lowercase().starts_with("readme")),
    };
    if has_own_readme || archive.listing.leaves_out(README) {
        return Ok(false);
    }

    let facts = Facts {
        archive,
        scope,
        tree,
        config: &config,
    };
    let rendered = template::render(
        &template,
        |condition| facts.holds(condition),
        |name| facts.value(name),
    );
    let text = rendered.map_err(|error| {
        let path = course.export_path(first_stage, README_TEMPLATE);
        course.bundle().wrong(&path, error.to_string())
    })?;

    tree.retain(|name| name != README);
    let position = tree
        .files
        .partition_point(|file| file.name.as_str() < README);
    tree.files.insert(position, File::new(README, text));
    Ok(true)
}

/// What the template can ask about a revision. Each method returns `None` for an unknown name.
struct Facts<'a> {
    archive: &'a Archive<'a>,
    scope: &'a Scope,
    tree: &'a ProjectTree,
    config: &'a ProjectConfig,
}

impl Facts<'_> {
    fn command(&self, name: &str) -> Option<&[String]> {
        match name {
            "build" => Some(&self.config.build),
            "start" => Some(&self.config.start),
            "test" => Some(&self.config.test),
            _ => None,
        }
    }

    fn value(&self, name: &str) -> Option<String> {
        let root = format!("{}/", self.archive.listing.root.display());
        let words: Vec<String> = self
            .command(name)?
            .iter()
            .map(|word| shell_words::quote(&word.replace(&root, "./")).into_owned())
            .collect();
        Some(words.join(" "))
    }

    fn holds(&self, condition: &str) -> Option<bool> {
        let Some((kind, name)) = condition.split_once(':') else {
            return self.holds_without_argument(condition);
        };

        let holds = match kind {
            "file" => self.tree.contents(name).is_some(),
            "server" => self
                .config
                .servers
                .iter()
                .any(|server| server.name().starts_with(name)),
            "language" => self.config.language.is_some_and(|it| it.name() == name),
            "code" => mentions(self.tree, name),
            "dependency" => depends_on(self.tree, name),
            command => self.value(command)?.contains(name),
        };
        Some(holds)
    }

    fn holds_without_argument(&self, condition: &str) -> Option<bool> {
        if condition == "reference" {
            return Some(!self.scope.taken.is_empty());
        }

        let stage = self
            .archive
            .stages
            .iter()
            .position(|stage| stage.name == condition && !stage.is_side_stage());
        if stage.is_some() {
            return Some(stage <= self.scope.reached);
        }
        self.command(condition).map(|words| !words.is_empty())
    }
}

/// Returns whether the project's code has the identifier `name`.
fn mentions(tree: &ProjectTree, name: &str) -> bool {
    let mut files = tree.files.iter();
    files.any(|it| ![README, CONFIG].contains(&it.name.as_str()) && has_word(&it.text(), name))
}

/// Returns whether one of the project's manifests names a package, outside of its comments.
fn depends_on(tree: &ProjectTree, package: &str) -> bool {
    const MANIFESTS: [&str; 9] = [
        "Cargo.toml",
        "Gemfile",
        "Pipfile",
        "build.gradle",
        "build.gradle.kts",
        "go.mod",
        "package.json",
        "pom.xml",
        "pyproject.toml",
    ];

    let mut manifests = tree.files.iter().filter(|File { name, .. }| {
        let is_requirements_file = name.contains("requirements") && name.ends_with(".txt");
        is_requirements_file || MANIFESTS.iter().any(|it| name.ends_with(it))
    });
    let names_package = |line: &str| {
        let code = line.split('#').next().unwrap_or_default();
        let mut words = code.split(|it: char| !it.is_alphanumeric() && !"-_".contains(it));
        !line.ends_with("// indirect") && words.any(|word| word.eq_ignore_ascii_case(package))
    };
    manifests.any(|it| it.text().lines().any(names_package))
}
