const MAX_PAGE_SIZE: usize = 1_000;

/// The tests provide the bucket. Keys are never empty.
pub trait Bucket {
    /// Returns the first key that is greater than or equal to `from` in byte order.
    fn first_from(&self, from: &[u8]) -> Option<&str>;
}

#[derive(Clone, Debug)]
pub struct ListQuery<'a> {
    pub prefix: &'a str,
    pub delimiter: &'a str,
    /// Empty to start at the beginning.
    pub start_after: &'a str,
    /// At least 1.
    pub max_keys: usize,
    pub token: Option<String>,
}

#[derive(Debug, Default)]
pub struct ListPage {
    pub keys: Vec<String>,
    pub common_prefixes: Vec<String>,
    pub next_token: Option<String>,
}

pub fn list_objects(bucket: &dyn Bucket, query: &ListQuery) -> ListPage {
    let mut page = ListPage::default();

    // The token is the last result, not an offset, so changes to the bucket can't shift the page.
    let mut last = query.token.as_deref().unwrap_or(query.start_after);
    let mut from = Vec::from(last.max(query.prefix));

    while let Some(key) = bucket.first_from(&from)
        && key.starts_with(query.prefix)
    {
        let folder = common_prefix(key, query);
        let result = folder.unwrap_or(key);

        // Nothing sorts between a key and that key plus a zero byte. Every key in a folder sorts
        // before the folder name plus 0xFF.
        from = Vec::from(result);
        from.push(if folder.is_some() { 0xFF } else { 0 });

        // The first result may be `last` itself, or a folder that sorts before it.
        if result <= last {
            continue;
        }

        // A full page may also be the last one, so return a token only after finding one more
        // result.
        let result_count = page.keys.len() + page.common_prefixes.len();
        if result_count == query.max_keys.min(MAX_PAGE_SIZE) {
            page.next_token = Some(last.into());
            break;
        }

        match folder {
            Some(folder) => page.common_prefixes.push(folder.into()),
            None => page.keys.push(key.into()),
        }
        last = result;
    }
    page
}

/// Returns the key up to and including the first delimiter after the prefix, if there is one.
fn common_prefix<'a>(key: &'a str, query: &ListQuery) -> Option<&'a str> {
    if query.delimiter.is_empty() {
        return None;
    }

    let index = query.prefix.len() + key[query.prefix.len()..].find(query.delimiter)?;
    Some(&key[..index + query.delimiter.len()])
}

#[cfg(test)]
mod tests;
