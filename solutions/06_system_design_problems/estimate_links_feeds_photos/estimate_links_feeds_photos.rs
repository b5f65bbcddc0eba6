const DAY: u64 = 86_400;
const DAYS_PER_YEAR: u64 = 365;
const BITS_PER_BYTE: u64 = 8;
/// A code consists of digits, uppercase letters and lowercase letters.
const ALPHABET_SIZE: u64 = 62;

#[derive(Debug)]
pub struct LinkLoad {
    pub links_per_day: u64,
    pub reads_per_day: u64,
    pub peak: u64,
    /// How long a link is retained.
    pub retention_days: u64,
    pub bytes_per_link: u64,
    /// The cache holds one link per read for this percentage of a day's reads.
    pub hot_percent: u64,
}

#[derive(Debug)]
pub struct LinkPlan {
    pub write_qps: u64,
    pub read_qps: u64,
    /// The minimum number of base62 characters that gives every retained link a unique code. At
    /// least 1.
    pub code_len: u32,
    /// Storage for all retained links.
    pub storage_bytes: u64,
    pub cache_bytes: u64,
}

pub fn shortener(load: &LinkLoad) -> LinkPlan {
    // Every retained link needs its own code, not just one day's or one year's links.
    let links = load.links_per_day * load.retention_days;
    let mut code_len = 1;
    while ALPHABET_SIZE.saturating_pow(code_len) < links {
        code_len += 1;
    }

    LinkPlan {
        write_qps: at_peak(load.links_per_day, load.peak),
        read_qps: at_peak(load.reads_per_day, load.peak),
        code_len,
        storage_bytes: links * load.bytes_per_link,
        cache_bytes: (load.reads_per_day * load.bytes_per_link * load.hot_percent).div_ceil(100),
    }
}

#[derive(Debug)]
pub struct FeedLoad {
    pub users: u64,
    pub tweets_per_day: u64,
    /// How many of `tweets_per_day` come from celebrities. These tweets aren't fanned out.
    pub celebrity_tweets_per_day: u64,
    /// The average number of followers that each remaining tweet is fanned out to.
    pub followers: u64,
    pub reads_per_day: u64,
    pub peak: u64,
    /// The number of entries in each user's in-memory timeline.
    pub timeline_len: u64,
    pub bytes_per_entry: u64,
}

#[derive(Debug)]
pub struct FeedPlan {
    /// New tweets from all authors.
    pub tweet_qps: u64,
    /// Writes to followers' timelines.
    pub fanout_writes_per_sec: u64,
    pub timeline_cache_bytes: u64,
}

pub fn twitter(load: &FeedLoad) -> FeedPlan {
    // A fanned-out tweet costs one timeline write per follower, which is why celebrities are left
    // out.
    let fanned_out_tweets = load.tweets_per_day - load.celebrity_tweets_per_day;
    FeedPlan {
        tweet_qps: at_peak(load.tweets_per_day, load.peak),
        fanout_writes_per_sec: at_peak(fanned_out_tweets * load.followers, load.peak),
        timeline_cache_bytes: load.users * load.timeline_len * load.bytes_per_entry,
    }
}

/// One of the sizes that every photo is stored in.
#[derive(Debug)]
pub struct Variant {
    pub bytes: u64,
    /// Daily downloads of this variant, across all photos.
    pub views_per_day: u64,
}

#[derive(Debug)]
pub struct PhotoLoad {
    pub photos_per_day: u64,
    /// The size of one uploaded photo. The original is discarded once the variants have been
    /// generated.
    pub upload_bytes: u64,
    pub variants: Vec<Variant>,
    pub peak: u64,
}

#[derive(Debug)]
pub struct PhotoPlan {
    pub upload_bits_per_sec: u64,
    pub storage_bytes_per_year: u64,
    /// The total bandwidth of all downloads.
    pub cdn_bits_per_sec: u64,
}

pub fn instagram(load: &PhotoLoad) -> PhotoPlan {
    // Every variant of a photo is stored, but a view downloads only one of them.
    let bytes_per_photo: u64 = load.variants.iter().map(|variant| variant.bytes).sum();
    let daily_bytes = |variant: &Variant| variant.bytes * variant.views_per_day;
    let served_bytes_per_day: u64 = load.variants.iter().map(daily_bytes).sum();
    let uploaded_bytes_per_day = load.photos_per_day * load.upload_bytes;

    PhotoPlan {
        upload_bits_per_sec: at_peak(uploaded_bytes_per_day * BITS_PER_BYTE, load.peak),
        storage_bytes_per_year: load.photos_per_day * bytes_per_photo * DAYS_PER_YEAR,
        cdn_bits_per_sec: at_peak(served_bytes_per_day * BITS_PER_BYTE, load.peak),
    }
}

/// Converts a daily total to a peak rate per second. It multiplies first, to round only once.
fn at_peak(per_day: u64, peak: u64) -> u64 {
    (per_day * peak).div_ceil(DAY)
}

#[cfg(test)]
mod tests;
