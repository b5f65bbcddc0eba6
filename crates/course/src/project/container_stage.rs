//! Finds the earlier stage whose Dockerfile and manifest a stage with a [`Runtime`] runs.

use crate::{ContainerCheck, Course, Exercise, RealCheck, Runtime};

impl Course {
    /// Returns the latest stage before `stage` that has a container check, along with that check. Its
    /// Dockerfile and manifest are what a stage with a [`Runtime`] runs.
    pub fn container_stage(&self, stage: &Exercise) -> Option<(&Exercise, &ContainerCheck)> {
        let mut latest_first = self.earlier_stages(stage).into_iter().rev();
        latest_first.find_map(|earlier| match &earlier.real {
            Some(RealCheck::Container(check)) => Some((earlier, &**check)),
            _ => None,
        })
    }

    /// Says where to look instead, if `stage` has no solution because it has a [`Runtime`].
    pub fn why_no_solution(&self, stage: &Exercise) -> Option<String> {
        stage.runtime()?;
        let (earlier, _) = self.container_stage(stage)?;
        Some(format!(
            "{} has no solution of its own, because it runs the files that `backlings solution {}` shows",
            stage.name, earlier.name
        ))
    }

    /// Returns the settings for running `stage` in `runtime`, or says which of them the course lacks.
    pub fn runtime_settings(
        &self,
        stage: &Exercise,
        runtime: Runtime,
    ) -> Result<&ContainerCheck, String> {
        let Some((earlier, check)) = self.container_stage(stage) else {
            return Err(
                "`runs_in` needs an earlier stage that has `real.check = \"container\"`".into(),
            );
        };

        let missing_key = match runtime {
            Runtime::Container if check.volume.is_none() => "volume",
            Runtime::Cluster if check.manifest.is_none() => "manifest",
            _ if check.after_restart.is_empty() => "after_restart",
            _ => return Ok(check),
        };
        Err(format!(
            "`runs_in` needs `real.{missing_key}` in {}",
            earlier.name
        ))
    }
}
