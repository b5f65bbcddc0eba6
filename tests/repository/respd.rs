//! Runs respd's tests on a real Redis, so that the replies that they expect are known to be Redis's.

use backlings_course::{Course, File, LabServer};
use backlings_judge::TestFilter;
use backlings_judge::labs::find_server;

use super::root;
use super::skip::skip;
use super::stages::assert_passes;

/// The later stages have settings of their own, and count memory differently from Redis.
const STAGES: [&str; 3] = ["respd_protocol", "respd_strings", "respd_expiry"];

/// At its default frequency, Redis takes seconds to find a few expired keys among thousands.
const SCRIPT: &str = r#"exec "$1" --bind "${HOST:-127.0.0.1}" --port "$PORT" --dir "${DATA_DIR:-.}" --save '' --hz 500"#;

#[test]
#[ignore = "needs outside tools"]
fn deep_respd_matches_redis() {
    let redis = match find_server(LabServer::Redis) {
        Ok(program) => program.path,
        Err(reason) => return skip("deep_respd_matches_redis", reason),
    };
    let start = toml::Value::from(vec!["sh", "-c", SCRIPT, "sh", redis.to_str().unwrap()]);
    let manifest = File {
        name: "backlings.toml".into(),
        bytes: format!("language = \"python\"\nstart = {start}\n").into(),
    };
    let course = Course::from_dir(root()).unwrap();
    for name in STAGES {
        let stage = course.exercise(name).unwrap();
        let own_tests = Some(TestFilter::Contains(String::new()));
        assert_passes(&course, stage, vec![manifest.clone()], own_tests);
    }
}
