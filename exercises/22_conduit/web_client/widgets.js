// The parts of a page that call the API. Each one shows its own errors, so the rest keeps working.

import { el } from "./dom.js";
import { navigate, updateSession } from "./session.js";

const RETRY_MS = 2000;

export function logOut(nextPage) {
  updateSession({ user: null });
  navigate(nextPage);
}

export function notice({ kind = "broken", message, details = [] }) {
  return el(`div.notice.${kind}`, { role: "alert" },
    el("strong", {}, message),
    details.map((detail) => el("p", {}, detail)),
    kind === "token" && el("div.row", {},
      el("button", { type: "button", onclick: () => logOut("#/register") }, "Sign up again"),
      el("button", { type: "button", onclick: () => logOut("#/login") }, "Log in again"),
    ),
  );
}

/** Shows the elements that `load` returns. While the service is down, it keeps trying. */
export function section(load) {
  const element = el("section", {}, el("p.loading", {}, "Loading…"));
  async function reload() {
    try {
      element.replaceChildren(el("div", {}, await load(reload)));
    } catch (error) {
      element.replaceChildren(notice(error));
      if (error.kind === "offline") {
        setTimeout(() => element.isConnected && reload(), RETRY_MS);
      } else if (error.kind !== "token") {
        element.firstChild.append(el("button", { onclick: reload }, "Try again"));
      }
    }
  }
  reload();
  return element;
}

/** Runs `action` with `control` disabled. A failure appears at the end of the control's row. */
async function perform(control, action) {
  const row = control.closest(".row");
  row.querySelector(".notice")?.remove();
  control.disabled = true;
  try {
    await action();
  } catch (error) {
    row.append(notice(error));
  }
  control.disabled = false;
}

export function button(label, action) {
  const control = el("button", { onclick: () => perform(control, action) }, label);
  return control;
}

/** The browser doesn't validate the fields, because that is the service's job. */
export function form(fields, label, submit) {
  const control = el("button.primary", {}, label);
  function onsubmit(event) {
    event.preventDefault();
    perform(control, () => submit(Object.fromEntries(new FormData(event.target))));
  }
  return el("form", { onsubmit, noValidate: true }, fields, el("div.row", {}, control));
}

export function field(label, name, properties = {}) {
  return el("label", {}, label, el(properties.rows ? "textarea" : "input", { name, ...properties }));
}
