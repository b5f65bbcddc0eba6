//! API server validation. The error messages match the real ones, minus the examples that
//! Kubernetes appends.

mod container;
mod deployment;
mod extras;
mod names;
mod placement;
mod rules;
mod scaling;
mod service;
mod volume;

use crate::field::Field;

/// A validation result that holds the first error found.
type Checked = Result<(), String>;

/// Validates an object after defaults have been applied.
pub(crate) fn object(object: &Field) -> Checked {
    let (kind, name) = (object.at("kind").text(), object.at("metadata.name").text());
    if name.is_empty() {
        return Err(format!("{kind}: resource name may not be empty"));
    }
    fields(kind, object).map_err(|why| format!("The {kind} {name:?} is invalid: {why}"))
}

fn fields(kind: &str, object: &Field) -> Checked {
    let (name, spec) = (object.at("metadata.name"), object.at("spec"));
    if kind == "Service" {
        names::service(&name)?;
    }
    if !kind.starts_with("Role") {
        names::subdomain(&name)?;
    }
    names::metadata(&object.at("metadata"))?;
    match kind {
        "Deployment" => deployment::check(&spec),
        "Service" => service::check(&spec),
        "HorizontalPodAutoscaler" => scaling::autoscaler(&spec),
        "PodDisruptionBudget" => scaling::budget(&spec),
        "Secret" => extras::secret(object),
        "ConfigMap" => names::config_keys(&object.at("data")),
        "Namespace" => names::dns_label(&name),
        "PersistentVolumeClaim" => extras::claim(&spec),
        "Ingress" => extras::ingress(&spec),
        "NetworkPolicy" => extras::network_policy(&spec),
        "Job" => extras::job(&spec),
        "CronJob" => extras::cron_job(&spec),
        _ => Ok(()),
    }
}
