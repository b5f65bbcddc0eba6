//! Words the notes of the judge and of the diagnosis.

use backlings_course::project::config::CONFIG;
use backlings_diagnosis::FileNote;
use backlings_judge::RunNote;

pub fn run_note(note: &RunNote) -> String {
    let text = match note {
        RunNote::Remark(text) | RunNote::Measurement(text) | RunNote::Summary(text) => text,
        RunNote::NotJudged => {
            "The simulator couldn't judge this file, so this run doesn't count as a failed attempt."
        }
        RunNote::PrintedTooMuch => {
            "The tests printed too much for all of their output to be shown."
        }
        RunNote::LeftRunning(1) => "The tests left a process running, which backlings killed.",
        RunNote::LeftRunning(_) => "The tests left processes running, which backlings killed.",
        RunNote::WaitedForCargo => {
            "The build had to wait for another cargo process, which held the lock on the target \
             directory. If that was your editor, set `rust-analyzer.cargo.targetDir` to true."
        }
        RunNote::StartCompiles { advice } => &format!(
            "`start` in {CONFIG} runs the compiler each time that the tests start your program. To \
             compile only once, use a `build` step{advice}."
        ),
        RunNote::PreviousIsReference => {
            "Your project continues from the reference, so the previous revision in these tests is \
             the reference's too."
        }
        RunNote::Regressions {
            of_ticket,
            failing,
            unfinished,
        } => &regressions(*of_ticket, failing, unfinished),
        RunNote::TestBeforeFix => {
            "If this is the reported symptom, your test reproduces the bug. Fix that next."
        }
        RunNote::Bisecting => {
            "A bisect is in progress, so this run tested the commit that Git has checked out. Run \
             `git bisect reset` to return to your branch."
        }
        RunNote::Rebasing => {
            "A rebase is in progress, so this run may not include all of your commits. Finish it \
             with `git rebase --continue`."
        }
        RunNote::DetachedHead => {
            "HEAD is detached, so this run tested a commit that may not be the tip of your branch. \
             Run `git switch -` to go back, or `git switch -c NAME` to keep working here."
        }
    };
    text.into()
}

fn regressions(of_ticket: bool, failing: &[String], unfinished: &[String]) -> String {
    let mut text = String::from(if of_ticket {
        "The ticket's tests pass, but the rest of the service must keep working too."
    } else {
        "This stage's tests pass, but earlier stages must keep passing too."
    });
    for (label, names) in [("Failing", failing), ("Didn't finish", unfinished)] {
        if !names.is_empty() {
            text += &format!(" {label}: {}.", names.join(", "));
        }
    }
    text
}

pub fn file_note(note: &FileNote) -> String {
    match note {
        FileNote::Prints(prints) => {
            format!("Printing counts toward the limits, so try without {prints}.")
        }
        FileNote::MisspelledLanguage { name, known } => {
            format!("{CONFIG} has the unknown language {name:?}. Did you mean {known:?}?")
        }
        FileNote::LeftOut { file, reason } => {
            format!("The tests don't use your {file}, because {reason}.")
        }
        FileNote::IgnoredFile { file, tested } => {
            format!(
                "The tests ignore {file}. They only read {}.",
                tested.join(", ")
            )
        }
        FileNote::Characters(description) => description.clone(),
        FileNote::Utf16 { file } => format!("{file} looks like UTF-16. Save it as UTF-8."),
        FileNote::RepeatedKey { location, key } => format!(
            "{location} has the key {key:?} twice in one object. Only the last value counts."
        ),
        FileNote::IgnoredQuery(location) => format!("The tests ignore the query at {location}."),
    }
}
