// The bylines, tags and buttons that several pages share.

import { api } from "./api.js";
import { el, url } from "./dom.js";
import { isMe, navigate, session } from "./session.js";
import { button } from "./widgets.js";

/** Shows an initial, because loading the profile's image would be an external request. */
export function avatar({ username }) {
  const letters = [...username];
  const element = el("span.avatar", { ariaHidden: "true" }, letters[0]);
  element.style.setProperty("--hue", letters.reduce((hash, letter) => (hash * 31 + letter.codePointAt(0)) % 360, 0));
  return element;
}

export function byline({ author, createdAt }) {
  return el("div.byline", {},
    avatar(author),
    el("a", { href: url`#/profile?name=${author.username}` }, author.username),
    el("time.muted", { title: createdAt }, new Date(createdAt).toLocaleDateString("en-US", { dateStyle: "medium" })),
  );
}

export function tags({ tagList }) {
  return el("div.tags", {}, tagList.map((tag) => el("a", { href: url`#/?tag=${tag}` }, tag)));
}

/** A button that needs a user. `change` calls the API and returns the button that replaces it. */
function toggle(label, isOn, change) {
  const control = button(label, async () => {
    if (!session.user) return navigate("#/login");
    const next = await change(!isOn);
    control.replaceWith(next);
    next.focus();
  });
  control.classList.toggle("on", isOn);
  return control;
}

export function followButton(profile) {
  const change = async (isOn) => followButton((await api.follow(profile.username, isOn)).profile);
  return !isMe(profile) && toggle(profile.following ? "Unfollow" : "Follow", profile.following, change);
}

export function favoriteButton({ slug, favorited, favoritesCount }) {
  const change = async (isOn) => favoriteButton((await api.favorite(slug, isOn)).article);
  const ariaLabel = `${favorited ? "Unfavorite" : "Favorite"} (${favoritesCount})`;
  return Object.assign(toggle(`♥ ${favoritesCount}`, favorited, change), { ariaLabel });
}
