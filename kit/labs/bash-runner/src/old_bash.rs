//! Recognizes the errors that only an old bash reports, such as version 3.2 in macOS. The errors that
//! follow one of them are misleading.

const IS_OLDER: &str = "the first bash on your PATH is older, as the one in macOS is";

/// Part of an error message, the code that causes it, and the first version that accepts that code.
#[rustfmt::skip]
const FEATURES: &[(&str, &str, &str)] = &[
    (": -A: invalid option", "-A", "4"),
    ("declare: -l: invalid option", "declare -l", "4"),
    ("declare: -u: invalid option", "declare -u", "4"),
    ("mapfile: command not found", "mapfile", "4"),
    ("readarray: command not found", "readarray", "4"),
    ("coproc: command not found", "coproc", "4"),
    ("BASHPID: unbound variable", "BASHPID", "4"),
    ("globstar: invalid shell option", "globstar", "4"),
    (",}: bad substitution", ",,", "4"),
    ("^}: bad substitution", "^", "4"),
    ("unexpected token `&'", "|&", "4"),
    ("unexpected token `>'", "&>>", "4"),
    ("read: -N: invalid option", "-N", "4.1"),
    (": -g: invalid option", "-g", "4.2"),
    ("conditional binary operator expected", "[[ -v", "4.2"),
    ("conditional binary operator expected", "[[ ! -v", "4.2"),
    ("lastpipe: invalid shell option", "lastpipe", "4.2"),
    ("`(': invalid format character", "%(", "4.2"),
    ("declare: -n: invalid option", "declare -n", "4.3"),
    ("local: -n: invalid option", "local -n", "4.3"),
    ("wait: -n: invalid option", "wait -n", "4.3"),
    ("inherit_errexit: invalid shell option", "inherit_errexit", "4.4"),
    ("@Q}: bad substitution", "@Q", "4.4"),
    ("EPOCHSECONDS: unbound variable", "EPOCHSECONDS", "5"),
    ("EPOCHREALTIME: unbound variable", "EPOCHREALTIME", "5"),
];

/// Returns a note if `stderr` shows that `code` needs a newer bash.
pub(crate) fn explain(code: &str, stderr: &str) -> Option<String> {
    for (error, feature, version) in FEATURES {
        if stderr.contains(error) && code.contains(feature) {
            return Some(format!("`{feature}` needs bash {version}, but {IS_OLDER}."));
        }
    }

    let (before, _) = stderr.split_once(": unbound variable")?;
    let name = before.rsplit(' ').next()?;
    if !name.trim_end_matches(']').ends_with(['@', '*']) {
        return None;
    }

    Some(format!(
        "With `bash -u`, expanding an empty array needs bash 4.4, but {IS_OLDER}. Write `${{{name}+\"${{{name}}}\"}}`."
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The errors are those of bash 3.2.57.
    #[test]
    fn the_note_names_the_version_that_the_code_needs() {
        for (code, stderr, expected) in [
            (
                "declare -A n; n[1.2.3.4]=1",
                "a.sh: line 1: declare: -A: invalid option\n\
                 a.sh: line 1: 1.2.3.4: syntax error: invalid arithmetic operator",
                "`-A` needs bash 4,",
            ),
            (
                "local -A n; n[key]=1",
                "a.sh: line 1: local: -A: invalid option\na.sh: line 1: key: unbound variable",
                "`-A` needs bash 4,",
            ),
            (
                "echo ${a,,}",
                "a.sh: line 1: ${a,,}: bad substitution",
                "`,,` needs bash 4,",
            ),
            (
                r#"a=(); echo "${a[@]}""#,
                "a.sh: line 1: a[@]: unbound variable",
                r#"Write `${a[@]+"${a[@]}"}`."#,
            ),
            (
                r#"echo "${*}""#,
                "a.sh: line 1: *: unbound variable",
                "needs bash 4.4",
            ),
        ] {
            let note = explain(code, stderr).unwrap_or_default();
            assert!(note.contains(expected), "{code}: {note}");
        }
    }

    #[test]
    fn an_error_that_every_bash_reports_gets_no_note() {
        for (code, stderr) in [
            ("echo ${a[0]}", "a.sh: line 1: a[0]: unbound variable"),
            ("a | & b", "a.sh: syntax error near unexpected token `&'"),
        ] {
            assert_eq!(explain(code, stderr), None, "{code}");
        }
    }
}
