//! Numeric and IP network functions.

use super::each;
use crate::Value::{self, Number};
use crate::cidr::{Cidr, ipv6_subnet};
use crate::error::{Result, fail, unsupported};
use crate::types::Type;

pub(super) fn arithmetic(name: &str, args: &[Value]) -> Result<Option<Value>> {
    let numbers = |items| each(items, Value::to_number).map(Vec::into_iter);
    Ok(Some(match (name, args) {
        ("tonumber", [value]) => Type::Number.convert(value)?,
        ("tobool", [value]) => Type::Bool.convert(value)?,
        ("abs", [n]) => Number(n.to_number()?.abs()),
        ("signum", [n]) => Number(f64::from(n.to_number()?.total_cmp(&0.0) as i8)),
        ("ceil", [n]) => Number(n.to_number()?.ceil()),
        ("floor", [n]) => Number(n.to_number()?.floor()),
        ("pow", [n, power]) => Number(n.to_number()?.powf(power.to_number()?)),
        ("log", [n, base]) => Number(n.to_number()?.log(base.to_number()?)),
        ("min", [_, ..]) => Number(numbers(args)?.fold(f64::MAX, f64::min)),
        ("max", [_, ..]) => Number(numbers(args)?.fold(f64::MIN, f64::max)),
        ("sum", [list]) => Number(numbers(list.to_items()?)?.sum()),
        ("parseint", [text, base]) => match base.to_count()? {
            base @ 2..=36 => match i64::from_str_radix(text.str(), base as u32) {
                Ok(number) => Number(number as f64),
                Err(_) => return text.mismatch("digits"),
            },
            37..=62 => return unsupported("bases above 36", "Use a smaller base."),
            _ => return base.mismatch("a base from 2 to 62"),
        },
        ("range", _) => {
            let (from, to, step) = match *numbers(args)?.as_slice() {
                [to] => (0.0, to, to.signum()),
                [from, to] => (from, to, (to - from).signum()),
                [from, to, step] => (from, to, step),
                _ => return Ok(None),
            };
            let count = ((to - from) / step).ceil();
            if !(0.0..=1024.0).contains(&count) {
                fail!(Value, "the range has more than 1024 elements");
            }
            Value::List(
                (0..count as u32)
                    .map(|n| Number(from + f64::from(n) * step))
                    .collect(),
            )
        }
        _ => return Ok(None),
    }))
}

pub(super) fn addresses(name: &str, args: &[Value]) -> Result<Option<Value>> {
    let block = || Cidr::parse(&args[0].to_text()?);
    Ok(Some(match (name, args) {
        ("cidrsubnet", [block, bits, number]) if block.str().contains("::") => {
            match ipv6_subnet(block.str(), bits.to_count()?, number.to_count()?) {
                Some(subnet) => Value::String(subnet),
                None => fail!(Value, "{block} has no such subnet"),
            }
        }
        ("cidrnetmask", [block]) if block.str().contains("::") => {
            return block.mismatch("an IPv4 block");
        }
        ("cidrsubnet", [_, bits, number]) => Value::String(
            block()?
                .part(bits.to_count()?, number.to_count()?)?
                .to_string(),
        ),
        ("cidrnetmask", [_]) => Value::String(
            Cidr {
                first: (1 << 32) - block()?.size(),
                length: 32,
            }
            .address(),
        ),
        ("cidrhost", [_, number]) => {
            let (block, number) = (block()?, number.to_number()?);
            let number = Number(if number < 0.0 {
                number + block.size() as f64
            } else {
                number
            });
            Value::String(block.part(32 - block.length, number.to_count()?)?.address())
        }
        ("cidrsubnets", [_, sizes @ ..]) => {
            let (block, mut used, mut parts) = (block()?, 0_u64, Vec::new());
            for bits in each(sizes, Value::to_count)? {
                let size = block.part(bits, 0)?.size();
                let number = used.div_ceil(size);
                parts.push(Value::String(
                    block.part(bits, number as usize)?.to_string(),
                ));
                used = (number + 1) * size;
            }
            Value::List(parts)
        }
        _ => return Ok(None),
    }))
}
