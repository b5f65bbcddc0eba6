use super::{Step, reruns};
use counted::{expect, lines};

#[test]
fn a_copy_runs_again_if_one_of_its_files_has_changed() {
    for changed in [&["a"][..], &["b"], &["z", "b", "a"]] {
        check(&[copy(&["a", "b"])], changed, &[0]);
    }
}

#[test]
fn all_later_steps_run_again() {
    check(&example(), &["Cargo.lock"], &[0, 1, 2, 3]);
    check(
        &[copy(&[]), copy(&["a", "a"]), copy(&[])],
        &["a", "a"],
        &[1, 2],
    );
    let mut long = vec![copy(&[]); 70];
    long[68] = copy(&["a"]);
    check(&long, &["a"], &[68, 69]);
}

#[test]
fn earlier_steps_are_cached() {
    check(&example(), &["src/main.rs"], &[2, 3]);
}

#[test]
fn uncopied_file_invalidates_nothing() {
    for file in [
        "README.md",
        "main.rs",
        "Cargo",
        "Cargo.toml.orig",
        "old/Cargo.toml",
        "cargo.toml",
        "Cargo.toml ",
        "src",
        "Cargo.toml/a",
        "Dockerfile",
        "src/lib.rs",
        "src/",
        "",
    ] {
        check(&example(), &[file], &[]);
    }
    check(&example(), &[], &[]);
    check(&[], &["a"], &[]);
    check(&[copy(&[])], &["a"], &[]);
    check(&[copy(&["*", "*.rs"])], &["a.rs"], &[]);
}

#[test]
fn command_that_mentions_a_changed_file_is_cached() {
    check(&[Step::Run("setup.sh".into())], &["setup.sh"], &[]);
}

#[test]
fn handles_all_lists_of_four_steps() {
    // Bit 0 represents file c, bit 1 file b, and bit 2 file a. A step with no files is a `Run`.
    let sets: [&[&str]; 8] = [
        &[],
        &["c"],
        &["b"],
        &["b", "c"],
        &["a"],
        &["c", "a"],
        &["a", "b"],
        &["a", "b", "c"],
    ];
    for number in 0..4096 {
        let files = [0, 3, 6, 9].map(|shift| (number >> shift) & 7_usize);
        let steps = files.map(|set| {
            if set == 0 {
                Step::Run("make".into())
            } else {
                copy(sets[set])
            }
        });
        for changed in [1, 6] {
            let expected: Vec<usize> = (0..4)
                .filter(|&at| files[..=at].iter().any(|set| set & changed != 0))
                .collect();
            check(&steps, sets[changed], &expected);
        }
    }
}

fn example() -> [Step; 4] {
    [
        copy(&["Cargo.toml", "Cargo.lock"]),
        Step::Run("build the dependencies".into()),
        copy(&["src/main.rs"]),
        Step::Run("build the service".into()),
    ]
}

fn copy(files: &[&str]) -> Step {
    Step::Copy(files.iter().map(|file| file.to_string()).collect())
}

#[track_caller]
fn check(steps: &[Step], changed: &[&str], expected: &[usize]) {
    expect!(
        reruns(steps, changed),
        expected,
        "{}\nthe steps that run again after changing {changed:?}",
        lines(steps)
    );
}
