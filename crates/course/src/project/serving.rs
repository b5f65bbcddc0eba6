//! What `backlings serve` runs next to a project's service.

use crate::{Course, CourseError, Exercise, File};

pub use crate::manifest::project::{Monitoring, Sample, SampleRequest, SampleVariable, WebClient};

impl WebClient {
    pub const INDEX: &str = "index.html";

    /// Returns the name that the course file at `path` has in the client, if it belongs to it.
    pub fn file_name<'a>(&self, path: &'a str) -> Option<&'a str> {
        path.strip_prefix(&self.dir)?.strip_prefix('/')
    }

    /// Reads the client's files. Fails if the index page isn't among them.
    pub fn files(&self, course: &Course) -> Result<Vec<File>, CourseError> {
        let bundle = course.bundle();
        bundle.file(&self.dir, Self::INDEX)?;
        let paths = bundle.list(&self.dir)?;
        let names = paths.iter().filter_map(|path| self.file_name(path));
        names.map(|name| bundle.file(&self.dir, name)).collect()
    }
}

impl Course {
    /// Returns the web client that `serve` offers for a stage.
    pub fn web_client(&self, stage: &Exercise) -> Option<&WebClient> {
        let client = self.project_of(stage)?.web_client.as_ref();
        client.filter(|it| self.is_at_or_after(stage, &it.from))
    }

    /// Returns the monitoring that `serve` starts for a stage.
    pub fn monitoring(&self, stage: &Exercise) -> Option<&Monitoring> {
        let monitoring = self.project_of(stage)?.monitoring.as_ref();
        monitoring.filter(|it| self.is_at_or_after(stage, &it.from))
    }

    /// Returns the sample data that `serve` creates for a stage. A ticket has none, because finding the
    /// data that reproduces its bug is part of the task.
    pub fn samples(&self, stage: &Exercise) -> Vec<&Sample> {
        let Some(project) = self.project_of(stage).filter(|_| stage.is_stage()) else {
            return Vec::new();
        };

        let samples = project.samples.iter();
        samples
            .filter(|sample| self.is_at_or_after(stage, &sample.from))
            .collect()
    }

    fn is_at_or_after(&self, stage: &Exercise, first: &str) -> bool {
        stage.name == first
            || self
                .regression_stages(stage)
                .iter()
                .any(|it| it.name == first)
    }
}
