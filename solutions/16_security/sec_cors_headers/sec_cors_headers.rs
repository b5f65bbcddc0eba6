const NO_CONTENT: u16 = 204;
/// Tells browsers to use only HTTPS for the next two years.
const HSTS: &str = "max-age=63072000";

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
    let origin = request.headers.get("origin");
    let requested_method = request.headers.get("access-control-request-method");
    let is_preflight =
        request.method == "OPTIONS" && origin.is_some() && requested_method.is_some();

    // A preflight carries no credentials, so the handler might reject it. Any other request runs
    // whatever its origin, because it is the browser that withholds the response.
    let mut response = if is_preflight {
        Response {
            status: NO_CONTENT,
            headers: Headers::default(),
        }
    } else {
        handler(request)
    };

    // Without `Vary`, a cache could serve one origin's response to another.
    let headers = &mut response.headers;
    headers.add("vary", "Origin");

    if let Some(origin) = origin
        && is_allowed(config, origin)
    {
        headers.set("access-control-allow-origin", origin);
        if config.credentials {
            headers.set("access-control-allow-credentials", "true");
        }
        if is_preflight {
            headers.set("access-control-allow-methods", &config.methods.join(", "));
            headers.set("access-control-allow-headers", &config.headers.join(", "));
        }
    }
    response
}

/// Requires an exact match, because an attacker can register a name with the same prefix or suffix.
/// Any page can get the origin `null` by using a sandboxed iframe.
fn is_allowed(config: &CorsConfig, origin: &str) -> bool {
    origin != "null" && config.origins.iter().any(|allowed| allowed == origin)
}

/// Sets the security headers.
pub fn harden(response: &mut Response, kind: Kind, https: bool) {
    let headers = &mut response.headers;

    // Don't advertise which software to attack.
    headers.remove("server");
    headers.remove("x-powered-by");

    // These prevent MIME sniffing, clickjacking and leaking URLs to other sites, respectively.
    headers.set("x-content-type-options", "nosniff");
    headers.set("content-security-policy", "frame-ancestors 'none'");
    headers.set("referrer-policy", "no-referrer");

    if https {
        headers.set("strict-transport-security", HSTS);
    }
    if kind == Kind::Private {
        headers.set("cache-control", "no-store");
    }
}

#[cfg(test)]
mod tests;
