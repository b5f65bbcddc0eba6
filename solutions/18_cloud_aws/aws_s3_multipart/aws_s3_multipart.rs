mod model;

use model::{Condition, Connection, ETag, S3Error, UploadId, hex, md5};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

const MAX_PARTS: u32 = 10_000;

struct Upload {
    key: String,
    parts: BTreeMap<u32, Vec<u8>>,
}

fn etag(body: &[u8]) -> ETag {
    hex(&md5(body))
}

/// A hash of the parts' digests, so it differs from the ETag that a `put` of the same bytes gets.
fn multipart_etag(parts: &[&[u8]]) -> ETag {
    let digests: Vec<u8> = parts.iter().flat_map(|part| md5(part)).collect();
    format!("{}-{}", etag(&digests), parts.len())
}

pub struct Bucket {
    min_part_size: usize,
    objects: BTreeMap<String, (Vec<u8>, ETag)>,
    uploads: BTreeMap<UploadId, Upload>,
    last_id: UploadId,
}

impl Bucket {
    pub fn new(min_part_size: usize) -> Self {
        Self {
            min_part_size,
            objects: BTreeMap::new(),
            uploads: BTreeMap::new(),
            last_id: 0,
        }
    }

    pub fn put(&mut self, key: &str, body: &[u8], condition: Condition) -> Result<ETag, S3Error> {
        self.check_condition(key, &condition)?;
        self.objects.insert(key.into(), (body.to_vec(), etag(body)));
        Ok(etag(body))
    }

    /// Returns the object's bytes and its ETag, or `NoSuchKey`. A range is never reversed. It is
    /// truncated at the end of the object, but it fails with `InvalidRange` if it starts at or past
    /// the end.
    pub fn get(
        &self,
        key: &str,
        range: Option<RangeInclusive<usize>>,
    ) -> Result<(Vec<u8>, ETag), S3Error> {
        let (body, etag) = self.objects.get(key).ok_or(S3Error::NoSuchKey)?;
        let bytes = match range.map(RangeInclusive::into_inner) {
            None => &body[..],
            Some((first, _)) if first >= body.len() => return Err(S3Error::InvalidRange),
            Some((first, last)) => &body[first..=last.min(body.len() - 1)],
        };
        Ok((bytes.to_vec(), etag.clone()))
    }

    pub fn create_upload(&mut self, key: &str) -> UploadId {
        self.last_id += 1;
        let upload = Upload {
            key: key.into(),
            parts: BTreeMap::new(),
        };
        self.uploads.insert(self.last_id, upload);
        self.last_id
    }

    pub fn upload_part(&mut self, id: UploadId, number: u32, body: &[u8]) -> Result<ETag, S3Error> {
        let upload = self.uploads.get_mut(&id).ok_or(S3Error::NoSuchUpload)?;
        if !(1..=MAX_PARTS).contains(&number) {
            return Err(S3Error::InvalidArgument);
        }
        // A repeated number replaces the part, which makes a retry safe.
        upload.parts.insert(number, body.to_vec());
        Ok(etag(body))
    }

    /// Returns the parts in ascending order.
    pub fn list_parts(&self, id: UploadId) -> Result<Vec<(u32, ETag)>, S3Error> {
        let upload = self.uploads.get(&id).ok_or(S3Error::NoSuchUpload)?;
        Ok(upload
            .parts
            .iter()
            .map(|(&number, body)| (number, etag(body)))
            .collect())
    }

    pub fn complete(
        &mut self,
        id: UploadId,
        parts: &[(u32, ETag)],
        condition: Condition,
    ) -> Result<ETag, S3Error> {
        let upload = self.uploads.get(&id).ok_or(S3Error::NoSuchUpload)?;
        if parts.is_empty() || !parts.is_sorted_by(|a, b| a.0 < b.0) {
            return Err(S3Error::InvalidPartOrder);
        }

        // The ETags prove that each stored part is the one that the client meant.
        let mut bodies = Vec::new();
        for (number, listed) in parts {
            let body = upload
                .parts
                .get(number)
                .filter(|body| etag(body) == *listed);
            bodies.push(body.ok_or(S3Error::InvalidPart)?.as_slice());
        }

        // Only the last part may be smaller than the minimum.
        let all_but_last = &bodies[..bodies.len() - 1];
        if all_but_last
            .iter()
            .any(|body| body.len() < self.min_part_size)
        {
            return Err(S3Error::EntityTooSmall);
        }

        // Check the condition now, because the object may have changed during the upload.
        self.check_condition(&upload.key, &condition)?;
        let etag = multipart_etag(&bodies);
        self.objects
            .insert(upload.key.clone(), (bodies.concat(), etag.clone()));
        self.uploads.remove(&id);
        Ok(etag)
    }

    pub fn abort(&mut self, id: UploadId) -> Result<(), S3Error> {
        self.uploads.remove(&id).ok_or(S3Error::NoSuchUpload)?;
        Ok(())
    }

    /// The bytes that you are billed for: all objects, and the parts of all uploads in progress.
    pub fn stored_bytes(&self) -> usize {
        let parts = self
            .uploads
            .values()
            .flat_map(|upload| upload.parts.values());
        self.objects
            .values()
            .map(|(body, _)| body)
            .chain(parts)
            .map(Vec::len)
            .sum()
    }

    fn check_condition(&self, key: &str, condition: &Condition) -> Result<(), S3Error> {
        match (condition, self.objects.get(key)) {
            (Condition::IfNoneMatch, Some(_)) => Err(S3Error::PreconditionFailed),
            (Condition::IfMatch(_), None) => Err(S3Error::NoSuchKey),
            (Condition::IfMatch(expected), Some((_, etag))) if expected != etag => {
                Err(S3Error::PreconditionFailed)
            }
            _ => Ok(()),
        }
    }
}

pub fn resume(
    connection: &mut dyn Connection,
    data: &[u8],
    part_size: usize,
) -> Result<ETag, S3Error> {
    let bodies: Vec<_> = data.chunks(part_size).collect();
    let stored: BTreeMap<_, _> = match connection.list_parts() {
        Err(S3Error::NoSuchUpload) => {
            // An earlier attempt may have completed the upload and lost the response. The ETag
            // tells us whether the object is ours.
            return match connection.head() {
                Ok(etag) if etag == multipart_etag(&bodies) => Ok(etag),
                Ok(_) | Err(S3Error::NoSuchKey) => Err(S3Error::NoSuchUpload),
                Err(error) => Err(error),
            };
        }
        listed => listed?.into_iter().collect(),
    };

    let mut parts = Vec::new();
    for (number, body) in (1..).zip(bodies) {
        let etag = etag(body);
        // Compare the content too, because the stored part may come from different data.
        if stored.get(&number) != Some(&etag) {
            connection.upload_part(number, body)?;
        }
        parts.push((number, etag));
    }
    connection.complete(&parts)
}

#[cfg(test)]
mod tests;
