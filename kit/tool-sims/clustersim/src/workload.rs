//! Finds the Deployment and the container that run the program, among the others in a file.

use serde_json::Value;

use crate::field::Field;
use crate::limit::unsupported;
use crate::{Labels, Manifests, Program};

/// Returns a container's image, without Docker Hub's optional prefix.
pub(crate) fn image<'v>(container: &Field<'v>) -> &'v str {
    let image = container.at("image").text();
    image
        .trim_start_matches("docker.io/")
        .trim_start_matches("library/")
}

pub(crate) fn runs_shop(container: &Field) -> bool {
    image(container).split(':').next() == Program::SHOP.image.split(':').next()
}

/// Returns the containers that run for as long as the pod does, including native sidecars.
pub(crate) fn running<'v>(pod: &Field<'v>) -> Vec<Field<'v>> {
    let mut sidecars = pod.at("initContainers").items();
    sidecars.retain(|each| each.at("restartPolicy").text() == "Always");
    [pod.at("containers").items(), sidecars].concat()
}

impl Manifests {
    /// Returns the `spec` of the simulated pods, with defaults applied.
    pub fn pod_spec(&self) -> Result<&Value, String> {
        Ok(self.pod()?.value)
    }

    pub(crate) fn deployment(&self) -> Result<Field<'_>, String> {
        let all = self.objects().iter().map(Field::root);
        let all: Vec<_> = all
            .filter(|each| each.value["kind"] == "Deployment")
            .collect();
        let mut shops = all.iter().filter(|each| {
            let containers = each.at("spec.template.spec.containers").items();
            containers.iter().any(runs_shop)
        });
        match (shops.next().or(all.first()), shops.next()) {
            (Some(one), None) => Ok(one.clone()),
            (None, _) => {
                Err("expected one Deployment, got 0; separate objects with a `---` line".into())
            }
            _ => unsupported(
                "more than one Deployment of the application",
                "Keep one of them, and remove the others.",
            ),
        }
    }

    pub(crate) fn pod_labels(&self) -> Result<Labels, String> {
        Ok(self
            .deployment()?
            .at("spec.template.metadata.labels")
            .labels())
    }

    pub(crate) fn pod(&self) -> Result<Field<'_>, String> {
        Ok(self.deployment()?.at("spec.template.spec"))
    }

    pub(crate) fn container(&self) -> Result<Field<'_>, String> {
        let all = self.pod()?.at("containers").items();
        // Validation guarantees that there is a container.
        Ok(all
            .iter()
            .find(|each| runs_shop(each))
            .unwrap_or(&all[0])
            .clone())
    }
}
