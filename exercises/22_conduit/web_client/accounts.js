// The pages for signing up, logging in and changing settings.

import { api } from "./api.js";
import { el } from "./dom.js";
import { navigate, updateSession } from "./session.js";
import { field, form, section } from "./widgets.js";

function enter({ user }) {
  updateSession({ user });
  navigate("#/");
}

function credentials() {
  return [field("Email", "email"), field("Password", "password", { type: "password" })];
}

export function registerPage() {
  return [
    el("h1", {}, "Sign up"),
    el("p.muted", {}, "Make up a password, because your service may not protect it yet."),
    form([field("Username", "username"), ...credentials()], "Sign up", (fields) => api.register(fields).then(enter)),
  ];
}

export function loginPage() {
  return [
    el("h1", {}, "Log in"),
    el("p.muted", {}, "If you don't have an account, ", el("a", { href: "#/register" }, "create one"), "."),
    form(credentials(), "Log in", (fields) => api.logIn(fields).then(enter)),
  ];
}

export function settingsPage() {
  const save = ({ password, ...rest }) => api.updateUser(password ? { ...rest, password } : rest).then(enter);
  return [
    el("h1", {}, "Settings"),
    section(async () => {
      const { user } = await api.currentUser();
      return form([
        field("Username", "username", { value: user.username }),
        field("Email", "email", { value: user.email }),
        field("Bio", "bio", { value: user.bio ?? "", rows: 3 }),
        field("New password", "password", { type: "password", autocomplete: "new-password" }),
      ], "Save", save);
    }),
  ];
}
