// The panel that shows each API call.

import { el } from "./dom.js";

const MAX_CALLS = 100;
const MAX_CHARACTERS = 20_000;
// backlings adds these when it forwards a response.
const PROXY_HEADERS = ["connection", "content-security-policy", "x-content-type-options"];

/** Adds a request to the panel. Returns a function that adds the response, if there is one. */
export function logCall(path, { method, headers, body }) {
  const started = performance.now();
  const [status, time] = [el("span.status", {}, "…"), el("span.time")];
  // A long slug would push the rest of the path out of sight.
  const shortPath = path.replace(/[a-z0-9-]{12,}(?=\/)/, (slug) => shorten(slug, 9));
  const entry = el("details", {},
    el("summary", {}, status, el("b", {}, method), el("span.path", { title: path }, shortPath), time),
    message(`${method} ${path}`, Object.entries(headers), body ?? ""),
  );
  const calls = document.getElementById("calls");
  calls.prepend(entry);
  calls.children[MAX_CALLS]?.remove();

  return (response, text) => {
    status.textContent = response?.status || "---";
    status.classList.add(response?.ok ? "success" : "failure");
    time.textContent = `${Math.round(performance.now() - started)} ms`;
    if (response?.status) {
      const shown = [...response.headers].filter(([name]) => !PROXY_HEADERS.includes(name));
      entry.append(message(`${response.status} ${response.statusText}`, shown, text));
    }
  };
}

function message(firstLine, headers, body) {
  const lines = headers.map(([name, value]) => `\n${name}: ${name === "Authorization" ? shorten(value, 30) : value}`);
  const shown = shorten(indent(body), MAX_CHARACTERS);
  return el("pre", {}, el("b", {}, firstLine), el("span", {}, lines), shown && `\n\n${shown}`);
}

function shorten(text, length) {
  return text.length > length ? `${text.slice(0, length)}…` : text;
}

function indent(text) {
  const hidePassword = (key, value) => (key === "password" && typeof value === "string" ? "(hidden)" : value);
  try {
    return JSON.stringify(JSON.parse(text), hidePassword, 2);
  } catch {
    return text;
  }
}
