//! Turns the ignored test that runs a server into the program's `main` function.

use backlings_course::{File, ServerTest};

/// Rewrites `code` so that `cargo run` starts the server. `root` is the name of the crate root.
pub(super) fn add(code: &mut [File], root: &str, test: &ServerTest) {
    // Some servers use a demo application that is defined next to the tests.
    let mut needs_tests_module = test.file == "tests.rs";
    if let Some(mut lines) = read_lines(code, &test.file)
        && let Some(attributes) = test.attribute_lines(&lines.concat())
    {
        let function_start = attributes.end;
        needs_tests_module |= uses_tests_module(&lines[function_start..]);

        lines[function_start] = new_signature(&lines[function_start], test);
        lines.drain(attributes);
        write_lines(code, &test.file, &lines);
    }

    let Some(mut root_lines) = read_lines(code, root) else {
        return;
    };
    if needs_tests_module {
        remove_cfg_test(&mut root_lines);
    }
    if test.module.is_some() {
        let path = test.path();
        root_lines.push(format!(
            "\nfn main() -> impl std::process::Termination {{\n    {path}()\n}}\n"
        ));
    }
    write_lines(code, root, &root_lines);
}

/// Rewrites the test's first line. A test in the crate root becomes `main`, and one in a module
/// becomes visible to `main`.
fn new_signature(line: &str, test: &ServerTest) -> String {
    let signature = format!("fn {}()", test.function);
    let replacement = match test.module {
        Some(_) => format!("pub(crate) {signature}"),
        None => "fn main()".into(),
    };
    line.replacen(&signature, &replacement, 1)
}

/// Returns whether the function that `lines` start with refers to the `tests` module.
fn uses_tests_module(lines: &[String]) -> bool {
    let mut body = lines.iter().take_while(|line| line.trim_end() != "}");
    body.any(|line| line.contains("tests::"))
}

/// Makes the `tests` module part of every build.
fn remove_cfg_test(lines: &mut Vec<String>) {
    let attribute = lines.windows(2).position(|pair| {
        pair[0].trim_end() == "#[cfg(test)]" && pair[1].trim_end() == "mod tests;"
    });
    if let Some(index) = attribute {
        lines.remove(index);
    }
}

/// Returns the lines of a UTF-8 file. Each line includes its line ending.
fn read_lines(code: &[File], name: &str) -> Option<Vec<String>> {
    let file = code.iter().find(|file| file.name == name)?;
    let text = str::from_utf8(&file.bytes).ok()?;
    Some(text.split_inclusive('\n').map(String::from).collect())
}

fn write_lines(code: &mut [File], name: &str, lines: &[String]) {
    if let Some(file) = code.iter_mut().find(|file| file.name == name) {
        file.bytes = lines.concat().into_bytes();
    }
}
