//! Decodes and normalizes the path of a zip entry.

use std::borrow::Cow;

use rawzip::ZipFileHeaderRecord;
use rawzip::extra_fields::ExtraFieldId;

/// The characters of code page 850, from byte 128 on.
const CP850: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐\
                     └┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u{ad}±‗¾¶§÷¸°¨·¹³²■\u{a0}";

/// Returns an entry's `/`-separated path. Everything in a `.git` directory gets the path of that
/// directory, which keeps its many files out of the index.
pub(super) fn of(record: &ZipFileHeaderRecord<'_>) -> String {
    let raw = unicode_path(record).unwrap_or(record.file_path().as_bytes());
    let mut path = String::with_capacity(raw.len());
    for part in raw.split_inclusive(|byte| matches!(byte, b'/' | b'\\')) {
        match part {
            [b'/' | b'\\'] | [b'.', b'/' | b'\\'] => {}
            [name @ .., b'/' | b'\\'] => {
                path += &decode(name);
                path.push('/');
                if name == b".git" {
                    break;
                }
            }
            name => path += &decode(name),
        }
    }
    path
}

/// Returns the UTF-8 path that some programs store in an extra field. The field has a checksum of
/// the legacy path, which no longer matches if another program has renamed the entry.
fn unicode_path<'a>(record: &'a ZipFileHeaderRecord<'_>) -> Option<&'a [u8]> {
    const VERSION: u8 = 1;
    let mut fields = record.extra_fields();
    let (_, field) = fields.find(|(id, _)| *id == ExtraFieldId::INFO_ZIP_UNICODE_PATH)?;
    let checksum = rawzip::crc32(record.file_path().as_bytes()).to_le_bytes();
    field.strip_prefix(&[VERSION])?.strip_prefix(&checksum)
}

/// Decodes a name. The entry's UTF-8 flag is ignored, because many programs write UTF-8 without
/// setting it. The zip specification's legacy encoding is code page 437, but Windows uses the
/// system's code page. Code page 850 has all the Latin letters of 437, and those that Western Europe
/// adds.
fn decode(name: &[u8]) -> Cow<'_, str> {
    let table = || ('\0'..='\x7f').chain(CP850.chars());
    let legacy = name.iter().filter_map(|&byte| table().nth(byte.into()));
    str::from_utf8(name).map_or_else(|_| legacy.collect(), Cow::Borrowed)
}
