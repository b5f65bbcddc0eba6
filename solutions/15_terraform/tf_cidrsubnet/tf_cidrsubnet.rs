use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum CidrError {
    Syntax,
    TooLong,
    OutOfRange,
}

#[derive(Clone, Copy, Debug)]
struct Block {
    /// An IPv4 address occupies the low 32 bits.
    address: u128,
    /// The prefix length in bits.
    length: u32,
    /// The address width in bits: 32 or 128.
    width: u32,
}

impl Block {
    /// Provided. Keeps the address as written, including any host bits.
    fn parse(text: &str) -> Result<Self, CidrError> {
        let (address, length) = text.split_once('/').ok_or(CidrError::Syntax)?;
        let (address, width) = match address.parse().map_err(|_| CidrError::Syntax)? {
            IpAddr::V4(address) => (address.to_bits().into(), 32),
            IpAddr::V6(address) => (address.to_bits(), 128),
        };
        match (length.starts_with('+'), length.parse()) {
            (false, Ok(length)) if length <= width => Ok(Self {
                address,
                length,
                width,
            }),
            _ => Err(CidrError::Syntax),
        }
    }

    /// Given: formats the address without the prefix length.
    fn host(self) -> String {
        match self.width {
            32 => Ipv4Addr::from_bits(self.address as u32).to_string(),
            _ => Ipv6Addr::from_bits(self.address).to_string(),
        }
    }

    /// Given: formats the address with the prefix length.
    fn text(self) -> String {
        format!("{}/{}", self.host(), self.length)
    }

    /// Returns the number of bits after the prefix.
    fn host_bits(self) -> u32 {
        self.width - self.length
    }

    /// Extends the prefix by `newbits` bits, and returns the subnet with this number.
    fn subnet(self, newbits: u32, number: u128) -> Result<Self, CidrError> {
        let subnet_host_bits = self
            .host_bits()
            .checked_sub(newbits)
            .ok_or(CidrError::TooLong)?;
        if number > low_mask(newbits) {
            return Err(CidrError::OutOfRange);
        }

        // Clear any host bits in the address, and put the number right after the old prefix. A
        // plain `<<` would overflow for a shift of 128.
        let network = self.address & !low_mask(self.host_bits());
        Ok(Self {
            address: network | number.unbounded_shl(subnet_host_bits),
            length: self.length + newbits,
            ..self
        })
    }
}

/// Returns the largest `bits`-bit number. Unlike 2^bits, it always fits in a `u128`.
fn low_mask(bits: u32) -> u128 {
    !u128::MAX.unbounded_shl(bits)
}

pub fn cidrsubnet(prefix: &str, newbits: u8, netnum: u128) -> Result<String, CidrError> {
    let block = Block::parse(prefix)?;
    Ok(block.subnet(newbits.into(), netnum)?.text())
}

pub fn cidrhost(prefix: &str, hostnum: i128) -> Result<String, CidrError> {
    let block = Block::parse(prefix)?;
    let number = match u128::try_from(hostnum) {
        Ok(number) => Some(number),
        // A negative number counts back from the last address, which is -1.
        Err(_) => low_mask(block.host_bits()).checked_sub(hostnum.unsigned_abs() - 1),
    };
    let number = number.ok_or(CidrError::OutOfRange)?;

    // An address is a subnet whose prefix uses all the bits.
    Ok(block.subnet(block.host_bits(), number)?.host())
}

pub fn cidrsubnets(prefix: &str, newbits: &[u8]) -> Result<Vec<String>, CidrError> {
    let block = Block::parse(prefix)?;
    let mut subnets = Vec::new();

    // The offset of the last address in use, from the start of the block.
    let mut last_used: Option<u128> = None;
    for &bits in newbits {
        let subnet_host_bits = block.subnet(bits.into(), 0)?.host_bits();

        // A subnet must be aligned to its size. Find the subnet of this size that contains the last
        // used address, and take the next one.
        let number = match last_used {
            None => 0,
            Some(last) => last
                .unbounded_shr(subnet_host_bits)
                .checked_add(1)
                .ok_or(CidrError::OutOfRange)?,
        };

        subnets.push(block.subnet(bits.into(), number)?.text());
        last_used = Some(number.unbounded_shl(subnet_host_bits) | low_mask(subnet_host_bits));
    }
    Ok(subnets)
}

#[cfg(test)]
mod tests;
