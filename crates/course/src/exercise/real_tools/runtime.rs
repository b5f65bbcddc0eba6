//! The `runs_in` key, which makes a side stage run the project in a real container or cluster.
//!
//! Such a stage has no `tests.rs` and no reference. It uses the container check of an earlier stage, and
//! only runs when the learner asks, because a build executes their `RUN` commands and pulls images.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Deserialize;

use crate::Exercise;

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

    /// Returns whether there is a solution, and so wrong answers and a verification record too. A stage
    /// with a runtime only runs what the earlier ones have built.
    pub fn has_solution(&self) -> bool {
        self.runtime().is_none()
    }
}
