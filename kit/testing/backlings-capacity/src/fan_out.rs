//! Divides posts between fan-out on write and fan-out on read, by a threshold of followers.

use crate::workload::{Flow, Workload};

/// Lets a sheet set `threshold` under `[settings]`. The posts of accounts with more followers than
/// that are pulled by readers, and the others are pushed. Without a threshold, all are pushed.
#[derive(Clone, Debug)]
pub struct FanOut {
    /// The write flow that inserts posts into timelines. Its `requests` assume that all are pushed.
    pub push: String,
    /// The flow that reads an author's posts. Its `requests` assume that all are pulled.
    pub pull: String,
    /// The accounts, grouped by their number of followers.
    pub accounts: Vec<Accounts>,
}

/// The accounts that have the same number of followers.
#[derive(Clone, Copy, Debug)]
pub struct Accounts {
    /// The followers of each account.
    pub followers: f64,
    /// The posts of all these accounts together.
    pub posts_per_day: f64,
    /// How many of these accounts the average user follows.
    pub followed: f64,
}

impl Workload {
    /// Returns the workload that a threshold leaves, in which `fan_out` has only the pushed accounts.
    pub(crate) fn at_threshold(&self, threshold: Option<f64>) -> Self {
        let mut workload = self.clone();
        let Some(fan_out) = &mut workload.fan_out else {
            return workload;
        };

        let inserts = |accounts: &[Accounts]| -> f64 {
            let each = accounts.iter().map(|it| it.followers * it.posts_per_day);
            each.sum()
        };
        let follows =
            |accounts: &[Accounts]| -> f64 { accounts.iter().map(|it| it.followed).sum() };
        let (pushed, pulled): (Vec<_>, Vec<_>) = fan_out
            .accounts
            .iter()
            .partition(|it| threshold.is_none_or(|threshold| it.followers <= threshold));

        for flow in &mut workload.flows {
            if flow.name == fan_out.push {
                flow.requests
                    .push(inserts(&pushed) / inserts(&fan_out.accounts));
                if pushed.is_empty() {
                    flow.stored.clear();
                }
            } else if flow.name == fan_out.pull {
                flow.requests
                    .push(follows(&pulled) / follows(&fan_out.accounts));
            }
        }
        fan_out.accounts = pushed;
        workload
    }

    /// Returns the number of writes that the largest pushed post causes, if `flow` pushes posts.
    pub(crate) fn largest_push(&self, flow: &Flow) -> Option<f64> {
        let fan_out = self.fan_out.as_ref().filter(|it| it.push == flow.name)?;
        let followers = fan_out.accounts.iter().map(|it| it.followers);
        followers.reduce(f64::max)
    }

    /// Returns the name of the flow that writes the posts, if `flow` pushes them.
    pub(crate) fn source_of_push(&self, flow: &Flow) -> Option<&str> {
        let fan_out = self.fan_out.as_ref().filter(|it| it.push == flow.name)?;
        self.flow(&fan_out.pull)?.reads.as_deref()
    }
}
