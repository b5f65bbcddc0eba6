//! Mistakes in the exec form of a command, which Docker only notices when a container starts.

use shellsim::{among, lexer};

use crate::path;

/// Explains why a container's command won't run as its author intended, if there is a reason.
pub fn exec_form_mistake(command: &[String]) -> Option<String> {
    if let [_, option, script] = command
        && option == "-c"
        && is_meant_as_json(script)
    {
        return Some(
            "The command isn't a valid JSON array, so Docker passes it to a shell. Use double \
             quotes, and put nothing after the `]`"
                .into(),
        );
    }

    // Besides shells, Java frameworks such as Spring expand variables themselves.
    let expands = |word: &String| among(path::name(word), "sh bash ash dash zsh java");
    if command.iter().any(expands) {
        return None;
    }
    let variable = command.iter().find_map(|word| variable(word))?;
    Some(format!(
        "The exec form doesn't expand variables, so the program gets a literal `${variable}`. \
         Write the value itself"
    ))
}

/// Tells `["a"]` and `['a']` from the shell's `[ "$a" = b ]`.
fn is_meant_as_json(script: &str) -> bool {
    let Some(rest) = script.trim().strip_prefix('[') else {
        return false;
    };
    let is_test = rest.starts_with([' ', '[']) && !rest.contains("\",") && !rest.contains("',");
    !is_test
}

/// Returns the name in the first `$NAME` or `${NAME}`.
fn variable(word: &str) -> Option<&str> {
    let mut names = word
        .split('$')
        .skip(1)
        .map(|rest| lexer::name(rest.trim_start_matches('{')).0);
    names.find(|name| name.starts_with(|c: char| c.is_ascii_uppercase()))
}
