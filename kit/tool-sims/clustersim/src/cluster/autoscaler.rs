//! The HorizontalPodAutoscaler, with CPU and memory metrics.

use super::Cluster;
use crate::Manifests;
use crate::field::Field;
use crate::limit::unsupported;
use crate::quantity::{Share, milli};
use crate::workload::running;

/// The interval between scaling decisions, in seconds.
const PERIOD: i64 = 15;

/// The target usage per pod, in millicores or bytes.
#[derive(Clone, Copy)]
enum Target {
    Cpu(i64),
    Memory(i64),
}

/// The `behavior` settings for one scaling direction.
#[derive(Clone)]
struct Rules {
    window: i64,
    select: String,
    /// Rate limits, each a number of pods per period in seconds.
    policies: Vec<(Share, i64)>,
}

#[derive(Clone)]
struct Decision {
    at: i64,
    wish: i64,
    change: i64,
}

#[derive(Clone)]
pub(super) struct Autoscaler {
    min: i64,
    max: i64,
    targets: Vec<Result<Target, String>>,
    up: Rules,
    down: Rules,
    history: Vec<Decision>,
}

/// Reads a metric's target. Sidecars are assumed to be idle, but their requests count toward the
/// utilization of a `Resource` metric.
fn target(metric: &Field, pod: &Field, main: &Field) -> Result<Target, String> {
    let own = metric
        .get("containerResource")
        .filter(|source| source.at("container").value == main.at("name").value);
    let (source, containers) = match (metric.get("resource"), own) {
        (Some(source), _) => (source, running(pod)),
        (None, Some(source)) => (source, vec![main.clone()]),
        (None, None) => return Err(format!("no metrics are available for {}", metric.path)),
    };
    let resource = source.at("name").text();
    let amount = |unit: i64| {
        let request = |each: &Field| milli(&each.at("resources.requests").at(resource));
        let request = containers
            .iter()
            .try_fold(0_i64, |sum, each| Some(sum.saturating_add(request(each)?)));
        let share = request.map(|request| {
            request.saturating_mul(source.at("target.averageUtilization").int()) / 100
        });
        let amount = milli(&source.at("target.averageValue")).or(share);
        amount.map(|amount| amount / unit).filter(|amount| *amount > 0).ok_or(format!(
            "failed to get {resource} utilization: missing request for {resource} in a container"
        ))
    };
    match resource {
        "cpu" => amount(1).map(Target::Cpu),
        "memory" => amount(1000).map(Target::Memory),
        _ => Err(format!(
            "no metrics are available for the resource {resource:?}"
        )),
    }
}

fn rules(rules: &Field) -> Rules {
    let policy = |policy: &Field| {
        let share = if policy.at("type").text() == "Pods" {
            Share::Pods
        } else {
            Share::Percent
        };
        (
            share(policy.at("value").int()),
            policy.at("periodSeconds").int(),
        )
    };
    Rules {
        window: rules.at("stabilizationWindowSeconds").int(),
        select: rules.at("selectPolicy").text().into(),
        policies: rules.at("policies").items().iter().map(policy).collect(),
    }
}

impl Autoscaler {
    /// Reads the autoscaler from the manifests. The error explains why the Deployment is not
    /// autoscaled.
    pub fn read(manifests: &Manifests) -> Result<Self, String> {
        let deployment = manifests.deployment()?;
        let mut all = manifests.all("HorizontalPodAutoscaler");
        if all.len() > 1 {
            all.retain(|each| {
                each.at("spec.scaleTargetRef.name").value == deployment.at("metadata.name").value
            });
        }
        let spec = match &all[..] {
            [one] => one.at("spec"),
            [] if !manifests.all("ScaledObject").is_empty() => {
                return unsupported(
                    "KEDA",
                    "Use a HorizontalPodAutoscaler instead of a ScaledObject.",
                );
            }
            all => {
                return Err(format!(
                    "expected one HorizontalPodAutoscaler, got {}",
                    all.len()
                ));
            }
        };
        let reference = spec.at("scaleTargetRef");
        for (key, own) in [
            ("apiVersion", "apiVersion"),
            ("kind", "kind"),
            ("name", "metadata.name"),
        ] {
            let (expected, got) = (deployment.at(own).text(), reference.at(key).text());
            if got != expected {
                return Err(format!(
                    "FailedGetScale: scaleTargetRef.{key}: expected {expected:?}, got {got:?}"
                ));
            }
        }
        let (pod, main) = (manifests.pod()?, manifests.container()?);
        Ok(Self {
            min: spec.at("minReplicas").int(),
            max: spec.at("maxReplicas").int(),
            targets: spec
                .at("metrics")
                .items()
                .iter()
                .map(|metric| target(metric, &pod, &main))
                .collect(),
            up: rules(&spec.at("behavior.scaleUp")),
            down: rules(&spec.at("behavior.scaleDown")),
            history: Vec::new(),
        })
    }

    fn after(&self, time: i64) -> &[Decision] {
        &self.history[self.history.partition_point(|decision| decision.at <= time)..]
    }

    /// Returns how many more pods the policies allow adding (`direction` 1) or removing
    /// (`direction` -1).
    fn room(&self, rules: &Rules, direction: i64, now: i64, current: i64) -> i64 {
        let rooms = rules.policies.iter().map(|(share, period)| {
            let change: i64 = self
                .after(now - period)
                .iter()
                .map(|decision| decision.change)
                .sum();
            (share.rounded_up(current - change) - direction * change).max(0)
        });
        let room = match rules.select.as_str() {
            "Disabled" => None,
            "Min" => rooms.min(),
            _ => rooms.max(),
        };
        room.unwrap_or(0)
    }

    fn decide(&mut self, now: i64, current: i64, wish: i64) -> i64 {
        let wishes = |rules: &Rules| {
            self.after(now - rules.window)
                .iter()
                .map(|decision| decision.wish)
        };
        let goal = current.clamp(
            wishes(&self.up).fold(wish, i64::min),
            wishes(&self.down).fold(wish, i64::max),
        );
        let (least, most) = (
            current - self.room(&self.down, -1, now, current),
            current + self.room(&self.up, 1, now, current),
        );
        let result = goal.clamp(least, most).clamp(self.min, self.max);
        self.history.push(Decision {
            at: now,
            wish,
            change: result - current,
        });
        result
    }
}

impl Cluster {
    /// Returns the autoscaler's CPU target per pod, in millicores. The error explains why there is
    /// none.
    pub fn cpu_target(&self) -> Result<i64, String> {
        let mut cpu = Vec::new();
        for target in &self.autoscaler.as_ref()?.targets {
            if let Target::Cpu(amount) = target.as_ref()? {
                cpu.push(*amount);
            }
        }
        cpu.into_iter()
            .min()
            .ok_or("the autoscaler has no CPU metric".into())
    }

    fn wish(&self, target: &Result<Target, String>) -> i64 {
        let ready = self.ready();
        let limit = self
            .container
            .cpu_limit
            .filter(|limit| *limit > 0)
            .unwrap_or(i64::MAX);
        let (used, each) = match *target {
            Ok(Target::Cpu(each)) => (self.load.min(limit.saturating_mul(ready)), each),
            Ok(Target::Memory(each)) => (self.program.memory * ready, each),
            Err(_) => return self.replicas,
        };
        let work = used as f64 / each as f64;
        // Unready pods count as idle when scaling up and are ignored when scaling down.
        if ready > 0 && work > 1.1 * self.pods() as f64 {
            self.replicas.max(work.ceil() as i64)
        } else if work < 0.9 * ready as f64 {
            work.ceil() as i64
        } else {
            self.replicas
        }
    }

    pub(super) fn autoscale(&mut self) {
        // Scaling a Deployment to 0 disables its autoscaler.
        if self.now % PERIOD != 0 || self.replicas == 0 {
            return;
        }
        let targets = self
            .autoscaler
            .iter()
            .flat_map(|autoscaler| &autoscaler.targets);
        let wish = targets
            .map(|target| self.wish(target))
            .max()
            .unwrap_or(self.replicas);
        let Ok(autoscaler) = &mut self.autoscaler else {
            return;
        };
        let replicas = autoscaler.decide(self.now, self.replicas, wish);
        if replicas != self.replicas {
            self.log.note(
                self.now,
                format!(
                    "the autoscaler scales from {} to {replicas} pods",
                    self.replicas
                ),
            );
            self.replicas = replicas;
        }
    }
}
