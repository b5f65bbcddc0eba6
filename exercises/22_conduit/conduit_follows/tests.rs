use conduit_api::{
    Authenticate, ExpectError, User, create_article, create_comment, next_millisecond, register,
    register_with, user_fields, user_update, with,
};
use http_tests::{Request, Response, Service, Value, json};

fn set_up(service: Service) -> (Service, [User; 3]) {
    let users = ["alice", "bob", "carol"].map(|name| register(&service, name));
    (service, users)
}

/// Sends a request as `viewer`, or without a token, and expects 200.
#[track_caller]
fn send_as(request: Request<'_>, viewer: Option<&User>) -> Response {
    let request = match viewer {
        Some(user) => request.by(user).about(&format!("as {}", user.username)),
        None => request.about("without a token"),
    };
    request.send().expect_status(200)
}

/// Follows with POST or unfollows with DELETE, and checks the response.
#[track_caller]
fn follow(service: &Service, method: &str, user: &User, name: &str) -> Response {
    let name = service.unique(name);
    let request = service.request(method, &format!("/api/profiles/{name}/follow"));
    let response = send_as(request, Some(user));
    response
        .expect(
            !response.text().contains("@example.com"),
            "expected no email address",
        )
        .expect_json("/profile/following", method == "POST")
}

/// Adds a favorite with POST or removes it with DELETE, and checks the response.
#[track_caller]
fn favorite(service: &Service, method: &str, user: &User, slug: &str, count: u32) -> Response {
    let request = service.request(method, &format!("/api/articles/{slug}/favorite"));
    send_as(request, Some(user))
        .expect_json("/article/favorited", method == "POST")
        .expect_json("/article/favoritesCount", count)
}

#[track_caller]
fn expect_following(
    service: &Service,
    viewer: Option<&User>,
    name: &str,
    expected: bool,
) -> Response {
    let name = service.unique(name);
    send_as(service.get(&format!("/api/profiles/{name}")), viewer)
        .expect_json("/profile/following", expected)
}

#[track_caller]
fn expect_favorited(
    service: &Service,
    viewer: Option<&User>,
    slug: &str,
    expected: bool,
    count: u32,
) -> Response {
    send_as(service.get(&format!("/api/articles/{slug}")), viewer)
        .expect_json("/article/favorited", expected)
        .expect_json("/article/favoritesCount", count)
}

/// Registers "Alice.B", who has a bio and an image, and Bob.
fn set_up_profile() -> (Service, User, User) {
    let service = Service::shared();
    let (alice, bob) = (register(&service, "Alice.B"), register(&service, "bob"));
    user_update(
        &service,
        &alice,
        json!({"bio": "Writer", "image": "https://example.com/a.png"}),
    )
    .send()
    .expect_status(200);
    (service, alice, bob)
}

#[test]
fn a_profile_is_public_and_has_no_email_address() {
    let (service, alice, bob) = set_up_profile();
    for (viewer, name) in [
        (None, "Alice.B"),
        (Some(&bob), "aLICE.b"),
        (Some(&alice), "Alice.B"),
    ] {
        let response = expect_following(&service, viewer, name, false)
            .expect_content_type("application/json")
            .expect_json("/profile/username", service.unique("Alice.B"))
            .expect_json("/profile/bio", "Writer")
            .expect_json("/profile/image", "https://example.com/a.png");
        response.expect(
            !response.text().contains("@example.com"),
            "expected no email address",
        );
    }
}

#[test]
fn following_and_unfollowing_return_the_profile() {
    let (service, alice, bob) = set_up_profile();
    for method in ["POST", "POST", "DELETE", "DELETE"] {
        follow(&service, method, &bob, "alice.b")
            .expect_json("/profile/username", alice.username.as_str())
            .expect_json("/profile/bio", "Writer")
            .expect_json("/profile/image", "https://example.com/a.png");
    }
}

#[test]
fn following_and_unfollowing_are_idempotent() {
    let (service, [_, bob, _]) = set_up(Service::shared());
    for method in ["DELETE", "POST", "POST", "POST", "DELETE", "DELETE", "POST"] {
        follow(&service, method, &bob, "alice")
            .expect_json("/profile/username", service.unique("alice"))
            .expect_json("/profile/bio", Value::Null)
            .expect_json("/profile/image", Value::Null);
        expect_following(&service, Some(&bob), "alice", method == "POST");
    }
}

#[test]
fn a_follow_is_one_way_and_between_two_users() {
    let (service, [alice, bob, carol]) = set_up(Service::shared());
    follow(&service, "POST", &bob, "ALICE")
        .expect_json("/profile/username", service.unique("alice"));
    expect_following(&service, Some(&bob), "alice", true);
    expect_following(&service, Some(&alice), "bob", false);
    expect_following(&service, Some(&bob), "carol", false);
    expect_following(&service, Some(&carol), "alice", false);
    expect_following(&service, None, "alice", false);

    let others = [(&alice, "bob"), (&bob, "carol"), (&carol, "alice")];
    for (user, name) in others {
        follow(&service, "POST", user, name);
    }
    follow(&service, "DELETE", &bob, "Alice");
    expect_following(&service, Some(&bob), "alice", false);
    for (user, name) in others {
        expect_following(&service, Some(user), name, true);
    }
}

#[test]
fn users_cannot_follow_themselves() {
    let (service, [alice, ..]) = set_up(Service::shared());
    for name in [alice.username.clone(), alice.username.to_uppercase()] {
        let request = service.post(&format!("/api/profiles/{name}/follow"));
        request
            .by(&alice)
            .about("as alice")
            .send()
            .expect_error(422, "profile");
    }
    expect_following(&service, Some(&alice), "alice", false);
}

#[test]
fn favoriting_is_idempotent_and_is_not_an_edit() {
    let (service, [alice, bob, _]) = set_up(Service::shared());
    let slug = create_article(&service, &alice, &service.unique("Hello"), &["sql"]);
    let original = expect_favorited(&service, None, &slug, false, 0);
    next_millisecond();
    for method in ["DELETE", "POST", "POST", "POST", "DELETE", "DELETE", "POST"] {
        let is_favorite = method == "POST";
        let changed = favorite(&service, method, &bob, &slug, is_favorite.into());
        let read = expect_favorited(&service, Some(&bob), &slug, is_favorite, is_favorite.into());
        for response in [changed, read] {
            for name in ["slug", "title", "body", "tagList", "updatedAt", "author"] {
                let pointer = format!("/article/{name}");
                response.expect(
                    response.at(&pointer) == original.at(&pointer),
                    &format!("expected {name} to be unchanged"),
                );
            }
        }
    }
}

#[test]
fn favorited_is_personal_but_the_count_is_shared() {
    let (service, [alice, bob, carol]) = set_up(Service::shared());
    let slug = create_article(&service, &alice, &service.unique("Hello"), &["sql", "go"]);
    let other = create_article(&service, &alice, "Other", &[]);
    // A join with these rows would multiply the count.
    for user in [&bob, &carol] {
        follow(&service, "POST", user, "alice");
        create_comment(&service, user, &slug, "Hi");
    }
    favorite(&service, "POST", &bob, &slug, 1);
    expect_favorited(&service, Some(&carol), &slug, false, 1);
    expect_favorited(&service, None, &slug, false, 1);
    expect_favorited(&service, Some(&bob), &other, false, 0);
    favorite(&service, "DELETE", &carol, &slug, 1);
    favorite(&service, "POST", &carol, &slug, 2);
    let response = favorite(&service, "POST", &alice, &slug, 3);
    response.expect(
        response.array("/article/tagList").len() == 2,
        "expected the article's two tags",
    );
    favorite(&service, "POST", &bob, &other, 1);
    favorite(&service, "DELETE", &bob, &slug, 2);
    expect_favorited(&service, Some(&carol), &slug, true, 2);
    expect_favorited(&service, Some(&bob), &other, true, 1);
    expect_favorited(&service, Some(&bob), &slug, false, 2);
}

/// Checks POST and DELETE on the path of something that exists, and of something that doesn't.
#[track_caller]
fn expect_401_before_404(service: &Service, user: &User, known: &str, unknown: &str, key: &str) {
    for method in ["POST", "DELETE"] {
        for path in [known, unknown] {
            let request = service.request(method, path);
            request
                .clone()
                .about("without a token")
                .send()
                .expect_error(401, "token");
            request
                .token("invalid")
                .about("with an invalid token")
                .send()
                .expect_error(401, "token");
        }
        service
            .request(method, unknown)
            .by(user)
            .send()
            .expect_error(404, key);
    }
}

#[test]
fn a_follow_checks_the_token_before_the_name() {
    let (service, [alice, bob, _]) = set_up(Service::shared());
    let known = format!("/api/profiles/{}/follow", alice.username);
    let unknown = "/api/profiles/nobody/follow";
    expect_401_before_404(&service, &bob, &known, unknown, "profile");
}

#[test]
fn a_favorite_checks_the_token_before_the_slug() {
    let (service, [alice, bob, _]) = set_up(Service::shared());
    let slug = create_article(&service, &alice, &service.unique("Hello"), &[]);
    let known = format!("/api/articles/{slug}/favorite");
    let unknown = "/api/articles/unknown/favorite";
    expect_401_before_404(&service, &bob, &known, unknown, "article");
}

#[test]
fn a_profile_checks_the_token_before_the_name() {
    let service = Service::shared();
    let alice = register(&service, "alice");
    for name in [&alice.username, "nobody"] {
        let request = service
            .get(&format!("/api/profiles/{name}"))
            .token("invalid");
        request
            .about("with an invalid token")
            .send()
            .expect_error(401, "token");
    }
    for name in ["nobody", "ali", &service.unique("al_ce"), "%25"] {
        service
            .get(&format!("/api/profiles/{name}"))
            .send()
            .expect_error(404, "profile");
    }
}

#[test]
fn the_author_of_an_article_depends_on_who_asks() {
    let (service, [alice, bob, carol]) = set_up(Service::shared());
    let slug = create_article(&service, &alice, &service.unique("Hello"), &[]);
    follow(&service, "POST", &bob, "alice");

    for (viewer, following) in [(Some(&bob), true), (Some(&carol), false), (None, false)] {
        send_as(service.get(&format!("/api/articles/{slug}")), viewer)
            .expect_json("/article/author/following", following);
    }
}

#[test]
fn every_article_response_depends_on_who_asks() {
    let (service, [alice, bob, carol]) = set_up(Service::shared());
    let slug = create_article(&service, &alice, "Indexes in SQLite", &[]);
    let following = "/article/author/following";
    follow(&service, "POST", &bob, "alice");
    favorite(&service, "POST", &bob, &slug, 1).expect_json(following, true);
    expect_favorited(&service, None, &slug, false, 1).expect_json(following, false);
    expect_favorited(&service, Some(&bob), &slug, true, 1).expect_json(following, true);
    follow(&service, "POST", &alice, "carol");
    expect_favorited(&service, Some(&carol), &slug, false, 1).expect_json(following, false);
    favorite(&service, "POST", &alice, &slug, 2);
    let edit = service
        .put(&format!("/api/articles/{slug}"))
        .json(json!({"article": {"body": "New"}}));
    send_as(edit, Some(&alice))
        .expect_json("/article/favorited", true)
        .expect_json("/article/favoritesCount", 2)
        .expect_json(following, false);
    favorite(&service, "DELETE", &bob, &slug, 1).expect_json(following, true);
    favorite(&service, "POST", &carol, &slug, 2).expect_json(following, false);
    favorite(&service, "DELETE", &alice, &slug, 1);
    let edit = service
        .put(&format!("/api/articles/{slug}"))
        .json(json!({"article": {"title": "Retitled", "tagList": ["new"]}}));
    send_as(edit, Some(&alice))
        .expect_json("/article/favorited", false)
        .expect_json("/article/favoritesCount", 1);
}

#[test]
fn the_author_of_each_comment_depends_on_who_asks() {
    let (service, [alice, bob, carol]) = set_up(Service::shared());
    let slug = create_article(&service, &alice, &service.unique("Hello"), &[]);
    for author in [&alice, &bob, &carol] {
        create_comment(&service, author, &slug, "Hi");
    }
    follow(&service, "POST", &bob, "carol");
    follow(&service, "POST", &carol, "alice");
    let views = [
        (Some(&bob), [false, false, true]),
        (Some(&carol), [true, false, false]),
        (None, [false; 3]),
    ];
    for (viewer, expected) in views {
        let response = send_as(
            service.get(&format!("/api/articles/{slug}/comments")),
            viewer,
        );
        for (index, following) in expected.into_iter().enumerate() {
            response.expect_json(&format!("/comments/{index}/author/following"), following);
        }
    }
    let comment = service
        .post(&format!("/api/articles/{slug}/comments"))
        .json(json!({"comment": {"body": "Again"}}));
    comment
        .by(&carol)
        .about("as a follower of the article's author")
        .send()
        .expect_status(201)
        .expect_json("/comment/author/following", false);
    follow(&service, "POST", &bob, "alice");
    let response = send_as(
        service.get(&format!("/api/articles/{slug}/comments")),
        Some(&bob),
    );
    response.expect(
        response.array("/comments").len() == 4,
        "expected each comment once",
    );
    for (index, following) in [true, false, true, true].into_iter().enumerate() {
        response.expect_json(&format!("/comments/{index}/author/following"), following);
    }
}

#[test]
fn follows_and_favorites_survive_renames_and_a_restart() {
    let (service, [alice, bob, carol]) = set_up(Service::start());
    let slug = create_article(&service, &alice, "Hello", &[]);
    follow(&service, "POST", &bob, "alice");
    favorite(&service, "POST", &bob, &slug, 1);
    for (user, name) in [(&alice, "alicia"), (&bob, "robert")] {
        user_update(&service, user, json!({"username": name}))
            .send()
            .expect_status(200);
    }
    let edit = service
        .put(&format!("/api/articles/{slug}"))
        .json(json!({"article": {"title": "Goodbye"}}));
    let slug = send_as(edit, Some(&alice)).capture("/article/slug", "SLUG");
    let newcomer = register_with(&service, with(user_fields("newcomer"), "username", "alice"));
    let namesake = register_with(&service, with(user_fields("namesake"), "username", "bob"));
    for (method, count) in [("POST", 2), ("DELETE", 1)] {
        favorite(&service, method, &carol, &slug, count);
        follow(&service, method, &carol, "alicia");
    }
    service.restart();
    expect_following(&service, Some(&bob), "alicia", true);
    expect_following(&service, Some(&bob), &newcomer.username, false);
    expect_favorited(&service, Some(&bob), &slug, true, 1);
    for user in [&carol, &namesake] {
        expect_following(&service, Some(user), "alicia", false);
        expect_favorited(&service, Some(user), &slug, false, 1);
    }
    follow(&service, "POST", &alice, &newcomer.username);
}

#[test]
fn deleting_an_article_deletes_its_favorites() {
    let (service, [alice, bob, _]) = set_up(Service::shared());
    let kept = create_article(&service, &alice, "Kept", &[]);
    favorite(&service, "POST", &bob, &kept, 1);
    let slug = create_article(&service, &alice, &service.unique("Hello"), &[]);
    favorite(&service, "POST", &bob, &slug, 1);
    service
        .delete(&format!("/api/articles/{kept}"))
        .by(&bob)
        .about("as another user")
        .send()
        .expect_status(403);
    let delete = service.delete(&format!("/api/articles/{slug}")).by(&alice);
    delete
        .about("for an article with a favorite")
        .send()
        .expect_status(204);
    let slug = create_article(&service, &alice, &service.unique("Hello"), &[]);
    expect_favorited(&service, Some(&bob), &slug, false, 0);
    expect_favorited(&service, Some(&bob), &kept, true, 1);
}
