// Views describe elements with h(), and redraw() makes the document match. A string always becomes a text node.
// Elements stay in place, so an update keeps the focus, the selection and the scroll position.

const SVG_TAGS = new Set(['svg', 'path']);
const descriptions = new WeakMap();
let root;
let view;

/**
 * Describes an element: h('p.note', {title: 'x'}, 'text'). The attributes are optional. Three are special:
 * `key` identifies it among its siblings, `on…` is a handler, and `draw(element)` fills it once it has its size.
 */
export function h(selector, ...rest) {
  const [tag, ...classes] = selector.split('.');
  const attributes = rest[0]?.constructor === Object && !rest[0].tag ? rest.shift() : {};
  return {
    tag,
    identity: `${selector} ${attributes.key}`,
    attributes: { ...attributes, class: [...classes, attributes.class].filter(Boolean).join(' ') || null },
    children: rest,
  };
}

export function mount(element, describe) {
  root = element;
  view = describe;
}

/** If the focused element is gone, the focus goes to one with the same `data-focus`, or else to its panel. */
export function redraw() {
  const focused = document.activeElement;
  const [panel, role] = [focused.closest('section'), focused.dataset.focus];
  render(root, view());
  if (document.activeElement !== document.body || focused === document.body) return;
  [focused, role && root.querySelector(`[data-focus="${role}"]`), panel, root.querySelector('main')]
    .find(it => it?.isConnected)?.focus({ preventScroll: true });
}

export function render(parent, children) {
  const drawings = [];
  updateChildren(parent, children, drawings);
  drawings.forEach(draw => draw());
}

function updateChildren(parent, children, drawings) {
  const wanted = [children].flat(Infinity).filter(child => child || child === 0);
  const unused = Map.groupBy(parent.childNodes, node => descriptions.get(node)?.identity);
  const nodes = wanted.map(child => unused.get(child.identity)?.shift() ?? create(child));
  unused.forEach(rest => rest.forEach(node => node.remove()));
  let next = parent.firstChild;
  nodes.forEach((node, index) => {
    if (node === next) next = node.nextSibling;
    else parent.insertBefore(node, next);
    update(node, wanted[index], drawings);
  });
}

function create({ tag }) {
  if (!tag) return document.createTextNode('');
  return SVG_TAGS.has(tag) ? document.createElementNS('http://www.w3.org/2000/svg', tag) : document.createElement(tag);
}

function update(node, description, drawings) {
  if (!description.tag) {
    if (node.data !== String(description)) node.data = description;
    return;
  }
  const { attributes, children } = description;
  if (attributes.draw) drawings.push(() => attributes.draw(node));
  else updateChildren(node, children, drawings);
  const before = descriptions.get(node)?.attributes ?? {};
  for (const name of Object.keys({ ...before, ...attributes })) {
    if (before[name] !== attributes[name]) assign(node, name, attributes[name]);
  }
  descriptions.set(node, description);
}

function assign(element, name, value) {
  if (name === 'key' || name === 'draw') return;
  if (name === 'value' && element.value === value && element.localName === 'input') return; // keeps what is half typed
  if (name.startsWith('on') || name === 'value') element[name] = value;
  else if (name === 'style') element.style.cssText = value ?? ''; // the policy forbids the attribute
  else if (value == null) element.removeAttribute(name);
  else element.setAttribute(name, value);
}

/** Records choices of the user, and shows their effect. */
export function choose(choices, changes) {
  Object.assign(choices, changes);
  redraw();
}
