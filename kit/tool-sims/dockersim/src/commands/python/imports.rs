//! Follows the imports of a learner's Python code, and checks that a container has every module.

use std::collections::BTreeSet;

use shellsim::among;

use super::environment::{Environment, Package, module};
use crate::error::{Result, refused, unsupported};
use crate::path;
use crate::project::Project;
use crate::shell::Shell;

/// The modules whose distributions have other names.
const DISTRIBUTIONS: [(&str, &str); 4] = [
    ("argon2", "argon2-cffi"),
    ("dotenv", "python-dotenv"),
    ("jwt", "pyjwt"),
    ("yaml", "pyyaml"),
];

/// The distributions that a service installs itself, instead of getting them through another one.
const DIRECT: &str = "alembic argon2-cffi bcrypt django fastapi flask gunicorn marshmallow pyjwt \
    uvicorn";

/// The distributions that need an extension for one platform and one version of Python.
const COMPILED: &str = "argon2-cffi fastapi";

pub(super) struct Importer<'a> {
    shell: &'a Shell,
    python: &'a Environment,
    project: &'a Project,
    /// The directories in which Python looks for the project's modules.
    dirs: Vec<String>,
    seen: BTreeSet<String>,
    /// The code of the project's modules so far.
    pub sources: Vec<&'a str>,
}

impl<'a> Importer<'a> {
    /// Starts an interpreter whose module search path begins with `dirs`.
    pub fn new(
        shell: &'a Shell,
        python: &'a Environment,
        project: &'a Project,
        mut dirs: Vec<String>,
    ) -> Self {
        let extra = shell.var("PYTHONPATH").split_terminator(':');
        dirs.extend(extra.map(|dir| shell.path(dir)));
        dirs.push(python.site_packages(&python.prefix));
        Self {
            shell,
            python,
            project,
            dirs,
            seen: BTreeSet::new(),
            sources: Vec::new(),
        }
    }

    /// Imports a module that has to be the project's, and returns its code.
    pub fn require(&mut self, name: &str) -> Result<&'a str> {
        self.import(name)?;
        match self.find(name) {
            Some((source, _)) => Ok(source),
            None => self.missing(name),
        }
    }

    /// Imports what `source` does. Its relative imports start at `package`.
    pub fn run(&mut self, source: &'a str, package: &str) -> Result {
        self.sources.push(source);
        let names = imported_names(source, package);
        names.iter().try_for_each(|name| self.import(name))
    }

    /// Returns a module's code, and whether it is a package.
    pub fn find(&self, name: &str) -> Option<(&'a str, bool)> {
        let relative = name.replace('.', "/");
        self.dirs.iter().find_map(|dir| {
            let read = |ending| {
                self.shell
                    .readable_text(&format!("{dir}/{relative}{ending}"))
            };
            let package = read("/__init__.py").map(|source| (source, true));
            package.or(read(".py").map(|source| (source, false)))
        })
    }

    fn import(&mut self, name: &str) -> Result {
        if name.is_empty() || !self.seen.insert(name.into()) {
            return Ok(());
        }
        let parent = name.rsplit_once('.').map_or("", |(parent, _)| parent);
        self.import(parent)?;

        let relative = name.replace('.', "/");
        let is_in_project = ["", "/src"].iter().any(|root| {
            let file = format!("{root}/{relative}.py");
            self.project.files.get(&file).is_some()
        });
        match self.find(name) {
            Some((source, true)) => self.run(source, name),
            Some((source, false)) => self.run(source, parent),
            None if is_in_project => self.missing(name),
            None if parent.is_empty() => self.import_distribution(name),
            // This is a name in a module, or a package without an `__init__.py`.
            None => Ok(()),
        }
    }

    fn missing<T>(&self, name: &str) -> Result<T> {
        if self.sources.iter().any(|it| it.contains("sys.path")) {
            return unsupported("changing `sys.path`", "");
        }
        refused(format!(
            "ModuleNotFoundError: No module named '{name}' that user {} can read in {}",
            self.shell.user.uid,
            path::join("/", &self.dirs[0])
        ))
    }

    /// Checks a module from outside the project. An unknown one may be in the standard library.
    fn import_distribution(&self, name: &str) -> Result {
        let renamed = DISTRIBUTIONS.iter().find(|(module, _)| *module == name);
        let distribution = renamed.map_or(name, |(_, it)| it).replace('_', "-");

        if let Some(package) = self.python.find(self.shell, &distribution) {
            let platform = self.python.platform(self.shell);
            if among(&distribution, COMPILED) && package.platform != platform {
                return refused(format!(
                    "ImportError: {distribution} was installed for {}, but this image has {platform}",
                    package.platform
                ));
            }
            return Ok(());
        }

        let requirements = self.project.files.text("/requirements.txt");
        let requirements = requirements.unwrap_or_default().to_lowercase();
        let mut lines = requirements.lines();
        let is_listed = lines.any(|line| module(line).trim() == distribution);
        let is_direct = among(&distribution, DIRECT);

        if (is_listed || is_direct) && !self.has_packages() || is_listed && is_direct {
            return self.python.import(self.shell, &distribution).map(drop);
        }
        if is_listed || is_direct {
            return unsupported(format!("finding out what else installs {distribution}"), "");
        }
        Ok(())
    }

    fn has_packages(&self) -> bool {
        let dirs = self.python.search_path(self.shell);
        let files = &self.shell.files;
        let mut paths = dirs
            .iter()
            .flat_map(|dir| files.glob(&path::join(dir, "*")));
        paths.any(|path| Package::read(self.shell, &path).is_some())
    }
}

/// Returns the absolute names of everything that `source` imports, including the modules in strings
/// such as `"conduit.app:app"`.
fn imported_names(source: &str, package: &str) -> Vec<String> {
    let has_optional_imports = ["ImportError", "ModuleNotFoundError", "TYPE_CHECKING"]
        .iter()
        .any(|word| source.contains(word));

    let mut names = Vec::new();
    let mut lines = source.lines().filter_map(|line| line.split('#').next());
    while let Some(line) = lines.next() {
        let is_optional = has_optional_imports && line.starts_with([' ', '\t']);
        let mut statement = line.trim().to_string();
        if is_optional {
            continue;
        }

        if statement.starts_with("from ") && statement.ends_with(" import (") {
            statement.extend(lines.by_ref().take_while(|line| !line.contains(')')));
        }
        if let Some(list) = statement.strip_prefix("import ") {
            names.extend(items(list).map(String::from));
        } else if let Some(rest) = statement.strip_prefix("from ")
            && let Some((origin, list)) = rest.split_once(" import ")
        {
            let origin = absolute(origin.trim(), package);
            names.extend(items(list).map(|item| format!("{origin}.{item}")));
        } else if let Some((_, rest)) = statement.split_once("uvicorn.run(\"") {
            names.extend(rest.split_once(':').map(|(name, _)| name.to_string()));
        }
    }
    names
}

/// Returns the names in a list such as `(a, b as c)`.
fn items(list: &str) -> impl Iterator<Item = &str> {
    let items = list.split([',', '(', ')']);
    items.filter_map(|item| item.split_whitespace().next())
}

fn absolute(name: &str, package: &str) -> String {
    let rest = name.trim_start_matches('.');
    let Some(levels_up) = (name.len() - rest.len()).checked_sub(1) else {
        return name.into();
    };

    let mut parts = Vec::from_iter(package.split('.'));
    parts.truncate(parts.len().saturating_sub(levels_up));
    parts.extend((!rest.is_empty()).then_some(rest));
    parts.join(".")
}
