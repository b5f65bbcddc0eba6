use std::collections::{HashMap, VecDeque};
use std::sync::LazyLock;

/// A lowercase name and a value.
pub type Header = (Vec<u8>, Vec<u8>);

/// The input is not a valid header block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Malformed;

/// The names of headers that carry secrets.
pub const SENSITIVE: [&str; 4] = [
    "authorization",
    "cookie",
    "proxy-authorization",
    "set-cookie",
];

// The leading bits of the first byte select the representation (RFC 7541, section 6). The
// remaining bits are the prefix of an integer.
const INDEXED: u8 = 0b1000_0000;
const INCREMENTAL_INDEXING: u8 = 0b0100_0000;
const SIZE_UPDATE: u8 = 0b0010_0000;
const NEVER_INDEXED: u8 = 0b0001_0000;

// The width of that prefix in each representation.
const INDEXED_BITS: u32 = 7;
const INCREMENTAL_BITS: u32 = 6;
const SIZE_UPDATE_BITS: u32 = 5;
const UNINDEXED_BITS: u32 = 4;

/// The static table plus the dynamic table for one direction of a connection.
pub struct Table {
    /// The dynamic entries, newest first.
    entries: VecDeque<Header>,
    size: usize,
    max: usize,
}

impl Table {
    /// Creates a table whose dynamic part has a maximum size of `max`.
    pub fn new(max: usize) -> Self {
        Self {
            entries: VecDeque::new(),
            size: 0,
            max,
        }
    }

    /// Returns the entry at an index.
    pub fn get(&self, index: usize) -> Option<(&[u8], &[u8])> {
        // Indexes start at 1, and the dynamic entries follow the static ones.
        if let Some((name, value)) = STATIC_ENTRIES.get(index.checked_sub(1)?) {
            return Some((name.as_bytes(), value.as_bytes()));
        }
        let (name, value) = self.entries.get(index - 1 - STATIC_ENTRIES.len())?;
        Some((name, value))
    }

    /// Evicts the oldest entries until the size is at most `max`.
    fn evict_to(&mut self, max: usize) {
        while self.size > max {
            let Some(entry) = self.entries.pop_back() else {
                return;
            };
            self.size -= entry_size(&entry);
        }
    }

    /// Evicts entries to make room, then inserts the new entry if it fits.
    pub fn insert(&mut self, header: Header) {
        let size = entry_size(&header);
        // An entry that is larger than the whole table empties it, which is not an error.
        self.evict_to(self.max.saturating_sub(size));
        if size <= self.max {
            self.size += size;
            self.entries.push_front(header);
        }
    }

    /// Sets the maximum size and evicts entries that no longer fit.
    pub fn resize(&mut self, max: usize) {
        self.max = max;
        self.evict_to(max);
    }

    /// Returns the dynamic entries, newest first.
    pub fn dynamic(&self) -> Vec<Header> {
        self.entries.iter().cloned().collect()
    }

    /// Returns the total size of the dynamic entries.
    pub fn size(&self) -> usize {
        self.size
    }
}

/// Returns the size of an entry (RFC 7541, section 4.1).
fn entry_size(header: &Header) -> usize {
    // The 32 bytes are the RFC's estimate of the memory overhead of storing an entry.
    header.0.len() + header.1.len() + 32
}

/// Decodes the header blocks of one connection, in order.
pub struct Decoder {
    table: Table,
    /// The largest size that a size update may specify.
    limit: usize,
}

impl Decoder {
    /// Creates a decoder that has advertised this table size.
    pub fn new(max_table: usize) -> Self {
        Self {
            table: Table::new(max_table),
            limit: max_table,
        }
    }

    /// Returns the current table.
    pub fn table(&self) -> &Table {
        &self.table
    }

    /// Decodes a header block.
    pub fn decode(&mut self, mut block: &[u8]) -> Result<Vec<Header>, Malformed> {
        let octets = &mut block;
        let mut headers = Vec::new();
        while let Some(&first) = octets.first() {
            if first >= INDEXED {
                let index = read_integer(octets, INDEXED_BITS)?;
                let (name, value) = self.table.get(index as usize).ok_or(Malformed)?;
                headers.push((name.to_vec(), value.to_vec()));
            } else if first >= INCREMENTAL_INDEXING {
                let header = self.read_literal(octets, INCREMENTAL_BITS)?;
                self.table.insert(header.clone());
                headers.push(header);
            } else if first >= SIZE_UPDATE {
                let size = read_integer(octets, SIZE_UPDATE_BITS)? as usize;
                // A size update is valid only at the start of a block.
                if !headers.is_empty() || size > self.limit {
                    return Err(Malformed);
                }
                self.table.resize(size);
            } else {
                // A literal without indexing, or a never-indexed one. Neither changes the table.
                headers.push(self.read_literal(octets, UNINDEXED_BITS)?);
            }
        }
        Ok(headers)
    }

    /// Reads a literal header: an index with a `bits`-bit prefix, the name if that index is 0, and
    /// the value.
    fn read_literal(&self, octets: &mut &[u8], bits: u32) -> Result<Header, Malformed> {
        let name = match read_integer(octets, bits)? {
            0 => read_string(octets)?,
            index => self.table.get(index as usize).ok_or(Malformed)?.0.to_vec(),
        };
        Ok((name, read_string(octets)?))
    }
}

/// Encodes the header blocks of one connection, in order.
pub struct Encoder {
    table: Table,
    /// The lowest and the latest size set since the last block.
    resized: Option<(usize, usize)>,
}

impl Encoder {
    /// Creates an encoder whose peer advertises this table size.
    pub fn new(max_table: usize) -> Self {
        Self {
            table: Table::new(max_table),
            resized: None,
        }
    }

    /// Returns the current table.
    pub fn table(&self) -> &Table {
        &self.table
    }

    /// Records that the peer has advertised a new table size.
    pub fn set_max_table(&mut self, max: usize) {
        self.table.resize(max);
        let lowest = self.resized.map_or(max, |(lowest, _)| lowest.min(max));
        self.resized = Some((lowest, max));
    }

    /// Encodes these headers as a block.
    pub fn encode(&mut self, headers: &[Header]) -> Vec<u8> {
        let mut out = Vec::new();
        if let Some((lowest, last)) = self.resized.take() {
            // The peer needs the lowest size too, so that it evicts the same entries that we did.
            if lowest < last {
                write_integer(lowest as u32, SIZE_UPDATE_BITS, SIZE_UPDATE, &mut out);
            }
            write_integer(last as u32, SIZE_UPDATE_BITS, SIZE_UPDATE, &mut out);
        }

        for header in headers {
            let (name, value) = header;
            let sensitive = SENSITIVE.iter().any(|other| other.as_bytes() == name);

            let entries = (1..).map_while(|index| Some((index, self.table.get(index)?)));
            let same_name: Vec<_> = entries.filter(|(_, (other, _))| other == name).collect();
            let exact_match = same_name.iter().find(|(_, (_, other))| other == value);
            if let Some((index, _)) = exact_match
                && !sensitive
            {
                write_integer(*index as u32, INDEXED_BITS, INDEXED, &mut out);
                continue;
            }

            // Write a literal. Index 0 means that the name follows as a string.
            let index = same_name.first().map_or(0, |(index, _)| *index as u32);
            if sensitive {
                write_integer(index, UNINDEXED_BITS, NEVER_INDEXED, &mut out);
            } else {
                write_integer(index, INCREMENTAL_BITS, INCREMENTAL_INDEXING, &mut out);
            }
            if index == 0 {
                write_string(name, &mut out);
            }
            write_string(value, &mut out);

            // Secrets stay out of the table. Otherwise, an attacker who can add headers could
            // confirm a guess by seeing the block get shorter.
            if !sensitive {
                self.table.insert(header.clone());
            }
        }
        out
    }
}

/// Given: the entries of the static table, starting at index 1.
static STATIC_ENTRIES: LazyLock<Vec<(&str, &str)>> = LazyLock::new(|| {
    let entries = STATIC_TABLE.split('|');
    entries.filter_map(|entry| entry.split_once('=')).collect()
});

/// The static table from RFC 7541, appendix A.
const STATIC_TABLE: &str = "\
    :authority=|:method=GET|:method=POST|:path=/|:path=/index.html|:scheme=http|\
    :scheme=https|:status=200|:status=204|:status=206|:status=304|:status=400|:status=404|\
    :status=500|accept-charset=|accept-encoding=gzip, deflate|accept-language=|\
    accept-ranges=|accept=|access-control-allow-origin=|age=|allow=|authorization=|\
    cache-control=|content-disposition=|content-encoding=|content-language=|content-length=|\
    content-location=|content-range=|content-type=|cookie=|date=|etag=|expect=|expires=|\
    from=|host=|if-match=|if-modified-since=|if-none-match=|if-range=|if-unmodified-since=|\
    last-modified=|link=|location=|max-forwards=|proxy-authenticate=|proxy-authorization=|\
    range=|referer=|refresh=|retry-after=|server=|set-cookie=|strict-transport-security=|\
    transfer-encoding=|user-agent=|vary=|via=|www-authenticate=\
    ";

/// Given, from the previous exercise: appends an integer with a `bits`-bit prefix and `flags` in
/// the higher bits.
fn write_integer(value: u32, bits: u32, flags: u8, out: &mut Vec<u8>) {
    let max = (1 << bits) - 1;
    if value < max {
        out.push(flags + value as u8);
        return;
    }
    out.push(flags + max as u8);
    let mut rest = value - max;
    while rest >= 0x80 {
        out.push(0x80 + (rest % 0x80) as u8);
        rest /= 0x80;
    }
    out.push(rest as u8);
}

/// Given: reads an integer with a `bits`-bit prefix and advances the slice past it.
fn read_integer(octets: &mut &[u8], bits: u32) -> Result<u32, Malformed> {
    let max = (1 << bits) - 1;
    let (&first, mut rest) = octets.split_first().ok_or(Malformed)?;
    let mut value = u64::from(first) & max;
    let mut shift = 0;
    let mut more = value == max;
    while more {
        let (&group, behind) = rest.split_first().ok_or(Malformed)?;
        value += u64::from(group & 0x7f) << shift;
        shift += 7;
        more = group >= 0x80;
        rest = behind;
        if more && shift == 35 {
            return Err(Malformed);
        }
    }
    *octets = rest;
    u32::try_from(value).map_err(|_| Malformed)
}

/// Given: appends a string, Huffman-coded if that is shorter.
fn write_string(string: &[u8], out: &mut Vec<u8>) {
    let mut coded = Vec::new();
    let (mut bits, mut count) = (0_u64, 0);
    for &octet in string {
        let (code, len) = CODES[usize::from(octet)];
        bits = (bits << len) + u64::from(code);
        count += len;
        while count >= 8 {
            count -= 8;
            coded.push((bits >> count) as u8);
        }
    }
    if count > 0 {
        coded.push((bits << (8 - count)) as u8 + (0xff >> count));
    }
    let (flag, octets) = if coded.len() < string.len() {
        (0x80, &coded[..])
    } else {
        (0, string)
    };
    write_integer(octets.len() as u32, 7, flag, out);
    out.extend(octets);
}

/// Given: reads a string and advances the slice past it.
fn read_string(octets: &mut &[u8]) -> Result<Vec<u8>, Malformed> {
    let coded = *octets.first().ok_or(Malformed)? >= 0x80;
    let length = read_integer(octets, 7)? as usize;
    let (string, rest) = octets.split_at_checked(length).ok_or(Malformed)?;
    *octets = rest;
    if !coded {
        return Ok(string.to_vec());
    }
    let mut out = Vec::new();
    let (mut code, mut len) = (0, 0);
    for octet in string {
        for bit in (0..8).rev() {
            code = (code << 1) + u32::from(octet >> bit & 1);
            len += 1;
            if let Some(symbol) = SYMBOLS.get(&(code, len)) {
                out.push(*symbol);
                (code, len) = (0, 0);
            }
        }
    }
    let padding = len < 8 && code == (1 << len) - 1;
    padding.then_some(out).ok_or(Malformed)
}

/// Maps each Huffman (code, length) to its byte.
static SYMBOLS: LazyLock<HashMap<(u32, u32), u8>> = LazyLock::new(|| {
    (0..=255)
        .map(|octet| (CODES[usize::from(octet)], octet))
        .collect()
});

/// The Huffman code for each byte, with its length.
static CODES: [(u32, u32); 257] = codes();

/// Assigns the codes in order of length, then by byte value.
const fn codes() -> [(u32, u32); 257] {
    let mut codes = [(0, 0); 257];
    let (mut next, mut len) = (0, 0);
    while len < 30 {
        len += 1;
        next <<= 1;
        let mut symbol = 0;
        while symbol < codes.len() {
            if LENGTHS[symbol] as u32 == len {
                codes[symbol] = (next, len);
                next += 1;
            }
            symbol += 1;
        }
    }
    codes
}

/// The length in bits of each code in RFC 7541, appendix B.
#[rustfmt::skip]
const LENGTHS: [u8; 257] = [
    13, 23, 28, 28, 28, 28, 28, 28, 28, 24, 30, 28, 28, 30, 28, 28, 28, 28, 28, 28,
    28, 28, 30, 28, 28, 28, 28, 28, 28, 28, 28, 28, 6, 10, 10, 12, 13, 6, 8, 11,
    10, 10, 8, 11, 8, 6, 6, 6, 5, 5, 5, 6, 6, 6, 6, 6, 6, 6, 7, 8,
    15, 6, 12, 10, 13, 6, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7,
    7, 7, 7, 7, 7, 7, 7, 7, 8, 7, 8, 13, 19, 13, 14, 6, 15, 5, 6, 5,
    6, 5, 6, 6, 6, 5, 7, 7, 6, 6, 6, 5, 6, 7, 6, 5, 5, 6, 7, 7,
    7, 7, 7, 15, 11, 14, 13, 28, 20, 22, 20, 20, 22, 22, 22, 23, 22, 23, 23, 23,
    23, 23, 24, 23, 24, 24, 22, 23, 24, 23, 23, 23, 23, 21, 22, 23, 22, 23, 23, 24,
    22, 21, 20, 22, 22, 23, 23, 21, 23, 22, 22, 24, 21, 22, 23, 23, 21, 21, 22, 21,
    23, 22, 23, 23, 20, 22, 22, 22, 23, 22, 22, 23, 26, 26, 20, 19, 22, 23, 22, 25,
    26, 26, 26, 27, 27, 26, 24, 25, 19, 21, 26, 27, 27, 26, 27, 24, 21, 21, 26, 26,
    28, 27, 27, 27, 20, 24, 20, 21, 22, 21, 21, 23, 22, 22, 25, 25, 24, 24, 26, 23,
    26, 27, 26, 26, 27, 27, 27, 27, 27, 28, 27, 27, 27, 27, 27, 26, 30,
];

#[cfg(test)]
mod tests;
