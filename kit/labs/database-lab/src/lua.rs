//! Makes a Lua script count its steps, because Redis can't stop one that has written anything, and
//! explains its errors.

const COUNTER: &str = "local __steps = 0 local function __step() __steps = __steps + 1 \
    if __steps > 20000 then error('stopped after 20,000 iterations; does this loop end?', 2) end end ";

/// Counts each loop iteration and each `return`, which may be a tail call. Line numbers don't change.
pub(crate) fn with_step_limit(source: &str) -> String {
    let shebang = source
        .split_inclusive('\n')
        .next()
        .filter(|it| it.starts_with("#!"));
    let (shebang, code) = source.split_at(shebang.map_or(0, str::len));
    let is_separator = |it: char| !it.is_alphanumeric() && it != '_';
    let mut limited = format!("{shebang}{COUNTER}");
    // These words are also replaced in comments and strings, which remain valid.
    for chunk in code.split_inclusive(is_separator) {
        let word = chunk.trim_end_matches(is_separator);
        limited += match word {
            "do" => "do __step();",
            "repeat" => "repeat __step();",
            "return" => "__step(); return",
            _ => word,
        };
        limited += &chunk[word.len()..];
    }
    limited
}

/// Other languages' syntax, separated by spaces, and Lua's equivalent.
#[rustfmt::skip]
const SYNTAX: [(&str, &str); 5] = [
    ("!=", "Lua writes `!=` as `~=`."),
    ("&& || !", "Lua's logical operators are `and`, `or` and `not`."),
    ("+= -= ++", "Lua has no `+=`, `-=` or `++`. Write `n = n + 1`."),
    ("//", "Redis's Lua 5.1 has no `//`. Write `math.floor(a / b)`, or start a comment with `--`."),
    ("elif elsif", "Lua's keyword is `elseif`."),
];

/// Parts of error messages, separated by `|`, and what they usually mean in Redis.
#[rustfmt::skip]
const ERRORS: [(&str, &str); 4] = [
    ("compare number with string|compare string with number",
        "ARGV and stored values are strings. Convert them with `tonumber` before you compare them."),
    ("a boolean value|boolean with number|number with boolean",
        "`redis.call` returns `false`, not `nil`, for a missing key or field."),
    ("modify a readonly table|create global variable", "A script can't create global variables. Declare each one with `local`."),
    ("'end' expected", "Every `if`, `for` and `function` needs an `end`. Unlike `elseif`, `else if` starts another `if`."),
];

/// Returns advice if a common mistake caused Redis's error.
pub(crate) fn advice(source: &str, error: &str) -> Option<&'static str> {
    let lines = Vec::from_iter(source.lines().filter_map(|it| it.split("--").next()));
    if lines
        .iter()
        .any(|it| it.contains("KEYS[0]") || it.contains("ARGV[0]"))
    {
        return Some(
            "Lua counts from 1, so the first key is KEYS[1] and the first argument is ARGV[1].",
        );
    }
    let foreign_syntax = || {
        let (_, place) = error
            .split_once("compiling")?
            .1
            .split_once("user_script:")?;
        let number: usize = place.split(':').next()?.parse().ok()?;
        let line = lines.get(number.checked_sub(1)?)?;
        SYNTAX
            .iter()
            .find(|it| it.0.split(' ').any(|it| line.contains(it)))
    };
    let known_error = || {
        ERRORS
            .iter()
            .find(|it| it.0.split('|').any(|it| error.contains(it)))
    };
    foreign_syntax().or_else(known_error).map(|it| it.1)
}

#[cfg(test)]
mod tests {
    use super::{COUNTER, advice, with_step_limit};

    #[test]
    fn only_the_line_of_a_syntax_error_gets_advice() {
        let error = "ERR Error compiling script (new function): user_script:2: 'then' expected";
        assert!(
            advice("\nif a != b then end", error)
                .unwrap()
                .contains("~=")
        );
        assert_eq!(advice("a = '!='\nif a -- != b", error), None);
    }

    #[test]
    fn only_whole_keywords_are_counted_and_a_shebang_stays_first() {
        assert_eq!(
            with_step_limit("#!lua\nwhile window do\nreturn{do_it} end"),
            format!("#!lua\n{COUNTER}while window do __step();\n__step(); return{{do_it}} end")
        );
    }
}
