use std::cell::RefCell;
use std::collections::BTreeMap;
use std::marker::PhantomData;
use std::sync::{Arc, Mutex};

pub type TextMap = BTreeMap<String, String>;

/// The source of timestamps, IDs and sampling decisions.
pub trait Host: Send + Sync {
    fn now(&self) -> u64;
    fn new_id(&self) -> u64;
    /// Returns whether to sample a new trace.
    fn sample(&self) -> bool;
}

/// The data that a span propagates to its children.
#[derive(Clone, Debug, PartialEq)]
pub struct Context {
    pub trace: u64,
    pub span: u64,
    pub sampled: bool,
    pub baggage: TextMap,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Reference {
    ChildOf,
    FollowsFrom,
}

/// The data reported for a finished span.
#[derive(Debug, Default, PartialEq)]
pub struct Record {
    pub name: String,
    pub trace: u64,
    pub id: u64,
    pub parent: Option<(Reference, u64)>,
    pub start: u64,
    pub end: u64,
    pub tags: TextMap,
    pub logs: Vec<(u64, String)>,
}

#[derive(Default)]
pub struct Queue {
    pub records: Vec<Record>,
    pub dropped: u64,
}

pub struct Tracer {
    host: Arc<dyn Host>,
    capacity: usize,
    queue: Mutex<Queue>,
}

/// Provided.
impl Tracer {
    pub fn new(host: Arc<dyn Host>, capacity: usize) -> Self {
        Self {
            host,
            capacity,
            queue: Mutex::default(),
        }
    }

    pub fn start(&self, name: &str) -> Builder<'_> {
        Builder {
            tracer: self,
            name: name.into(),
            parent: None,
            tags: TextMap::new(),
        }
    }

    /// Empties the queue, as an exporter thread would.
    pub fn drain(&self) -> Queue {
        std::mem::take(&mut self.queue.lock().unwrap())
    }
}

pub struct Builder<'t> {
    tracer: &'t Tracer,
    name: String,
    parent: Option<(Reference, Context)>,
    tags: TextMap,
}

impl<'t> Builder<'t> {
    /// Provided.
    pub fn child_of(mut self, parent: Context) -> Self {
        self.parent = Some((Reference::ChildOf, parent));
        self
    }

    /// Provided.
    pub fn follows_from(mut self, parent: Context) -> Self {
        self.parent = Some((Reference::FollowsFrom, parent));
        self
    }

    /// Provided.
    pub fn tag(mut self, key: &str, value: &str) -> Self {
        self.tags.insert(key.into(), value.into());
        self
    }

    pub fn begin(self) -> Span<'t> {
        let host = &self.tracer.host;
        let id = host.new_id();

        // An explicit parent takes precedence over the thread's active span.
        let active = ACTIVE.with_borrow(Clone::clone);
        let implicit_parent = active.map(|context| (Reference::ChildOf, context));
        let parent = self.parent.or(implicit_parent);
        let parent_link = parent.as_ref().map(|(kind, context)| (*kind, context.span));

        // Head-based sampling: only the root decides, and its descendants inherit the decision, so
        // a trace is kept or discarded as a whole.
        let context = match parent {
            Some((_, inherited)) => Context {
                span: id,
                ..inherited
            },
            None => Context {
                trace: id,
                span: id,
                sampled: host.sample(),
                baggage: TextMap::new(),
            },
        };

        // An unsampled span records nothing, but it still propagates its context.
        let record = context.sampled.then(|| Record {
            name: self.name,
            trace: context.trace,
            id,
            parent: parent_link,
            start: host.now(),
            tags: self.tags,
            ..Record::default()
        });
        Span {
            tracer: self.tracer,
            context,
            record,
        }
    }
}

pub struct Span<'t> {
    tracer: &'t Tracer,
    context: Context,
    /// The record, if it has yet to be reported.
    record: Option<Record>,
}

impl Span<'_> {
    /// Provided.
    pub fn context(&self) -> Context {
        self.context.clone()
    }

    /// Doesn't affect contexts obtained earlier. Setting an existing key overwrites its value.
    pub fn set_baggage(&mut self, key: &str, value: &str) {
        self.context.baggage.insert(key.into(), value.into());
    }

    pub fn log(&mut self, text: &str) {
        if let Some(record) = &mut self.record {
            record.logs.push((self.tracer.host.now(), text.into()));
        }
    }

    pub fn finish(&mut self) {
        // Taking the record makes a second call, such as the one from `drop`, a no-op.
        let Some(mut record) = self.record.take() else {
            return;
        };
        record.end = self.tracer.host.now();

        // If the exporter falls behind, lose spans rather than block the request.
        let mut queue = self.tracer.queue.lock().unwrap();
        if queue.records.len() < self.tracer.capacity {
            queue.records.push(record);
        } else {
            queue.dropped += 1;
        }
    }
}

impl Drop for Span<'_> {
    fn drop(&mut self) {
        // An early return skips `finish`, but the span must still be reported.
        self.finish();
    }
}

thread_local! {
    static ACTIVE: RefCell<Option<Context>> = const { RefCell::new(None) };
}

pub struct Scope {
    /// The context to restore on drop. Nested scopes form a stack through this field.
    previous: Option<Context>,
    /// Prevents a scope from being sent to another thread, where it would restore the wrong span.
    not_send: PhantomData<*const ()>,
}

pub fn activate(context: Context) -> Scope {
    Scope {
        previous: ACTIVE.replace(Some(context)),
        not_send: PhantomData,
    }
}

impl Drop for Scope {
    fn drop(&mut self) {
        ACTIVE.set(self.previous.take());
    }
}

const TRACE_HEADER: &str = "trace-id";
const SPAN_HEADER: &str = "span-id";
const SAMPLED_HEADER: &str = "sampled";
/// Tells the baggage apart from the request's other headers.
const BAGGAGE_PREFIX: &str = "baggage-";

/// `headers` doesn't contain a context yet.
pub fn inject(context: &Context, headers: &mut TextMap) {
    headers.insert(TRACE_HEADER.into(), context.trace.to_string());
    headers.insert(SPAN_HEADER.into(), context.span.to_string());
    // Send the sampling decision too, so that the next service doesn't make its own.
    headers.insert(SAMPLED_HEADER.into(), context.sampled.to_string());
    for (key, value) in &context.baggage {
        headers.insert(format!("{BAGGAGE_PREFIX}{key}"), value.clone());
    }
}

pub fn extract(headers: &TextMap) -> Option<Context> {
    let mut baggage = TextMap::new();
    for (name, value) in headers {
        if let Some(key) = name.strip_prefix(BAGGAGE_PREFIX) {
            baggage.insert(key.into(), value.clone());
        }
    }

    Some(Context {
        trace: headers.get(TRACE_HEADER)?.parse().ok()?,
        span: headers.get(SPAN_HEADER)?.parse().ok()?,
        sampled: headers.get(SAMPLED_HEADER)?.parse().ok()?,
        baggage,
    })
}

#[cfg(test)]
mod tests;
