//! The files on a runner. Only those that scripts write have simulated contents.

use shellsim::{Entry, Result, among, failed, path};
use sim_common::limitation::unmodeled;

use crate::Texts;
use crate::commands::relative;
use crate::lexer::selected;
use crate::shell::Runner;
use crate::skipped::{UNKNOWN_OUTPUT, is_unknown, skip};

const SYSTEM_DIRECTORIES: [&str; 3] = ["/etc/", "/proc/", "/usr/"];

impl Runner<'_> {
    /// Returns the relative paths of all files, including the repository's.
    pub(crate) fn paths(&self) -> impl Iterator<Item = &str> {
        let repository = if self.checked_out {
            self.scenario.project.files()
        } else {
            Vec::new()
        };
        self.files.keys().map(String::as_str).chain(repository)
    }

    pub(crate) fn write(&mut self, file: &str, text: &str, append: bool) {
        let content = self.files.entry(relative(file).into()).or_default();
        if !append {
            content.clear();
        }
        content.push_str(text);
    }

    /// Returns the files that match a path or are inside it.
    pub(crate) fn collect(&self, path: &str) -> Texts {
        let patterns = [relative(path).into(), format!("{}/**", relative(path))];
        let mut files = self.files.clone();
        files.retain(|name, _| selected(&patterns, name));
        files
    }

    pub(crate) fn file_entry(&self, path: &str) -> Option<Entry> {
        let file = relative(path);
        let mut all = self.paths().chain(self.dirs.iter().map(String::as_str));
        let exists = file.is_empty() || all.any(|each| path::below(file, each).is_some());

        if !exists && self.may_have_created(file) {
            unmodeled(
                &format!(
                    "the files that build tools and skipped commands create, such as `{file}`"
                ),
                "Remove the command that looks for this file.",
            );
        }
        exists.then(|| Entry {
            is_dir: self.paths().all(|each| each != file),
            is_empty: self.files.get(file).is_some_and(String::is_empty),
            is_executable: file.ends_with(".sh"),
        })
    }

    pub(crate) fn read_file(&self, path: &str) -> Result<String> {
        let file = relative(path);
        if let Some(content) = self.files.get(file) {
            return Ok(content.clone());
        }
        // The installers of rustup and uv create a script that adds them to `PATH`.
        if file.ends_with("cargo/env") || file.ends_with(".local/bin/env") {
            return Ok(String::new());
        }
        if self.has_unknown_contents(path) {
            return Ok(UNKNOWN_OUTPUT.into());
        }

        let mut cached = self.job.caches.iter().flat_map(|cache| &cache.paths);
        if cached.any(|top| path::below(relative(top), file).is_some()) {
            unmodeled(
                &format!("the files that a cache restores, such as `{file}`"),
                "A cache can be empty, so create the file in this job, or pass it on as an artifact.",
            );
        }
        failed(format!("the file `{file}` does not exist on this runner"))
    }

    /// Returns whether a file exists, or may exist, with contents that aren't simulated.
    pub(crate) fn has_unknown_contents(&self, path: &str) -> bool {
        let file = relative(path);
        if let Some(content) = self.files.get(file) {
            return is_unknown(content);
        }

        SYSTEM_DIRECTORIES.iter().any(|dir| path.starts_with(dir))
            || self.paths().any(|each| each == file)
            || self.may_have_created(file)
    }

    /// Returns whether a command whose effects aren't simulated could have written a file.
    fn may_have_created(&self, file: &str) -> bool {
        let name = path::name(file);
        let top = file.split('/').next().unwrap_or_default();
        let is_usual_output =
            among(top, ".coverage htmlcov target") || name.starts_with("coverage.");
        let has_extension = name.trim_matches('.').contains('.');
        let mut outputs = self.history.iter().filter_map(|line| {
            let mut words = line.split([' ', '=']);
            words
                .find(|word| among(word, "-o -O --output --output-file --out-dir --target-dir"))?;
            words
                .next()
                .map(relative)
                .filter(|output| !output.is_empty())
        });

        is_usual_output && !self.job.commands.is_empty()
            || has_extension && self.has_seen(name)
            || outputs.any(|output| path::below(output, file).is_some())
    }

    /// Simulates the commands that create, copy and remove files.
    pub(crate) fn change_files(&mut self, name: &str, paths: &[String]) -> String {
        match (name, paths) {
            ("mkdir", _) => self.dirs.extend_from_slice(paths),
            ("touch", _) => paths.iter().for_each(|path| self.write(path, "", true)),
            ("cp" | "mv", [sources @ .., to]) => {
                let into = self.file_entry(to).is_some_and(|entry| entry.is_dir);
                for source in sources {
                    let mut files = self.collect(source);
                    // Build outputs aren't simulated, so a missing source is assumed to be one.
                    if files.is_empty() {
                        skip(&format!("copying `{source}`"));
                        files.insert(source.clone(), UNKNOWN_OUTPUT.into());
                    }
                    let top = path::join(to, if into { path::name(source) } else { "" });
                    for (file, text) in files {
                        self.write(
                            &path::join(&top, path::below(source, &file).unwrap_or("")),
                            &text,
                            false,
                        );
                    }
                }
                if name == "mv" {
                    self.change_files("rm", sources);
                }
            }
            _ => self
                .files
                .retain(|file, _| paths.iter().all(|top| path::below(top, file).is_none())),
        }
        String::new()
    }
}
