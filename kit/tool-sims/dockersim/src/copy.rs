//! `COPY` and `ADD`. Both copy a directory's contents rather than the directory itself, and both
//! preserve modification times.

use parse_dockerfile::Source;
use sim_common::limitation;

use crate::builder::Job;
use crate::commands::{modes, users};
use crate::context::excluded;
use crate::error::{Result, refused, unsupported};
use crate::filesystem::{File, Files, Subtree, digest};
use crate::image::Image;
use crate::path;
use crate::shell::expand::{expand, interpolate};

impl Job<'_, '_> {
    pub(crate) fn copy(
        &mut self,
        image: &mut Image,
        step: &str,
        flags: &[(String, String)],
        sources: &[Source],
        dest: &str,
    ) -> Result {
        let all = |name: &'static str| {
            flags
                .iter()
                .filter(move |flag| flag.0 == name)
                .map(|flag| flag.1.as_str())
        };
        let flag = |name| all(name).next();
        let vars = image.vars();
        let origin = self.source(flag("from"))?;
        let mut found = Vec::new();
        for source in sources {
            match source {
                Source::Path(path) => found.extend(self.select(
                    &origin,
                    flag("from"),
                    &expand(&path.value, &vars)?,
                )?),
                Source::HereDoc(doc) => {
                    let text = if doc.expand {
                        interpolate(&doc.value, "\\$", &vars)?
                    } else {
                        doc.value.to_string()
                    };
                    found.push((
                        "/EOF".into(),
                        vec![(
                            String::new(),
                            File {
                                modified: self.builder.now(),
                                ..File::text(&text)
                            },
                        )],
                    ));
                }
                _ => {
                    return unsupported(
                        "this kind of source",
                        "Copy a file from the project or from a stage.",
                    );
                }
            }
        }

        let dest = expand(dest, &vars)?;
        let to = path::join(&image.workdir, &dest);
        let into = dest.ends_with('/') || dest.ends_with("/.") || image.files.is_dir(&to);
        let owner = flag("chown")
            .map(|owner| users::owner(&image.files, owner))
            .transpose()?;
        let excludes: Vec<&str> = all("exclude").collect();
        let mut copied = Subtree::new();
        for (source, tree) in found {
            let is_dir = origin.is_dir(&source);
            let top = match flag("parents") {
                Some("" | "true") => path::join(&to, &source[1..]),
                _ if into && !is_dir => path::join(&to, path::name(&source)),
                _ if sources.len() > 1 && !is_dir => {
                    return refused(
                        "with more than one source file, the destination must be a directory and end with a /",
                    );
                }
                _ => to.clone(),
            };
            for (rest, mut file) in tree {
                if excluded(
                    &excludes,
                    &path::join("/", if is_dir { &rest } else { path::name(&source) }),
                ) {
                    continue;
                }
                file.owner = owner.unwrap_or(file.owner);
                if let Some(how) = flag("chmod") {
                    file.mode = modes::apply(how, file.mode)?;
                }
                copied.push((path::join(&top, &rest), file));
            }
        }
        self.layer(image, step, digest(&copied), |_, image| {
            let mut files = image.files.clone();
            files.graft("/", copied)?;
            Ok(files)
        })
    }

    /// Returns the files that a source matches. Source paths are relative to the root, regardless
    /// of the stage's working directory.
    pub(crate) fn select(
        &self,
        origin: &Files,
        from: Option<&str>,
        source: &str,
    ) -> Result<Vec<(String, Subtree)>> {
        if source.contains("://") || source.starts_with("git@") {
            return unsupported(
                format!("downloading {source}"),
                "Install the program with apt-get, apk or pip instead.",
            );
        }
        let path = path::join("/", source);
        let paths = if path::is_pattern(&path) {
            let matched = origin.glob(&path);
            if matched.is_empty() && from.is_some() && origin.may_really_have(&path) {
                limitation::unmodeled(
                    &format!("the system files {path}"),
                    "Install their package in this stage, or use a base image that has them.",
                );
            }
            matched
        } else {
            if from.is_none() && origin.get(&path).is_none() {
                let why = if self.context.files.get(&path).is_some() {
                    ", because .dockerignore excludes it"
                } else {
                    ""
                };
                return refused(format!("{path:?}: not found in the build context{why}"));
            }
            origin.need(&path)?;
            vec![path]
        };
        Ok(paths
            .iter()
            .map(|path| (path.clone(), origin.subtree(path)))
            .collect())
    }
}
