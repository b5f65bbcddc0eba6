use std::collections::HashMap;
use std::net::{Ipv4Addr, Ipv6Addr};

/// A DNS message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Message {
    pub header: Header,
    pub questions: Vec<Question>,
    pub answers: Vec<Record>,
    pub authorities: Vec<Record>,
    pub additionals: Vec<Record>,
}

/// The header, without the counts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Header {
    pub id: u16,
    pub response: bool,
    /// 0 to 15.
    pub opcode: u8,
    pub authoritative: bool,
    pub truncated: bool,
    pub recursion_desired: bool,
    pub recursion_available: bool,
    /// 0 to 15.
    pub rcode: u8,
}

/// The name, type and class being queried.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    pub name: Name,
    pub rtype: u16,
    pub class: u16,
}

/// A resource record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    pub name: Name,
    pub class: u16,
    pub ttl: u32,
    pub data: Data,
}

/// A record's data. The variant determines the record type.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Data {
    A(Ipv4Addr),
    Ns(Name),
    Cname(Name),
    Ptr(Name),
    Soa(Soa),
    Mx {
        preference: u16,
        exchange: Name,
    },
    /// One or more strings of at most 255 octets each.
    Txt(Vec<Vec<u8>>),
    Aaaa(Ipv6Addr),
    Other {
        rtype: u16,
        octets: Vec<u8>,
    },
}

/// Start of authority: who is responsible for a zone and how long its data may be kept. The fields
/// are in wire order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Soa {
    pub mname: Name,
    pub rname: Name,
    pub serial: u32,
    pub refresh: u32,
    pub retry: u32,
    pub expire: u32,
    pub minimum: u32,
}

const A: u16 = 1;
const NS: u16 = 2;
const CNAME: u16 = 5;
const SOA: u16 = 6;
const PTR: u16 = 12;
const MX: u16 = 15;
const TXT: u16 = 16;
const AAAA: u16 = 28;

const HEADER_LEN: usize = 12;

fn read_flags(id: u16, flags: u16) -> Header {
    // Bit 15 is the highest. The opcode is in bits 11 to 14, and the rcode is in bits 0 to 3.
    let bit = |n: u32| (flags >> n) & 1 == 1;
    Header {
        id,
        response: bit(15),
        opcode: (flags >> 11) as u8 & 0xf,
        authoritative: bit(10),
        truncated: bit(9),
        recursion_desired: bit(8),
        recursion_available: bit(7),
        rcode: flags as u8 & 0xf,
    }
}

fn read_record(reader: &mut Reader) -> Result<Record, Malformed> {
    let name = reader.name()?;
    let rtype = reader.u16()?;
    let class = reader.u16()?;
    let ttl = reader.u32()?;
    let length = usize::from(reader.u16()?);
    let end = reader.at + length;

    let data = match rtype {
        A => Data::A(Ipv4Addr::from(reader.array::<4>()?)),
        NS => Data::Ns(reader.name()?),
        CNAME => Data::Cname(reader.name()?),
        PTR => Data::Ptr(reader.name()?),
        SOA => Data::Soa(Soa {
            mname: reader.name()?,
            rname: reader.name()?,
            serial: reader.u32()?,
            refresh: reader.u32()?,
            retry: reader.u32()?,
            expire: reader.u32()?,
            minimum: reader.u32()?,
        }),
        MX => Data::Mx {
            preference: reader.u16()?,
            exchange: reader.name()?,
        },
        TXT => {
            let mut strings = Vec::new();
            // A TXT record needs at least one string. Without one, this reads past `end` and fails.
            while reader.at < end || strings.is_empty() {
                let [length] = reader.array()?;
                strings.push(reader.take(usize::from(length))?.to_vec());
            }
            Data::Txt(strings)
        }
        AAAA => Data::Aaaa(Ipv6Addr::from(reader.array::<16>()?)),
        _ => Data::Other {
            rtype,
            octets: reader.take(length)?.to_vec(),
        },
    };

    // If the length and the data disagree, two parsers could start the next record at different
    // offsets.
    if reader.at != end {
        return Err(Malformed("the data does not match its declared length"));
    }

    Ok(Record {
        name,
        class,
        ttl,
        data,
    })
}

/// Decodes a message.
pub fn decode(packet: &[u8]) -> Result<Message, Malformed> {
    let mut reader = Reader { packet, at: 0 };
    let id = reader.u16()?;
    let header = read_flags(id, reader.u16()?);

    let mut counts = [0; 4];
    for count in &mut counts {
        *count = reader.u16()?;
    }
    let [questions, answers, authorities, additionals] = counts;

    let mut message = Message {
        header,
        ..Message::default()
    };

    // The counts are untrusted, so don't preallocate. A false count fails at the end of the packet.
    for _ in 0..questions {
        message.questions.push(Question {
            name: reader.name()?,
            rtype: reader.u16()?,
            class: reader.u16()?,
        });
    }
    for (count, records) in [
        (answers, &mut message.answers),
        (authorities, &mut message.authorities),
        (additionals, &mut message.additionals),
    ] {
        for _ in 0..count {
            records.push(read_record(&mut reader)?);
        }
    }

    Ok(message)
}

fn flags(header: &Header) -> u16 {
    u16::from(header.response) << 15
        | u16::from(header.opcode & 0xf) << 11
        | u16::from(header.authoritative) << 10
        | u16::from(header.truncated) << 9
        | u16::from(header.recursion_desired) << 8
        | u16::from(header.recursion_available) << 7
        | u16::from(header.rcode & 0xf)
}

/// Appends a record to the message.
fn write_record(record: &Record, names: &mut NameWriter, out: &mut Vec<u8>) {
    names.write(&record.name, out);
    out.extend(record.data.rtype().to_be_bytes());
    out.extend(record.class.to_be_bytes());
    out.extend(record.ttl.to_be_bytes());

    // Name compression determines the data's length, so reserve the field and fill it in afterward.
    out.extend([0, 0]);
    let start = out.len();
    match &record.data {
        Data::A(address) => out.extend(address.octets()),
        Data::Ns(name) | Data::Cname(name) | Data::Ptr(name) => names.write(name, out),
        Data::Soa(soa) => {
            names.write(&soa.mname, out);
            names.write(&soa.rname, out);
            for word in [soa.serial, soa.refresh, soa.retry, soa.expire, soa.minimum] {
                out.extend(word.to_be_bytes());
            }
        }
        Data::Mx {
            preference,
            exchange,
        } => {
            out.extend(preference.to_be_bytes());
            names.write(exchange, out);
        }
        Data::Txt(strings) => {
            for string in strings {
                out.push(string.len() as u8);
                out.extend(string);
            }
        }
        Data::Aaaa(address) => out.extend(address.octets()),
        Data::Other { octets, .. } => out.extend(octets),
    }

    let length = (out.len() - start) as u16;
    out[start - 2..start].copy_from_slice(&length.to_be_bytes());
}

/// Encodes a message in at most `limit` octets. The header and questions are written even if they
/// exceed the limit.
pub fn encode(message: &Message, limit: usize) -> Vec<u8> {
    // The counts aren't known yet, so the header is filled in last.
    let mut out = vec![0; HEADER_LEN];
    let mut names = NameWriter::default();
    for question in &message.questions {
        names.write(&question.name, &mut out);
        out.extend(question.rtype.to_be_bytes());
        out.extend(question.class.to_be_bytes());
    }

    let sections = [&message.answers, &message.authorities, &message.additionals];
    let mut counts = [0_u16; 3];
    'sections: for (section, count) in sections.iter().zip(&mut counts) {
        for set in section.chunk_by(same_set) {
            let set_start = out.len();
            for record in set {
                write_record(record, &mut names, &mut out);
            }

            // Omit the whole set, because a resolver would cache a partial one as if it were
            // complete. Stop here, too, since `names` may now point to removed bytes.
            if out.len() > limit {
                out.truncate(set_start);
                break 'sections;
            }
            *count += set.len() as u16;
        }
    }

    // The truncated bit makes the client retry over TCP, so set it only for required records.
    let [answers, authorities, additionals] = counts;
    let mut header = message.header;
    header.truncated |= usize::from(answers) < message.answers.len()
        || usize::from(authorities) < message.authorities.len();
    let omitted = &message.additionals[usize::from(additionals)..];
    let is_required = |record| is_glue(record, &message.authorities);
    header.truncated |= omitted.iter().any(is_required);

    let words = [
        header.id,
        flags(&header),
        message.questions.len() as u16,
        answers,
        authorities,
        additionals,
    ];
    for (place, word) in out.chunks_mut(2).zip(words) {
        place.copy_from_slice(&word.to_be_bytes());
    }
    out
}

impl Data {
    /// Given: returns the record type.
    fn rtype(&self) -> u16 {
        match self {
            Data::A(_) => A,
            Data::Ns(_) => NS,
            Data::Cname(_) => CNAME,
            Data::Ptr(_) => PTR,
            Data::Soa(_) => SOA,
            Data::Mx { .. } => MX,
            Data::Txt(_) => TXT,
            Data::Aaaa(_) => AAAA,
            Data::Other { rtype, .. } => *rtype,
        }
    }
}

/// Given: returns whether two records belong to the same RRset. `records.chunk_by(same_set)` yields
/// the sets.
fn same_set(one: &Record, other: &Record) -> bool {
    one.name.is_in(&other.name)
        && other.name.is_in(&one.name)
        && (one.class, one.data.rtype()) == (other.class, other.data.rtype())
}

/// Given: returns whether a record is the address of a name server that is inside the zone it
/// serves. A resolver that doesn't have this address has no way to look it up.
fn is_glue(record: &Record, authorities: &[Record]) -> bool {
    let serves_itself = |authority: &Record| {
        matches!(&authority.data, Data::Ns(server) if server.is_in(&authority.name)
            && server.is_in(&record.name) && record.name.is_in(server))
    };
    matches!(record.data, Data::A(_) | Data::Aaaa(_)) && authorities.iter().any(serves_itself)
}

/// Given: a cursor into a packet. Each method reads a value and advances past it.
struct Reader<'a> {
    packet: &'a [u8],
    at: usize,
}

impl<'a> Reader<'a> {
    fn take(&mut self, octets: usize) -> Result<&'a [u8], Malformed> {
        let taken = self.packet.get(self.at..self.at + octets);
        let taken = taken.ok_or(CUT_OFF)?;
        self.at += octets;
        Ok(taken)
    }

    fn array<const N: usize>(&mut self) -> Result<[u8; N], Malformed> {
        self.take(N)?.try_into().map_err(|_| CUT_OFF)
    }

    fn u16(&mut self) -> Result<u16, Malformed> {
        Ok(u16::from_be_bytes(self.array()?))
    }

    fn u32(&mut self) -> Result<u32, Malformed> {
        Ok(u32::from_be_bytes(self.array()?))
    }

    /// Reads a name, which may point back to any earlier part of the packet.
    fn name(&mut self) -> Result<Name, Malformed> {
        read_name(self.packet, &mut self.at)
    }
}

/// The input is not a valid message. The string gives the reason, in any wording you like.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Malformed(pub &'static str);

const CUT_OFF: Malformed = Malformed("the packet ends too early");

/// Given, from the previous exercise: a domain name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Name {
    labels: Vec<Vec<u8>>,
}

impl Name {
    /// Builds a name from its labels, left to right. The root has no labels.
    pub fn from_labels(labels: Vec<Vec<u8>>) -> Result<Self, Malformed> {
        let octets: usize = labels.iter().map(|label| 1 + label.len()).sum();
        if octets + 1 > 255 || labels.iter().any(|l| l.is_empty() || l.len() > 63) {
            return Err(Malformed("a label or a name is too long"));
        }
        Ok(Self { labels })
    }

    /// Returns the labels, left to right.
    pub fn labels(&self) -> &[Vec<u8>] {
        &self.labels
    }

    /// Returns whether this name is `zone` or a subdomain of it, ignoring case.
    fn is_in(&self, zone: &Name) -> bool {
        let below = self.labels.len().checked_sub(zone.labels.len());
        below.is_some_and(|below| {
            let pairs = self.labels[below..].iter().zip(&zone.labels);
            pairs.into_iter().all(|(a, b)| a.eq_ignore_ascii_case(b))
        })
    }
}

/// Given, from the previous exercise: reads the name at `*at` and advances `*at` past it.
fn read_name(packet: &[u8], at: &mut usize) -> Result<Name, Malformed> {
    let mut labels = Vec::new();
    let mut octets = 1;
    let (mut here, mut start) = (*at, *at);
    let mut behind = None;
    let octet = |at: usize| packet.get(at).map(|o| usize::from(*o)).ok_or(CUT_OFF);
    loop {
        let len = octet(here)?;
        here += 1;
        match len >> 6 {
            0b00 if len == 0 => break,
            0b00 => {
                octets += 1 + len;
                let label = packet.get(here..here + len).ok_or(CUT_OFF)?;
                labels.push(label.to_vec());
                here += len;
            }
            0b11 => {
                let target = (len & 0x3f) * 256 + octet(here)?;
                behind.get_or_insert(here + 1);
                if target >= start || octets > 255 {
                    return Err(Malformed("a pointer must point backward"));
                }
                (here, start) = (target, target);
            }
            _ => return Err(Malformed("unknown label type")),
        }
    }
    *at = behind.unwrap_or(here);
    Name::from_labels(labels)
}

/// Given, from the previous exercise: writes the names of one message, writing each suffix only
/// once.
#[derive(Default)]
struct NameWriter {
    seen: HashMap<Vec<Vec<u8>>, u16>,
}

impl NameWriter {
    /// Appends a name to `message`, which holds the whole message from offset 0.
    fn write(&mut self, name: &Name, message: &mut Vec<u8>) {
        let mut ending: Vec<Vec<u8>> = name.labels.iter().map(|l| l.to_ascii_lowercase()).collect();
        for label in &name.labels {
            if let Some(offset) = self.seen.get(&ending) {
                message.extend((0xc000 + offset).to_be_bytes());
                return;
            }
            if message.len() <= 0x3fff {
                self.seen.insert(ending.clone(), message.len() as u16);
            }
            message.push(label.len() as u8);
            message.extend(label);
            ending.remove(0);
        }
        message.push(0);
    }
}

#[cfg(test)]
mod tests;
