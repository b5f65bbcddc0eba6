//! Makes a Lua script count its steps, because Redis can't stop one that has written anything.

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

#[cfg(test)]
mod tests {
    use super::{COUNTER, with_step_limit};

    #[test]
    fn only_whole_keywords_are_counted_and_a_shebang_stays_first() {
        assert_eq!(
            with_step_limit("#!lua\nwhile window do\nreturn{do_it} end"),
            format!("#!lua\n{COUNTER}while window do __step();\n__step(); return{{do_it}} end")
        );
    }
}
