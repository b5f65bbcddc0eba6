mod store;
pub use store::{Store, Timeline, User};

#[derive(Debug, PartialEq)]
pub struct Page {
    pub tweets: Vec<u64>,
    pub next: Option<u64>,
}

/// IDs are greater than 0 and less than `u64::MAX`, and they increase with each tweet.
pub fn post(store: &mut Store, author: User, id: u64) {
    store.add_tweet(author, id);

    // Fan-out on write costs one write per follower, which is too much for a celebrity. `home`
    // merges their tweets in instead.
    if store.is_celebrity(author) {
        return;
    }
    for reader in store.followers(author) {
        push_to_timeline(store, reader, &[id]);
    }
}

pub fn follow(store: &mut Store, reader: User, author: User) {
    store.add_follow(reader, author);
    if !store.is_celebrity(author) {
        // Fetch one more than the cap. If the author has older tweets, the floor has to be raised.
        let recent = store.tweets_by(author, u64::MAX, store.cap + 1);
        push_to_timeline(store, reader, &recent);
    }
}

/// If `before` is `None`, the page starts at the newest tweet.
pub fn home(store: &Store, reader: User, before: Option<u64>, limit: usize) -> Page {
    let before = before.unwrap_or(u64::MAX);
    let followed = store.followed(reader);

    // Deleting and unfollowing don't update timelines, so filter out those tweets here.
    let Timeline { mut ids, floor } = store.timeline(reader);
    let is_followed = |author| followed.contains(&author);
    ids.retain(|&id| id < before && store.author_of(id).is_some_and(is_followed));

    // Fan-out on read for celebrities. One extra tweet shows whether there is a next page.
    let (celebrities, regular_users): (Vec<User>, Vec<User>) =
        followed.iter().partition(|&&user| store.is_celebrity(user));
    let recent_tweets = |author| store.tweets_by(author, before, limit + 1);
    ids.extend(celebrities.into_iter().flat_map(recent_tweets));

    // Tweets below the floor have been trimmed from the timeline. If the page reaches that far
    // back, read the regular users' own lists too.
    let needs_older = floor > 0 && ids.range(floor..).count() <= limit;
    if needs_older {
        ids.extend(regular_users.into_iter().flat_map(recent_tweets));
    }

    let tweets: Vec<u64> = ids.iter().rev().take(limit).copied().collect();
    let next = (ids.len() > limit).then(|| tweets[limit - 1]);
    Page { tweets, next }
}

/// Adds tweets to a timeline, and trims it to the cap by raising its floor.
fn push_to_timeline(store: &mut Store, reader: User, new_ids: &[u64]) {
    let cap = store.cap;
    let Timeline { ids, floor } = store.timeline_mut(reader);

    // Skip IDs below the floor, because trimming one would lower the floor and hide a gap.
    ids.extend(new_ids.iter().filter(|&&id| id >= *floor));
    while ids.len() > cap
        && let Some(oldest) = ids.pop_first()
    {
        *floor = oldest + 1;
    }
}

#[cfg(test)]
mod tests;
