//! Works out what a Dockerfile says about its image, without running any of its commands.

use std::collections::BTreeMap;

use parse_dockerfile::{Instruction, Source};
use sim_common::note;

use crate::error::Result;
use crate::image::Image;
use crate::shell::expand::{self, Vars, expand};
use crate::{dockerfile, image_config, path};

/// A Dockerfile for any project and any base image. Its instructions get the same checks as in a
/// build, but its images have no files.
#[derive(Clone, Debug, Default)]
pub struct Outline {
    /// The images that `FROM` takes from a registry.
    pub bases: Vec<String>,
    /// The names of all `ENV` and `ARG` variables, in any stage.
    pub declared: Vec<String>,
    /// The paths and patterns that are copied from the project.
    pub sources: Vec<String>,
    /// Whether a `RUN` reads the project through a bind mount instead of a copy.
    pub mounts_project: bool,
    /// The configuration of the final stage.
    pub image: Image,
}

impl Outline {
    /// Reads a Dockerfile.
    pub fn read(dockerfile: &str) -> Result<Self> {
        let text = dockerfile::normalize(dockerfile);
        let parsed = dockerfile::parse(&text)?;
        let globals = dockerfile::globals(&parsed)?;

        let mut outline = Self::default();
        for arg in parsed.global_args() {
            outline.declare_arguments(&arg.arguments.value)?;
        }

        let mut stages = BTreeMap::from([("scratch".to_string(), Image::empty())]);
        for stage in parsed.stages() {
            let base = dockerfile::base(&stage, &globals)?;
            outline.image = match stages.get(&base.to_lowercase()) {
                Some(earlier) => earlier.clone(),
                None => outline.pull(base),
            };
            outline.image.cmd_is_inherited = true;

            for instruction in stage.instructions {
                let step = dockerfile::describe(&text, instruction);
                outline
                    .step(instruction, &globals, &stages)
                    .map_err(|error| dockerfile::in_step(error, instruction, &step))?;
            }

            outline.declared.extend(outline.image.env.keys().cloned());
            if let Some((_, name)) = &stage.from.as_ {
                stages.insert(name.value.to_lowercase(), outline.image.clone());
            }
        }
        Ok(outline)
    }

    fn pull(&mut self, base: String) -> Image {
        let mut image = Image::empty();
        // The distroless and Chainguard images with this tag already set a user.
        if base.contains("nonroot") {
            image.user = "65532".into();
        }
        self.bases.push(base);
        image
    }

    fn step(
        &mut self,
        instruction: &Instruction,
        globals: &Vars,
        stages: &BTreeMap<String, Image>,
    ) -> Result {
        let vars = self.image.vars();
        let flags = dockerfile::flags(instruction, &vars)?;
        let from = flags.iter().find(|(name, _)| name == "from");

        match (instruction, from) {
            (_, Some((_, from))) => note_unknown_stage(from, stages),
            (Instruction::Copy(copy), _) => self.copy(&copy.src, &vars)?,
            (Instruction::Add(add), _) => self.copy(&add.src, &vars)?,
            (Instruction::Run(_), _) => {
                let mut mounts = flags.iter().filter(|(name, _)| name == "mount");
                self.mounts_project |= mounts.any(|(_, options)| is_project_mount(options));
            }
            (Instruction::Workdir(dir), _) => {
                let dir = expand(dir.arguments.value.trim(), &vars)?;
                self.image.workdir = path::join(&self.image.workdir, &dir);
            }
            (Instruction::Onbuild(_), _) => note::ignored("`ONBUILD`".into()),
            (Instruction::Arg(arg), _) => {
                self.declare_arguments(&arg.arguments.value)?;
                image_config::apply(&mut self.image, instruction, globals)?;
            }
            _ => image_config::apply(&mut self.image, instruction, globals)?,
        }
        Ok(())
    }

    fn declare_arguments(&mut self, text: &str) -> Result {
        let words = expand::split(text)?;
        let names = words.iter().filter_map(|word| word.split('=').next());
        self.declared.extend(names.map(String::from));
        Ok(())
    }

    fn copy(&mut self, sources: &[Source], vars: &Vars) -> Result {
        for source in sources {
            if let Source::Path(path) = source {
                let path = expand(&path.value, vars)?;
                if !path.contains("://") && !path.starts_with("git@") {
                    self.sources.push(path);
                }
            }
        }
        Ok(())
    }
}

/// A name that no stage has is either a misspelling or an image without a tag.
fn note_unknown_stage(from: &str, stages: &BTreeMap<String, Image>) {
    let is_stage = stages.contains_key(&from.to_lowercase()) || from.parse::<usize>().is_ok();
    if !is_stage && !from.contains([':', '/']) {
        note::ignored(format!(
            "`--from={from}` and assumes that it's an image, because no earlier stage has that name"
        ));
    }
}

fn is_project_mount(options: &str) -> bool {
    let is_bind = options.contains("type=bind") || !options.contains("type=");
    is_bind && !options.contains("from=")
}
