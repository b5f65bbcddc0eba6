// Shows the menu, and the page that the URL's fragment names.

import { loginPage, registerPage, settingsPage } from "./accounts.js";
import { articlePage, editorPage } from "./articles.js";
import { el } from "./dom.js";
import { feedPage, homePage, profilePage } from "./lists.js";
import { navigate, session } from "./session.js";
import { logOut } from "./widgets.js";

const withLogin = (page) => (query) => (session.user ? page(query) : loginPage());

const PAGES = {
  "#/register": registerPage,
  "#/login": loginPage,
  "#/article": articlePage,
  "#/profile": profilePage,
  "#/feed": withLogin(feedPage),
  "#/editor": withLogin(editorPage),
  "#/settings": withLogin(settingsPage),
};

function menu(current) {
  const link = (href, label) => el("a", {
    href,
    ariaCurrent: href === current ? "page" : null,
    onclick() { if (href === location.hash) navigate(); },
  }, label);
  if (!session.user) {
    return [link("#/", "Home"), link("#/login", "Log in"), link("#/register", "Sign up")];
  }
  return [
    link("#/", "Home"),
    link("#/feed", "Feed"),
    link("#/editor", "Write"),
    link("#/settings", `@${session.user.username}`),
    el("button", { onclick: () => logOut("#/") }, "Log out"),
  ];
}

function render() {
  const [path, query] = (location.hash || "#/").split("?");
  const page = (PAGES[path] ?? homePage)(Object.fromEntries(new URLSearchParams(query)));
  document.getElementById("menu").replaceChildren(...menu(path));
  document.querySelector("main").replaceChildren(el("div", {}, page));
  scrollTo(0, 0);
}

addEventListener("hashchange", render);
render();
