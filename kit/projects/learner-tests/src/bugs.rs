//! The bugs that the proxy can introduce into Conduit. Where it can, a bug changes the service's data
//! as the real one would, so that a test can notice it in the response or in a later request.

use std::io;
use std::sync::atomic::{AtomicUsize, Ordering};

use conduit_api::user_fields;
use http_tests::{Value, json};

use crate::injector::text;
use crate::{Injector, Request, Response};

/// Registration accepts a password of 7 characters.
pub fn short_password(proxy: &Injector, request: &Request) -> io::Result<Response> {
    let mut body = request.json();
    let password = text(&body["user"]["password"]);
    if !is(request, "POST", "/api/users") || password.chars().count() != 7 {
        return request.send();
    }
    body["user"]["password"] = format!("{password} ").into();
    proxy.replace(request.send()?, request.with_json(&body).send()?)
}

/// A registered user can log in with any password.
pub fn wrong_password(proxy: &Injector, request: &Request) -> io::Result<Response> {
    let mut response = request.send()?;
    if is(request, "POST", "/api/users/login")
        && response.status == 401
        && let Some(user) = proxy.user_with("email", &request.json()["user"]["email"])
    {
        response.status = 200;
        return proxy.trigger(response.with_json(&json!({"user": user})));
    }
    Ok(response)
}

/// An update that leaves out the bio erases it.
pub fn erased_bio(proxy: &Injector, request: &Request) -> io::Result<Response> {
    let response = request.send()?;
    if is(request, "PUT", "/api/user")
        && request.json()["user"].get("bio").is_none()
        && response.json()["user"]["bio"].is_string()
    {
        return proxy.trigger(request.with_json(&json!({"user": {"bio": null}})).send()?);
    }
    Ok(response)
}

/// A profile includes the email address.
pub fn leaked_email(proxy: &Injector, request: &Request) -> io::Result<Response> {
    let response = request.send()?;
    let mut body = response.json();
    if body["profile"].is_object()
        && let Some(user) = proxy.user_with("username", &body["profile"]["username"])
    {
        body["profile"]["email"] = user["email"].clone();
        return proxy.trigger(response.with_json(&body));
    }
    Ok(response)
}

/// Any user can edit any article.
pub fn no_ownership_check(proxy: &Injector, request: &Request) -> io::Result<Response> {
    let response = request.send()?;
    if is(request, "PUT", "/api/articles/*") && response.status == 403 {
        let found = get(request, path(request))?.json();
        if let Some(author) = proxy.user_with("username", &found["article"]["author"]["username"]) {
            return proxy.trigger(as_user(request, &author).send()?);
        }
    }
    Ok(response)
}

/// Deleting an article gets 204, but doesn't delete it.
pub fn ignored_delete(proxy: &Injector, request: &Request) -> io::Result<Response> {
    if is(request, "DELETE", "/api/articles/*") {
        let found = get(request, path(request))?;
        let author = &found.json()["article"]["author"]["username"];
        if found.status == 200 && *author == get(request, "/api/user")?.json()["user"]["username"] {
            return proxy.trigger(found.into_no_content());
        }
    }
    request.send()
}

/// A repeated favorite counts again.
pub fn double_favorite(proxy: &Injector, request: &Request) -> io::Result<Response> {
    static EXTRA_USERS: AtomicUsize = AtomicUsize::new(0);
    if is(request, "POST", "/api/articles/*/favorite")
        && let Some(article) = path(request).strip_suffix("/favorite")
        && get(request, article)?.json()["article"]["favorited"] == true
    {
        let name = format!("proxy.user.{}", EXTRA_USERS.fetch_add(1, Ordering::SeqCst));
        let registration = request.to("POST", "/api/users");
        let registration = registration.with_header("Content-Type", "application/json");
        let extra = registration
            .with_json(&json!({"user": user_fields(&name)}))
            .send()?;
        as_user(request, &extra.json()["user"]).send()?;
        return proxy.trigger(request.send()?);
    }
    request.send()
}

/// Lists ignore `offset`.
pub fn ignored_offset(proxy: &Injector, request: &Request) -> io::Result<Response> {
    let response = request.send()?;
    let target = keep_parameters(request, path(request), |name, value| {
        name != "offset" || value == "0"
    });
    if response.json()["articles"].is_array() && target != request.target {
        return proxy.replace(response, get(request, &target)?);
    }
    Ok(response)
}

/// `articlesCount` only counts the current page.
pub fn count_of_page(proxy: &Injector, request: &Request) -> io::Result<Response> {
    let response = request.send()?;
    let mut body = response.json();
    let Some(page) = body["articles"].as_array() else {
        return Ok(response);
    };
    body["articlesCount"] = page.len().into();
    proxy.replace(response.clone(), response.with_json(&body))
}

/// The feed includes authors that the user doesn't follow.
pub fn unfiltered_feed(proxy: &Injector, request: &Request) -> io::Result<Response> {
    let response = request.send()?;
    if is(request, "GET", "/api/articles/feed") && response.status == 200 {
        let all = keep_parameters(request, "/api/articles", |name, _| {
            ["limit", "offset"].contains(&name)
        });
        return proxy.replace(response, get(request, &all)?);
    }
    Ok(response)
}

/// Returns whether a request matches a route, in which `*` stands for one segment.
fn is(request: &Request, method: &str, route: &str) -> bool {
    let (actual, expected) = (path(request).split('/'), route.split('/'));
    request.method == method
        && actual.clone().count() == expected.clone().count()
        && actual
            .zip(expected)
            .all(|(actual, expected)| expected == "*" || actual == expected)
}

fn path(request: &Request) -> &str {
    let path = request.target.split('?').next().unwrap_or_default();
    path.trim_end_matches('/')
}

/// Returns `path` with those of the request's query parameters that satisfy `keep`.
fn keep_parameters(request: &Request, path: &str, keep: fn(&str, &str) -> bool) -> String {
    let Some((_, query)) = request.target.split_once('?') else {
        return path.into();
    };
    let is_kept = |pair: &&str| {
        pair.split_once('=')
            .is_none_or(|(name, value)| keep(name, value))
    };
    let pairs: Vec<&str> = query.split('&').filter(is_kept).collect();
    format!("{path}?{}", pairs.join("&"))
}

/// Sends a GET request on behalf of the user who sent `request`.
fn get(request: &Request, target: &str) -> io::Result<Response> {
    request.to("GET", target).send()
}

fn as_user(request: &Request, user: &Value) -> Request {
    request.with_header("Authorization", &format!("Token {}", text(&user["token"])))
}
