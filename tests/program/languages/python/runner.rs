//! Tests that an answer is judged as ordinary Python code, on any supported interpreter.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use backlings_judge::Python;

use super::{DIR, answer, judge, own_file, workspace};
use crate::support::installers::install;
use crate::support::pty::Terminal;
use crate::support::{TestProject, assert_has_all, one_line, skip, stderr, stdout, write};

/// A linear solution that recurses through `@cache` once for each of 16,000 values.
const MEMOIZED: &str = "@cache
def best(i: int) -> int:
    return nums[i] + max(0, best(i + 1)) if i < len(nums) else 0
return max(map(best, range(len(nums))))";

fn official_workspace() -> TestProject {
    let project = TestProject::course(&[]);
    let output = project.run(&["init", "workspace", "--no-git", "--language", "python"]);
    assert!(output.status.success(), "{}", stderr(&output));
    project
}

/// Replaces the only step of an official problem's stub with `body`, and returns the file's path.
fn fill_in(project: &TestProject, problem: &str, body: &str) -> PathBuf {
    let name = problem.rsplit('/').next().unwrap();
    let file = format!("exercises/{problem}/python/{name}.py");
    let stub = fs::read_to_string(PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(&file)).unwrap();
    let (start, _) = stub.split_once("raise NotImplementedError").unwrap();
    let path = project.workspace().join(file);
    write(
        &path,
        &format!("{start}{}\n", body.replace('\n', "\n        ")),
    );
    path
}

#[test]
#[ignore = "needs outside tools"]
fn deep_python_has_the_usual_streams_threads_and_names() {
    let project = workspace();
    for setup in [
        "sys.stdout.reconfigure(encoding='utf-8', line_buffering=True)",
        "sys.stdout = io.TextIOWrapper(sys.stdout.buffer); print('é')",
        "sys.stdout = io.TextIOWrapper(sys.stdout.detach())",
        "sys.stderr.buffer.write(b'\\xff\\n'); sys.stdout.close()",
        "import faulthandler; faulthandler.enable(); assert not sys.stdout.isatty()",
        "assert sys.stdin.buffer.read() == b'' and callable(exit)",
        "assert json.loads('1') == median([1]) == datetime.date.min.day == pow(3, 2, 8)",
        "import threading; threading.stack_size(1 << 26); threading.Timer(99, print).start()",
        "if __name__ == '__main__': input()",
    ] {
        let source = format!("{setup}\n{}", answer("return 2 * n"));
        write(&own_file(&project), &source);
        assert_eq!(project.verdict("double").1["verdict"], "passed", "{setup}");
    }
    let recursive = answer("down = lambda i: i and 1 + down(i - 1)\nreturn down(6000) // 3000 * n");
    write(
        &own_file(&project),
        &format!("sys.setrecursionlimit(10**6)\n{recursive}"),
    );
    assert_eq!(project.verdict("double").1["verdict"], "passed");

    write(
        &own_file(&project),
        &answer("sys.stdout.buffer.write(b'got %d' % n)"),
    );
    assert_has_all(&stdout(&project.run(&["run", "double"])), &["got 2"]);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_python_says_when_an_earlier_call_left_state_behind() {
    let project = workspace();
    let says_so = |body: &str| {
        let verdict = judge(&project, body);
        assert_eq!(verdict["verdict"], "tests_failed");
        verdict.to_string().contains("an earlier call")
    };
    assert!(says_so(
        "Solution.seen = getattr(self, 'seen', []) + [n, n]\nreturn sum(self.seen)"
    ));
    assert!(!says_so("return n * n"));
}

#[test]
#[ignore = "needs outside tools"]
fn deep_python_runs_on_a_restricted_machine() {
    let project = workspace();
    write(&own_file(&project), &answer("return 2 * n"));
    let dir = project.workspace().join(DIR);
    for restriction in [
        "import resource; resource.setrlimit(resource.RLIMIT_AS, (200 << 20, 200 << 20))",
        "def refuse(thread): raise RuntimeError(\"can't start new thread\")\n\
         import threading; threading.Thread.start = refuse",
        "import sys; sys.modules['ctypes'] = None",
    ] {
        let script = format!("{restriction}\nimport unittest; unittest.main('test_double')");
        let mut python = Command::new("python3");
        let output = python.args(["-B", "-c", &script]).current_dir(&dir);
        assert_has_all(&stderr(&output.output().unwrap()), &["Ran 2 tests", "OK"]);
    }

    // This stands for an installation that lacks a part of the standard library.
    let prelude = project.course_dir().join("kit/python/prelude.py");
    write(&prelude, "import _missing\n");
    let (code, verdict) = project.verdict("double");
    assert_eq!(code, 3);
    assert_has_all(&verdict.to_string(), &["can't run the tests", "_missing"]);

    // This stands for a program that kills processes to save memory.
    if cfg!(unix) {
        write(&prelude, "import os\nos.kill(os.getpid(), 9)\n");
        let (code, verdict) = project.verdict("double");
        assert_eq!(code, 3);
        assert_has_all(&verdict.to_string(), &["can't run the tests", "SIGKILL"]);
    }
}

#[test]
#[ignore = "needs outside tools"]
fn deep_python_stub_is_an_ordinary_script() {
    let project = official_workspace();
    let body = "seen: DefaultDict[int, List[int]] = defaultdict(list)
heapq.heapify(nums)
return [bisect_left(nums, target), len(seen), gcd(4, 6), TreeNode(7).val]";
    let path = fill_in(&project, "01_data_structures/two_sum", body);
    let extra =
        "\n\nM = inf = 9\n\n\ndef add() -> None: ...\n\n\nprint(Solution().twoSum([1], M))\n";
    write(&path, &(fs::read_to_string(&path).unwrap() + extra));
    let script = Command::new("python3").arg("-B").arg(&path).output();
    assert_eq!(stdout(&script.unwrap()), "[1, 0, 2, 7]\n");

    // This distribution of pyright includes Node.js, so it downloads nothing when it runs.
    let tools = install(&[(
        "pyright/bin",
        "python3 -m venv pyright && pyright/bin/pip install --disable-pip-version-check basedpyright",
    )]);
    let mut pyright = Command::new(format!("{tools}/basedpyright"));
    pyright.args(["--level", "error"]).arg(&path);
    let report = pyright.current_dir(project.workspace()).output().unwrap();
    assert!(report.status.success(), "{}", stdout(&report));
}

#[test]
#[ignore = "needs outside tools"]
fn deep_interpreters_agree_on_verdicts() {
    let project = official_workspace();
    let cases = [
        ("01_data_structures/kadane", MEMOIZED, "passed"),
        (
            "01_data_structures/kadane",
            "@cache\ndef best(i): return max(map(best, [i + 1]))\nreturn best(0)",
            "tests_failed",
        ),
        (
            "20_coding_practice/tree_diameter",
            "paths = []
def height(node):
    if not node: return 0
    heights = list(map(height, (node.left, node.right)))
    paths.append(sum(heights))
    return 1 + max(heights)
height(root)
return max(paths)",
            "passed",
        ),
        (
            "20_coding_practice/maximum_profit_job_scheduling",
            "jobs = sorted(zip(startTime, endTime, profit)) + [(inf, inf, 0)]
@cache
def best(i):
    if i == len(profit): return 0
    return max(best(i + 1), jobs[i][2] + best(sum(job[0] < jobs[i][1] for job in jobs)))
return best(0)",
            "tests_failed",
        ),
        (
            "20_coding_practice/rotate_image",
            "print(f'before: {matrix}')
for r, c in combinations(range(len(matrix)), 2):
    matrix[r][c], matrix[c][r] = matrix[c][r], matrix[r][c]
for row in matrix: row.reverse()",
            "passed",
        ),
        (
            "20_coding_practice/rotate_image",
            "print(matrix)\nmatrix[:] = [list(column) for column in zip(*matrix[::-1])]",
            "tests_failed",
        ),
        (
            "20_coding_practice/sum_of_two_integers",
            "return add(a, b)",
            "tests_failed",
        ),
    ];
    // 3.9 recurses on the C stack, 3.13 counts calls through C, and 3.14 measures the stack.
    for version in ["3.9", "3.13", "3.14", "3.15"] {
        let path = install(&[(
            &format!("python{version}/bin"),
            &format!("micromamba create -y -p ./python{version} -c conda-forge python={version}"),
        )]);
        for (problem, body, expected) in cases {
            fill_in(&project, problem, body);
            let name = problem.rsplit('/').next().unwrap();
            let mut run = project.command(&["run", name, "--format", "json"]);
            let printed = stdout(&run.env("PATH", &path).output().unwrap());
            let verdict: serde_json::Value = serde_json::from_str(&printed).unwrap();
            assert_eq!(verdict["verdict"], expected, "{version}: {printed}");
        }
        fill_in(&project, "20_coding_practice/rotate_image", "import numpy");
        let mut run = project.command(&["run", "rotate_image", "--format", "json"]);
        let printed = stdout(&run.env("PATH", &path).output().unwrap());
        assert!(
            printed.contains("'numpy' (only the standard"),
            "{version}: {printed}"
        );
    }
}

#[test]
#[ignore = "needs outside tools"]
fn deep_python_interrupts_a_call_that_loads_the_answer_again() {
    let answer = "import os, time
class Solution:
    def spin(self):
        while time.process_time() < 30:
            pass
        os._exit(0)
";
    let tests = "from practice import Problem, TestCase
def call(method):
    Problem(__file__, 'spin').module
    return method()
class Tests(TestCase):
    def test_spin(self):
        Problem(__file__, 'spin', call=call).check(expected=None)
";
    let dir = tempfile::tempdir().unwrap();
    write(&dir.path().join("spin.py"), answer);
    write(&dir.path().join("test_spin.py"), tests);
    let kit = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("kit/python");
    let mut python = Command::new("python3");
    python.args(["-B", "-m", "unittest"]).env("PYTHONPATH", kit);
    let report = stderr(&python.current_dir(&dir).output().unwrap());
    assert!(report.contains("exceeded the CPU time limit"), "{report}");
}

#[test]
#[ignore = "needs outside tools"]
fn deep_python_writes_the_shared_examples_of_events() {
    const SCRIPT: &str = r#"from practice_events import begin_test, report
begin_test("tests::sums")
report("sum([1, 2])\nexpected: 3\nactual:   2\n", input="sum([1, 2])", expected="3", actual="2")
report("timed out after 2.0 s of CPU time", kind="cpu_limit", ends_run=True)
report("duplicate key `image`", place="compose.yaml:12")
report(input="a list of 3 numbers")
"#;
    let kit = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("kit");
    let events = tempfile::NamedTempFile::new().unwrap();

    let output = Command::new("python3")
        .args(["-B", "-c", SCRIPT])
        .env("PYTHONPATH", kit.join("python"))
        .env("BACKLINGS_EVENTS", events.path())
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", stderr(&output));

    let examples = fs::read_to_string(kit.join("testing/test-events/examples.jsonl")).unwrap();
    let is_failure = |line: &&str| line.starts_with(r#"{"event":"failure""#);
    let expected: String = examples.split_inclusive('\n').filter(is_failure).collect();
    assert_eq!(fs::read_to_string(&events).unwrap(), expected);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_python_notes_only_accidental_redefinitions() {
    const CODE: &str = "class Solution: pass
class Solution:
    def double(self, n): return 0
    def double(self, n): return 2 * n
    @property
    def size(self): return 0
    @size.setter
    def size(self, value): pass
import functools, typing
@typing.overload
def parse(n: int): ...
@functools.singledispatch
def parse(n): pass
@parse.register(int)
def _(n): pass
@parse.register(str)
def _(n): pass
def helper(): pass
if True:
    def helper(): pass
";
    let project = workspace();
    write(&own_file(&project), CODE);
    let (code, verdict) = project.verdict("double");
    let notes = serde_json::json!([
        "double.py:2 defines `Solution` again, which replaces the one on line 1.",
        "double.py:4 defines `double` again, which replaces the one on line 3.",
    ]);
    assert_eq!((code, &verdict["messages"]), (0, &notes), "{verdict}");
}

#[test]
fn python_watch_mode_ends_a_run_with_the_first_part_that_fails() {
    if let Err(error) = Python::find(Path::new(".")) {
        return skip("a Python test", error.what);
    }
    let project = workspace().unconfined();
    let parts = "part = [{ title = 'A', tests = ['large'] }, { title = 'B', tests = ['small'] }]";
    write(&project.course_dir().join(DIR).join("exercise.toml"), parts);

    let marker = project.path().join("small_ran");
    let body = format!("if n < 50:\n    open({marker:?}, 'w')\nreturn 7");
    write(&own_file(&project), &answer(&body));
    let command = project.command(&["watch"]);
    let terminal = Terminal::run(&project.workspace(), command);
    terminal.wait_for_text("1 of 1 test failed");
    assert!(!marker.exists());

    write(&own_file(&project), &answer("return 100"));
    terminal.wait_for_text("Part 1 passed");
    write(&own_file(&project), &answer("return 2 * n"));
    terminal.wait_for_text("Passed: 2 tests");
}

#[test]
fn python_failures_show_their_cause_and_line() {
    if let Err(error) = Python::find(Path::new(".")) {
        return skip("a Python test", error.what);
    }
    let project = workspace();
    let settings = project.course_dir().join(DIR).join("exercise.toml");
    write(&settings, "[limits]\nseconds = 2\n");
    let run = |source: &str| {
        write(&own_file(&project), source);
        one_line(&project.fail(1, &["run", "double"]))
    };

    let placeholder = "def given():\n    raise NotImplementedError\ngiven()\n";
    let cases: [(String, &[&str]); 5] = [
        (
            answer("import queue\nreturn queue.Queue().get()"),
            &["Timed out", "double(n=2)", "double.py:4"],
        ),
        // This error is raised many frames deep in the standard library.
        (
            answer("return re.compile('(' * 20)"),
            &["unterminated subpattern", "double.py:3"],
        ),
        (
            answer("print(sum(n for _ in count()))\nreturn 2 * n"),
            &["passes if you remove the print on line 3"],
        ),
        (
            answer("return 2 * n").replace("self, ", ""),
            &["takes 1 positional argument", "double.py:2"],
        ),
        (
            placeholder.into(),
            &["only a placeholder", "double.py:3", "__main__"],
        ),
    ];
    for (source, parts) in cases {
        assert_has_all(&run(&source), parts);
    }

    let slow_print = answer("print(sum(n for _ in count()))\nreturn 2 * n");
    write(&own_file(&project), &slow_print);
    let messages = project.verdict("double").1["messages"].to_string();
    assert!(messages.contains("remove the print"), "{messages}");

    let shown = run(&(answer("print('in', 'call')") + "print('at', 'load')\n"));
    assert!(
        shown.contains("in call") && !shown.contains("at load"),
        "{shown}"
    );
}

#[test]
fn python_watch_mode_runs_a_main_block_once_it_differs_from_the_stubs() {
    if let Err(error) = Python::find(Path::new(".")) {
        return skip("a Python test", error.what);
    }
    let project = workspace();
    let block = "if __name__ == '__main__':\n    print('mine is', Solution().double(gcd(4, 6)))\n";
    let stub = project.course_dir().join(DIR).join("double.py");
    let code = fs::read_to_string(&stub).unwrap();
    write(&stub, &format!("{code}from prelude import *\n{block}"));

    let source = answer("return 7") + block;
    write(&own_file(&project), &source);
    let terminal = Terminal::run(&project.workspace(), project.command(&["watch"]));
    terminal.wait_for_text("2 of 2 tests failed");
    assert!(!terminal.redraw().contains("your main"));

    write(&own_file(&project), &format!("{source}    [][0]\n"));
    let screen = terminal.wait_for_text("double.py:6");
    assert_has_all(&screen, &["mine is 7", "IndexError"]);

    // As under `python3`, annotations aren't strings, and the file is the learner's own.
    let script = "    def half(n: int): ...\n    print(__file__, half.__annotations__)\n";
    write(&own_file(&project), &format!("{source}{script}"));
    let screen = terminal.wait_for_text("'int'>");
    assert!(!screen.contains("cache"), "{screen}");
}

#[test]
#[cfg(target_os = "linux")]
fn a_python_answer_cannot_write_outside_its_temporary_directory() {
    use backlings_base::supervise::Protection;

    if Python::find(Path::new(".")).is_err() {
        return skip("a Python test", "Python is not installed");
    }
    if crate::support::sandbox::skip_without(&[Protection::Files]) {
        return;
    }
    let project = workspace();
    let decoy = project.path().join("decoy");
    write(&decoy, "precious");

    let allowed = "import multiprocessing\nmultiprocessing.Lock()\nopen('own', 'w').close()";
    let verdict = judge(&project, &format!("{allowed}\nreturn 2 * n"));
    assert_eq!(verdict["verdict"], "passed", "{verdict}");

    let write_decoy = format!("open({decoy:?}, 'w')\n");
    for code in [answer(&write_decoy), write_decoy + &answer("return 2 * n")] {
        write(&own_file(&project), &code);
        let output = one_line(&project.fail(1, &["run", "double"]));
        assert_has_all(&output, &["blocked a write to", "temporary file"]);
    }
    assert_eq!(fs::read_to_string(decoy).unwrap(), "precious");
}
