//! Finds commands that can change something that the learner didn't create for the course, such as
//! their employer's cluster. A pasted command also runs if the one before it has failed.

const CLUSTER: &str = "this changes whichever cluster is current: put `lab` in front, or add \
    `--kubeconfig ~/.kube/course`";
const REDIS: &str = "this may reach the learner's own Redis: use a socket, the lab's URL, as in \
    `redis://${lab_server:?}`, or a port from 8080 to 8089 for a server that they wrote";
const POSTGRES: &str = "without a URL, psql connects to the learner's own database: use the lab's, \
    as in `postgres://postgres@${lab_server:?}`";
const CLOUD: &str = "this uses the learner's cloud account: add the emulator's `--endpoint-url`";
const SYSTEM: &str = "this changes the system's services";
const DIRECTORY: &str = "this also runs if the `cd` before it fails: chain them with `&&`";

const KUBECTL_CHANGES: &str = "annotate apply cordon create delete drain edit exec expose label \
    patch replace restart run scale set taint uncordon undo use-context";
const REDIS_CHANGES: &str = "config del flushall flushdb incr set shutdown";
/// Debian starts a service when it installs one of these.
const SERVICE_PACKAGES: &str =
    "nginx postgresql prometheus prometheus-alertmanager rabbitmq-server redis redis-server";
const FILE_CHANGERS: &str = "chmod cp git ln mv rm sqlite3 touch";

/// Follows a script from one line to the next.
#[derive(Default)]
pub(super) struct SideEffects {
    has_changed_directory: bool,
    /// Whether `&&` joins everything since the last `cd`.
    is_chained: bool,
}

impl SideEffects {
    /// Returns a line's problem. In `unquoted`, its quoted text is masked.
    pub(super) fn check(
        &mut self,
        line: &str,
        unquoted: &str,
        is_continuation: bool,
    ) -> Option<&'static str> {
        let mut problem = None;
        for (index, list) in unquoted.split(';').enumerate() {
            if index > 0 && !is_continuation && !unquoted.contains("; do") {
                self.is_chained = false;
            }
            for command in list.split(['|', '&', '(']) {
                problem = problem.or(self.check_command(command, line));
            }
        }

        let end = unquoted.trim_end();
        let opens_more = ["&&", "(", "\\", "; do"].iter().any(|it| end.ends_with(it));
        if !opens_more && !is_continuation {
            self.is_chained = false;
        }
        problem
    }

    fn check_command(&mut self, command: &str, line: &str) -> Option<&'static str> {
        let words = command.split_whitespace();
        let words: Vec<&str> = words
            .skip_while(|word| *word == "sudo" || word.contains('='))
            .collect();
        let (&program, arguments) = words.split_first()?;

        if program == "cd" {
            self.has_changed_directory = true;
            self.is_chained = true;
        }

        let has = |list: &str| arguments.iter().any(|word| is_in(list, word));
        let changes_files = (is_in(FILE_CHANGERS, program) && !has("log")) || has("> >>");
        if changes_files && self.has_changed_directory && !self.is_chained {
            return Some(DIRECTORY);
        }

        match program {
            "kubectl" if changes_current_cluster(arguments) => Some(CLUSTER),
            "kind" if has("create delete") && !has("--kubeconfig") => Some(CLUSTER),
            "redis-cli" | "redis-benchmark" if may_be_own_redis(arguments, line) => Some(REDIS),
            "psql" if has("-c -f") && !names_lab_server(line) => Some(POSTGRES),
            "aws" if !has("--endpoint-url") => Some(CLOUD),
            "systemctl" if !has("status") => Some(SYSTEM),
            "brew" if has("services") => Some(SYSTEM),
            "apt" | "apt-get" if has("install") && has(SERVICE_PACKAGES) => Some(SYSTEM),
            _ => None,
        }
    }
}

fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|it| it.eq_ignore_ascii_case(word))
}

/// A subcommand's name alone, as in `kubectl set image` or `kubectl drain NODE`, changes nothing.
fn changes_current_cluster(arguments: &[&str]) -> bool {
    let is_safe = |word: &&str| *word == "--kubeconfig" || word.starts_with("--dry-run");
    if arguments.iter().any(is_safe) {
        return false;
    }

    let from_verb = arguments
        .iter()
        .skip_while(|it| !is_in(KUBECTL_CHANGES, it));
    let mut operands = from_verb.skip(1);
    operands.any(|word| *word != "image" && word.contains(char::is_lowercase))
}

/// A chapter sets `lab_server` to the part of a lab's URL that follows the password.
fn names_lab_server(line: &str) -> bool {
    let variables = [
        "${lab_server:?}",
        "${BACKLINGS_POSTGRES_URL:?}",
        "$BACKLINGS_REDIS_URL",
    ];
    variables.iter().any(|variable| line.contains(variable))
}

fn may_be_own_redis(arguments: &[&str], line: &str) -> bool {
    for pair in arguments.windows(2) {
        match *pair {
            ["-s", _] => return false,
            ["-p", port] => return !port.starts_with("808"),
            ["-u", _] => return line.contains('$') && !names_lab_server(line),
            _ => {}
        }
    }
    arguments.iter().any(|word| is_in(REDIS_CHANGES, word))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::check_commands;

    fn findings(code: &str) -> Vec<String> {
        let findings = check_commands("a.md", &format!("```sh\n{code}\n```\n"));
        findings.into_iter().map(|it| it.what).collect()
    }

    #[test]
    fn a_command_that_can_change_the_learners_own_things_is_reported() {
        for (code, problem) in [
            ("kind create cluster", CLUSTER),
            ("true && kubectl -n shop delete pods -l app=web", CLUSTER),
            ("kubectl config use-context kind-kind", CLUSTER),
            ("redis-cli -u \"$REDIS_URL\" flushdb", REDIS),
            ("echo ping | redis-cli -p 7001", REDIS),
            ("redis-cli SET a 1", REDIS),
            (
                "psql \"$BACKLINGS_POSTGRES_URL\" -c 'DROP TABLE t'",
                POSTGRES,
            ),
            ("q=$(aws sqs create-queue --queue-name a)", CLOUD),
            ("sudo systemctl disable --now prometheus", SYSTEM),
            ("apt install prometheus", SYSTEM),
            ("git init shop && cd shop\ngit add .", DIRECTORY),
            ("cd a; echo b > c", DIRECTORY),
        ] {
            let findings = findings(code);
            assert_eq!(findings.len(), 1, "{code}: {findings:?}");
            assert!(findings[0].ends_with(problem), "{code}: {findings:?}");
        }
    }

    #[test]
    fn a_command_that_names_the_courses_things_is_accepted() {
        for code in [
            "lab kubectl delete pod a; kubectl get pods; kubectl drain NODE",
            "kubectl --kubeconfig ~/.kube/course \\\n  delete pod a",
            "redis-cli -s r.sock set a 1; redis-cli -p 8080 set a 1",
            "redis-cli -u \"$BACKLINGS_REDIS_URL\" flushdb",
            "psql \"${BACKLINGS_POSTGRES_URL:?}\" -c 'DROP TABLE t'",
            "PGPASSWORD=$p psql \"postgres://postgres@${lab_server:?}\" -c 'DROP TABLE t'",
            "apt install jq",
            "cd a && git init &&\n  touch b\nls",
            "cd a && (\n  git init\n  touch b; rm b\n)",
        ] {
            assert_eq!(findings(code), [""; 0], "{code}");
        }
    }
}
