// Conduit's endpoints, with the stage that adds each one and the fields that the client needs.

import { url } from "./dom.js";
import { request } from "./request.js";

const stage = (number, name, feature, resources) => ({ number, name, feature, resources });
const LOGIN = stage(3, "conduit_login", "accounts that you can log in to");
const ARTICLES = stage(8, "conduit_articles", "articles", ["article"]);
const EDITING = stage(9, "conduit_authorization", "editing and deleting", ["article"]);
const COMMENTS = stage(9, "conduit_authorization", "comments", ["article", "comment"]);
const FOLLOWS = stage(12, "conduit_follows", "profiles, follows and favorites", ["article", "profile"]);
const LISTS = stage(13, "conduit_feed", "article lists and the feed");

const user = { username: "", email: "", token: "" };
const profile = { username: "", following: false };
const preview = {
  slug: "", title: "", description: "", tagList: [""], createdAt: "", favorited: false, favoritesCount: 0,
  author: profile,
};
const article = { ...preview, body: "" };
const comment = { id: 0, body: "", createdAt: "", author: profile };
const list = { articles: [preview], articlesCount: 0 };

export const api = {
  register: (fields) => request(LOGIN, "POST", "/api/users", { user }, { user: fields }),
  logIn: (fields) => request(LOGIN, "POST", "/api/users/login", { user }, { user: fields }),
  currentUser: () => request(LOGIN, "GET", "/api/user", { user }),
  updateUser: (fields) => request(LOGIN, "PUT", "/api/user", { user }, { user: fields }),

  publish: (fields) => request(ARTICLES, "POST", "/api/articles", { article }, { article: fields }),
  article: (slug) => request(ARTICLES, "GET", url`/api/articles/${slug}`, { article }),
  edit: (slug, fields) => request(EDITING, "PUT", url`/api/articles/${slug}`, { article }, { article: fields }),
  deleteArticle: (slug) => request(EDITING, "DELETE", url`/api/articles/${slug}`),

  comments: (slug) => request(COMMENTS, "GET", url`/api/articles/${slug}/comments`, { comments: [comment] }),
  comment: (slug, fields) =>
    request(COMMENTS, "POST", url`/api/articles/${slug}/comments`, { comment }, { comment: fields }),
  deleteComment: (slug, id) => request(COMMENTS, "DELETE", url`/api/articles/${slug}/comments/${id}`),

  profile: (name) => request(FOLLOWS, "GET", url`/api/profiles/${name}`, { profile }),
  follow: (name, isOn) => request(FOLLOWS, isOn ? "POST" : "DELETE", url`/api/profiles/${name}/follow`, { profile }),
  favorite: (slug, isOn) =>
    request(FOLLOWS, isOn ? "POST" : "DELETE", url`/api/articles/${slug}/favorite`, { article }),

  articles: (query) => request(LISTS, "GET", `/api/articles?${new URLSearchParams(query)}`, list),
  feed: (query) => request(LISTS, "GET", `/api/articles/feed?${new URLSearchParams(query)}`, list),
};
