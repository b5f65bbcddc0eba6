//! Compares what a command did to the account with what a test expects.

use crate::{Account, Kind, Object, excerpt};

/// A command or a script that has finished.
///
/// A failure says what is wrong, and then quotes the errors and the part of the plan that explain it.
pub struct Run {
    /// The exit status.
    pub status: i32,
    /// The account as it was when the command ended.
    pub account: Account,
    pub(crate) command: String,
    pub(crate) stdout: String,
    pub(crate) stderr: String,
}

impl Run {
    /// Changes how failures name the command, as in "the second `terraform apply`".
    pub fn called(mut self, name: &str) -> Self {
        self.command = name.into();
        self
    }

    /// Returns whether Terraform couldn't acquire the state lock.
    pub fn was_locked_out(&self) -> bool {
        self.stderr.contains("Error acquiring the state lock")
    }

    /// Expects the exit status 0.
    #[track_caller]
    pub fn require_success(&self) -> &Self {
        if self.status != 0 {
            self.report_failure(None);
        }
        self
    }

    /// Expects an apply to have got past its plan. An error after that only affects some resources.
    #[track_caller]
    pub fn require_plan(&self) -> &Self {
        if !self.stdout.contains("will perform the following actions") {
            self.require_success();
        }
        self
    }

    /// Expects `plan -detailed-exitcode` to have found nothing to do.
    #[track_caller]
    pub fn require_empty_plan(&self) {
        const HAS_CHANGES: i32 = 2;
        if self.status == HAS_CHANGES {
            self.report(&format!("{} isn't empty", self.command), Some(""));
        }
        self.require_success();
    }

    /// Returns the only object of a type that has this name.
    #[track_caller]
    pub fn object(&self, kind: Kind, name: &str) -> &Object {
        let problem = match self.account.named(kind, name)[..] {
            [object] => return object,
            [] => format!("there is no {kind} named {name}"),
            _ => format!("there is more than one {kind} named {name}"),
        };
        self.fail(&problem, kind.resource_type())
    }

    /// Expects one of an object's [settings](Kind) to have this value.
    #[track_caller]
    pub fn expect(&self, kind: Kind, name: &str, setting: &str, expected: &str) {
        let object = self.object(kind, name);
        let actual = &object.settings[setting];
        if actual != expected {
            let problem = mismatch(
                &format!("{object} has the wrong {setting}"),
                expected,
                actual,
            );
            self.fail(&problem, &topic_of(object));
        }
    }

    /// Expects an object from an earlier [`Account`] to be exactly as it was.
    #[track_caller]
    pub fn expect_unchanged(&self, before: &Object) {
        let is_same = |object: &&Object| object.kind == before.kind && object.id == before.id;
        let Some(after) = self.account.objects.iter().find(is_same) else {
            self.fail(&format!("{before} has been destroyed"), &topic_of(before));
        };

        for (setting, expected) in &before.settings {
            let actual = &after.settings[setting];
            if actual != expected {
                let problem = mismatch(
                    &format!("{before} no longer has the same {setting}"),
                    expected,
                    actual,
                );
                self.fail(&problem, &topic_of(before));
            }
        }
    }

    /// Fails because of a `problem` with the account, and quotes the changes in the plan that mention
    /// `topic`. If the command failed, that is reported instead.
    #[track_caller]
    pub fn fail(&self, problem: &str, topic: &str) -> ! {
        if self.status != 0 {
            self.report_failure(Some(topic));
        }
        self.report(&format!("after {}, {problem}", self.command), Some(topic))
    }

    /// Fails because of how the command behaved. `problem` continues a sentence about it.
    #[track_caller]
    pub fn fail_because_it(&self, problem: &str) -> ! {
        self.report(&format!("{} {problem}", self.command), None)
    }

    #[track_caller]
    fn report_failure(&self, topic: Option<&str>) -> ! {
        let headline = match excerpt::first_cause(&self.stderr) {
            Some(cause) => format!("{} failed: {cause}", self.command),
            None => test_events::Kind::Exit.of(format!(
                "{} exited with status {}",
                self.command, self.status
            )),
        };
        self.report(&headline, topic)
    }

    #[track_caller]
    fn report(&self, headline: &str, topic: Option<&str>) -> ! {
        let mut lines = excerpt::errors(&self.stderr);
        if let Some(topic) = topic {
            lines.extend(excerpt::changes(&self.stdout, topic));
        }

        // backlings matches known mistakes without a transcript, which has the learner's own names and
        // is worded differently by each tool.
        let mut message = headline.to_string();
        if !lines.is_empty() {
            message += "\n  transcript for this command (shortened):\n";
            message += &lines.join("\n");
        }
        panic!("{}", excerpt::without_ids(&message));
    }
}

/// Words a wrong setting as [`Run::report`] will show it.
fn mismatch(problem: &str, expected: &str, actual: &str) -> String {
    let [problem, expected, actual] = [problem, expected, actual].map(excerpt::without_ids);
    tool_runner::mismatch(&problem, expected, actual)
}

/// Returns the text by which a plan identifies an existing object.
fn topic_of(object: &Object) -> String {
    format!("id = \"{}\"", object.id)
}
