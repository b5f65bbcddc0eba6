//! Simulates `apt-get` and `apk`.

mod contents;
mod names;

pub(crate) use contents::{
    C_HEADERS, CERTIFICATES, PG_CONFIG, check_libpq, find_unknown, has_any, install,
    missing_c_headers, suspect_unknown, tools,
};
pub(crate) use names::Distribution;

use super::Args;
use crate::error::{Result, refused, unsupported};
use crate::filesystem::{Content, File, Files, MB};
use crate::shell::Shell;

const LISTS: &str = "/var/lib/apt/lists/Packages";
/// The packages that `apt-get autoremove` would remove.
const UNUSED: &str = "/var/lib/apt/unused";

const APT_OPTIONS: &str = "-y --yes --assume-yes --no-install-recommends --no-install-suggests \
    --auto-remove --autoremove --purge -q --quiet -o --option";
const APK_OPTIONS: &str = "--no-cache -t --virtual -U --update --update-cache -q --quiet --purge";

pub(super) fn apt(shell: &mut Shell, words: &[&str]) -> Result {
    shell.may_write("/var/lib/apt/lists")?;
    let words = Vec::from_iter(words.iter().copied().map(without_quiet_level));
    let args = Args::new(&words, "-o --option -t");
    reject_options("apt-get", &args, "--no-cache --virtual", "apk")?;
    args.note_other_options("apt-get", APT_OPTIONS);

    match &args.operands[..] {
        ["update"] => shell.write(LISTS, File::new(Content::Data, 20 * MB)),
        ["clean" | "autoclean" | "upgrade" | "dist-upgrade" | "full-upgrade"] => Ok(()),
        [operation @ ("remove" | "purge" | "autoremove"), names @ ..] => {
            let removes_unused =
                *operation == "autoremove" || args.has("--auto-remove --autoremove");
            apt_remove(&mut shell.files, names, removes_unused)
        }
        ["dist-clean" | "distclean"] => {
            shell.files.remove(LISTS);
            Ok(())
        }
        ["install", names @ ..] => apt_install(shell, &args, names),
        ["add", ..] => refused("apt-get: invalid operation add. Use `apt-get install`"),
        other => unsupported(
            format!("`apt-get {}`", other.join(" ")),
            "Use only update, install, upgrade, remove, purge and clean.",
        ),
    }
}

/// Rewrites an option such as `-q=2` as `-qq`.
fn without_quiet_level(word: &str) -> &str {
    let prefixes = ["--quiet=", "-q=", "-q"];
    match prefixes
        .iter()
        .find_map(|prefix| word.strip_prefix(prefix)?.parse::<u8>().ok())
    {
        Some(2..) => "-qq",
        Some(_) => "-q",
        None => word,
    }
}

fn apt_install(shell: &mut Shell, args: &Args, names: &[&str]) -> Result {
    if shell.files.get(LISTS).is_none() {
        return refused(
            "apt-get: unable to locate the packages: the image has no package lists until you run \
             `apt-get update`",
        );
    }
    names::check(Distribution::Debian, names)?;
    if shell
        .files
        .text(UNUSED)
        .is_some_and(|unused| names.contains(&unused))
    {
        shell.files.remove(UNUSED);
    }

    let is_very_quiet = args.values("-q --quiet").len() > 1;
    let assumes_yes =
        args.has("-y --yes --assume-yes") || apt_setting(shell, args, "assume-yes") == Some(true);
    if !is_very_quiet && !assumes_yes && !shell.input.starts_with(['y', 'Y']) {
        return refused(
            "apt-get: \"Do you want to continue? [Y/n] Abort.\" A build is not interactive, so \
             pass -y",
        );
    }

    let skips_recommended = args.has("--no-install-recommends")
        || apt_setting(shell, args, "install-recommends") == Some(false);
    if !skips_recommended {
        let recommended = Vec::from_iter(names.iter().map(|name| contents::recommended(name)));
        install(&mut shell.files, &recommended.join(" "))?;
    }
    install(&mut shell.files, &names.join(" "))
}

/// Unlike apk, apt-get keeps a package's dependencies until `autoremove`. Only libpq5 matters here.
fn apt_remove(files: &mut Files, names: &[&str], removes_unused: bool) -> Result {
    if names.contains(&"libpq-dev") && has_any(files, "libpq-dev") && !has_any(files, "libpq5") {
        install(files, "libpq5")?;
        files.put(UNUSED, File::text("libpq5"))?;
    }
    contents::remove(files, &names.join(" "))?;

    if removes_unused && let Some(unused) = files.text(UNUSED).map(String::from) {
        files.remove(UNUSED);
        contents::remove(files, &unused)?;
    }
    Ok(())
}

/// Returns a Boolean setting from `-o` or from apt's configuration files.
fn apt_setting(shell: &Shell, args: &Args, name: &str) -> Option<bool> {
    let mut paths = shell.files.glob("/etc/apt/apt.conf.d/*");
    paths.push("/etc/apt/apt.conf".into());
    let files = paths.iter().filter_map(|path| shell.files.text(path));
    let all = Vec::from_iter(files.chain(args.values("-o --option"))).join("\n");

    let all = all.to_lowercase();
    let (_, rest) = all.rsplit_once(name)?;
    let value = rest.trim_start_matches([' ', '=', '"', '\'']);
    Some(value.starts_with(['1', 't', 'y']))
}

pub(super) fn apk(shell: &mut Shell, words: &[&str]) -> Result {
    shell.may_write("/var/cache/apk")?;
    let args = Args::new(words, "-t --virtual -X --repository");
    reject_options("apk", &args, "-y --yes --no-install-recommends", "apt-get")?;
    args.note_other_options("apk", APK_OPTIONS);

    let group = |name: &str| format!("/lib/apk/virtual/{name}");
    match &args.operands[..] {
        ["update" | "upgrade"] | ["cache", "clean"] => Ok(()),
        ["add", names @ ..] => {
            names::check(Distribution::Alpine, names)?;
            if let Some(name) = args.value("-t --virtual") {
                shell
                    .files
                    .put(&group(name), File::text(&names.join(" ")))?;
            }
            install(&mut shell.files, &names.join(" "))
        }
        ["del", names @ ..] => names.iter().try_for_each(|name| {
            let members = shell.files.text(&group(name)).unwrap_or(name).to_string();
            contents::remove(&mut shell.files, &members)
        }),
        [other @ ("install" | "remove"), ..] => refused(format!(
            "apk: '{other}' is not an apk command. Use `apk add` and `apk del`"
        )),
        other => unsupported(
            format!("`apk {}`", other.join(" ")),
            "Use only update, add, upgrade and del.",
        ),
    }
}

/// Rejects the options that belong to the `other` package manager.
fn reject_options(command: &str, args: &Args, options: &str, other: &str) -> Result {
    match options.split(' ').find(|option| args.has(option)) {
        Some(option) => refused(format!(
            "{command}: unrecognized option `{option}`. Only {other} has it, so remove it"
        )),
        None => Ok(()),
    }
}
