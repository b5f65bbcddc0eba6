//! Checks that the kit writes the markers that backlings recognizes.

use std::collections::HashSet;
use std::fs;

use backlings_judge::markers;

use super::root;

fn read(path: &str) -> String {
    fs::read_to_string(root().join(path)).unwrap()
}

/// Returns a kit file's code without its comments, docstrings and unit tests. Its only line breaks
/// are those that its strings print, and it has no `::`, so neither a parameter such as `expected: u32`
/// nor a path such as `Request::new` passes for a marker.
fn code_of(path: &str) -> String {
    // The slashes of a URL don't start a comment.
    let source = read(&format!("kit/{path}")).replace("://", ":");
    let is_python = path.ends_with(".py");

    let code = if is_python {
        source.split("\"\"\"").step_by(2).collect()
    } else {
        source.split("#[cfg(test)]").next().unwrap().to_string()
    };

    let comment = if is_python { "# " } else { "//" };
    let lines = code.lines().map(|line| line.split(comment).next().unwrap());
    let code = lines.map(str::trim_start).collect::<Vec<_>>().join("\n");

    // A backslash at the end of a line continues a string.
    let one_line = code.replace("\\\n", "").replace('\n', " ");
    one_line.replace("\\n", "\n").replace("::", " ")
}

#[track_caller]
fn assert_written(marker: &str, writers: &[&str]) {
    for path in writers {
        assert!(
            code_of(path).contains(marker),
            "kit/{path} doesn't write {marker:?}, which crates/judge/src/verdict/markers.rs expects"
        );
    }
}

/// Checks a list of markers, each of which has one writer.
#[track_caller]
fn assert_each_written<const N: usize>(markers: [&str; N], writers: [&str; N]) {
    for (marker, writer) in markers.into_iter().zip(writers) {
        assert_written(marker, &[writer]);
    }
}

/// Checks that `writers` print `label` before a value, and returns the value that `marker` has there.
#[track_caller]
fn value_after<'a>(label: &str, marker: &'a str, writers: &[&str]) -> &'a str {
    assert_written(&format!("\n{label}"), writers);
    marker.strip_prefix(label).unwrap()
}

#[test]
fn the_summary_of_a_design() {
    assert_written(
        markers::DESIGN_SUMMARY,
        &["testing/backlings-capacity/src/check.rs"],
    );
}

#[test]
fn the_figures_of_a_performance_ticket() {
    assert_written(
        markers::MEASUREMENT,
        &["projects/learner-tests/src/ticket/mod.rs"],
    );
}

#[test]
fn unfinished_code() {
    assert_written(
        markers::TODO_PREFIX,
        &[
            "testing/learner-files/src/queries.rs",
            "testing/learner-files/src/sql.rs",
            "labs/shellbed/src/source.rs",
        ],
    );
}

#[test]
fn inputs_and_results() {
    assert_written(markers::CONTEXT_LINE, &["testing/counted/src/deadline.rs"]);

    let assertions = [
        "testing/counted/src/expect.rs",
        "labs/shellbed/src/run.rs",
        "python/practice_results.py",
        "go/check/check.go",
    ];
    assert_written(markers::EXPECTED, &assertions);
    assert_written(markers::ACTUAL, &assertions);
    assert_written(
        markers::ACTUAL,
        &["python/thread_scheduler.py", "go/problem/limits.go"],
    );

    let got = format!("{} ", markers::GOT_LABEL);
    assert_written(&format!("\n{got}"), &["labs/labbed/src/lib.rs"]);
    assert_written(
        &format!("  {got}"),
        &["projects/ordersbed/src/invariants.rs"],
    );

    // `expect!` writes the label and the value from separate strings.
    let value_start = markers::CAUGHT_PANIC.find(':').unwrap() + ":   ".len();
    let (label, value) = markers::CAUGHT_PANIC.split_at(value_start);
    assert_written(&format!("\"{label}\""), &["testing/counted/src/expect.rs"]);
    assert_written(
        &format!("\"{value}{{message}}"),
        &["testing/counted/src/expect.rs"],
    );

    let status = format!("{}{{status}}", markers::ACTUAL_STATUS);
    assert_written(&status, &["services/blackbox/src/response.rs"]);
}

#[test]
fn text_that_varies_between_runs() {
    assert_written(
        markers::CASE_LINE,
        &[
            "testing/seeded/src/lib.rs",
            "labs/labbed/src/database.rs",
            "labs/labbed/src/redis.rs",
        ],
    );

    // The line break comes from the text that precedes these markers.
    let transcript = markers::TRANSCRIPT.trim_start_matches('\n');
    assert_written(
        transcript,
        &[
            "testing/loopback/src/client.rs",
            "projects/ordersbed/src/trace.rs",
        ],
    );
    let trace = markers::SIMULATION_TRACE.trim_start_matches('\n');
    assert_written(trace, &["simulation/netsim/src/sim.rs"]);
}

#[test]
fn time_limits() {
    let deadlines = [
        "testing/counted/src/deadline.rs",
        "services/blackbox/src/http.rs",
        "services/subprocess/src/readiness.rs",
        "labs/shellbed/src/run.rs",
        "projects/ordersbed/src/environment.rs",
    ];
    assert_written(markers::TIMED_OUT, &deadlines);
    assert_written(markers::TIMEOUT_CONTEXT, &deadlines);

    let growth = [
        "testing/counted/src/growth.rs",
        "python/practice_growth.py",
        "go/problem/growth.go",
    ];
    assert_written(markers::GROWS_TOO_FAST, &growth);
    assert_written(
        markers::PYTHON_TIME_LIMIT,
        &["python/practice_interpreter.py"],
    );
    assert_written(markers::OPERATION_LIMIT, &["testing/counted/src/counts.rs"]);
    assert_written(markers::INFINITE_LOOP, &["testing/counted/src/counts.rs"]);
    assert_written(markers::BLOCKED, &["testing/counted/src/deadline.rs"]);

    // A deadline's question mark is the first character of its context.
    let question = markers::INFINITE_LOOP.trim_end_matches('?');
    assert_written(question, &["testing/counted/src/deadline.rs"]);
}

#[test]
fn simulators() {
    assert_written(
        markers::SIMULATOR_LIMITATION,
        &["tool-sims/simkit/src/limitation.rs"],
    );
}

#[test]
fn commands_that_reproduce_a_failure() {
    assert_written(markers::SEED_COMMAND, &["testing/seeded/src/lib.rs"]);
    assert_written(
        markers::SCENARIO_HEADING,
        &["simulation/prodsim/src/incident/replay_hint.rs"],
    );
    assert_written(
        markers::REPRODUCTION_HEADING,
        &["services/blackbox/src/reproduce/mod.rs"],
    );
    assert_written(
        markers::REPRODUCTION_REMARK,
        &["services/blackbox/src/reproduce/mod.rs"],
    );
    assert_each_written(
        markers::POINTERS,
        [
            "testing/seeded/src/lib.rs",
            "projects/raftbed/src/sim/report.rs",
            "projects/ordersbed/src/trace.rs",
            "projects/ordersbed/src/trace.rs",
        ],
    );
}

#[test]
fn evidence_in_reports() {
    assert_each_written(
        markers::EVENT_LABELS,
        [
            "projects/gateway-api/src/report.rs",
            "projects/raftbed/src/sim/report.rs",
        ],
    );
    assert_written(
        markers::EVENT_LABELS[0],
        &["projects/parcels-api/src/report.rs"],
    );
    assert_each_written(
        markers::FINDING_LABELS,
        ["services/blackbox/src/compared.rs"; 4],
    );

    let fault = format!("\"{}", markers::INJECTED_FAULT);
    assert_written(&fault, &["projects/ordersbed/src/call.rs"]);
}

#[test]
fn labels_in_reports() {
    let protocols = [
        "services/socketbed/src/receive.rs",
        "projects/httpd-api/src/expect.rs",
        "projects/respd-api/src/client.rs",
    ];
    assert_written(markers::EXPECTED_LABEL, &protocols);
    assert_written(markers::RECEIVED_LABEL, &protocols);
    assert_written(
        markers::ACTUAL_LABEL,
        &[
            "projects/conduit-system/src/routes/faults.rs",
            "projects/gateway-api/src/gateway.rs",
        ],
    );

    assert_written(
        markers::WRONG_PORT,
        &["services/subprocess/src/readiness.rs"],
    );
    assert_written(markers::REQUEST_LABEL, &["services/blackbox/src/report.rs"]);
    assert_written(markers::PROCESS_LABEL, &["services/blackbox/src/report.rs"]);
    assert_written(markers::EMPTY_LOG, &["services/blackbox/src/report.rs"]);
    assert_written(
        markers::RESPONSE_LABEL,
        &["services/blackbox/src/report.rs"],
    );
    assert_written(
        markers::LOG_TAIL_LABEL,
        &["services/blackbox/src/report.rs"],
    );
    assert_written(
        markers::LOG_LABEL,
        &[
            "services/blackbox/src/report.rs",
            "services/socketbed/src/report.rs",
            "projects/gateway-api/src/report.rs",
            "projects/ordersbed/src/trace.rs",
            "projects/raftbed/src/sim/report.rs",
        ],
    );
}

#[test]
fn traffic_and_asides_in_reports() {
    assert_written(
        markers::TRAFFIC_LABEL,
        &["services/socketbed/src/report.rs"],
    );
    assert_written(
        markers::CLIENT_SENDS,
        &["projects/gateway-api/src/pending.rs"],
    );

    // `socketbed` writes the client's name and its action from separate strings.
    let action = markers::CLIENT_SENDS.trim_start();
    assert_written(
        &format!("\"{action}{{}}\""),
        &["services/socketbed/src/report.rs"],
    );

    let nothing = format!("\"{}\"", markers::NOTHING_RECEIVED);
    assert_written(&nothing, &["services/socketbed/src/receive.rs"]);

    assert_each_written(
        markers::ASIDE_LABELS,
        [
            "projects/gateway-api/src/report.rs",
            "projects/httpd-api/src/expect.rs",
            "services/blackbox/src/report.rs",
            "services/socketbed/src/report.rs",
            "projects/ordersbed/src/trace.rs",
            "services/subprocess/src/stacks.rs",
        ],
    );
}

#[test]
fn hangs_and_exits() {
    assert_written(
        markers::STACKS_LABEL,
        &["services/subprocess/src/stacks.rs"],
    );
    assert_written(
        markers::BUSY_PROGRAM,
        &["services/subprocess/src/stacks.rs"],
    );
    assert_written(
        markers::EXIT_STATUS,
        &["services/subprocess/src/process.rs"],
    );
    assert_written(markers::DURING, &["services/subprocess/src/readiness.rs"]);
    assert_written(markers::STARTUP, &["services/socketbed/src/server.rs"]);
}

#[test]
fn exceeded_limits() {
    let go = "go/problem/limits.go";
    let python = "python/practice_budgets.py";
    assert_written(
        markers::CPU_TIME,
        &[
            "testing/counted/src/deadline.rs",
            "services/subprocess/src/readiness.rs",
            go,
        ],
    );
    assert_written(markers::GO_TIME_LIMIT, &[go]);
    assert_written(markers::TOO_SLOW, &["python/practice_interpreter.py", go]);
    assert_written(markers::STEP_LIMIT, &["testing/counted/src/budget.rs"]);
    assert_written(markers::QUERY_LIMIT, &["testing/sqlcheck/src/questions.rs"]);
    assert_written(markers::ALLOCATION_LIMIT, &[python, go]);
    assert_written(
        markers::CALL_LIMIT,
        &[python, "tool-sims/awssim/src/faults.rs"],
    );
    assert_written(markers::READ_LIMIT, &[python]);

    let assertions = ["testing/counted/src/expect.rs", "go/check/check.go"];
    let bound = value_after("expected: ", markers::UPPER_BOUND, &assertions);
    assert_written(&format!("\"{bound}\""), &assertions);

    let call = value_after(
        "actual:   ",
        markers::REJECTED_CALL,
        &["python/practice_results.py"],
    );
    assert_written(
        &format!("\"{call}"),
        &["../exercises/01_data_structures/binary_search/python/test_binary_search.py"],
    );
}

#[test]
fn missing_results() {
    assert_written(
        markers::ANY_TIMEOUT,
        &[
            "services/socketbed/src/client.rs",
            "services/socketbed/src/receive.rs",
        ],
    );
    assert_written(markers::NO_RETURN, &["go/problem/limits.go"]);
    assert_written(
        markers::NO_RESPONSE,
        &[
            "services/blackbox/src/request.rs",
            "tool-sims/awssim/src/faults.rs",
        ],
    );
    assert_written(
        markers::CLOSED_CONNECTION,
        &[
            "services/blackbox/src/http.rs",
            "testing/loopback/src/client.rs",
            "services/socketbed/src/receive.rs",
        ],
    );
    assert_written(
        markers::ANY_EXIT,
        &[
            "services/subprocess/src/process.rs",
            "labs/shellbed/src/run.rs",
        ],
    );

    let deadlock = format!("\"{}: ", markers::DEADLOCK);
    assert_written(
        &deadlock,
        &["python/thread_scheduler.py", "go/turns/report.go"],
    );
}

#[test]
fn coarse_results_and_crashes() {
    assert_written(
        markers::EXPECTED_STATUS,
        &["services/blackbox/src/response.rs"],
    );
    assert_written(markers::WRONG_EXIT_STATUS, &["labs/shellbed/src/run.rs"]);
    assert_written(
        markers::PYTHON_EXCEPTION,
        &["python/practice_interpreter.py"],
    );
    assert_written(
        markers::GO_PANIC,
        &["go/check/report_panic.go", "go/problem/limits.go"],
    );

    let panic = format!("{}: {{message}}", markers::RUST_PANIC);
    assert_written(
        &panic,
        &[
            "testing/counted/src/expect.rs",
            "simulation/prodsim/src/cluster/ingress.rs",
        ],
    );

    // The kits write the label, and each language spells the value.
    let assertions = [
        "testing/counted/src/expect.rs",
        "python/practice_results.py",
        "go/check/check.go",
    ];
    let value = |marker| value_after("actual:   ", marker, &assertions);
    assert_eq!(
        markers::BOOLEAN_RESULTS.map(value),
        ["true", "false", "True", "False"]
    );
    assert_eq!(value(markers::NONE_RESULT), "None");
}

#[test]
fn assertions_of_one_line() {
    let comparison = format!(
        "{}{{expected:?}},{}",
        markers::INLINE_EXPECTED,
        markers::INLINE_ACTUAL
    );
    assert_written(
        &comparison,
        &[
            "tool-sims/clustersim/src/cluster/autoscaler.rs",
            "testing/counted/src/problem.rs",
        ],
    );
}

#[test]
fn every_marker_is_tested() {
    // The names of wrong answers come from the course, so `parts` checks their prefix.
    let tests = read("tests/repository/markers.rs") + &read("tests/repository/parts.rs");
    let is_separator = |character: char| !character.is_alphanumeric() && character != '_';
    let words: HashSet<&str> = tests.split(is_separator).collect();

    let module = read("crates/judge/src/verdict/markers.rs");
    for declaration in module.split("pub const ").skip(1) {
        let (name, rest) = declaration.split_once(':').unwrap();
        // A list of other markers has no phrase of its own.
        let (value, _) = rest.split_once(";\n").unwrap();
        if value.contains('"') {
            assert!(words.contains(name), "no test checks who writes {name}");
        }
    }
}
