//! Keeps a program working if it is a version manager's shim, which finds the real one through `HOME`.

use std::collections::BTreeMap;
use std::env;
use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::sync::Mutex;

use subprocess::lock;

use crate::Shell;
use crate::shell::quote;
use crate::syntax::mentions;

/// Only known programs are probed, because `--version` could mean anything to another one.
const PROGRAMS: &str = "awk curl cut fd find gawk grep gzip head jq lsof node perl ps python python3 \
    rg ruby sed sort tail tr uniq wc xargs yq";
/// How the names of the variables that version managers read start.
const SETTINGS: &str = "HOME XDG_ AQUA_ ASDF_ MISE_ NODENV_ PLENV_ PROTO_ PYENV_ RBENV_ VOLTA_";

impl Shell {
    /// Gives the user's home to each shim in `code` that fails without it. The script itself and all
    /// other programs keep the temporary one.
    pub(crate) fn repair_shims(&self, code: &str) {
        static WRAPPERS: Mutex<BTreeMap<&str, Option<String>>> = Mutex::new(BTreeMap::new());
        for name in PROGRAMS.split(' ').filter(|it| mentions(code, it)) {
            let mut wrappers = lock(&WRAPPERS);
            if let Some(wrapper) = wrappers.entry(name).or_insert_with(|| self.wrapper(name)) {
                self.program(name, wrapper);
            }
        }
    }

    fn wrapper(&self, name: &str) -> Option<String> {
        let shim = quote(find(name).filter(|it| is_shim(it))?.to_str()?);
        let settings = env::vars_os().filter_map(|(name, value)| {
            let (name, value) = (name.to_str()?, value.to_str()?);
            let is_needed = SETTINGS.split(' ').any(|it| name.starts_with(it));
            is_needed.then(|| quote(&format!("{name}={value}")))
        });
        let settings = Vec::from_iter(settings).join(" ");
        // With the script's PATH, a shim that falls back to the next program would find the wrapper.
        let path = quote(&env::var("PATH").ok()?);
        // A setting can be a token, so it goes in a file and never in a command's arguments.
        let at_home = format!(r#"export {settings} PATH="$TEST_SHELL_ROOT/guards":{path}"#);
        let wrapper = format!("{at_home}\nexec {shim} \"$@\"");
        self.program("shim-at-home", &wrapper);
        let status = |command: &str| self.eval(&format!("{command} --version")).status;
        // Some programs have no such option, but then they fail the same way both times.
        let without_home = status(&shim);
        (without_home != 0 && without_home != status("shim-at-home")).then_some(wrapper)
    }
}

fn find(name: &str) -> Option<PathBuf> {
    let path = env::var_os("PATH")?;
    env::split_paths(&path)
        .map(|dir| dir.join(name))
        .find(|it| it.is_file())
}

/// A shim is either a script or a link to its version manager.
fn is_shim(path: &Path) -> bool {
    let mut start = [0; 2];
    let read = File::open(path).and_then(|mut it| it.read_exact(&mut start));
    read.is_ok() && start == *b"#!" || path.is_symlink() && !path.starts_with("/usr")
}
