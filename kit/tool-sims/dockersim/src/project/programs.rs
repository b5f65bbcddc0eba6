//! Decides whether a program that the simulator doesn't know may still be in the real image.

use shellsim::among;

use super::Phase;
use crate::commands::packages;
use crate::path;
use crate::shell::Shell;

/// The programs that base images have for starting another one.
const LAUNCHERS: &str = "busybox chroot chrt env flock ionice nice nohup perl prlimit runuser \
    setpriv setsid start-stop-daemon stdbuf su taskset time timeout xargs";

/// Returns whether `name` is a container's main program, and nothing could have installed it.
pub(crate) fn is_certainly_missing(shell: &Shell, name: &str) -> bool {
    let phase = shell.project.as_ref().map(|project| project.phase);
    let is_main = matches!(phase, Some(Phase::Start { .. })) && shell.waiting_shells == 0;

    let name = path::name(name);
    is_main
        && !among(name, LAUNCHERS)
        && packages::find_unknown(&shell.files, &[""]).is_none()
        && !may_come_from_pip(shell, name)
}

/// Returns whether an installed package is named like this program or module, as `waitress` is like
/// `waitress-serve`.
pub(crate) fn may_come_from_pip(shell: &Shell, name: &str) -> bool {
    let first_word = |name: &str| name.split(['-', '_', '.']).next().map(String::from);

    let paths = shell.files.0.keys();
    let mut packages = paths.filter_map(|path| Some(path.split_once("/site-packages/")?.1));
    packages.any(|package| first_word(package) == first_word(name))
}
