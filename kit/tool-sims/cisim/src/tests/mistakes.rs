//! Checks that common mistakes are caught, and that the message names the cause.

use sim_common::note;

use super::{MAIN, failure_reason, hub, lab};
use crate::{Error, Run};

#[track_caller]
fn assert_invalid(result: Result<Run, Error>, cause: &str) {
    assert!(
        matches!(&result, Err(Error::Invalid(why)) if why.contains(cause)),
        "{cause}: {result:?}"
    );
}

#[test]
fn a_workflow_that_github_rejects_is_invalid() {
    for (keys, cause) in [
        ("STEPS: [{id: a, run: ls}, {id: A, run: ls}]", "two steps"),
        ("STEPS: [{id: a.b, run: ls}]", "the step ID `a.b`"),
        ("STEPS: [{run: ls, env: }]", "must be a mapping"),
        ("env: {A: '${{ success() }}'}, OK", "only available in `if`"),
        (
            "outputs: {a: \"${{ hashFiles('a') }}\"}, OK",
            "only available in steps",
        ),
        ("environment: '${{ env.A }}', OK", "the `env` context"),
        (
            "services: {db: {image: '${{ secrets.A }}'}}, OK",
            "the `secrets` context",
        ),
        (
            "strategy: {matrix: {db: [a], exclude: [os: b]}}, OK",
            "the key `os`",
        ),
        ("if: !cancelled() , OK", "leading `!`"),
        (
            "STEPS: [uses: action/checkout@v7]",
            "did you mean `actions/checkout`",
        ),
        ("STEPS: [uses: actions/setup-rust@v1]", "no action"),
        ("STEPS: [uses: actions/checkout@latest]", "no version"),
        (
            "STEPS: [{uses: actions/setup-go@v6, with: {go-version: 1.20}}]",
            "YAML reads 1.20",
        ),
        (
            "strategy: {matrix: {v: [3.10]}}, \
             STEPS: [{uses: actions/setup-python@v6, with: {python-version: '${{ matrix.v }}'}}]",
            "YAML reads 3.10",
        ),
    ] {
        assert_invalid(hub("push", &format!("a: {{{keys}}}"), MAIN), cause);
    }

    for (on, cause) in [
        ("{schedule: [cron: 0 24 * * *]}", "cron expression"),
        (
            "{workflow_dispatch: {inputs: {a: {type: choice}}}}",
            "options",
        ),
    ] {
        assert_invalid(hub(on, "a: {OK}", MAIN), cause);
    }
}

#[test]
fn nested_keys_have_their_own_contexts() {
    let service = "{db: {image: a, env: {A: '${{ secrets.A }}${{ env.A }}'}}}";
    let environment = "{name: staging, url: '${{ steps.a.outputs.url }}'}";
    let jobs = format!("a: {{services: {service}, environment: {environment}, OK}}");

    assert!(hub("push", &jobs, MAIN).unwrap().green());
}

#[test]
fn a_runner_must_exist() {
    for (label, exists) in [
        ("ubuntu-24.04", true),
        ("ubuntu-24.04-arm", true),
        ("macos-15", true),
        ("windows-11-arm", true),
        ("ubuntu-20.04", false),
        ("ubuntu-23.04", false),
        ("ubuntu-24", false),
        ("macos-13", false),
        ("windows-2019", false),
        ("[ubuntu-latest, macos-latest]", false),
    ] {
        let jobs = format!("a: {{runs-on: {label}, steps: [run: ls]}}");
        assert_eq!(hub("push", &jobs, MAIN).is_ok(), exists, "{label}");
    }
}

#[test]
fn a_step_fails_where_the_runner_fails_it() {
    let upload = "{uses: actions/upload-artifact@v4, with: {path: f}}";
    for (steps, cause) in [
        ("run: carg test", "did you mean `cargo`"),
        ("run: echo a >> $GITHUB_OUTPUT", "`name=value`, got `a`"),
        ("run: echo 'a<<END' >> $GITHUB_ENV", "no line with `END`"),
        ("run: 'echo ::set-env name=A::b'", "disabled `::set-env`"),
        (
            "{uses: actions/cache@v5, with: {path: a, key: 'a,b'}}",
            "commas",
        ),
        (
            &format!("run: touch f, {upload}, {upload}"),
            "already has an artifact",
        ),
    ] {
        let reason = failure_reason(steps);
        assert!(reason.contains(cause), "{steps}: {reason}");
    }
}

#[test]
fn a_job_passes_on_an_output_unless_it_is_masked() {
    for (script, is_passed) in [
        ("echo v=x1 >> $GITHUB_OUTPUT", true),
        ("echo ::set-output name=v::x1", true),
        ("echo ::add-mask::x1; echo v=x1 >> $GITHUB_OUTPUT", false),
    ] {
        let outputs = "outputs: {v: '${{ steps.s.outputs.v }}'}";
        let check = "b: {needs: a, STEPS: [run: 'test x1 = \"${{ needs.a.outputs.v }}\"']}";
        let jobs = format!("a: {{{outputs}, STEPS: [{{id: s, run: '{script}'}}]}}, {check}");

        let run = hub("push", &jobs, MAIN).unwrap();
        assert_eq!(run.green(), is_passed, "{script}");
    }
    assert!(note::was_shown("deprecated `::set-output`"));
    assert!(note::was_shown("drops the output `v`"));
}

#[test]
fn a_reference_to_nothing_gets_a_warning() {
    for (expression, cause) in [
        ("needs.a.outputs.v", "`a` isn't in the job's own `needs`"),
        ("needs.b.outputs.v", "`b` doesn't list `v` under `outputs`"),
        ("needs.b.output.v", "`output` in place of `outputs`"),
        ("steps.t.outputs.v", "no earlier step has the ID `t`"),
        ("steps.s.outputs.w", "didn't append `w=...`"),
        ("matrix.database", "no matrix with the key `database`"),
        ("github.branch", "no such property"),
        ("hashFiles('Cargo.lock')", "isn't checked out yet"),
        ("github.ref == 'main'", "`github.ref` is never 'main'"),
    ] {
        let steps = format!("STEPS: [{{id: s, run: ls}}, {{if: \"{expression}\", run: ls}}]");
        let jobs = format!("a: {{OK}}, b: {{needs: a, OK}}, c: {{needs: b, {steps}}}");

        hub("push", &jobs, MAIN).unwrap();
        assert!(note::was_shown(cause), "{expression}");
    }
}

#[test]
fn a_key_of_another_matrix_combination_gets_no_warning() {
    let strategy = "strategy: {matrix: {v: [1], include: [{v: 2, experimental: true}]}}";
    let jobs = format!("a: {{{strategy}, STEPS: [{{if: matrix.experimental, run: ls}}]}}");

    hub("push", &jobs, MAIN).unwrap();

    assert!(!note::was_shown("matrix.experimental"));
}

#[test]
fn a_condition_that_is_partly_in_braces_gets_a_warning() {
    for (condition, is_string) in [("${{ 41 }} == 42", true), ("${{ 41 == 43 }}", false)] {
        hub("push", &format!("a: {{if: '{condition}', OK}}"), MAIN).unwrap();

        let warning = format!("`if: {condition}` as always true");
        assert_eq!(note::was_shown(&warning), is_string, "{condition}");
    }
}

#[test]
fn a_pipeline_that_gitlab_rejects_is_invalid() {
    for (keys, cause) in [
        ("image: a\ndefault: {image: b}", "both at the top level"),
        ("cache: {key: a/b}", "contains `/`"),
        ("cache: {key: {files: [a, b, c]}}", "more than two files"),
        (
            "b: {script: ls, start_in: 1 min}",
            "without `when: delayed`",
        ),
        ("variables: {V: 3.10}\nimage: python:$V", "YAML reads 3.10"),
    ] {
        assert_invalid(lab(&format!("a: {{script: ls}}\n{keys}"), MAIN), cause);
    }
}

#[test]
fn a_dotenv_report_is_parsed_as_in_gitlab() {
    for (content, is_accepted) in [
        ("A=b", true),
        ("A = b ", true),
        ("b\\nA=b", false),
        ("A=b\\n", false),
        ("export A=b", false),
    ] {
        let source = format!(
            "a: {{script: 'echo -e \"{content}\" > f', artifacts: {{reports: {{dotenv: f}}}}}}\n\
             b: {{stage: deploy, script: 'test \"$A\" = b'}}"
        );

        let run = lab(&source, MAIN).unwrap();
        assert_eq!(run.green(), is_accepted, "{content}");
        assert_eq!(run.jobs[0].reason.contains("NAME=value"), !is_accepted);
    }
}
