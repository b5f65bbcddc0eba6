//! The `runs_in` key, which makes a side stage run the project in a real container or cluster.
//!
//! Such a stage has no `tests.rs` and no reference. It uses the container check of an earlier stage, and
//! only runs when the learner asks, because a build executes their `RUN` commands and pulls images.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Deserialize;

use crate::{ContainerCheck, Course, Exercise, RealCheck};

/// Where a stage runs the project's image.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, BorshSerialize, BorshDeserialize)]
#[serde(rename_all = "lowercase")]
pub enum Runtime {
    /// The learner's Docker or Podman.
    Container,
    /// The learner's kind cluster.
    Cluster,
}

/// One of the built-in tests of a stage that has a [`Runtime`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RuntimeTest {
    ImageBuilds,
    ContainerStarts,
    ClusterAcceptsManifest,
    PodBecomesReady,
    ServiceResponds,
    ServiceDrains,
    DataOutlivesContainer,
    DataOutlivesPod,
}

impl Runtime {
    /// Returns the tests in the order in which they run. A run ends at the first one that fails.
    pub fn tests(self) -> &'static [RuntimeTest] {
        match self {
            Self::Container => &[
                RuntimeTest::ImageBuilds,
                RuntimeTest::ContainerStarts,
                RuntimeTest::ServiceResponds,
                RuntimeTest::ServiceDrains,
                RuntimeTest::DataOutlivesContainer,
            ],
            Self::Cluster => &[
                RuntimeTest::ImageBuilds,
                RuntimeTest::ClusterAcceptsManifest,
                RuntimeTest::PodBecomesReady,
                RuntimeTest::ServiceResponds,
                RuntimeTest::DataOutlivesPod,
            ],
        }
    }

    /// Returns the names of the [tests](Self::tests).
    pub fn test_names(self) -> Vec<String> {
        self.tests().iter().map(|it| it.name().into()).collect()
    }
}

impl RuntimeTest {
    /// Returns the name used in verdicts and in `rules`.
    pub fn name(self) -> &'static str {
        match self {
            Self::ImageBuilds => "the_image_builds",
            Self::ContainerStarts => "the_container_starts",
            Self::ClusterAcceptsManifest => "the_cluster_accepts_the_manifest",
            Self::PodBecomesReady => "the_pod_becomes_ready",
            Self::ServiceResponds => "the_service_responds",
            Self::ServiceDrains => "the_service_drains_on_the_stop_signal",
            Self::DataOutlivesContainer => "the_data_outlives_the_container",
            Self::DataOutlivesPod => "the_data_outlives_the_pod",
        }
    }
}

impl Exercise {
    /// Returns where this stage runs the project's image, if it does.
    pub fn runtime(&self) -> Option<Runtime> {
        self.stage()?.runtime
    }

    /// Returns whether the exercise only runs when the learner asks for it by name or with a key.
    pub fn runs_on_request(&self) -> bool {
        self.runtime().is_some()
    }
}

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
