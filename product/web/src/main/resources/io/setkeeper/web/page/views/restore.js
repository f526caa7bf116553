// The choice of a target time, and the command that restores it. The page never runs that command.
import { choose, h } from '../lib/dom.js';
import { localTime, moment, timestamp, zone } from '../lib/format.js';
import { copyable } from './parts.js';

export function restoreSection({ restore: { command, windows }, to: now }, choices) {
  // The end of the window moves on. A command must not change while somebody reads it.
  if (choices.restoreAt === undefined) choices.restoreAt = windows.at(-1)?.to ?? now;
  const time = choices.restoreAt;
  const isCovered = windows.length === 0 ? time <= now : windows.some(it => it.from <= time && time <= it.to);
  const oninput = ({ target }) => choose(choices, { restoreAt: Date.parse(target.value) / 1000, restoreText: target.value });
  return h('footer', { id: 'restore', key: 'restore' },
    h('header', h('h3', 'Restore to a point in time'),
      h('label.controls', h('span.caption', `Target time in ${zone}`),
        h('input', { type: 'datetime-local', step: 1, value: choices.restoreText ?? localTime(time), oninput }))),
    isCovered ? [
      copyable(`${command} --to ${timestamp(time)}`),
      h('p.caption', windows.length === 0 ? 'The command checks whether the backups cover this time.' : 'Type a time, or click the recovery window.',
        ' The restore goes into another namespace, and leaves the original unchanged.'),
    ] : h('p.muted', { role: 'status' }, uncovered(time, windows, choices)));
}

function uncovered(time, windows, choices) {
  if (Number.isNaN(time)) return 'Enter a date and a time.';
  const nearest = [windows.findLast(it => it.to < time)?.to, windows.find(it => it.from > time)?.from].filter(Boolean);
  return ['No backup is known to cover this time.', nearest.map((it, index) => [
    index === 0 ? ' The nearest: ' : ' or ',
    h('button.link', { onclick: () => choose(choices, { restoreAt: it, restoreText: null }) }, moment(it)),
  ])];
}
