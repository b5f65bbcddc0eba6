//! Parses a shell script into commands. Words keep their quotes until they are expanded.

use crate::lexer::{assignment, enclosed, length_until, name};
use crate::{Result, failed, unsupported};

/// The operator that connects a pipeline to the previous one.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) enum Joint {
    #[default]
    Then,
    And,
    Or,
}

#[derive(Clone, Default)]
pub(crate) struct Pipeline {
    pub joint: Joint,
    pub negated: bool,
    pub background: bool,
    pub commands: Vec<Command>,
}

pub(crate) type List = Vec<Pipeline>;

#[derive(Clone)]
pub(crate) struct Command {
    pub kind: Kind,
    pub redirects: Vec<Redirect>,
}

#[derive(Clone)]
pub(crate) enum Kind {
    Simple(Vec<String>),
    Group(List),
    Subshell(List),
    /// The conditions and their branches. The `else` branch has an empty condition.
    If(Vec<(List, List)>),
    /// The word to match, and the patterns with their branches.
    Case(String, Vec<(Vec<String>, List)>),
    /// The loop variable, its values and the loop body.
    For(String, Vec<String>, List),
    /// The condition, whether it has to succeed (`while`) or fail (`until`), and the loop body.
    While(List, bool, List),
    /// The words between `[[` and `]]`.
    Test(Vec<String>),
    /// The expression between `((` and `))`.
    Arithmetic(String),
    Function(String, Box<Command>),
}

#[derive(Clone)]
pub(crate) enum Redirect {
    /// Sends the standard output or the standard error to a file.
    Write {
        file: String,
        append: bool,
        stdout: bool,
    },
    Read(String),
    Heredoc {
        body: String,
        expands: bool,
    },
    HereString(String),
}

const SEPARATORS: [&str; 10] = ["&&", "||", "|&", "|", ";;", ";", "&", "\n", "(", ")"];
const REDIRECTS: [&str; 17] = [
    "<<<", "<<-", "<<", "<", "&>>", "&>", "2>&", "2>>", "2>", "1>&", "1>>", "1>", ">&", ">>", ">|",
    ">", "0<",
];
const CLOSERS: [&str; 8] = ["then", "elif", "else", "fi", "do", "done", "esac", "}"];
const MAX_DEPTH: usize = 32;

pub(crate) fn parse(text: &str) -> Result<List> {
    let mut parser = Parser {
        rest: text,
        after_heredocs: None,
        depth: 0,
    };
    Ok(parser.list(&[""])?.0)
}

fn unexpected<T>(token: &str) -> Result<T> {
    let token = match token {
        "" => "end",
        "\n" => "newline",
        other => other,
    };
    failed(format!("sh: syntax error: unexpected {token}"))
}

fn is_word(token: &str) -> bool {
    !token.is_empty() && !SEPARATORS.contains(&token) && !REDIRECTS.contains(&token)
}

#[derive(Clone)]
struct Parser<'s> {
    rest: &'s str,
    /// Where the input continues after the current line, if that line has heredocs.
    after_heredocs: Option<&'s str>,
    depth: usize,
}

impl<'s> Parser<'s> {
    /// Returns the next operator or word, or an empty string at the end of the input.
    fn token(&mut self) -> Result<&'s str> {
        let mut text = self.rest.trim_start_matches([' ', '\t', '\r']);
        while let Some(rest) = text.strip_prefix("\\\n") {
            text = rest.trim_start_matches([' ', '\t', '\r']);
        }
        if text.starts_with('#') {
            text = &text[text.find('\n').unwrap_or(text.len())..];
        }
        match text.as_bytes() {
            [b'<' | b'>', b'(', ..] => {
                let rewrite = "Use a pipe or a temporary file instead.";
                return unsupported("process substitution", rewrite);
            }
            [b'3'..=b'9', b'<' | b'>', ..] => {
                return unsupported("custom file descriptors", "Redirect to a file instead.");
            }
            _ => {}
        }
        let mut operators = REDIRECTS.iter().chain(&SEPARATORS);
        let mut length = match operators.find(|each| text.starts_with(**each)) {
            Some(operator) => operator.len(),
            None => length_until(text, |c| " \t\r\n&|;<>()".contains(c))?,
        };
        // An array assignment is one word.
        if let (Some((_, _, "")), Some(items)) = (
            assignment(&text[..length]),
            text[length..].strip_prefix('('),
        ) {
            length = text.len() - enclosed(items, ')')?.1.len();
        }
        let (token, rest) = text.split_at(length);
        self.rest = self
            .after_heredocs
            .take_if(|_| token == "\n")
            .unwrap_or(rest);
        Ok(token.trim_end_matches("\\\n"))
    }

    fn peek(&self) -> Result<&'s str> {
        self.clone().token()
    }

    /// Consumes the next token if it is `wanted`.
    fn eat(&mut self, wanted: &str) -> Result<bool> {
        Ok(self.peek()? == wanted && self.token().is_ok())
    }

    fn expect(&mut self, wanted: &str) -> Result {
        match self.token()? {
            token if token == wanted => Ok(()),
            token => unexpected(token),
        }
    }

    fn word(&mut self) -> Result<String> {
        match self.token()? {
            token if is_word(token) => Ok(token.into()),
            token => unexpected(token),
        }
    }

    fn skip_newlines(&mut self) -> Result {
        while self.eat("\n")? {}
        Ok(())
    }

    /// Parses commands up to one of the terminators in `ends`, and returns them with the terminator
    /// that was found.
    fn list(&mut self, ends: &[&str]) -> Result<(List, &'s str)> {
        let (mut list, mut joint) = (List::new(), Joint::Then);
        loop {
            self.skip_newlines()?;
            if joint == Joint::Then && ends.contains(&self.peek()?) {
                return Ok((list, self.token()?));
            }
            let mut pipeline = Pipeline {
                joint,
                negated: self.eat("!")?,
                background: false,
                commands: vec![self.command()?],
            };
            while self.eat("|")? || self.eat("|&")? {
                self.skip_newlines()?;
                pipeline.commands.push(self.command()?);
            }
            list.push(pipeline);
            joint = Joint::Then;
            match self.peek()? {
                "&&" => joint = Joint::And,
                "||" => joint = Joint::Or,
                ";" | "\n" => {}
                "&" => {
                    let start = list.iter().rposition(|each| each.joint == Joint::Then);
                    let kind = Kind::Group(list.split_off(start.unwrap_or(0)));
                    let redirects = Vec::new();
                    list.push(Pipeline {
                        background: true,
                        commands: vec![Command { kind, redirects }],
                        ..Pipeline::default()
                    });
                }
                end if ends.contains(&end) => continue,
                other => return unexpected(other),
            }
            self.token()?;
        }
    }

    fn command(&mut self) -> Result<Command> {
        self.depth += 1;
        if self.depth > MAX_DEPTH {
            return unsupported("commands nested this deeply", "Use fewer levels.");
        }
        let (mut kind, mut redirects) = (self.compound()?, Vec::new());
        loop {
            match (self.peek()?, &mut kind) {
                (token, _) if REDIRECTS.contains(&token) => redirects.extend(self.redirect()?),
                (token, Kind::Simple(words)) if is_word(token) => words.push(self.word()?),
                ("(", Kind::Simple(words)) if words.len() == 1 => {
                    kind = self.function(words.remove(0))?;
                }
                (token, Kind::Simple(words)) if words.is_empty() && redirects.is_empty() => {
                    return unexpected(token);
                }
                _ => break,
            }
        }
        self.depth -= 1;
        Ok(Command { kind, redirects })
    }

    /// Parses a compound command, or returns an empty simple command if none starts here.
    fn compound(&mut self) -> Result<Kind> {
        let before = self.clone();
        Ok(match self.token()? {
            "(" if self.rest.starts_with('(')
                && enclosed(&self.rest[1..], ')')?.1.starts_with(')') =>
            {
                let (expression, rest) = enclosed(self.rest, ')')?;
                self.rest = rest;
                Kind::Arithmetic(expression.into())
            }
            "(" => Kind::Subshell(self.list(&[")"])?.0),
            "{" => Kind::Group(self.list(&["}"])?.0),
            "[[" => self.test()?,
            "if" => self.branches()?,
            "case" => self.case()?,
            "for" => self.for_loop()?,
            keyword @ ("while" | "until") => Kind::While(
                self.list(&["do"])?.0,
                keyword == "while",
                self.list(&["done"])?.0,
            ),
            "function" => {
                let name = self.word()?;
                self.function(name)?
            }
            token if CLOSERS.contains(&token) => return unexpected(token),
            _ => {
                *self = before;
                Kind::Simple(Vec::new())
            }
        })
    }

    fn function(&mut self, name: String) -> Result<Kind> {
        if self.eat("(")? {
            self.expect(")")?;
        }
        self.skip_newlines()?;
        Ok(Kind::Function(name, Box::new(self.command()?)))
    }

    /// Parses the inside of `[[ … ]]`, where operators such as `&&` and `|` are parts of words.
    fn test(&mut self) -> Result<Kind> {
        let mut words = Vec::new();
        loop {
            let text = self.rest.trim_start();
            if let Some(rest) = text.strip_prefix("]]") {
                self.rest = rest;
                return Ok(Kind::Test(words));
            }
            let is_regex = words.last().is_some_and(|last| last == "=~");
            let ends = |c: char| c.is_ascii_whitespace() || !is_regex && "()".contains(c);
            let Some((word, rest)) = text.split_at_checked(length_until(text, ends)?.max(1)) else {
                return unexpected("");
            };
            self.rest = rest;
            words.extend(
                Some(word.trim_end_matches("\\\n").into()).filter(|it: &String| !it.is_empty()),
            );
        }
    }

    fn branches(&mut self) -> Result<Kind> {
        let (mut branches, mut keyword) = (Vec::new(), "if");
        while keyword != "fi" {
            let condition = if keyword == "else" {
                Vec::new()
            } else {
                self.list(&["then"])?.0
            };
            let (body, end) = self.list(&["elif", "else", "fi"])?;
            if body.is_empty() {
                return unexpected(end);
            }
            branches.push((condition, body));
            keyword = end;
        }
        Ok(Kind::If(branches))
    }

    fn case(&mut self) -> Result<Kind> {
        let (word, mut branches) = (self.word()?, Vec::new());
        self.skip_newlines()?;
        self.expect("in")?;
        loop {
            self.skip_newlines()?;
            if self.eat("esac")? {
                break;
            }
            self.eat("(")?;
            let mut patterns = vec![self.word()?];
            while self.eat("|")? {
                patterns.push(self.word()?);
            }
            self.expect(")")?;
            let (body, end) = self.list(&[";;", "esac"])?;
            branches.push((patterns, body));
            if end == "esac" {
                break;
            }
        }
        Ok(Kind::Case(word, branches))
    }

    fn for_loop(&mut self) -> Result<Kind> {
        if self.peek()? == "(" {
            return unsupported("`for ((…))` loops", "Write `for i in $(seq 1 N)` instead.");
        }
        let (variable, mut values) = (self.word()?, Vec::new());
        if !name(&variable).1.is_empty() {
            return unexpected(&variable);
        }
        if self.eat("in")? {
            while is_word(self.peek()?) {
                values.push(self.word()?);
            }
        } else {
            values.push("\"$@\"".into());
        }
        self.eat(";")?;
        self.skip_newlines()?;
        self.expect("do")?;
        Ok(Kind::For(variable, values, self.list(&["done"])?.0))
    }

    fn redirect(&mut self) -> Result<Option<Redirect>> {
        let (operator, word) = (self.token()?, self.word()?);
        Ok(Some(match (operator, word.as_str()) {
            ("2>&", _) | (">&" | "1>&", "1") => return Ok(None),
            ("<" | "0<", _) => Redirect::Read(word),
            ("<<<", _) => Redirect::HereString(word),
            ("<<" | "<<-", _) => self.heredoc(&word, operator == "<<-")?,
            _ => Redirect::Write {
                file: if operator.ends_with('&') && word == "2" {
                    "/dev/stderr".into()
                } else {
                    word
                },
                append: operator.ends_with(">>"),
                stdout: !operator.starts_with('2'),
            },
        }))
    }

    fn heredoc(&mut self, word: &str, strips_tabs: bool) -> Result<Redirect> {
        let mut ahead = self.clone();
        while !matches!(ahead.token()?, "\n" | "") {}
        let delimiter = word.replace(['"', '\'', '\\'], "");
        let (mut body, mut rest) = (String::new(), ahead.rest);
        while !rest.is_empty() {
            let mut line;
            (line, rest) = rest.split_once('\n').unwrap_or((rest, ""));
            if strips_tabs {
                line = line.trim_start_matches('\t');
            }
            if line == delimiter {
                break;
            }
            body.extend([line, "\n"]);
        }
        self.after_heredocs = Some(rest);
        let expands = delimiter == word;
        Ok(Redirect::Heredoc { body, expands })
    }
}
