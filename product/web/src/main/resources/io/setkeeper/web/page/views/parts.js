// The parts that several views share.
import { h, redraw } from '../lib/dom.js';
import { sentence } from '../lib/format.js';
import { icon } from '../lib/icons.js';

const CONDITIONS = {
  unhealthy: ['bad', 'Unhealthy'],
  'no-primary': ['bad', 'No primary'],
  problem: ['warning', 'Has a problem'],
  warning: ['warning', 'Has a warning'],
  backups: ['warning', 'Check backups'],
  unknown: ['unknown', 'Can’t be read'],
  reading: ['waiting', 'Reading'],
  changing: ['busy', 'In progress', 'operation'],
  healthy: ['good', 'Healthy'],
};

export function badge(condition) {
  const [tone, text, shape = tone] = CONDITIONS[condition];
  return h('span.badge', { class: tone }, icon(shape), text);
}

/** Whether the server answers, and can read what is shown. */
export const isLive = ({ connection, failure, answer }) => connection === 'live' && !failure && !answer?.failure;

export const panel = (id, title, aside, ...content) =>
  h('section.panel', { id, key: id, 'aria-label': title, tabindex: -1 }, h('header', h('h2', title), aside), content);

/** A panel in place of content that there is not. */
export const blank = (shape, title, ...content) => h('div.panel.blank', icon(shape), h('h2', title), content);

export const notice = (tone, title, ...content) =>
  h('div.notice', { class: tone, role: 'status' }, icon(tone), h('div', h('strong', title), content));

export const failureNotice = (title, { cause, remedy: steps }) => notice('warning', title, h('p', sentence(cause)), remedy(steps));

export const remedy = steps => steps.map(step => [step.text && h('p.muted', sentence(step.text)), step.command && copyable(step.command)]);

/** A button that keeps the focus while it can't be used. */
export const button = (attributes, isUsable, action, ...content) =>
  h('button', { ...attributes, 'aria-disabled': !isUsable, onclick: isUsable ? action : null }, content);

let copied;

export function copyable(text) {
  const isCopied = copied === text;
  return h('div.copyable',
    h('code', text.split(/( |(?<=,))/).map(word => (word.trim() ? h('span.word', word) : word))),
    h('button.quiet', { onclick: event => copy(text, event.currentTarget.previousSibling), 'aria-live': 'polite' },
      icon(isCopied ? 'good' : 'copy'), isCopied ? 'Copied' : 'Copy'));
}

async function copy(text, code) {
  try {
    await navigator.clipboard.writeText(text);
    showCopied(text);
    setTimeout(() => showCopied(null), 1500);
  } catch {
    getSelection().selectAllChildren(code); // the browser leaves the copying to the user
  }
}

function showCopied(text) {
  copied = text;
  redraw();
}
