//! # CORS middleware and security headers
//!
//! Your web app and your API have different origins. Write middleware that lets your app, and no
//! other page, use the API from a browser. `handler(request)` runs the API itself.
//!
//! 1. An origin is allowed if the `origin` header exactly matches one of `config.origins`. `null`
//!    is never allowed, even if it is listed. Without an allowed origin, a response gets no
//!    `access-control-*` headers.
//! 2. Echo an allowed origin in `access-control-allow-origin`, regardless of the status. If
//!    `config.credentials` is set, an allowed origin also gets
//!    `access-control-allow-credentials: true`. Otherwise, omit that header.
//! 3. A preflight is an `OPTIONS` request that has both `origin` and
//!    `access-control-request-method`. Respond with 204 without calling the handler. For an allowed
//!    origin, also send the config's two lists, comma-separated, in `access-control-allow-methods`
//!    and `access-control-allow-headers`. Only preflight responses get these two headers.
//! 4. Every other request goes to the handler once, no matter who sent it. Preserve the handler's
//!    status and headers.
//! 5. Every response from `cors` lists `Origin` in `vary`, in addition to anything the handler
//!    listed there.
//! 6. `harden` removes `server` and `x-powered-by` and sets the following headers, replacing any
//!    existing values. It changes nothing else.
//!
//! ```text
//! always            x-content-type-options: nosniff
//!                   content-security-policy: frame-ancestors 'none'
//!                   referrer-policy: no-referrer
//! over HTTPS        strict-transport-security: max-age=63072000
//! for Kind::Private cache-control: no-store
//! ```
//!
//! Example: the app sends a GET, and the handler returns 401. The response needs the headers from
//! rule 2. Without them, the app sees only "network error" and can't show its login form.
//!
//! How it's tested: a simulated browser follows the Fetch standard and reports what pages from
//! about 40 origins can send and read, with and without cookies.

/// Given: HTTP headers. Names are case-insensitive and may appear more than once.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Headers(pub Vec<(String, String)>);

impl Headers {
    /// Returns the first value for this name.
    pub fn get(&self, name: &str) -> Option<&str> {
        let found = self
            .0
            .iter()
            .find(|(key, _)| key.eq_ignore_ascii_case(name));
        found.map(|(_, value)| value.as_str())
    }

    /// Adds a value, keeping any existing values for this name.
    pub fn add(&mut self, name: &str, value: &str) {
        self.0.push((name.into(), value.into()));
    }

    /// Replaces all values for this name.
    pub fn set(&mut self, name: &str, value: &str) {
        self.remove(name);
        self.add(name, value);
    }

    pub fn remove(&mut self, name: &str) {
        self.0.retain(|(key, _)| !key.eq_ignore_ascii_case(name));
    }
}

#[derive(Debug)]
pub struct Request {
    pub method: String,
    pub headers: Headers,
}

#[derive(Debug)]
pub struct Response {
    pub status: u16,
    pub headers: Headers,
}

#[derive(Debug)]
pub struct CorsConfig {
    pub origins: Vec<String>,
    pub methods: Vec<String>,
    pub headers: Vec<String>,
    /// Whether pages may read responses to requests that carry cookies.
    pub credentials: bool,
}

/// Whether a response is the same for everyone or contains one user's data.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Kind {
    Public,
    Private,
}

/// The handler sets no `access-control-*` headers itself.
pub fn cors(
    config: &CorsConfig,
    request: &Request,
    handler: &dyn Fn(&Request) -> Response,
) -> Response {
    todo!("step 1: respond to a preflight or call the handler, then add the CORS headers")
}

/// Sets the security headers.
pub fn harden(response: &mut Response, kind: Kind, https: bool) {
    todo!("step 2: remove the banners, and set the security headers")
}

#[cfg(test)]
mod tests;
