//! The beginning of a PostgreSQL connection.

use std::io::{self, Read, Write};

use http_tests::wire::postgres::read_frame;

/// The codes of `SSLRequest` and `GSSENCRequest`.
const ENCRYPTION_REQUESTS: [u32; 2] = [80_877_103, 80_877_104];

/// Returns the client's first message, after declining any request for encryption.
pub(super) fn read(reader: &mut impl Read, mut client: impl Write) -> io::Result<Vec<u8>> {
    loop {
        let frame = read_frame(reader, Vec::new())?;
        let is_request = |code: &u32| frame[4..] == code.to_be_bytes();
        if !ENCRYPTION_REQUESTS.iter().any(is_request) {
            return Ok(frame);
        }
        client.write_all(b"N")?;
    }
}
