//! Suggests a `build` step for a project whose start command compiles it.

use backlings_base::syntax::Syntax;

use crate::RunNote;
use crate::project::build::Build;

/// Programs that compile whenever they run.
const COMPILERS: [&str; 15] = [
    "cc", "c++", "clang", "clang++", "gcc", "g++", "ghc", "javac", "kotlinc", "rustc", "tsc",
    "ts-node", "gradle", "gradlew", "mvn",
];
/// Programs whose `run` and `build` commands compile, unless an earlier build is still current.
const BUILD_TOOLS: [&str; 7] = ["cargo", "crystal", "dotnet", "go", "sbt", "swift", "zig"];

/// Returns the note for the verdict, if every start compiles.
pub(crate) fn note(build: &Build) -> Option<RunNote> {
    let text = start_script(build);
    let lines = text.lines().filter(|it| !Syntax::SCRIPT.is_comment(it));
    let mut commands = lines.flat_map(|it| it.split([';', '&', '|']));
    let advice = commands.find_map(|it| advice(it, !build.config.build.is_empty()))?;
    Some(RunNote::StartCompiles { advice })
}

/// Returns the start command, followed by the shell script or npm script that it runs.
fn start_script(build: &Build) -> String {
    let start = &build.config.start;
    let mut text = start.join(" ");
    for file in &build.files {
        let content = file.text();
        let is_shell = file.name.ends_with(".sh") || content.starts_with("#!/bin/");
        let is_in_command = start
            .iter()
            .any(|word| word.trim_start_matches("./") == file.name);

        if is_shell && is_in_command {
            text += &format!("\n{content}");
        } else if file.name == "package.json"
            && ["npm", "pnpm", "yarn"].contains(&start[0].as_str())
        {
            let package: serde_json::Value = serde_json::from_str(&content).unwrap_or_default();
            // Any word may name a script, and npm runs `preNAME` before `NAME`.
            let script_names = start
                .iter()
                .flat_map(|word| [format!("pre{word}"), word.clone()]);
            for name in script_names {
                if let Some(script) = package["scripts"][name].as_str() {
                    text += &format!("\n{script}");
                }
            }
        }
    }
    text
}

/// Returns the end of the note if `command` compiles.
fn advice(command: &str, has_build: bool) -> Option<String> {
    let precedes_program = |word: &&str| {
        let is_wrapper = ["sh", "bash", "-c", "exec", "env", "npx"].contains(word);
        let is_assignment = word.contains('=');
        is_wrapper || is_assignment
    };
    let words: Vec<&str> = command
        .split_whitespace()
        .skip_while(precedes_program)
        .collect();
    let (program, args) = words.split_first()?;
    let program_name = program.rsplit('/').next()?;

    let example = |build: &[&str], start: &[&str]| {
        format!(", such as build = {build:?} with start = {start:?}")
    };
    let general_advice = ", and have `start` run its output";

    match (program_name, args) {
        ("java", _) => {
            let source = args.iter().find(|it| it.ends_with(".java"))?;
            let class = source.trim_end_matches(".java").rsplit('/').next()?;
            Some(example(
                &["javac", "-d", "target", source],
                &["java", "-cp", "target", class],
            ))
        }
        (name, _) if COMPILERS.contains(&name) => Some(general_advice.into()),
        // The other commands find the output of the `build` step still current.
        _ if has_build => None,
        ("go", ["run", package]) => Some(example(
            &["go", "build", "-o", "target/main", package],
            &["target/main"],
        )),
        (name, ["run" | "build", ..]) if BUILD_TOOLS.contains(&name) => Some(general_advice.into()),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_commands_that_compile_get_advice() {
        for command in [
            "go run .",
            "sh -c cc main.c",
            "npx ts-node a.ts",
            "A=1 cargo run -q",
        ] {
            assert!(advice(command, false).is_some(), "{command}");
        }
        for command in [
            "java -jar a.jar",
            "uv run main.py",
            "echo gcc",
            "dotnet a.dll",
            "",
        ] {
            assert_eq!(advice(command, false), None, "{command}");
        }
        assert_eq!(advice("cargo run", true), None);
    }
}
