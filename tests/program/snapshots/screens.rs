//! Snapshots the screens that learners see every day.

use super::fixture::{Learner, day};
use crate::support::pty::{Terminal, eventually};
use crate::support::{stderr, stdout};

fn assert_screen(name: &str, text: &str) {
    let lines = Vec::from_iter(text.lines().map(|line| mask(line.trim_end())));
    super::assert_snapshot("screens", name, &lines.join("\n"));
}

/// Replaces the names of saved attempts, the dates of the next four weeks, and times such as `0.12 s`.
fn mask(line: &str) -> String {
    let mut line = match line.rsplit_once('/') {
        Some((dir, _)) if dir.contains(".backlings/attempts") => format!("{dir}/[timestamp]"),
        _ => line.to_string(),
    };
    // Later dates come first, so that `Jan 1` doesn't match the start of `Jan 10`.
    for days in (0..=28).rev() {
        for format in ["%a, %b %-d", "%F"] {
            let date = day(days).strftime(format).to_string();
            line = line.replace(&date, &format!("[day {days}]"));
        }
    }
    let mut words = Vec::from_iter(line.split(' '));
    for index in 1..words.len() {
        let unit = words[index].trim_end_matches([',', '.', ')']);
        if unit == "s" && words[index - 1].parse::<f64>().is_ok() {
            words[index - 1] = "[time]";
        }
    }
    words.join(" ")
}

/// Runs each command, and returns the commands with their output and any failing exit code.
fn transcript(learner: &Learner, lines: &[&str]) -> String {
    let run = |line: &&str| {
        let output = learner.run(line);
        let mut text = format!("$ backlings {line}\n{}{}", stdout(&output), stderr(&output));
        if !output.status.success() {
            text += &format!("[{}]\n", output.status);
        }
        text
    };
    Vec::from_iter(lines.iter().map(run)).join("\n")
}

#[test]
fn init() {
    for language in ["rust", "python"] {
        let text = Learner::without_workspace().init(language);
        assert_screen(&format!("init_{language}"), &text);
    }
}

#[test]
fn list() {
    let learner = Learner::returning();
    assert_screen("list_piped", &transcript(&learner, &["list"]));
    let terminal = Terminal::run(&learner.project.workspace(), learner.command("list"));
    terminal.wait_for_text("`backlings list --all`");
    eventually("the last line", || terminal.raw().ends_with('\n'));
    assert_screen("list_in_a_terminal", &terminal.text());
}

#[test]
fn progress_and_roadmap() {
    let learner = Learner::returning();
    let lines = ["progress", "progress --all", "progress --exercises"];
    assert_screen("progress", &transcript(&learner, &lines));
    assert_screen("roadmap", &transcript(&learner, &["roadmap"]));
}

#[test]
fn plan() {
    let learner = Learner::new("rust");
    assert_screen("plan_created", &learner.plan("--company acme"));
    assert_screen("plan", &transcript(&learner, &["plan", "plan --all"]));
}

#[test]
fn show() {
    let lines = ["show add", "show ledger", "show greet", "show outage"];
    assert_screen("show", &transcript(&Learner::new("rust"), &lines));
}

#[test]
fn hints_are_revealed_one_at_a_time() {
    let lines = ["hint --again", "hint", "hint", "hint --again", "hint"];
    assert_screen("hint", &transcript(&Learner::new("rust"), &lines));
}

#[test]
fn run() {
    let learner = Learner::new("rust");
    for (name, body) in [("run_failure", "a.abs_diff(b)"), ("run_pass", "a + b")] {
        learner.save_add(body);
        assert_screen(name, &transcript(&learner, &["run"]));
    }
}

#[test]
fn run_with_a_compile_error() {
    let learner = Learner::new("rust");
    learner.save_add("compile_error!(\"the message\")");
    let text = transcript(&learner, &["run"]);
    // The layout of the source excerpt depends on the version of rustc.
    let is_excerpt = |line: &&str| line.contains(" |") || line.contains("--> ");
    let own = Vec::from_iter(text.lines().filter(|line| !is_excerpt(line)));
    assert_screen("run_compile_error", &own.join("\n"));
}

#[test]
fn reset_and_restore() {
    let learner = Learner::new("rust");
    learner.save_add("a");
    let lines = ["restore add", "reset add", "restore add"];
    assert_screen("reset_and_restore", &transcript(&learner, &lines));
}

#[test]
fn review() {
    let lines = ["review", "review add", "review"];
    assert_screen("review", &transcript(&Learner::returning(), &lines));
}

/// Waits until watch mode is idle and shows `expected`, and returns a completely drawn screen.
fn settled_screen(watch: &Terminal, expected: &str) -> String {
    let is_settled = |text: &str| {
        let busy = ["Starting", "Building", "Compiling", "Testing"];
        text.contains(expected) && !busy.iter().any(|step| text.contains(step))
    };
    loop {
        watch.wait_for(expected, is_settled);
        let text = watch.redraw();
        if is_settled(&text) {
            return text;
        }
    }
}

#[test]
fn watch_mode_from_the_first_screen_to_a_pass() {
    let learner = Learner::new("rust");
    let watch = Terminal::run(&learner.project.workspace(), learner.command("watch"));
    assert_screen("watch_first", &settled_screen(&watch, "Not started"));
    learner.save_add("a.abs_diff(b)");
    assert_screen("watch_failure", &settled_screen(&watch, "Likely cause"));
    learner.save_add("a + b");
    assert_screen("watch_pass", &settled_screen(&watch, "1/7 steps done"));
    watch.send("?");
    // While the next exercise is being judged, the title says so in parentheses.
    watch.wait_for_text("Keys  ");
    assert_screen("watch_help", &watch.redraw());
}
