//! Shortens Terraform's output to the lines that explain a failure. No verdict depends on this.

const MAX_ERRORS: usize = 3;
const MAX_LINES_PER_ERROR: usize = 5;
const MAX_PLAN_LINES: usize = 14;

/// Returns what the first error is about, such as `creating EC2 Subnet`.
pub(crate) fn first_cause(stderr: &str) -> Option<String> {
    let lines = plain_lines(stderr);
    let summary = lines.iter().find_map(|it| it.strip_prefix("Error: "))?;
    summary.split(": ").next().map(String::from)
}

/// Returns the first few errors or, if Terraform reported none, the last lines.
pub(crate) fn errors(stderr: &str) -> Vec<String> {
    let mut lines = plain_lines(stderr);
    lines.retain(|line| !line.is_empty());

    let mut errors = Vec::new();
    for error in lines.chunk_by(|_, next| !next.starts_with("Error: ")) {
        let error = Vec::from_iter(error.iter().filter_map(|line| error_line(line)));
        if error.first().is_some_and(|it| it.starts_with("Error: ")) && !errors.contains(&error) {
            errors.push(error);
        }
    }
    if errors.is_empty() {
        return lines.split_off(lines.len().saturating_sub(MAX_LINES_PER_ERROR));
    }

    let shown = errors.into_iter().take(MAX_ERRORS);
    shown
        .flat_map(|error| error.into_iter().take(MAX_LINES_PER_ERROR))
        .collect()
}

/// Rewrites a line of an error, or drops it if it adds little.
fn error_line(line: &str) -> Option<String> {
    // The provider puts the HTTP status and the request's ID between the operation and AWS's response.
    if let Some((operation, rest)) = line.split_once(": operation error ")
        && let Some((_, rest)) = rest.rsplit_once("ID: ")
        && let Some((_, response)) = rest.split_once(", ")
    {
        return Some(format!("{operation}: {response}"));
    }
    if line.starts_with("Error: ") {
        return Some(line.into());
    }

    // backlings shows the line of a location in this form. Each module has one file.
    if let Some((path, rest)) = line
        .strip_prefix("on ")
        .and_then(|it| it.split_once(" line "))
    {
        let file = path.rsplit('/').next()?;
        let number = rest.split([',', ':']).next()?;
        return Some(format!("  {file}, line {number}"));
    }

    let is_source = line
        .split_once(": ")
        .is_some_and(|(number, _)| number.parse::<u32>().is_ok());
    (!is_source && !line.starts_with("with ")).then(|| format!("  {line}"))
}

/// Returns a plan's changes to the resources whose part of it mentions `topic`.
pub(crate) fn changes(stdout: &str, topic: &str) -> Vec<String> {
    let lines = plain_lines(stdout);
    let actions = lines
        .iter()
        .skip_while(|it| !it.contains("the following actions"));
    let actions = Vec::from_iter(actions.take_while(|it| !it.starts_with("Plan: ")));

    let is_header = |line: &str| line.starts_with("# ") && !line.starts_with("# (");
    let mut shown = Vec::new();
    for change in actions.chunk_by(|_, next| !is_header(next)) {
        let mentions_topic = |line: &&String| {
            let mut starts = line.match_indices(topic).map(|(start, _)| start);
            starts.any(|start| !line[..start].ends_with('_'))
        };
        if is_header(change[0]) && change.iter().any(mentions_topic) {
            shown.extend(shorten_change(change));
        }
    }

    if shown.len() > MAX_PLAN_LINES {
        let hidden = shown.split_off(MAX_PLAN_LINES - 1);
        shown.push(format!("(and {} more lines)", hidden.len()));
    }
    shown
}

/// Returns the header of a resource's change, and the lines that give the reason for it.
fn shorten_change(change: &[&String]) -> Vec<String> {
    let header_length = change.iter().take_while(|it| it.starts_with('#')).count();
    let (header, body) = change.split_at(header_length);
    let mut shown = Vec::from_iter(header.iter().map(|line| line.to_string()));

    let body = body.iter().skip(1).map(|line| line.as_str());
    let reasons = if header[0].ends_with("updated in-place") {
        changed_arguments(body)
    } else {
        let causes = body.filter(|line| line.ends_with("# forces replacement"));
        causes.map(String::from).collect()
    };
    shown.extend(reasons.iter().map(|line| format!("  {line}")));
    shown
}

/// Returns the arguments that change. An element that is added or removed is put on one line.
fn changed_arguments<'a>(mut lines: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut changed: Vec<String> = Vec::new();
    while let Some(line) = lines.next() {
        if line.starts_with("~ tags_all ") {
            // This repeats the changes to `tags`.
            contents(line, &mut lines);
        } else if line == "+ {" || line == "- {" {
            let element = contents(line, &mut lines).join(" ");
            // Terraform lists an unchanged element as removed and added if only its empty values differ.
            let removal = format!("  - {{ {element} }}");
            match changed.iter().position(|earlier| *earlier == removal) {
                Some(index) => drop(changed.remove(index)),
                None => changed.push(format!("  {line} {element} }}")),
            }
        } else if line.starts_with(['~', '+', '-']) && !line.ends_with("(write-only attribute)") {
            changed.push(line.into());
        }
    }
    changed
}

/// Reads up to the bracket that closes `opening`, and returns the lines that have a value.
fn contents<'a>(opening: &str, lines: &mut impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let mut depth = usize::from(opening.ends_with(['{', '[']));
    let mut contents = Vec::new();
    while depth > 0
        && let Some(line) = lines.next()
    {
        depth += usize::from(line.ends_with(['{', '[']));
        depth -= usize::from(line.starts_with(['}', ']']));

        let is_empty = ["= []", "= false", "= null", "= \"\""]
            .iter()
            .any(|it| line.ends_with(it));
        if depth > 0 && !is_empty && !line.starts_with('#') {
            contents.push(
                line.trim_start_matches(['+', '-', ' '])
                    .trim_end_matches(','),
            );
        }
    }
    contents
}

/// Shortens the random IDs of EC2, so that the same mistake always gets the same message.
pub(crate) fn without_ids(text: &str) -> String {
    const ID_DIGITS: usize = 17;

    let mut shortened = String::new();
    for word in text.split_inclusive('-') {
        let digits = word.bytes().take_while(u8::is_ascii_hexdigit).count();
        match digits {
            ID_DIGITS => shortened += &format!("…{}", &word[digits..]),
            _ => shortened += word,
        }
    }
    shortened
}

/// Returns the lines without their colors, their frames and their alignment.
fn plain_lines(output: &str) -> Vec<String> {
    let mut pieces = output.split('\x1b');
    let mut text = pieces.next().unwrap_or_default().to_string();
    text.extend(pieces.map(|piece| piece.split_once('m').map_or(piece, |(_, rest)| rest)));

    let plain = |line: &str| {
        let words = line.trim_start_matches(['╷', '│', '╵']).split_whitespace();
        Vec::from_iter(words).join(" ")
    };
    text.lines().map(plain).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const PLAN: &str = r#"
  # aws_vpc.main has changed
OpenTofu will perform the following actions:

  # aws_security_group.api will be updated in-place
  ~ resource "aws_security_group" "api" {
        id      = "sg-1"
      ~ ingress = [
          - {
              - from_port = 22
              - self      = false
            },
          - {
              - from_port = 443
                # (1 unchanged attribute hidden)
            },
          + {
              + from_port = 443
            },
        ]
      ~ tags_all = {
          - "a" = "b" -> null
        }
    }

  # aws_subnet.a must be replaced
  # (moved from aws_subnet.b)
-/+ resource "aws_subnet" "a" {
      ~ cidr_block = "10.0.2.0/24" -> "10.0.1.0/24" # forces replacement
      ~ id         = "subnet-1" -> (known after apply)
        group_id   = "sg-1"
    }

Plan: 1 to add, 1 to change, 1 to destroy.
"#;

    #[test]
    fn a_plan_is_shortened_to_what_changes_and_why() {
        let update = [
            "# aws_security_group.api will be updated in-place",
            "  ~ ingress = [",
            "    - { from_port = 22 }",
        ];
        let replacement = [
            "# aws_subnet.a must be replaced",
            "# (moved from aws_subnet.b)",
            r#"  ~ cidr_block = "10.0.2.0/24" -> "10.0.1.0/24" # forces replacement"#,
        ];

        assert_eq!(changes(PLAN, r#"id = "sg-1""#), update);
        assert_eq!(changes(PLAN, "aws_subnet"), replacement);
        assert_eq!(changes(PLAN, ""), [update, replacement].concat());
    }

    #[test]
    fn an_error_keeps_its_cause_and_its_location() {
        let stderr = "\x1b[31m╷\x1b[0m\n│ \x1b[1mError: \x1b[0mcreating EC2 Subnet: operation error EC2: \
            CreateSubnet, https response error StatusCode: 400, RequestID: 7, api error Conflict\n│\n\
            │   with module.a.aws_subnet.b,\n│   on modules/a/a.tf line 12, in resource:\n\
            │   12: resource {\n╵\n";

        assert_eq!(first_cause(stderr).unwrap(), "creating EC2 Subnet");
        assert_eq!(
            errors(&stderr.repeat(2)),
            [
                "Error: creating EC2 Subnet: api error Conflict",
                "  a.tf, line 12"
            ]
        );
        assert_eq!(errors("bash: oops\n"), ["bash: oops"]);
    }

    #[test]
    fn random_ids_are_hidden() {
        let text = "shop-beef has \"vpc-a590bd282193a325b\"";
        assert_eq!(without_ids(text), "shop-beef has \"vpc-…\"");
    }
}
