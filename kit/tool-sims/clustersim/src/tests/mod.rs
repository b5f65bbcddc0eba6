//! Each test makes one change to a valid sample manifest.

mod apply;
mod cluster;
mod extras;
mod references;

use crate::{Manifests, Program};

const SAMPLE: &str = include_str!("sample.yaml");

const WEB: Program = Program {
    image: "web:1",
    longest_request: 25,
    on_sigterm: |server| {
        server.stop_accepting();
        while server.in_flight() > 0 {
            server.wait(1);
        }
    },
    ..Program::SHOP
};

fn changed(from: &str, to: &str) -> Result<Manifests, String> {
    assert!(
        SAMPLE.contains(from),
        "the sample does not contain {from:?}"
    );
    Manifests::apply(&SAMPLE.replacen(from, to, 1))
}

/// Like [`changed`], with the sample application's image and one more object.
fn extended(from: &str, to: &str, object: &str) -> Manifests {
    assert!(
        SAMPLE.contains(from),
        "the sample does not contain {from:?}"
    );
    let text = SAMPLE.replacen(from, to, 1).replace("web:1", "shop:1.0");
    Manifests::apply(&format!("{object}\n---\n{text}")).unwrap()
}
