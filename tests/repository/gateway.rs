//! Runs the gateway's tests on a real nginx, to show that they accept an independent implementation.
//! This needs Python and micromamba.

use backlings_course::{Course, File};
use backlings_judge::TestFilter;

use super::stages::assert_passes;
use super::{root, run};

/// The other tests need active health checks, a retry budget, idempotency keys, a breaker,
/// `Retry-After`, tracing or the admin API, or they check a stated rule on which nginx differs:
///
/// - It forwards the headers that `Connection` lists.
/// - It takes a response that isn't HTTP for HTTP/0.9.
/// - Its read timeout also applies within a body, and its deadline doesn't interrupt an attempt.
/// - It buffers either all request bodies or none.
const TESTS: [(&str, &[&str]); 5] = [
    (
        "gateway_routing",
        &[
            "a_backend_that_closes_or_refuses_the_connection_is_502",
            "a_client_that_disconnects_ends_its_call",
            "a_late_response_is_504",
            "a_prefix_matches_whole_segments",
            "a_request_leaves_nothing_behind_on_its_connection",
            "a_slow_head_does_not_extend_the_timeout",
            "a_slow_receiver_slows_down_the_sender",
            "a_truncated_download_does_not_look_complete",
            "bodies_are_forwarded_with_any_framing",
            "large_bodies_are_streamed",
            "the_longest_prefix_wins",
            "the_method_target_and_headers_are_forwarded",
            "the_status_and_headers_are_returned",
            "waiting_requests_do_not_delay_others",
            "x_forwarded_for_has_only_the_clients_address",
        ],
    ),
    (
        "gateway_balancing",
        &[
            "concurrent_requests_are_spread_evenly",
            "each_service_has_one_rotation",
            "requests_go_to_the_backends_in_turn",
        ],
    ),
    (
        "gateway_retries",
        &[
            "a_discarded_response_is_closed_and_a_forwarded_one_is_final",
            "a_failed_attempt_is_retried",
            "a_post_is_retried_if_the_connection_was_refused",
            "a_slow_head_extends_neither_timeout",
            "each_attempt_has_its_own_timeout",
            "no_backend_is_tried_twice",
            "only_idempotent_methods_are_retried",
            "the_client_gets_the_last_attempts_result",
        ],
    ),
    (
        "gateway_breaker",
        &[
            "a_full_bulkhead_rejects_only_its_own_services_requests",
            "a_slot_is_freed_once_however_the_request_ends",
            "a_slot_is_held_during_retries_and_the_download",
            "a_timeout_frees_its_slot",
            "concurrent_requests_do_not_overfill_the_bulkhead",
        ],
    ),
    (
        "gateway_identity",
        &[
            "a_bucket_refills_continuously_up_to_the_burst",
            "a_client_cannot_set_or_remove_the_user_id",
            "a_request_without_a_valid_key_is_401",
            "concurrent_requests_do_not_share_a_token",
            "each_user_has_a_bucket_for_each_service",
            "the_backend_gets_the_user_instead_of_the_key",
            "the_key_and_the_rate_limit_come_before_the_bulkhead",
        ],
    ),
];

#[test]
#[ignore = "needs outside tools"]
fn deep_gateway_matches_nginx() {
    let prefix = root().join("target/tmp/nginx");
    let nginx = prefix.join("sbin/nginx");
    if !nginx.exists() {
        let prefix = prefix.to_str().unwrap();
        run(
            "micromamba",
            &["create", "-y", "-p", prefix, "-c", "conda-forge", "nginx"],
        );
    }
    let script = root().join("tools/checks/nginx_gateway.py");
    let start = toml::Value::from(vec![
        "python3",
        script.to_str().unwrap(),
        nginx.to_str().unwrap(),
    ]);
    let manifest = File {
        name: "backlings.toml".into(),
        bytes: format!("language = \"python\"\nstart = {start}\n").into(),
    };
    let course = Course::from_dir(root()).unwrap();
    for (name, tests) in TESTS {
        let stage = course.exercise(name).unwrap();
        for test in tests {
            let filter = Some(TestFilter::Contains(test.to_string()));
            assert_passes(&course, stage, vec![manifest.clone()], filter);
        }
    }
}
