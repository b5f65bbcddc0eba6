//! Tests which of the files next to a Python answer are part of it.

use std::fs;
use std::path::Path;

use super::{DIR, STATEMENT, STEP, answer, in_course, judge, own_file};
use crate::support::{TestProject, assert_has_all, stderr, stdout, write};

const USES_FILES: &str =
    "import os, factors.read as read\nreturn read.factor(os.path.dirname(__file__)) * n";

/// Adds the files that [`USES_FILES`] needs, and more unrelated files than an answer may have.
fn add_files(project: &TestProject) {
    let dir = project.workspace().join(DIR);
    for (name, text) in [
        ("factors/read.py", "from parse import factor\n"),
        (
            "parse.py",
            "def factor(dir): return int(open('factor.txt').read())\n",
        ),
        ("factor.txt", "2"),
        ("random.py", "raise SystemExit('scratch')\n"),
        ("practice/notes.md", "scratch"),
        ("env/pyvenv.cfg", "home = /usr/bin\n"),
    ] {
        write(&dir.join(name), text);
    }
    for number in 0..300 {
        write(&dir.join(format!("env/lib/{number}.py")), "");
    }
    let dump = fs::File::create(dir.join("core")).unwrap();
    dump.set_len(65 << 20).unwrap();
    #[cfg(unix)]
    std::os::unix::fs::symlink("/usr/bin/python3", dir.join("env/python")).unwrap();
}

fn files_in(dir: &Path) -> Vec<String> {
    let files = backlings_judge::all_files(dir, &|_| false);
    files.into_iter().map(|file| file.name).collect()
}

#[test]
fn snapshots_and_exports_have_only_the_files_that_an_answer_uses() {
    let project = super::workspace();
    add_files(&project);
    let attempts = project.workspace().join(".backlings/attempts");
    project.succeed(&["reset", "double"]);
    assert_eq!(files_in(&attempts), [".gitignore"]);

    write(&own_file(&project), &answer(USES_FILES));
    let exported = project.path().join("exported");
    project.succeed(&["export", "double", exported.to_str().unwrap()]);
    project.succeed(&["reset", "double"]);
    for dir in [exported, attempts] {
        let names = files_in(&dir).join(" ");
        assert_has_all(&names, &["factors/read.py", "parse.py", "factor.txt"]);
        for stray in ["random.py", "notes.md", "env/"] {
            assert!(!names.contains(stray), "{names}");
        }
    }
    let dir = project.workspace().join(DIR);
    assert!(dir.join("random.py").exists() && dir.join("env/lib/0.py").exists());

    fs::remove_file(dir.join("parse.py")).unwrap();
    project.succeed(&["restore", "double"]);
    assert!(dir.join("parse.py").exists());
}

#[test]
fn a_new_import_in_the_stub_updates_only_untouched_answers() {
    let project = super::workspace();
    let course_file = project.course_dir().join(DIR).join("double.py");
    let stub = |imports: &str| format!("{STATEMENT}{imports}\n\n{}", answer(STEP));
    let new = stub("# ruff: noqa: F403\nfrom prelude import *\n");
    write(&course_file, &new);
    project.succeed(&["update"]);
    assert_eq!(fs::read_to_string(own_file(&project)).unwrap(), new);

    let edited = new.replace(STEP, "return 2 * n");
    write(&own_file(&project), &edited);
    write(&course_file, &stub("import math\n"));
    let printed = project.succeed(&["update"]);
    assert!(!printed.contains("differs"), "{printed}");
    assert_eq!(fs::read_to_string(own_file(&project)).unwrap(), edited);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_python_ignores_stray_files_or_names_them() {
    let project = super::workspace();
    add_files(&project);
    for body in [
        "import random\nreturn random.choice([2]) * n",
        "import heapq, \\\n  parse\nreturn parse.factor('') * n",
        USES_FILES,
    ] {
        assert_eq!(judge(&project, body)["verdict"], "passed", "{body}");
    }
    project.succeed(&["check", "double"]);

    write(
        &own_file(&project),
        &answer("return int(open('fac' + 'tor.txt').read())"),
    );
    assert_has_all(
        &project.fail(1, &["run", "double"]),
        &["don't use your factor.txt"],
    );

    write(&project.workspace().join(DIR).join("queue.py"), "");
    write(&own_file(&project), &answer("import queue\nqueue.Queue()"));
    let shown = stdout(&project.run(&["run", "double"]));
    assert_has_all(&shown, &["queue.py shadows"]);

    write(&own_file(&project), &answer(USES_FILES));
    let class = project.path().join("class");
    fs::create_dir(&class).unwrap();
    fs::rename(project.workspace(), class.join("ada")).unwrap();
    let output = in_course(&project, &["--track", ".", "grade", "../class"])
        .args(["--format", "csv", "--language", "python"])
        .output()
        .unwrap();
    let verdicts = stdout(&output).replace('"', "") + &stderr(&output);
    assert_has_all(&verdicts, &["ada,double,passed"]);
}
