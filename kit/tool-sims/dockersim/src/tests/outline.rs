//! Tests the checks that apply to the Dockerfile of any project.

use super::assert_rejected;
use crate::{Outline, exec_form_mistake};

#[test]
fn an_outline_follows_stages_and_variables_in_any_image() {
    let outline = Outline::read(
        r#"ARG NODE=24
FROM node:${NODE}-slim AS Base
ARG TOKEN
ENV HOST=0.0.0.0 PORTS="80 443"
WORKDIR /srv
ONBUILD RUN npm ci
CMD ["node"]
FROM base
WORKDIR app
COPY --chown=node package.json src/ ./
COPY --from=composer:2 /usr/bin/composer /usr/bin/
RUN --mount=type=cache,target=/root/.npm anything --at all
EXPOSE $PORTS $FROM_THE_BASE_IMAGE
USER node
ENTRYPOINT ["node", "server.js"]"#,
    )
    .unwrap();

    assert_eq!(outline.bases, ["node:24-slim"]);
    assert_eq!(outline.sources, ["package.json", "src/"]);
    assert!(!outline.mounts_project);
    for name in ["NODE", "TOKEN", "HOST"] {
        assert!(outline.declared.contains(&name.into()), "{name}");
    }

    let image = outline.image;
    assert_eq!((&*image.user, &*image.workdir), ("node", "/srv/app"));
    assert_eq!(image.env["HOST"], "0.0.0.0");
    assert_eq!(image.exposed, ["80/tcp", "443/tcp"]);
    assert_eq!(
        [image.entrypoint, image.cmd].concat(),
        ["node", "server.js"]
    );
}

#[test]
fn an_outline_rejects_the_instructions_that_a_build_rejects() {
    for (step, reason) in [
        ("EXPOSE 8080 # the API", "only starts a comment"),
        ("USER 1000 # not root", "only starts a comment"),
        ("ENV A=1 B", "name=value"),
        ("COPY --form=build a b", "unknown flag"),
        ("RUN --mount=type=cach,target=/c true", "invalid value"),
        ("HEALTHCHECK --interval=5 CMD true", "missing unit"),
        ("STOPSIGNAL TERMINATE", "invalid signal"),
    ] {
        let dockerfile = format!("FROM debian\n{step}");
        assert_rejected(super::build(&dockerfile), reason);
        assert_rejected(Outline::read(&dockerfile), reason);
        assert_rejected(Outline::read(&dockerfile), &format!("\n  in: {step}"));
    }
}

#[test]
fn mistakes_in_the_exec_form_are_explained() {
    for (command, expected) in [
        (r#"["serve", "--bind", ":$PORT"]"#, Some("literal `$PORT`")),
        (
            r#"["serve", "--port=${PORT:-80}"]"#,
            Some("literal `$PORT`"),
        ),
        ("['serve']", Some("valid JSON")),
        (r#"[ "serve", "now", ]"#, Some("valid JSON")),
        (r#"["serve"] # the API"#, Some("valid JSON")),
        (r#"["tini", "--", "sh", "-c", "exec serve $PORT"]"#, None),
        (
            r#"["java", "-Dserver.port=${PORT}", "-jar", "a.jar"]"#,
            None,
        ),
        (r#"["serve", "--match=^a$", "$(PORT)"]"#, None),
        (r#"[ -n "$PORT" ] && exec serve"#, None),
    ] {
        let outline = Outline::read(&format!("FROM scratch\nCMD {command}")).unwrap();
        match (exec_form_mistake(&outline.image.cmd), expected) {
            (None, None) => {}
            (Some(got), Some(reason)) if got.contains(reason) => {}
            (got, _) => panic!("{command}: {got:?}"),
        }
    }
}
