// Builds elements. Strings become text nodes, so users' text is never parsed as HTML.

/** Creates an element from a selector such as "p.muted". Null and false children are left out. */
export function el(selector, properties, ...children) {
  const [tag, ...classes] = selector.split(".");
  const element = Object.assign(document.createElement(tag), properties);
  element.classList.add(...classes);
  element.append(...children.flat().filter((child) => child != null && child !== false));
  return element;
}

/** A template tag that URL-encodes each value. */
export function url(parts, ...values) {
  return String.raw(parts, ...values.map(encodeURIComponent));
}
