//! The commands.

use std::collections::HashMap;
use std::ops::RangeInclusive;

use crate::cluster;
use crate::resp::{self, Bytes, Reply};
use crate::store::Store;

const MANY: usize = usize::MAX;
const OK: Reply = Reply::Simple("OK");
/// Times are in milliseconds.
const SECOND: i64 = 1000;

/// An error is the message of an error reply.
pub type Outcome = Result<Reply, String>;

type Handler = fn(&mut Context, &[Bytes]) -> Outcome;

/// What a command can see and change.
pub struct Context<'a> {
    /// The connection's protocol version.
    pub version: &'a mut i64,
    pub store: &'a mut Store,
    pub cluster_mode: bool,
}

/// Which of a command's arguments are keys.
enum Keys {
    None,
    First,
    All,
    EveryOther,
}

pub struct Command {
    pub run: Handler,
    /// The allowed numbers of arguments, not counting the name.
    arity: RangeInclusive<usize>,
    pub writes: bool,
    keys: Keys,
}

impl Command {
    fn new(run: Handler, arity: RangeInclusive<usize>) -> Self {
        Self {
            run,
            arity,
            writes: false,
            keys: Keys::None,
        }
    }

    fn writing(mut self) -> Self {
        self.writes = true;
        self
    }

    fn on(mut self, keys: Keys) -> Self {
        self.keys = keys;
        self
    }

    pub fn keys<'a>(&self, args: &'a [Bytes]) -> impl Iterator<Item = &'a Bytes> {
        let (end, step) = match self.keys {
            Keys::None => (0, 1),
            Keys::First => (1, 1),
            Keys::All => (args.len(), 1),
            Keys::EveryOther => (args.len(), 2),
        };
        args[..end].iter().step_by(step)
    }
}

/// Looks up a command, and checks the number of its arguments.
pub fn find(name: &[u8], args: &[Bytes]) -> Result<Command, String> {
    let name = name.to_ascii_uppercase();
    let command = match name.as_slice() {
        b"PING" => Command::new(ping, 0..=1),
        b"ECHO" => Command::new(echo, 1..=1),
        b"INFO" => Command::new(info, 0..=1),
        b"HELLO" => Command::new(hello, 0..=1),
        b"GET" => Command::new(get, 1..=1).on(Keys::First),
        b"SET" => Command::new(set, 2..=MANY).writing().on(Keys::First),
        b"MGET" => Command::new(mget, 1..=MANY).on(Keys::All),
        b"MSET" => Command::new(mset, 2..=MANY).writing().on(Keys::EveryOther),
        b"DEL" => Command::new(del, 1..=MANY).writing().on(Keys::All),
        b"EXISTS" => Command::new(exists, 1..=MANY).on(Keys::All),
        b"DBSIZE" => Command::new(dbsize, 0..=0),
        b"INCR" => Command::new(incr, 1..=1).writing().on(Keys::First),
        b"DECR" => Command::new(decr, 1..=1).writing().on(Keys::First),
        b"INCRBY" => Command::new(incrby, 2..=2).writing().on(Keys::First),
        b"DECRBY" => Command::new(decrby, 2..=2).writing().on(Keys::First),
        b"EXPIRE" => Command::new(expire, 2..=2).writing().on(Keys::First),
        b"PEXPIRE" => Command::new(pexpire, 2..=2).writing().on(Keys::First),
        b"PERSIST" => Command::new(persist, 1..=1).writing().on(Keys::First),
        b"TTL" => Command::new(ttl, 1..=1).on(Keys::First),
        b"PTTL" => Command::new(pttl, 1..=1).on(Keys::First),
        b"CLUSTER" => Command::new(cluster, 2..=2),
        _ => return Err("ERR unknown command".into()),
    };
    if !command.arity.contains(&args.len()) || (name == b"MSET" && args.len() % 2 == 1) {
        return Err("ERR wrong number of arguments".into());
    }
    Ok(command)
}

fn integer(text: &[u8]) -> Result<i64, &'static str> {
    resp::parse_int(text).ok_or("ERR value is not an integer or out of range")
}

fn ping(_: &mut Context, args: &[Bytes]) -> Outcome {
    Ok(args
        .first()
        .cloned()
        .map_or(Reply::Simple("PONG"), Reply::Bulk))
}

fn echo(_: &mut Context, args: &[Bytes]) -> Outcome {
    Ok(Reply::Bulk(args[0].clone()))
}

/// Says that the data is loaded, which ioredis checks before its first command.
fn info(_: &mut Context, _: &[Bytes]) -> Outcome {
    Ok(Reply::text("# Persistence\r\nloading:0\r\n"))
}

fn hello(context: &mut Context, args: &[Bytes]) -> Outcome {
    if let Some(version) = args.first() {
        *context.version = match integer(version)? {
            version @ (2 | 3) => version,
            _ => return Err("NOPROTO unsupported protocol version".into()),
        };
    }
    Ok(Reply::Map(vec![
        ("server", Reply::text("respd")),
        ("version", Reply::text(env!("CARGO_PKG_VERSION"))),
        ("proto", Reply::Integer(*context.version)),
    ]))
}

fn get(context: &mut Context, args: &[Bytes]) -> Outcome {
    Ok(context.store.get(&args[0]).map_or(Reply::Null, Reply::Bulk))
}

fn set(context: &mut Context, args: &[Bytes]) -> Outcome {
    let store = &mut *context.store;
    let mut must_exist = None;
    let mut ttl = None;
    let mut options = args[2..].iter();
    while let Some(option) = options.next() {
        match option.to_ascii_uppercase().as_slice() {
            b"NX" if must_exist != Some(true) => must_exist = Some(false),
            b"XX" if must_exist != Some(false) => must_exist = Some(true),
            b"EX" if !matches!(ttl, Some((_, 1))) => ttl = Some((options.next(), SECOND)),
            b"PX" if !matches!(ttl, Some((_, SECOND))) => ttl = Some((options.next(), 1)),
            _ => return Err("ERR syntax error".into()),
        }
    }
    let deadline = match ttl {
        Some((Some(duration), unit)) => Some(deadline_after(store, duration, unit)?),
        Some((None, _)) => return Err("ERR syntax error".into()),
        None => None,
    };
    if deadline.is_some_and(|deadline| deadline <= store.now()) {
        return Err("ERR invalid expire time".into());
    }
    if must_exist.is_some_and(|expected| expected != store.contains(&args[0])) {
        return Ok(Reply::Null);
    }
    store.put(&[(&args[0], &args[1])], deadline)?;
    Ok(OK)
}

fn mget(context: &mut Context, args: &[Bytes]) -> Outcome {
    let values = args
        .iter()
        .map(|key| context.store.get(key).map_or(Reply::Null, Reply::Bulk));
    Ok(Reply::Array(values.collect()))
}

fn mset(context: &mut Context, args: &[Bytes]) -> Outcome {
    // A repeated key keeps its last value.
    let pairs: HashMap<_, _> = args.chunks(2).map(|pair| (&pair[0], &pair[1])).collect();
    context.store.put(&Vec::from_iter(pairs), None)?;
    Ok(OK)
}

fn del(context: &mut Context, args: &[Bytes]) -> Outcome {
    let deleted = args.iter().map(|key| i64::from(context.store.delete(key)));
    Ok(Reply::Integer(deleted.sum()))
}

fn exists(context: &mut Context, args: &[Bytes]) -> Outcome {
    let found = args
        .iter()
        .map(|key| i64::from(context.store.contains(key)));
    Ok(Reply::Integer(found.sum()))
}

fn dbsize(context: &mut Context, _: &[Bytes]) -> Outcome {
    Ok(Reply::Integer(context.store.len() as i64))
}

fn incr(context: &mut Context, args: &[Bytes]) -> Outcome {
    add(context.store, &args[0], 1)
}

fn decr(context: &mut Context, args: &[Bytes]) -> Outcome {
    add(context.store, &args[0], -1)
}

fn incrby(context: &mut Context, args: &[Bytes]) -> Outcome {
    add(context.store, &args[0], i128::from(integer(&args[1])?))
}

fn decrby(context: &mut Context, args: &[Bytes]) -> Outcome {
    add(context.store, &args[0], -i128::from(integer(&args[1])?))
}

/// The amount has 128 bits because `-i64::MIN` doesn't fit in 64.
fn add(store: &mut Store, key: &Bytes, amount: i128) -> Outcome {
    let current = store.get(key).map_or(Ok(0), |value| integer(&value))?;
    let result = i64::try_from(i128::from(current) + amount)
        .map_err(|_| "ERR increment or decrement would overflow")?;
    let value = result.to_string().as_bytes().into();
    store.put(&[(key, &value)], store.deadline(key))?;
    Ok(Reply::Integer(result))
}

fn expire(context: &mut Context, args: &[Bytes]) -> Outcome {
    set_ttl(context.store, &args[0], &args[1], SECOND)
}

fn pexpire(context: &mut Context, args: &[Bytes]) -> Outcome {
    set_ttl(context.store, &args[0], &args[1], 1)
}

fn set_ttl(store: &mut Store, key: &Bytes, duration: &[u8], unit: i64) -> Outcome {
    let deadline = deadline_after(store, duration, unit)?;
    let Some(value) = store.get(key) else {
        return Ok(Reply::Integer(0));
    };
    if deadline <= store.now() {
        store.delete(key);
    } else {
        store.put(&[(key, &value)], Some(deadline))?;
    }
    Ok(Reply::Integer(1))
}

fn deadline_after(store: &Store, duration: &[u8], unit: i64) -> Result<i64, &'static str> {
    let milliseconds = integer(duration)?.saturating_mul(unit);
    store
        .now()
        .checked_add(milliseconds)
        .ok_or("ERR invalid expire time")
}

fn persist(context: &mut Context, args: &[Bytes]) -> Outcome {
    let key = &args[0];
    let (Some(value), Some(_)) = (context.store.get(key), context.store.deadline(key)) else {
        return Ok(Reply::Integer(0));
    };
    context.store.put(&[(key, &value)], None)?;
    Ok(Reply::Integer(1))
}

fn ttl(context: &mut Context, args: &[Bytes]) -> Outcome {
    Ok(time_left(context.store, &args[0], SECOND))
}

fn pttl(context: &mut Context, args: &[Bytes]) -> Outcome {
    Ok(time_left(context.store, &args[0], 1))
}

fn time_left(store: &Store, key: &[u8], unit: i64) -> Reply {
    Reply::Integer(match store.deadline(key) {
        Some(deadline) => (deadline - store.now() + unit / 2) / unit,
        None if store.contains(key) => -1,
        None => -2,
    })
}

fn cluster(context: &mut Context, args: &[Bytes]) -> Outcome {
    if !context.cluster_mode {
        return Err("ERR cluster mode is off".into());
    }
    if !args[0].eq_ignore_ascii_case(b"KEYSLOT") {
        return Err("ERR unknown subcommand".into());
    }
    Ok(Reply::Integer(cluster::key_slot(&args[1]) as i64))
}
