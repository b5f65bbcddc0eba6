//! Finds Prometheus and Alertmanager. The tests start them, with the learner's configuration.

use super::toolset::Toolset;
use crate::external::tool::{Tool, Version, tool};

pub const PROMETHEUS: Tool = tool(
    &["prometheus"],
    Version(2, 31, 0),
    "Download it from https://prometheus.io/download/ and put it on your PATH, or run \
     `brew install prometheus` or `apt install prometheus`.",
);
pub const PROMTOOL: Tool = tool(
    &["promtool"],
    Version(2, 31, 0),
    "apt install prometheus (macOS: brew install prometheus)",
);
pub const ALERTMANAGER: Tool = tool(
    &["alertmanager", "prometheus-alertmanager"],
    Version(0, 23, 0),
    "Download it from https://prometheus.io/download/ and put it on your PATH, or run \
     `apt install prometheus-alertmanager`.",
);
const AMTOOL: Tool = tool(&["amtool"], ALERTMANAGER.minimum, ALERTMANAGER.install);

pub(super) const TOOLSET: Toolset = Toolset {
    tools: &[
        ("BACKLINGS_PROMETHEUS", &PROMETHEUS),
        ("BACKLINGS_PROMTOOL", &PROMTOOL),
        ("BACKLINGS_ALERTMANAGER", &ALERTMANAGER),
        ("BACKLINGS_AMTOOL", &AMTOOL),
    ],
    install: "Install it with `apt install prometheus prometheus-alertmanager`, or download both \
              from https://prometheus.io/download/ and put them on your PATH.",
};
