//! Evaluates the Python expressions that people use to put an address together: literals,
//! f-strings, `+`, `%`, variables and `os.environ`.

use std::collections::BTreeMap;

use crate::shell::expand::Vars;

/// The variables that a script assigns to.
pub(super) struct Scope<'env> {
    env: &'env Vars,
    /// The items of each variable, or `None` if the simulator can't work out its value.
    names: BTreeMap<String, Option<Vec<String>>>,
}

impl<'env> Scope<'env> {
    pub fn read(code: &str, env: &'env Vars) -> Self {
        let mut scope = Self {
            env,
            names: BTreeMap::new(),
        };
        for line in split(code, '\n') {
            let is_conditional = line.starts_with([' ', '\t']);
            for statement in split(&line, ';') {
                scope.assign(&statement, is_conditional);
            }
        }
        scope
    }

    fn assign(&mut self, statement: &str, is_conditional: bool) {
        let [target, value] = &split(statement, '=')[..] else {
            return;
        };

        let is_plain = !is_conditional && !target.ends_with('+');
        let name = target.split([':', '+']).next().unwrap_or_default().trim();
        let items = if is_plain { self.items(value) } else { None };
        self.names.insert(name.into(), items);
    }

    /// Returns whether the script assigns to this variable.
    pub fn has(&self, name: &str) -> bool {
        self.names.contains_key(name)
    }

    /// Returns the items of a list variable, or the value of any other as a single item.
    pub fn get(&self, name: &str) -> Option<&[String]> {
        self.names.get(name)?.as_deref()
    }

    fn items(&self, text: &str) -> Option<Vec<String>> {
        let list = between(text.trim(), '[', ']').unwrap_or(text);
        let items = split(list, ',');
        let items = items.iter().filter(|item| !item.trim().is_empty());
        items.map(|item| self.evaluate(item)).collect()
    }

    /// Returns an expression's value as a string, if the simulator can work it out.
    pub fn evaluate(&self, text: &str) -> Option<String> {
        if let terms @ [_, _, ..] = &split(text, '+')[..] {
            return terms.iter().map(|term| self.evaluate(term)).collect();
        }
        if let [format, value] = &split(text, '%')[..] {
            let format = self.evaluate(format)?.replace("%d", "%s");
            return Some(format.replacen("%s", &self.evaluate(value)?, 1));
        }

        let text = text.trim();
        if text.parse::<u32>().is_ok() || matches!(text, "True" | "False") {
            return Some(text.into());
        }
        if let Some(literal) = string_literal(text) {
            return Some(literal.into());
        }
        if let Some(template) = text.strip_prefix('f').and_then(string_literal) {
            return self.format(template);
        }
        if let Some(index) = text.strip_prefix("os.environ[") {
            let name = self.evaluate(index.strip_suffix(']')?)?;
            return self.env.get(&name).cloned();
        }
        match self.get(text) {
            Some([value]) => Some(value.clone()),
            _ => self.call(text),
        }
    }

    fn format(&self, template: &str) -> Option<String> {
        let Some((before, rest)) = template.split_once('{') else {
            return Some(template.into());
        };
        let (field, after) = rest.split_once('}')?;
        Some([before, &self.evaluate(field)?, &self.format(after)?].concat())
    }

    fn call(&self, text: &str) -> Option<String> {
        let (function, rest) = text.split_at(text.find('(')?);
        let arguments = split(between(rest, '(', ')')?, ',');

        match (function.trim_start_matches("os."), &arguments[..]) {
            ("" | "str" | "int", [value]) => self.evaluate(value),
            ("getenv" | "environ.get", [name, default @ ..]) => {
                let value = self.env.get(&self.evaluate(name)?).cloned();
                value.or_else(|| self.evaluate(default.first()?))
            }
            _ => None,
        }
    }
}

/// Returns the arguments of the first call to `function`. There is always at least one, which may
/// be empty.
pub(super) fn arguments(code: &str, function: &str) -> Option<Vec<String>> {
    let (_, rest) = code.split_once(&format!("{function}("))?;
    Some(split(&split(rest, ')')[0], ','))
}

fn between(text: &str, open: char, close: char) -> Option<&str> {
    text.strip_prefix(open)?.strip_suffix(close)
}

fn string_literal(text: &str) -> Option<&str> {
    ['"', '\'']
        .into_iter()
        .find_map(|quote| between(text, quote, quote).filter(|it| !it.contains([quote, '\\'])))
}

/// Splits code at each separator that is outside all quotes and brackets, and drops comments.
fn split(code: &str, separator: char) -> Vec<String> {
    let (mut parts, mut part) = (Vec::new(), String::new());
    let (mut quote, mut depth) = (None, 0);

    let mut chars = code.chars().peekable();
    while let Some(c) = chars.next() {
        match (quote, c) {
            (Some(open), _) if open == c => quote = None,
            (Some(_), _) => {}
            _ if c == separator && depth == 0 => {
                parts.push(std::mem::take(&mut part));
                continue;
            }
            (_, '#') => {
                while chars.next_if(|next| *next != '\n').is_some() {}
                continue;
            }
            (_, '"' | '\'') => quote = Some(c),
            (_, '(' | '[' | '{') => depth += 1,
            (_, ')' | ']' | '}') => depth -= 1,
            _ => {}
        }
        part.push(c);
    }

    parts.push(part);
    parts
}
