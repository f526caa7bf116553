// The choice of a target time, and the command that restores it. The page never runs that command.
import { choose, h } from '../lib/dom.js';
import { localTime, moment, offset, timestamp, zone } from '../lib/format.js';
import { copyable } from './parts.js';

export function restoreSection({ restore: { command, windows }, to: now }, choices) {
  const time = choices.restoreAt;
  const isLatest = time === undefined;
  const isCovered = isLatest || (windows.length === 0 ? time <= now : windows.some(it => it.from <= time && time <= it.to));
  const oninput = ({ target }) => choose(choices, { restoreAt: typedTime(target.value, time), restoreText: target.value });
  return h('footer', { id: 'restore', key: 'restore' },
    h('header', h('h3', 'Restore to a point in time'),
      h('label.controls', h('span.caption', `Target time in ${zone}`),
        h('input', { type: 'datetime-local', step: 1, value: choices.restoreText ?? (isLatest ? '' : localTime(time)), oninput }))),
    isCovered ? [
      copyable(`${command} --to ${isLatest ? 'latest' : timestamp(time)}`),
      h('p.caption', windows.length === 0 ? 'The command checks whether the backups cover this time.' : 'Type a time, or click the recovery window.',
        ' The restore goes into another namespace, and leaves the original unchanged.'),
    ] : h('p.muted', { role: 'status' }, uncovered(time, windows, choices)));
}

/** At the end of daylight saving time, an hour occurs twice. An edited time stays in the one that it was in. */
export function typedTime(text, previous) {
  const first = Date.parse(text) / 1000;
  const second = first + 3600;
  return first && previous && localTime(second) === localTime(first) && offset(previous) === offset(second) ? second : first;
}

function uncovered(time, windows, choices) {
  if (Number.isNaN(time)) return 'Enter a date and a time.';
  const nearest = [windows.findLast(it => it.to < time)?.to, windows.find(it => it.from > time)?.from].filter(Boolean);
  return ['No backup is known to cover this time.', nearest.map((it, index) => [
    index === 0 ? ' The nearest: ' : ' or ',
    h('button.link', { onclick: () => choose(choices, { restoreAt: it, restoreText: null }) }, moment(it)),
  ])];
}
