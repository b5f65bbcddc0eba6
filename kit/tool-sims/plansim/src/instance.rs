//! Module instances. Each declaration is evaluated lazily and only once.

use crate::config::{Module, Modules, Run, only};
use crate::error::{Error, Kind, Result, fail, unsupported};
use crate::expr::Scope;
use crate::guesses::Guesses;
use crate::syntax::Source;
use crate::types::Type;
use crate::value::{Map, Value};
use crate::{Plan, Resource, aws, depends_on, files, opaque, schema, sensitive};
use hcl_edit::expr::Expression;
use hcl_edit::structure::Body;
use sim_common::note;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

const MOST_INSTANCES: usize = 1000;
const MOST_DEPTH: usize = 8;
const APPLIED_AT: &str = "2026-01-15T09:30:00Z";
const MODULE_META: &[&str] = &["source", "count", "for_each", "depends_on", "providers"];
const RESOURCE_META: &[&str] = &["count", "for_each", "depends_on", "provider", "lifecycle"];

/// The addresses of all declarations that a value depends on.
type Needs = BTreeSet<String>;

/// The state shared by all module instances in one evaluation pass.
struct Pass<'a> {
    modules: &'a Modules,
    run: &'a Run,
    values: Value,
    applied: bool,
    done: RefCell<BTreeMap<String, (Rc<Value>, Needs)>>,
    open: RefCell<Vec<(String, Needs)>>,
    resources: RefCell<Vec<Resource>>,
    guesses: RefCell<Guesses>,
}

pub(crate) struct Instance<'a> {
    pass: &'a Pass<'a>,
    module: &'a Module,
    folder: String,
    /// The address prefix, such as `module.web["a"].`. It is empty for the root module.
    prefix: String,
    caller: Option<(Scope<'a>, &'a Body)>,
    /// The file that has the caller's `module` block.
    caller_source: Option<&'a Source>,
}

pub(crate) fn evaluate(modules: &Modules, run: &Run, applied: bool) -> Result<Plan> {
    let Some(module) = modules.by_folder.get("") else {
        fail!(Invalid, "there is no root module");
    };
    let pass = Pass {
        modules,
        run,
        values: run.variables()?,
        applied,
        done: RefCell::default(),
        open: RefCell::default(),
        resources: RefCell::default(),
        guesses: RefCell::default(),
    };
    for (name, _) in pass.values.pairs()? {
        let name = name.str();
        if !module.contains_key(&format!("var.{name}")) {
            note::ignored(format!(
                "the value of `{name}`, because no `variable` block declares it"
            ));
        }
    }
    Rc::new(Instance {
        pass: &pass,
        module,
        folder: String::new(),
        prefix: String::new(),
        caller: None,
        caller_source: None,
    })
    .finish()?;
    let mut resources = pass.resources.take();
    resources.sort_by(|a, b| a.address.cmp(&b.address));
    let values = pass
        .done
        .take()
        .into_iter()
        .map(|(address, (value, _))| (address, Rc::unwrap_or_clone(value)));
    Ok(Plan {
        resources,
        values: Value::Map(values.collect()),
    })
}

impl<'a> Instance<'a> {
    fn scope(self: &Rc<Self>) -> Scope<'a> {
        Scope {
            instance: Some(self.clone()),
            bound: Vec::new(),
        }
    }

    /// Evaluates all declarations, starting with the validations.
    fn finish(self: &Rc<Self>) -> Result<()> {
        for (name, body) in self
            .module
            .iter()
            .filter(|(name, _)| name.starts_with("var."))
        {
            conditions(&self.scope(), body, "validation")
                .map_err(|error| self.in_declaration(name, error))?;
        }
        for name in self.module.keys() {
            self.get(name)?;
        }

        // Only this pass evaluates every conditional, and so finds every cycle.
        if self.pass.applied {
            for (name, body) in self.module {
                sensitive::check(self.module, name, body, self.caller.is_none())
                    .map_err(|error| self.in_declaration(name, error))?;
            }
        }
        Ok(())
    }

    fn in_declaration(&self, name: &str, error: Error) -> Error {
        let source = self.pass.modules.source(&self.folder, name);
        error.in_source(source).at(format!("{}{name}", self.prefix))
    }

    /// Resolves the start of a reference. Returns its value and the number of names consumed.
    pub(crate) fn resolve(self: &Rc<Self>, names: &[&str]) -> Result<(Rc<Value>, usize)> {
        match names {
            ["terraform", "workspace", ..] => {
                return Ok((Rc::new(self.pass.run.workspace.as_str().into()), 2));
            }
            ["path", "module", ..] if !self.folder.is_empty() => {
                return Ok((Rc::new(self.folder.as_str().into()), 2));
            }
            ["path", "module" | "root" | "cwd", ..] => return Ok((Rc::new(".".into()), 2)),
            ["each", ..] => fail!(
                Invalid,
                "`each` is only available in a block with `for_each`"
            ),
            ["count", ..] => fail!(Invalid, "`count` is only available in a block with `count`"),
            [name] | [name @ ("output" | "provider" | "backend"), ..] => {
                fail!(
                    Invalid,
                    "`{name}` is not a valid reference; if you meant a string, put it in quotes"
                )
            }
            ["data", _, _, ..] => return Ok((self.get(&names[..3].join("."))?, 3)),
            _ => {}
        }
        let name = names[..2].join(".");
        // An output does not depend on its entire module, so two modules can use each other's
        // outputs.
        if let (["module", _, output, ..], Some(call)) = (names, self.module.get(&name))
            && !call.has_attribute("count")
            && !call.has_attribute("for_each")
        {
            return Ok((
                self.child(&name, call, self.scope())?
                    .get(&format!("output.{output}"))?,
                3,
            ));
        }
        Ok((self.get(&name)?, 2))
    }

    /// Returns whether a variable is declared with a list type.
    pub(crate) fn declares_list(&self, variable: &str) -> bool {
        let body = self.module.get(&format!("var.{variable}"));
        body.and_then(|body| body.get_attribute("type"))
            .is_some_and(|line| matches!(Type::read(&line.value), Ok(Type::List(_))))
    }

    /// Returns whether this is the pass in which computed values are unknown.
    pub(crate) fn is_planning(&self) -> bool {
        !self.pass.applied
    }

    /// Returns the time of the plan or of the apply. The latter is unknown during the plan.
    pub(crate) fn timestamp(&self, of_plan: bool) -> Value {
        if of_plan || self.pass.applied {
            APPLIED_AT.into()
        } else {
            Value::Unknown
        }
    }

    fn get(self: &Rc<Self>, name: &str) -> Result<Rc<Value>> {
        let (address, Pass { done, open, .. }) = (format!("{}{name}", self.prefix), self.pass);
        let Some(body) = self.module.get(name) else {
            fail!(Invalid, "{address} is not declared");
        };
        if !done.borrow().contains_key(&address) {
            let cycle: Vec<_> = open
                .borrow()
                .iter()
                .map(|(name, _)| name.clone())
                .skip_while(|name| *name != address)
                .collect();
            if !cycle.is_empty() {
                fail!(Invalid, "cycle: {} -> {address}", cycle.join(" -> "));
            }
            open.borrow_mut().push((address.clone(), Needs::new()));
            let value = self.compute(name, body);
            let (_, needs) = open.borrow_mut().pop().unwrap_or_default();
            let value = value.map_err(|error| self.in_declaration(name, error))?;
            done.borrow_mut()
                .insert(address.clone(), (Rc::new(value), needs));
        }
        let (value, needs) = &done.borrow()[&address];
        if let Some((_, outer)) = open.borrow_mut().last_mut()
            && outer.insert(address)
        {
            outer.extend(needs.iter().cloned());
        }
        Ok(value.clone())
    }

    fn compute(self: &Rc<Self>, name: &str, body: &'a Body) -> Result<Value> {
        let scope = self.scope();
        for reference in depends_on::references(body)? {
            scope.eval(&reference)?;
        }
        for meta in ["provider", "providers"] {
            if body.has_attribute(meta) {
                note::ignored(format!("the meta-argument `{meta}`"));
            }
        }
        match name.rsplit_once('.').unwrap_or_default() {
            ("var", name) => self.variable(name, body),
            ("local" | "output", _) => {
                conditions(&scope, body, "precondition")?;
                required(&scope, body, "value")
            }
            ("provider", _) if opaque::accepts(name)? => opaque::read(&scope, name, body, &[]),
            ("provider", _) => schema::read(&scope, name, body, &[]),
            ("backend", _) if schema::fields(name).is_err() => {
                opaque::read(&Scope::default(), name, body, &[])
            }
            ("backend", _) => schema::read(&Scope::default(), name, body, &[]),
            ("module", _) => expand(&scope, name, body, &|name, scope| {
                self.child(name, body, scope)?.outputs()
            }),
            (kind, _) => expand(&scope, name, body, &|name, scope| {
                self.resource(kind, name, body, &scope)
            }),
        }
    }

    fn outputs(self: &Rc<Self>) -> Result<Value> {
        self.finish()?;
        let mut outputs = Map::new();
        for address in self.module.keys() {
            if let Some(name) = address.strip_prefix("output.") {
                outputs.insert(name.into(), Rc::unwrap_or_clone(self.get(address)?));
            }
        }
        Ok(Value::Map(outputs))
    }

    fn variable(&self, name: &str, body: &Body) -> Result<Value> {
        let given = match &self.caller {
            Some((scope, call)) => {
                optional(scope, call, name).map_err(|error| error.in_source(self.caller_source))?
            }
            None => self.pass.values.to_map()?.get(name).cloned(),
        };
        let nullable = optional(&Scope::default(), body, "nullable")? != Some(Value::Bool(false));
        let default = optional(&Scope::default(), body, "default")?;
        let Some(value) = given
            .filter(|value| nullable || !value.is_null())
            .or(default)
        else {
            fail!(
                Invalid,
                "the variable has no default, and no value was provided"
            );
        };
        body.get_attribute("type")
            .map_or(Ok(Type::Any), |line| Type::read(&line.value))?
            .convert(&value)
    }

    fn child(&self, name: &str, call: &'a Body, scope: Scope<'a>) -> Result<Rc<Self>> {
        let source = required(&Scope::default(), call, "source")?.to_text()?;
        if !source.starts_with("./") && !source.starts_with("../") {
            if self.pass.modules.by_folder.contains_key(&source) {
                fail!(
                    Invalid,
                    "a local module source must start with ./, got {source:?}"
                );
            }
            return unsupported(
                format!("remote modules such as {source:?}"),
                "Declare the resources yourself, or call a local module, whose source starts with `./`.",
            );
        }
        if self.prefix.matches("module.").count() >= MOST_DEPTH {
            return unsupported(
                format!("modules nested more than {MOST_DEPTH} levels deep"),
                "Make sure that no module calls itself.",
            );
        }
        let mut path = Vec::new();
        for part in self.folder.split('/').chain(source.split('/')) {
            match part {
                "" | "." => {}
                ".." if !path.is_empty() => {
                    path.pop();
                }
                _ => path.push(part),
            }
        }
        let folder = path.join("/");
        let Some(module) = self.pass.modules.by_folder.get(&folder) else {
            fail!(Invalid, "there is no module in {source}");
        };
        if let Some(block) = call.blocks().next() {
            fail!(
                Invalid,
                "{name} cannot have a `{}` block",
                block.ident.as_str()
            );
        }
        for input in call.attributes().map(|line| line.key.as_str()) {
            if !MODULE_META.contains(&input) && !module.contains_key(&format!("var.{input}")) {
                fail!(Invalid, "{name} has no input variable `{input}`");
            }
        }
        let block = name.split('[').next().unwrap_or(name);
        Ok(Rc::new(Self {
            pass: self.pass,
            module,
            folder,
            prefix: format!("{}{name}.", self.prefix),
            caller: Some((scope, call)),
            caller_source: self.pass.modules.source(&self.folder, block),
        }))
    }

    fn resource(&self, kind: &str, name: &str, body: &Body, scope: &Scope) -> Result<Value> {
        let (kind, empty) = (kind.replace("aws_alb", "aws_lb"), Body::new());
        let lifecycle = body
            .get_blocks("lifecycle")
            .next()
            .map_or(&empty, |block| &block.body);
        only(
            lifecycle,
            "create_before_destroy prevent_destroy ignore_changes replace_triggered_by precondition{} postcondition{}",
        )?;
        for constant in ["create_before_destroy", "prevent_destroy"] {
            Type::Bool
                .convert(&optional(&Scope::default(), lifecycle, constant)?.unwrap_or_default())?;
        }
        if lifecycle.has_attribute("replace_triggered_by") {
            note::ignored("`replace_triggered_by`".into());
        }
        conditions(scope, lifecycle, "precondition")?;
        let is_opaque = opaque::accepts(&kind)?;
        let read = if is_opaque {
            opaque::read
        } else {
            schema::read
        };
        let arguments = read(scope, &kind, body, RESOURCE_META)?;
        let mut resource = Resource {
            address: format!("{}{name}", self.prefix),
            guessed: self.pass.guesses.borrow().in_arguments(&arguments),
            arguments,
            attributes: Value::Null,
            ignored: if is_opaque {
                Vec::new()
            } else {
                ignored(&kind, lifecycle)?
            },
            needs: self
                .pass
                .open
                .borrow()
                .last()
                .cloned()
                .unwrap_or_default()
                .1,
            kind,
        };
        let attributes = if is_opaque {
            opaque::attributes(&resource, self.pass.run, self.pass.applied)?
        } else {
            files::check(&resource)?;
            aws::attributes(&resource, self.pass.run, self.pass.applied)?
        };
        if lifecycle.has_blocks("postcondition") {
            conditions(
                &scope.with("self", attributes.clone()),
                lifecycle,
                "postcondition",
            )?;
        }
        if self.pass.applied {
            let mut guesses = self.pass.guesses.borrow_mut();
            guesses.add(&resource, &attributes, is_opaque);
        }
        if self.pass.applied && !resource.kind.starts_with("data.") {
            resource.attributes = attributes.clone();
            self.pass.resources.borrow_mut().push(resource);
        }
        Ok(attributes)
    }
}

fn optional(scope: &Scope, body: &Body, name: &str) -> Result<Option<Value>> {
    body.get_attribute(name)
        .map(|line| scope.eval(&line.value))
        .transpose()
}

pub(crate) fn required(scope: &Scope, body: &Body, name: &str) -> Result<Value> {
    match optional(scope, body, name)? {
        Some(value) => Ok(value),
        None => fail!(Invalid, "the argument `{name}` is required"),
    }
}

/// Checks the conditions of one kind. Terraform reports every failure, but this method returns just
/// one and prefers a failure with a custom error message.
fn conditions(scope: &Scope, body: &Body, kind: &str) -> Result<()> {
    let check = |body: &Body| {
        only(body, "condition error_message")?;
        let holds = required(scope, body, "condition")?;
        let message = required(scope, body, "error_message")?;
        if holds.is_known() && !holds.to_bool()? {
            fail!(Refused, "the {kind} failed: {}", message.str());
        }
        Ok(())
    };
    let errors = body
        .get_blocks(kind)
        .filter_map(|block| check(&block.body).err());
    errors
        .min_by_key(|error| error.kind != Kind::Refused)
        .map_or(Ok(()), Err)
}

fn ignored(kind: &str, lifecycle: &Body) -> Result<Vec<String>> {
    let fields = schema::fields(kind)?;
    let name = |item: &Expression| {
        let root = item.as_traversal().map_or(item, |path| &path.expr);
        let name = root
            .as_variable()
            .map(|name| name.as_str())
            .or(root.as_str())
            .unwrap_or_default();
        if !fields.contains_key(name) {
            fail!(Invalid, "ignore_changes: {kind} has no attribute `{name}`");
        }
        Ok(name.to_string())
    };
    match lifecycle
        .get_attribute("ignore_changes")
        .map(|line| &line.value)
    {
        None => Ok(Vec::new()),
        Some(Expression::Variable(word)) if word.as_str() == "all" => {
            Ok(fields.keys().map(ToString::to_string).collect())
        }
        Some(Expression::Array(items)) => items.iter().map(name).collect(),
        Some(_) => fail!(
            Invalid,
            "ignore_changes must be `all` or a static list of attribute names"
        ),
    }
}

/// Creates the instances that `count` or `for_each` specifies.
fn expand<'a>(
    scope: &Scope<'a>,
    name: &str,
    body: &Body,
    make: &dyn Fn(&str, Scope<'a>) -> Result<Value>,
) -> Result<Value> {
    match (
        optional(scope, body, "count")?,
        optional(scope, body, "for_each")?,
    ) {
        (None, None) => make(name, scope.clone()),
        (Some(_), Some(_)) => fail!(Invalid, "a block cannot have both `count` and `for_each`"),
        (Some(Value::Unknown), _) | (_, Some(Value::Unknown)) => fail!(
            Invalid,
            "`count` and the keys of `for_each` cannot depend on values that are only known \
             after apply, such as IDs"
        ),
        (Some(count), _) if count.to_count()? > MOST_INSTANCES => unsupported(
            format!("a count above {MOST_INSTANCES}"),
            "Create fewer instances.",
        ),
        (Some(count), _) => {
            let one = |index: usize| {
                make(
                    &format!("{name}[{index}]"),
                    scope.with("count", Value::object(&[("index", index.into())])),
                )
            };
            (0..count.to_count()?)
                .map(one)
                .collect::<Result<_>>()
                .map(Value::List)
        }
        (_, Some(source)) => {
            if matches!(source, Value::List(_)) {
                return source.mismatch("a map or a set of strings for `for_each`");
            }
            let mut made = Map::new();
            for (key, value) in source.pairs()? {
                let Value::String(text) = &key else {
                    return key.mismatch("strings in the `for_each` set");
                };
                let each = Value::object(&[("key", key.clone()), ("value", value)]);
                made.insert(
                    text.clone(),
                    make(&format!("{name}[{key}]"), scope.with("each", each))?,
                );
            }
            Ok(Value::Map(made))
        }
    }
}
