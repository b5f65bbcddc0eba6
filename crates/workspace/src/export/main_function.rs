//! Turns the ignored test that runs a server into the program's `main` function.

use backlings_course::{File, ServerTest};

/// Rewrites `code` so that `cargo run` starts the server. `root` is the name of the crate root.
pub(super) fn add(code: &mut [File], root: &str, test: &ServerTest) {
    let signature = format!("fn {}()", test.function);
    let new_signature = match test.module {
        Some(_) => format!("pub(crate) {signature}"),
        None => "fn main()".into(),
    };
    let mut needs_tests = test.file == "tests.rs";
    edit(code, &test.file, |lines| {
        let Some(attributes) = test.attribute_lines(&lines.concat()) else {
            return;
        };
        let function = &mut lines[attributes.end..];
        function[0] = function[0].replacen(&signature, &new_signature, 1);
        let mut body = function.iter().take_while(|line| line.trim_end() != "}");
        needs_tests |= body.any(|line| line.contains("tests::"));
        lines.drain(attributes);
    });

    edit(code, root, |lines| {
        // Some servers use a demo application that is defined next to the tests.
        let gate = lines.windows(2).position(|pair| {
            pair[0].trim_end() == "#[cfg(test)]" && pair[1].trim_end() == "mod tests;"
        });
        if needs_tests && let Some(gate) = gate {
            lines.remove(gate);
        }
        if test.module.is_some() {
            let path = test.path();
            lines.push(format!(
                "\nfn main() -> impl std::process::Termination {{\n    {path}()\n}}\n"
            ));
        }
    });
}

/// Edits the lines of a file. Each line includes its line ending.
fn edit(code: &mut [File], name: &str, change: impl FnOnce(&mut Vec<String>)) {
    if let Some(file) = code.iter_mut().find(|file| file.name == name)
        && let Ok(text) = std::str::from_utf8(&file.bytes)
    {
        let mut lines = text.split_inclusive('\n').map(String::from).collect();
        change(&mut lines);
        file.bytes = lines.concat().into_bytes();
    }
}
