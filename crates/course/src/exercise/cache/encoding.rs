//! The cache's binary encoding. A value is the sequence of its fields, without their names.
//!
//! It doesn't use serde, whose generic code is most of what makes loading slow in an unoptimized build.

use std::collections::{BTreeMap, BTreeSet};

/// A type that the cache can store.
pub(super) trait Encoding: Sized {
    fn encode(&self, output: &mut Vec<u8>);

    /// Takes a value from the start of `input`, or returns `None` if that is malformed.
    fn decode(input: &mut &[u8]) -> Option<Self>;
}

/// Implements [`Encoding`] for structs. The compiler reports a field that isn't listed.
macro_rules! structs {
    ($($name:ident { $($field:tt),+ })+) => {$(
        impl Encoding for $name {
            fn encode(&self, output: &mut Vec<u8>) {
                $(self.$field.encode(output);)+
            }

            fn decode(input: &mut &[u8]) -> Option<Self> {
                Some(Self { $($field: Encoding::decode(input)?),+ })
            }
        }
    )+};
}

/// Implements [`Encoding`] for enums, given a tag for each variant.
macro_rules! enums {
    ($($name:ident {
        $($tag:literal => $variant:ident $(($value:ident))? $({ $($field:ident),* })?),+
    })+) => {$(
        impl Encoding for $name {
            fn encode(&self, output: &mut Vec<u8>) {
                match self {
                    $(Self::$variant $(($value))? $({ $($field),* })? => {
                        output.push($tag);
                        $($value.encode(output);)?
                        $($($field.encode(output);)*)?
                    })+
                }
            }

            fn decode(input: &mut &[u8]) -> Option<Self> {
                match input.split_off_first()? {
                    $($tag => {
                        $(let $value = Encoding::decode(input)?;)?
                        $($(let $field = Encoding::decode(input)?;)*)?
                        Some(Self::$variant $(($value))? $({ $($field),* })?)
                    })+
                    _ => None,
                }
            }
        }
    )+};
}

pub(super) use {enums, structs};

impl Encoding for u32 {
    fn encode(&self, output: &mut Vec<u8>) {
        output.extend_from_slice(&self.to_le_bytes());
    }

    fn decode(input: &mut &[u8]) -> Option<Self> {
        let [first, second, third, fourth, rest @ ..] = *input else {
            return None;
        };
        *input = rest;
        Some(Self::from_le_bytes([*first, *second, *third, *fourth]))
    }
}

impl Encoding for u16 {
    fn encode(&self, output: &mut Vec<u8>) {
        u32::from(*self).encode(output);
    }

    fn decode(input: &mut &[u8]) -> Option<Self> {
        u32::decode(input)?.try_into().ok()
    }
}

impl Encoding for usize {
    fn encode(&self, output: &mut Vec<u8>) {
        let number = u32::try_from(*self).expect("an embedded course is smaller than 4 GiB");
        number.encode(output);
    }

    fn decode(input: &mut &[u8]) -> Option<Self> {
        Some(u32::decode(input)? as Self)
    }
}

impl Encoding for bool {
    fn encode(&self, output: &mut Vec<u8>) {
        output.push(u8::from(*self));
    }

    fn decode(input: &mut &[u8]) -> Option<Self> {
        Some(*input.split_off_first()? != 0)
    }
}

impl Encoding for String {
    fn encode(&self, output: &mut Vec<u8>) {
        self.len().encode(output);
        output.extend_from_slice(self.as_bytes());
    }

    fn decode(input: &mut &[u8]) -> Option<Self> {
        let length = usize::decode(input)?;
        let (bytes, rest) = input.split_at_checked(length)?;
        *input = rest;
        Self::from_utf8(bytes.to_vec()).ok()
    }
}

impl<T: Encoding> Encoding for Box<T> {
    fn encode(&self, output: &mut Vec<u8>) {
        T::encode(self, output);
    }

    fn decode(input: &mut &[u8]) -> Option<Self> {
        T::decode(input).map(Self::new)
    }
}

impl<T: Encoding> Encoding for Option<T> {
    fn encode(&self, output: &mut Vec<u8>) {
        self.is_some().encode(output);
        if let Some(value) = self {
            value.encode(output);
        }
    }

    fn decode(input: &mut &[u8]) -> Option<Self> {
        let is_some = bool::decode(input)?;
        if !is_some {
            return Some(None);
        }
        Some(Some(T::decode(input)?))
    }
}

impl<T: Encoding> Encoding for Vec<T> {
    fn encode(&self, output: &mut Vec<u8>) {
        self.len().encode(output);
        for item in self {
            item.encode(output);
        }
    }

    fn decode(input: &mut &[u8]) -> Option<Self> {
        let length = usize::decode(input)?;
        if length > input.len() {
            return None;
        }

        let mut items = Self::with_capacity(length);
        while items.len() < length {
            items.push(T::decode(input)?);
        }
        Some(items)
    }
}

impl<T: Encoding + Ord> Encoding for BTreeSet<T> {
    fn encode(&self, output: &mut Vec<u8>) {
        self.len().encode(output);
        for item in self {
            item.encode(output);
        }
    }

    fn decode(input: &mut &[u8]) -> Option<Self> {
        Vec::<T>::decode(input).map(Self::from_iter)
    }
}

impl<K: Encoding + Ord, V: Encoding> Encoding for BTreeMap<K, V> {
    fn encode(&self, output: &mut Vec<u8>) {
        self.len().encode(output);
        for (key, value) in self {
            key.encode(output);
            value.encode(output);
        }
    }

    fn decode(input: &mut &[u8]) -> Option<Self> {
        let mut map = Self::new();
        for _ in 0..usize::decode(input)? {
            map.insert(K::decode(input)?, V::decode(input)?);
        }
        Some(map)
    }
}
