use crate::{Call, Entry, Error, Host, Outcome, Result, Shell, Vars, failed, utilities};

/// A machine with only text files, the utilities and the shell.
#[derive(Default)]
struct Machine(Vars);

impl Host for Machine {
    fn run(&mut self, call: Call) -> Result<String> {
        match call.argv[0] {
            "sh" | "bash" => Shell::spawn(call, false, self),
            _ => utilities::run(call, self),
        }
    }

    fn locate(&mut self, _: &str, _: &Vars) -> Result<Option<String>> {
        Ok(None)
    }

    fn entry(&self, path: &str) -> Result<Option<Entry>> {
        Ok(self.0.get(path).map(|_| Entry::default()))
    }

    fn glob(&self, _: &str) -> Vec<String> {
        Vec::new()
    }

    fn read(&mut self, path: &str) -> Result<String> {
        self.0.get(path).cloned().map_or(failed("no such file"), Ok)
    }

    fn write(&mut self, path: &str, text: &str, append: bool) -> Result {
        let old = self.0.remove(path).filter(|_| append).unwrap_or_default();
        self.0.insert(path.into(), old + text);
        Ok(())
    }
}

fn run(script: &str) -> Result<Outcome> {
    Shell::default().run(script, &mut Machine::default())
}

fn scripts() -> impl Iterator<Item = &'static str> {
    include_str!("scripts.txt").split("\n\n")
}

#[test]
#[cfg(target_os = "linux")]
fn scripts_behave_as_in_bash() {
    let dir = std::env::temp_dir().join(format!("shellsim-{}", std::process::id()));
    std::fs::create_dir_all(&dir).unwrap();
    for script in scripts() {
        let mut bash = std::process::Command::new("bash");
        let real = bash
            .args(["-ec", script])
            .current_dir(&dir)
            .output()
            .unwrap();
        let got = run(script).unwrap();
        assert_eq!(got.output.as_bytes(), real.stdout, "{script}\n{got:?}");
        assert_eq!(
            got.failure.is_none(),
            real.status.success(),
            "{script}\n{got:?}"
        );
    }
    std::fs::remove_dir_all(dir).unwrap();
}

#[test]
fn an_incomplete_script_never_causes_a_panic() {
    for script in scripts() {
        for at in (0..script.len()).step_by(3) {
            let (start, end) = script.split_at(at);
            let _ = (run(start), run(&format!("{start}é{end}")));
        }
    }
}

#[test]
fn a_posix_shell_lacks_the_extensions_of_bash() {
    for script in [
        "[[ a ]]",
        "a=b; echo ${a^^}",
        "a=(b)",
        ": > f; source f",
        "[ {a,a} = a ]",
    ] {
        let mut dash = Shell {
            posix: true,
            ..Shell::default()
        };
        let got = dash.run(script, &mut Machine::default()).unwrap();
        assert!(got.failure.is_some(), "{script}");
    }
}

#[test]
fn a_script_cannot_suppress_a_limitation() {
    for script in [
        "cat <(echo)",
        "while :; do :; done",
        "f() { f; }; f",
        "echo | sed 1q",
        "declare -A a",
    ] {
        let got = run(&format!("({script}) || true"));
        assert!(
            matches!(got, Err(Error::Unsupported(_))),
            "{script}: {got:?}"
        );
    }
}
