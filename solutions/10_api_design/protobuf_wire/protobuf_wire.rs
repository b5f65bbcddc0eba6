// Given: `varint::put(out, n)` and `varint::get(bytes)` from the previous exercise.
mod varint;

/// A tag is the field number, followed by this many bits for the wire type.
const TYPE_BITS: u32 = 3;
const TYPE_MASK: u64 = 0b111;
const MAX_FIELD_NUMBER: u64 = (1 << 29) - 1;

// The wire types.
const VARINT: u64 = 0;
const I64: u64 = 1;
const LEN: u64 = 2;
const I32: u64 = 5;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Malformed;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Price {
    pub cents: i64,
    pub currency: String,
    pub unknown: Vec<u8>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Order {
    pub priority: i32,
    pub customer: String,
    pub balance: i64,
    pub price: Option<Price>,
    pub items: Vec<u64>,
    pub unknown: Vec<u8>,
}

/// A field's value. No known field uses wire type 1 or 5, so `Fixed` doesn't need a payload.
enum Value<'a> {
    Varint(u64),
    Bytes(&'a [u8]),
    Fixed,
}

/// Given: reads a varint and advances `input` past it.
fn take_varint(input: &mut &[u8]) -> Result<u64, Malformed> {
    let (n, len) = varint::get(input).ok_or(Malformed)?;
    *input = &input[len..];
    Ok(n)
}

/// Borrows the next `len` bytes, so an untrusted length never causes an allocation.
fn take<'a>(input: &mut &'a [u8], len: u64) -> Result<&'a [u8], Malformed> {
    let len = usize::try_from(len).map_err(|_| Malformed)?;
    input.split_off(..len).ok_or(Malformed)
}

fn text(bytes: &[u8]) -> Result<String, Malformed> {
    String::from_utf8(bytes.to_vec()).map_err(|_| Malformed)
}

/// Maps 0, -1, 1, -2, ... to 0, 1, 2, 3, ..., so that a small negative number has a short varint.
fn zigzag_encode(n: i64) -> u64 {
    ((n << 1) ^ (n >> 63)) as u64
}

fn zigzag_decode(n: u64) -> i64 {
    (n >> 1) as i64 ^ -((n & 1) as i64)
}

/// Omits 0, because a missing field has that value by default.
fn put_varint_field(out: &mut Vec<u8>, number: u64, n: u64) {
    if n != 0 {
        varint::put(out, number << TYPE_BITS | VARINT);
        varint::put(out, n);
    }
}

fn put_len_field(out: &mut Vec<u8>, number: u64, bytes: &[u8]) {
    varint::put(out, number << TYPE_BITS | LEN);
    varint::put(out, bytes.len() as u64);
    out.extend(bytes);
}

impl Price {
    fn encode(&self) -> Vec<u8> {
        let mut out = Vec::new();
        put_varint_field(&mut out, 1, self.cents as u64);
        if !self.currency.is_empty() {
            put_len_field(&mut out, 2, self.currency.as_bytes());
        }
        out.extend(&self.unknown);
        out
    }

    /// Overwrites only the fields that `input` contains, because a message may appear twice.
    fn merge(&mut self, mut input: &[u8]) -> Result<(), Malformed> {
        while !input.is_empty() {
            match take_field(&mut input)? {
                (1, Value::Varint(n), _) => self.cents = n as i64,
                (2, Value::Bytes(bytes), _) => self.currency = text(bytes)?,
                (_, _, raw) => self.unknown.extend(raw),
            }
        }
        Ok(())
    }
}

impl Order {
    pub fn encode(&self) -> Vec<u8> {
        let mut out = Vec::new();

        // An `int32` is sign-extended, so a reader that expects an `int64` gets the same value.
        put_varint_field(&mut out, 1, i64::from(self.priority) as u64);
        if !self.customer.is_empty() {
            put_len_field(&mut out, 2, self.customer.as_bytes());
        }
        put_varint_field(&mut out, 3, zigzag_encode(self.balance));
        if let Some(price) = &self.price {
            put_len_field(&mut out, 4, &price.encode());
        }

        if !self.items.is_empty() {
            let mut packed = Vec::new();
            for &item in &self.items {
                varint::put(&mut packed, item);
            }
            put_len_field(&mut out, 6, &packed);
        }
        out.extend(&self.unknown);
        out
    }

    pub fn decode(mut input: &[u8]) -> Result<Self, Malformed> {
        let mut order = Self::default();
        while !input.is_empty() {
            match take_field(&mut input)? {
                (1, Value::Varint(n), _) => order.priority = n as i32,
                (2, Value::Bytes(bytes), _) => order.customer = text(bytes)?,
                (3, Value::Varint(n), _) => order.balance = zigzag_decode(n),
                (4, Value::Bytes(bytes), _) => order.price.get_or_insert_default().merge(bytes)?,
                // A repeated field may arrive unpacked, packed or both.
                (6, Value::Varint(n), _) => order.items.push(n),
                (6, Value::Bytes(mut packed), _) => {
                    while !packed.is_empty() {
                        order.items.push(take_varint(&mut packed)?);
                    }
                }
                // Keep unknown fields, so that data from a newer schema survives a round trip.
                (_, _, raw) => order.unknown.extend(raw),
            }
        }
        Ok(order)
    }
}

/// Reads a field and advances `input` past it. Returns the field number, the value and the raw
/// bytes, including the tag.
fn take_field<'a>(input: &mut &'a [u8]) -> Result<(u64, Value<'a>, &'a [u8]), Malformed> {
    let start = *input;
    let tag = take_varint(input)?;
    let number = tag >> TYPE_BITS;
    if !(1..=MAX_FIELD_NUMBER).contains(&number) {
        return Err(Malformed);
    }

    // The wire type alone determines where a value ends, which lets us skip unknown fields.
    let value = match tag & TYPE_MASK {
        VARINT => Value::Varint(take_varint(input)?),
        I64 => take(input, 8).map(|_| Value::Fixed)?,
        LEN => {
            let len = take_varint(input)?;
            Value::Bytes(take(input, len)?)
        }
        I32 => take(input, 4).map(|_| Value::Fixed)?,
        _ => return Err(Malformed),
    };

    Ok((number, value, &start[..start.len() - input.len()]))
}

#[cfg(test)]
mod tests;
