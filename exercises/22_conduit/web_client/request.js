// Sends a request to the service, and explains whatever goes wrong.

import { logCall } from "./call_log.js";
import { session } from "./session.js";

const SEE_TERMINAL = "Check the terminal that runs backlings serve.";

/** A failed call. `kind` is "offline", "missing", "token", "rejected" or "broken". */
export class ApiError extends Error {
  constructor(kind, message, ...details) {
    super(message);
    Object.assign(this, { kind, details });
  }
}

/** Returns the response's JSON, which is checked against `shape`. `stage` adds the endpoint. */
export async function request(stage, method, path, shape, body) {
  const { response, text } = await send(method, path, body);
  const call = `${method} ${path.split("?")[0]}`;
  const json = parse(text);
  const proxyError = response.headers.get("Proxy-Status");
  if (proxyError?.includes("connection_refused")) {
    throw new ApiError("offline", text, `It may be restarting. ${SEE_TERMINAL}`);
  }
  if (proxyError) {
    throw new ApiError("broken", text, SEE_TERMINAL);
  }
  if (json?.load_balancer) {
    const kind = response.status === 503 ? "offline" : "broken";
    throw new ApiError(kind, `The load balancer reports: ${json.load_balancer}.`, SEE_TERMINAL);
  }
  if (response.type === "opaqueredirect") {
    throw new ApiError("broken", `${call} was redirected.`, "Check whether your route ends in a slash.");
  }
  if (!response.ok) {
    throw explainStatus(stage, call, response.status, json?.errors ?? {});
  }
  const problem = shape && (json === undefined ? "the body isn't JSON" : mismatch(json, shape, "response"));
  if (problem) {
    throw new ApiError("broken", `${call} got ${response.status}, but ${problem}.`,
      `Stage ${stage.number} (${stage.name}) specifies this response.`);
  }
  return json;
}

async function send(method, path, body) {
  const headers = {
    ...(session.user && { Authorization: `Token ${session.user.token}` }),
    ...(body && { "Content-Type": "application/json" }),
  };
  const options = { method, headers, body: JSON.stringify(body) };
  const logResponse = logCall(path, options);
  let response;
  try {
    response = await fetch(path, { ...options, cache: "no-store", credentials: "omit", redirect: "manual" });
    const text = await response.text();
    logResponse(response, text);
    return { response, text };
  } catch {
    logResponse(response, "");
    throw response
      ? new ApiError("broken", "The response's body was cut off.", SEE_TERMINAL)
      : new ApiError("offline", "There was no response.", SEE_TERMINAL);
  }
}

function explainStatus(stage, call, status, errors) {
  // An endpoint that exists names the resource that it couldn't find.
  const isUnknownPath = status === 404 && !stage.resources?.some((name) => errors[name]);
  if (isUnknownPath || status === 405 || status === 501) {
    return new ApiError("missing", `Stage ${stage.number} (${stage.name}) adds ${stage.feature}.`,
      `Your service doesn't handle ${call} yet.`);
  }
  if (status === 401 && errors.token && session.user) {
    return new ApiError("token", "Your service no longer accepts your token.",
      "Either it has expired, or a restart has emptied the database and you have to sign up again.");
  }
  const details = Object.entries(errors).map(([key, messages]) => `${key}: ${[messages].flat().join(", ")}`);
  return status >= 500
    ? new ApiError("broken", `${call} failed with ${status}.`, ...details, SEE_TERMINAL)
    : new ApiError("rejected", `${call} got ${status}.`, ...details);
}

function parse(text) {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function typeOf(value) {
  if (value === undefined) return "missing";
  if (value === null) return "null";
  if (Array.isArray(value)) return "an array";
  return typeof value === "object" ? "an object" : `a ${typeof value}`;
}

/** Describes the first place where `value` has another type than the example `shape`. */
function mismatch(value, shape, place) {
  if (typeOf(value) !== typeOf(shape)) {
    return `${place} should be ${typeOf(shape)} and is ${typeOf(value)}`;
  }
  if (Array.isArray(shape)) {
    return value.map((item, index) => mismatch(item, shape[0], `${place}[${index}]`)).find(Boolean);
  }
  return Object.keys(shape).map((key) => mismatch(value[key], shape[key], `${place}.${key}`)).find(Boolean);
}
