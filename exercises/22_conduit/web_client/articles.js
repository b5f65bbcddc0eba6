// The pages for reading and writing one article.

import { api } from "./api.js";
import { el, url } from "./dom.js";
import { isMe, navigate, session, updateSession } from "./session.js";
import { byline, favoriteButton, followButton, tags } from "./social.js";
import { button, field, form, section } from "./widgets.js";

function publishedExcept(...slugs) {
  return session.published.filter((article) => !slugs.includes(article.slug));
}

export function articlePage({ slug }) {
  async function remove() {
    await api.deleteArticle(slug);
    updateSession({ published: publishedExcept(slug) });
    navigate("#/");
  }
  return section(async () => {
    const { article } = await api.article(slug);
    return [
      el("h1", {}, article.title),
      el("div.row", {},
        byline(article),
        isMe(article.author) && [button("Edit", () => navigate(url`#/editor?slug=${slug}`)), button("Delete", remove)],
        followButton(article.author),
        favoriteButton(article),
      ),
      el("p.text.prose", {}, article.body),
      tags(article),
      el("h2", {}, "Comments"),
      commentSection(slug),
    ];
  });
}

function commentSection(slug) {
  return section(async (reload) => {
    const { comments } = await api.comments(slug);
    const card = (comment) => el("article.card", {},
      el("div.row", {},
        byline(comment),
        isMe(comment.author) && button("Delete comment", () => api.deleteComment(slug, comment.id).then(reload)),
      ),
      el("p.text", {}, comment.body),
    );
    const post = (fields) => api.comment(slug, fields).then(reload);
    return [
      ...comments.map(card),
      session.user
        ? form([field("Your comment", "body", { rows: 3 })], "Post comment", post)
        : el("p", {}, el("a", { href: "#/login" }, "Log in to comment.")),
    ];
  });
}

export function editorPage({ slug }) {
  async function save({ tagText, ...fields }) {
    fields.tagList = tagText.split(",").map((tag) => tag.trim()).filter(Boolean);
    const { article } = await (slug ? api.edit(slug, fields) : api.publish(fields));
    const entry = { slug: article.slug, title: article.title };
    updateSession({ published: [entry, ...publishedExcept(slug, article.slug)] });
    navigate(url`#/article?slug=${article.slug}`);
  }
  const editor = ({ title = "", description = "", body = "", tagList = [] }) => form([
    field("Title", "title", { value: title }),
    field("Description", "description", { value: description }),
    field("Body", "body", { value: body, rows: 8 }),
    field("Tags, separated by commas", "tagText", { value: tagList.join(", ") }),
  ], "Publish", save);
  return slug
    ? [el("h1", {}, "Edit article"), section(async () => editor((await api.article(slug)).article))]
    : [el("h1", {}, "New article"), editor({})];
}
