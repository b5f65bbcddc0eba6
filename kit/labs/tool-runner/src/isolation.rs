//! The environment that keeps a program away from the learner's accounts and from the network.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use backlings_offline::Blackhole;

static BLACKHOLE: LazyLock<Blackhole> = LazyLock::new(|| {
    Blackhole::start("Labs have no network access").expect("the tests can listen on loopback")
});

/// Returns the variables that every tool and script gets.
pub(crate) fn variables() -> BTreeMap<String, String> {
    let mut variables = BTreeMap::from(BLACKHOLE.variables().map(|(name, it)| (name.into(), it)));
    // A script can still talk to the lab's own servers.
    variables.insert("no_proxy".into(), "127.0.0.1".into());
    variables
}
