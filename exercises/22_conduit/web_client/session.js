// The state of this browser tab. Each tab has its own, so two tabs can be two users.

const stored = JSON.parse(sessionStorage.getItem("conduit"));

/** `published` lists this tab's articles, for a service that can't list articles yet. */
export const session = { user: null, published: [], ...stored };

export function updateSession(changes) {
  sessionStorage.setItem("conduit", JSON.stringify(Object.assign(session, changes)));
}

export function isMe(profile) {
  return profile.username === session.user?.username;
}

/** Shows the page at `hash`, and reloads it if it is already shown. */
export function navigate(hash = location.hash) {
  if (hash === location.hash) {
    dispatchEvent(new Event("hashchange"));
  } else {
    location.hash = hash;
  }
}
