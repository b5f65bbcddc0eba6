//! Decides whether two revisions of a file differ only in line endings or formatting.
//!
//! This heuristic decides whether an exercise has been started, and whether `update` replaces a stub
//! or merges it. It never decides whether a file is saved.

mod python;
mod tokens;
mod yaml;

use backlings_base::encoding::decode;
use backlings_base::syntax::{Syntax, Token, file_type};

use super::rust_source;
use tokens::{Line, drop_trailing_commas, logical_lines, tokenize};

/// Returns whether two revisions of the file `name` have the same code and comments.
pub fn is_equivalent(name: &str, one: &[u8], other: &[u8]) -> bool {
    let one = without_indirect_modules(name, one);
    let other = without_indirect_modules(name, other);
    if one == other {
        return true;
    }

    let (Some(one), Some(other)) = (text(one), text(other)) else {
        return false;
    };
    if one == other {
        return true;
    }

    let syntax = Syntax::of(name);
    match file_type(name) {
        "rs" => rust_source::is_equivalent(&one, &other),
        "py" => python::normalize(&one) == python::normalize(&other),
        "yaml" | "yml" => yaml::normalize(&one) == yaml::normalize(&other),
        "sql" => sql(&one) == sql(&other),
        "json" | "proto" | "graphql" | "promql" => {
            free_form(&one, syntax) == free_form(&other, syntax)
        }
        "go" | "ini" | "tf" | "tfvars" | "toml" => {
            statements(&one, syntax) == statements(&other, syntax)
        }
        "Dockerfile" | "dockerignore" | "md" | "mod" => {
            lines(&one).map(squeeze).eq(lines(&other).map(squeeze))
        }
        _ => false,
    }
}

/// Removes the indirect requirements that a build appends to `go.mod`.
pub fn without_indirect_modules<'a>(name: &str, bytes: &'a [u8]) -> &'a [u8] {
    let is_added = |line: &str| ["(", ")"].contains(&line) || line.ends_with("// indirect");

    if name == "go.mod"
        && let Ok(text) = str::from_utf8(bytes)
        && let Some((rest, last_block)) = text.rsplit_once("\nrequire ")
        && last_block.lines().all(is_added)
    {
        return rest.as_bytes();
    }
    bytes
}

/// Decodes a file, with LF line endings and without a byte order mark or final newlines.
fn text(bytes: &[u8]) -> Option<String> {
    let text = decode(bytes).ok()?;
    Some(text.trim_end_matches(['\r', '\n']).replace("\r\n", "\n"))
}

fn lines(text: &str) -> impl Iterator<Item = &str> {
    let lines = text.lines().map(str::trim_end);
    lines.filter(|line| !line.is_empty())
}

/// Removes a line's indentation, and collapses the whitespace before its first quote.
fn squeeze(line: &str) -> (Vec<&str>, &str) {
    let (plain, quoted) = line.split_at(line.find(['"', '\'']).unwrap_or(line.len()));
    (plain.split_whitespace().collect(), quoted)
}

/// Returns the tokens of a language in which a line break is like any other whitespace.
fn free_form(text: &str, syntax: Syntax) -> Vec<Token> {
    let mut tokens = tokenize(text, syntax);
    tokens.retain(|token| !matches!(token, Token::Indent(_)));
    tokens
}

/// SQL formatters also change the case of keywords.
fn sql(text: &str) -> Vec<Token> {
    let tokens = free_form(text, Syntax::SQL)
        .into_iter()
        .map(|token| match token {
            Token::Word(word) => Token::Word(word.to_lowercase()),
            other => other,
        });
    tokens.collect()
}

/// Returns the lines of a language in which a line break ends a statement.
fn statements(text: &str, syntax: Syntax) -> Vec<Line> {
    let mut lines = logical_lines(tokenize(text, syntax));
    for line in &mut lines {
        line.indent = 0;
        drop_trailing_commas(&mut line.code);
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    fn equivalent([name, one, other]: [&str; 3]) -> bool {
        is_equivalent(name, one.as_bytes(), other.as_bytes())
    }

    #[test]
    fn formatting_is_not_an_edit() {
        for case in [
            ["a.txt", "a\nb\n", "\u{feff}a\r\nb"],
            ["go.mod", "go 1\n", "go 1\n\nrequire a v1 // indirect\n"],
            ["go.mod", "\n", "\n\nrequire (\n\ta v1 // indirect\n)\n"],
            ["a.yml", "a:\n  b: 1\nc: 2\n", "a:\n    b: 1 \n\nc: 2\n"],
            ["a.tf", "a {\n  b = \"c\"\n}", "a {\n\tb   = \"c\"\n}"],
            [
                "a.rs",
                "/// A.\nf(\"a\nb\");",
                "/// A.\r\nf(\r\n\t\"a\r\nb\",\r\n);",
            ],
            [
                "a.rs",
                "{\n  /* é\n  b */\n  c // d\n}",
                "{\n\t/* é\n\tb */\n\tc // d\n}",
            ],
            [
                "a.rs",
                "use b::{C, a};\nuse a::B;",
                "use a::B;\nuse b::{a, C};",
            ],
            ["a.rs", "f(|a| a + 1, 2)", "f(|a| {\n a + 1\n}, 2)"],
            [
                "a.rs",
                "{ A => f(), B => g(), }",
                "{ A => { f() } B => { g() } }",
            ],
            ["a.rs", "{ A => return 1, }", "{ A => { return 1; } }"],
            [
                "a.rs",
                "let A = a else { return };",
                "let A = a else {\n return;\n};",
            ],
            ["a.rs", "fn f<T>(a: T) {}", "fn f<T>(\n a: T,\n) {}"],
            [
                "a.py",
                "def f(a, b):\n  g('c')",
                "def f(\n\ta,\n\tb,\n):\n\n\tg(\"c\")",
            ],
            ["a.py", "a = b + c #d", "a = (\n  b\n  + c\n)  # d"],
            ["a.py", "a = ('b' f'{c}')", "a = f'b{c}'"],
            [
                "a.py",
                "import c\nfrom a import b",
                "from a import (\n b,\n)\nimport c",
            ],
            [
                "a.go",
                "func f() {\n\tg(a+1)\n}",
                "func f() {\n  g(\n a + 1,\n)\n}",
            ],
            ["a.sql", "select a, b from t;", "SELECT\n  a,\n  b\nFROM t;"],
            ["a.json", "{\"a\":[1]}", "{\n  \"a\": [\n1\n]\n}"],
            ["a.toml", "a=[1,2]", "a = [\n  1,\n  2,\n]"],
            [
                "a.yml",
                "a:\n- {b: 'c'}\n  # d",
                "---\na:\n  - { b: \"c\" }\n# d",
            ],
            ["a.rs", "a.0.1", "a.0 .1"],
            ["a.rs", "a: Map<K, V>", "a: Map<\n K,\n V,\n>"],
        ] {
            assert!(equivalent(case), "{case:?}");
        }
    }

    #[test]
    fn comments_and_meaningful_whitespace_are_edits() {
        let nested = "{".repeat(100_000) + &"}".repeat(100_000);
        for case in [
            ["a.txt", "a b", "a  b"],
            ["a.yml", "a:\n  b: 1\nc: 2\n", "a:\n  b: 1\n  c: 2\n"],
            ["a.sql", "SELECT 'a b';", "SELECT 'a  b';"],
            ["a.sql", "SELECT 1;", "SELECT 1; -- mine"],
            ["a.yml", "a:1", "a: 1"],
            ["a.yml", "a: echo '$B'", "a: echo \"$B\""],
            ["a.json", "[1,]", "[1]"],
            ["a.go", "f(`a b`)", "f(`a  b`)"],
            ["a.py", "if a:\n  b\nc", "if a:\n  b\n  c"],
            ["a.py", "a = (b + c) * d", "a = b + c * d"],
            ["a.py", "a == (b or c)", "a == b or c"],
            ["a.py", "f(a, (b,))", "f(a, (b))"],
            ["a.py", "f((a, b))", "f(a, b)"],
            ["a.py", "a = f()", "a = f"],
            ["a.py", "a = '{b}'", "a = f'{b}'"],
            ["a.py", "a = 1", "a = 1  # mine"],
            ["a.rs", "f();", "f(); // mine"],
            ["a.rs", "f(); // no", "f(); // on"],
            ["a.rs", "/// no\nfn f() {}", "/// on\nfn f() {}"],
            ["a.rs", "//! a, b\n", "//! a b\n"],
            ["a.rs", "f(); // a\ng();", "f();\ng(); // a"],
            ["a.rs", "// f();\ng();", "f();\n// g();"],
            ["a.rs", "f(\"a b\")", "f(\"a  b\")"],
            ["a.rs", "let a = (1,);", "let a = (1);"],
            ["a.rs", "fn f() -> (T,) {}", "fn f() -> (T) {}"],
            ["a.rs", "fn f() { a }", "fn f() { a; }"],
            ["a.rs", "f(|| a)", "f(|| { a; })"],
            ["a.rs", "f(); g();", "g(); f();"],
            ["a.rs", "fn f() {}", "fn f() {"],
            ["a.rs", "{}", &nested],
        ] {
            assert!(!equivalent(case), "{:?}", case[1]);
        }
    }
}
