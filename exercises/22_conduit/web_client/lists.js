// The pages that list articles.

import { api } from "./api.js";
import { el, url } from "./dom.js";
import { session } from "./session.js";
import { avatar, byline, favoriteButton, followButton, tags } from "./social.js";
import { notice, section } from "./widgets.js";

const PAGE_SIZE = 10;

export function homePage({ tag }) {
  return [
    el("h1", {}, tag ? `Articles tagged “${tag}”` : "Latest articles"),
    articleList(api.articles, tag && { tag }, "There are no articles yet. Write the first one."),
  ];
}

export function feedPage() {
  return [el("h1", {}, "Your feed"), articleList(api.feed, {}, "Follow some authors to see their articles here.")];
}

export function profilePage({ name }) {
  return section(async () => {
    const { profile } = await api.profile(name);
    return [
      el("div.row", {}, el("h1.byline", {}, avatar(profile), profile.username), followButton(profile)),
      el("p.muted", {}, profile.bio),
      articleList(api.articles, { author: name }, "This user hasn't published anything yet."),
    ];
  });
}

function articleList(fetchPage, filter, emptyText) {
  let offset = 0;
  return section(async (reload) => {
    const turn = (label, step) => el("button", { onclick() { offset += step; reload(); } }, label);
    try {
      const { articles, articlesCount } = await fetchPage({ ...filter, limit: PAGE_SIZE, ...(offset && { offset }) });
      return [
        ...articles.map(preview),
        articles.length === 0 && el("p.muted", {}, emptyText),
        el("div.row", {},
          offset > 0 && turn("Newer", -PAGE_SIZE),
          offset + PAGE_SIZE < articlesCount && turn("Older", PAGE_SIZE),
        ),
      ];
    } catch (error) {
      if (error.kind !== "missing") throw error;
      return [notice(error), ...listSubstitute()];
    }
  });
}

/** Gives the learner something to do until the service can list articles. */
function listSubstitute() {
  if (session.published.length > 0) {
    return [el("h2", {}, "Published from this tab"), ...session.published.map((it) => el("p", {}, titleLink(it)))];
  }
  const [href, action] = session.user ? ["#/settings", "edit your account"] : ["#/register", "create an account"];
  return [el("p", {}, "In the meantime, ", el("a", { href }, action), " and watch the API calls.")];
}

function titleLink({ slug, title }) {
  return el("a", { href: url`#/article?slug=${slug}` }, title);
}

function preview(article) {
  return el("article.card", {},
    el("div.row", {}, byline(article), favoriteButton(article)),
    el("h2", {}, titleLink(article)),
    el("p.muted", {}, article.description),
    tags(article),
  );
}
