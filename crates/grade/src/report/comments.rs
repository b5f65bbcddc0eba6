//! Carries the comments that a teacher has typed into a feedback file over to its next version.
//!
//! This works on bytes, so a comment survives in whichever encoding the editor has saved it.

use std::collections::{HashMap, HashSet};

/// Returns `new` with the comments in `edited`, each at the end of the section that it was typed in.
/// Each of `exercises` starts a section.
///
/// A comment is any text that isn't in `old`, which `edited` started as. Without `old`, a line is
/// only discarded if it looks generated.
pub(super) fn carry_over(
    edited: &[u8],
    old: Option<&[u8]>,
    new: &[u8],
    exercises: &[&str],
) -> Vec<u8> {
    let section_of = |line: &[u8]| {
        let name = line.split(|byte| *byte == b':').next()?;
        let is_heading = line.len() > name.len();
        let mut names = exercises.iter();
        names.position(|it| is_heading && it.as_bytes() == name)
    };
    let generated: HashSet<&[u8]> = lines(old.unwrap_or_default()).chain(lines(new)).collect();
    let present: HashSet<&[u8]> = lines(edited).collect();
    let mut altered = Vec::from_iter(lines(old.unwrap_or_default()));
    altered.retain(|line| !line.is_empty() && !present.contains(line));

    let mut comments: HashMap<Option<usize>, Vec<u8>> = HashMap::new();
    let mut section = None;
    for line in lines(edited) {
        section = section_of(line).or(section);
        let is_generated = generated.contains(line) || old.is_none() && looks_generated(line);
        if is_generated && !line.is_empty() {
            continue;
        }

        // A comment may have been added to the end of a generated line.
        let addition = altered.iter().find_map(|it| line.strip_prefix(*it));
        let text = comments.entry(section).or_default();
        text.extend(addition.map_or(line, <[u8]>::trim_ascii_start));
        text.push(b'\n');
    }

    let mut sections = vec![(None, Vec::new())];
    for line in new.split_inclusive(|byte| *byte == b'\n') {
        if let Some(section) = section_of(line) {
            sections.push((Some(section), Vec::new()));
        }
        if let Some((_, text)) = sections.last_mut() {
            text.extend(line);
        }
    }

    let mut result = Vec::new();
    for (section, text) in sections {
        let comment = comments.remove(&section).unwrap_or_default();
        let blank_lines = comment.iter().take_while(|byte| **byte == b'\n').count();
        let comment = comment[blank_lines..].trim_ascii_end();

        let (body, end) = text.split_at(text.trim_ascii_end().len());
        result.extend(body);
        if !comment.is_empty() {
            result.push(b'\n');
            result.extend(comment);
        }
        result.extend(end);
    }
    result
}

fn lines(text: &[u8]) -> impl Iterator<Item = &[u8]> {
    text.split(|byte| *byte == b'\n')
        .map(<[u8]>::trim_ascii_end)
}

/// Recognizes the summary and the verdicts of a file that release 0.18 or earlier has written.
fn looks_generated(line: &[u8]) -> bool {
    let line = String::from_utf8_lossy(line);
    let is_number = |word: &str| word.parse::<usize>().is_ok();
    let is_exercise = |word: &str| word.ends_with(':') && !word.contains(char::is_uppercase);

    match Vec::from_iter(line.split(' '))[..] {
        ["Submitted", "late."] => true,
        ["Passed", passed, "of", _, "exercise." | "exercises."] => is_number(passed),
        [name, "missing" | "unreadable"] | [name, "not", "started"] => is_exercise(name),
        [name, .., "of", all, "test" | "tests", "passed)"] => is_exercise(name) && is_number(all),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const OLD: &str = "Feedback for Ana\nPassed 0 of 2 exercises.\n\n\
        a: tests failed (0 of 2 tests passed)\n    one: wrong\n\nb: missing\n";
    const NEW: &str = "Feedback for Ana\nPassed 1 of 2 exercises.\n\n\
        a: passed (2 of 2 tests passed)\n\nb: missing\n";

    fn updated(edited: &str, old: Option<&str>) -> String {
        let old = old.map(str::as_bytes);
        let text = carry_over(edited.as_bytes(), old, NEW.as_bytes(), &["a", "b"]);
        String::from_utf8(text).unwrap()
    }

    #[test]
    fn a_file_without_comments_is_replaced() {
        assert_eq!(updated(OLD, Some(OLD)), NEW);
        assert_eq!(updated(&OLD.replace('\n', " \r\n"), Some(OLD)), NEW);
        assert_eq!(updated("", Some(OLD)), NEW);
        // The last run was interrupted before it had recorded what it wrote.
        assert_eq!(updated(NEW, Some(OLD)), NEW);
    }

    #[test]
    fn comments_stay_in_their_sections() {
        let edited = format!("Hello!\n{OLD}See me.\n\nb: soon\n")
            .replace("wrong\n", "wrong\n    Indented.\n")
            .replace("tests passed)", "tests passed) Close!");

        let once = updated(&edited, Some(OLD));

        assert_eq!(
            once,
            "Feedback for Ana\nPassed 1 of 2 exercises.\nHello!\n\n\
             a: passed (2 of 2 tests passed)\nClose!\n    Indented.\n\n\
             b: missing\nSee me.\n\nb: soon\n"
        );
        assert_eq!(updated(&once, Some(NEW)), once);
    }

    #[test]
    fn without_the_old_text_only_verdicts_are_discarded() {
        let text = updated(&format!("{OLD}Passed 3 of them by luck.\n"), None);

        assert!(!text.contains("Passed 0") && !text.contains("failed"));
        assert!(text.contains("by luck"), "{text}");
    }
}
