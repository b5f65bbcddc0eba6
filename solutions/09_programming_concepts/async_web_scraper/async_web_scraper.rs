// `web.get(&url).await` returns a `Response` or `Err(Broken)`. `Web` is cheap to clone. A response
// has `status: u16`, `location: Option<String>` and `retry_after: Option<Duration>`.
// `response.chunk().await` returns `Ok(Some(text))`, `Ok(None)` at the end of the body, or
// `Err(Broken)`. `links(&body)` returns the links in a complete body as a `Vec<String>`.
mod web;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::task::JoinSet;
use url::Url;
use web::{Broken, Response, Web, links};

/// All numbers are at least 1.
#[derive(Clone, Debug)]
pub struct Config {
    pub hosts: Vec<String>,
    pub max_pages: usize,
    pub total: usize,
    pub per_host: usize,
    pub max_bytes: usize,
    pub attempts: u32,
    pub backoff: Duration,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Page {
    Read { bytes: usize },
    TooLarge,
    Broken,
    Redirect,
    Status(u16),
}

pub async fn scrape(web: Web, seed: Url, config: Config) -> BTreeMap<Url, Page> {
    let host_permits = config
        .hosts
        .iter()
        .map(|host| (host.clone(), Semaphore::new(config.per_host)))
        .collect();
    let crawl = Arc::new(Crawl {
        web,
        host_permits,
        total_permits: Semaphore::new(config.total),
        config,
    });

    let mut seen = BTreeSet::new();
    let mut report = BTreeMap::new();
    // Dropping a `JoinSet` aborts its tasks, so canceling `scrape` cancels the whole crawl.
    let mut tasks = JoinSet::new();
    let mut found = vec![seed];
    loop {
        for mut url in found {
            url.set_fragment(None);
            let in_scope = crawl.host_semaphore(&url).is_some();
            let below_limit = seen.len() < crawl.config.max_pages;
            // Mark a URL as seen now, or another link could schedule it again during its visit.
            if in_scope && below_limit && seen.insert(url.clone()) {
                let crawl = crawl.clone();
                tasks.spawn(async move { (crawl.visit(&url).await, url) });
            }
        }

        // Any running task may find more links, so the crawl ends only when none is left.
        let Some(finished) = tasks.join_next().await else {
            return report;
        };
        let (visit, url) = finished.expect("visits don't panic");
        let (page, links) = visit.unwrap_or((Page::Broken, Vec::new()));
        found = links
            .iter()
            .filter_map(|link| url.join(link).ok())
            .collect();
        report.insert(url, page);
    }
}

/// The state that all of a crawl's tasks share.
struct Crawl {
    web: Web,
    config: Config,
    total_permits: Semaphore,
    host_permits: BTreeMap<String, Semaphore>,
}

impl Crawl {
    /// Returns the semaphore for the URL's host, or `None` if the URL is out of scope.
    fn host_semaphore(&self, url: &Url) -> Option<&Semaphore> {
        if !matches!(url.scheme(), "http" | "https") {
            return None;
        }
        self.host_permits.get(url.host_str()?)
    }

    /// Fetches a URL, retrying on 503 Service Unavailable. Returns the outcome and its links.
    async fn visit(&self, url: &Url) -> Result<(Page, Vec<String>), Broken> {
        let host = self.host_semaphore(url).expect("the URL is in scope");
        let mut attempt = 1;
        let mut backoff = self.config.backoff;
        loop {
            // Acquire the host permit first, so that waiting for a busy host doesn't block other
            // hosts.
            let permits = (host.acquire().await, self.total_permits.acquire().await);
            let response = self.web.get(url).await?;
            if response.status != 503 || attempt >= self.config.attempts {
                return self.read(response).await;
            }

            // Release the connection and the permits, so that other URLs can run during the wait.
            let wait = response.retry_after.unwrap_or(backoff);
            drop((response, permits));
            tokio::time::sleep(wait).await;
            attempt += 1;
            backoff = backoff.saturating_mul(2);
        }
    }

    async fn read(&self, mut response: Response) -> Result<(Page, Vec<String>), Broken> {
        match (response.status, response.location.take()) {
            (200, _) => {
                let mut body = String::new();
                while let Some(chunk) = response.chunk().await? {
                    body += &chunk;
                    // Check after every chunk, because a body may never end.
                    if body.len() > self.config.max_bytes {
                        return Ok((Page::TooLarge, Vec::new()));
                    }
                }
                Ok((Page::Read { bytes: body.len() }, links(&body)))
            }
            (301..=303 | 307 | 308, Some(location)) => Ok((Page::Redirect, vec![location])),
            (status, _) => Ok((Page::Status(status), Vec::new())),
        }
    }
}

#[cfg(test)]
mod tests;
