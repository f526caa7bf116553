// The time that can be restored, as a bar with its gaps, base backups and restore tests, and the ways to use it.
import { choose, h } from '../lib/dom.js';
import { duration, moment, zone } from '../lib/format.js';
import { icon } from '../lib/icons.js';
import { accidentsSection } from './accidents.js';
import { panel } from './parts.js';
import { restoreSection } from './restore.js';
import { axis, bars, legend, marks, position } from './timeline.js';

const LABELS = { restorable: 'Recovery window', unknown: 'Unconfirmed', gap: 'Gap' };

export function backupsPanel(state, noun) {
  const { answer: { detail: { backups } }, choices } = state;
  if (!backups) return panel('backups', 'Backups', h('span.muted', `Setkeeper does not back up this ${noun}`));
  // The chart shows the target time, which this section chooses at first.
  const restore = backups.restore && restoreSection(backups, choices);
  return panel('backups', 'Backups', null,
    backups.lines.map(line => h('p', line)),
    backups.stretches.length > 0 && chart(backups, choices),
    restore,
    accidentsSection(state));
}

function chart({ from, to, stretches, copies, proofs, restore }, choices) {
  const range = { from, to };
  const mark = (shape, noun) => group => {
    const hasFailed = group.some(it => it.failed);
    return h('span.mark', {
      class: hasFailed && 'bad', role: 'img', style: position(group[0].at, range),
      title: group.map(it => `${noun} of ${moment(it.at)}${it.failed ? ': failed' : ''}`).join('\n'),
    }, icon(hasFailed ? 'bad' : shape), group.length > 1 && h('sup', group.length));
  };
  const periods = stretches.filter(it => it.to >= from).toSorted((one, other) => one.from - other.from);
  const picker = restore && { time: choices.restoreAt, pick: time => choose(choices, { restoreAt: time, restoreText: null }) };
  return [
    h('div.timeline',
      marks('Base backups', copies, range, mark('copy', 'Base backup')),
      bars('Restorable', stretches, LABELS, range, picker),
      marks('Restore tests', proofs, range, mark('proof', 'Restore test')),
      axis(range)),
    legend(stretches, LABELS,
      copies.length > 0 && h('span.labelled', icon('copy'), 'Base backup'),
      proofs.some(it => !it.failed) && h('span.labelled', icon('proof'), 'Restore test passed'),
      proofs.some(it => it.failed) && h('span.labelled.bad', icon('bad'), 'Restore test failed'),
      h('span.end', `Times in ${zone}`)),
    h('ul.periods', periods.map(it => h('li',
      h('strong', it.state === 'gap' ? `Gap of ${duration(it.to - it.from)}` : LABELS[it.state]),
      h('span.muted', ` from ${moment(it.from)} to ${moment(it.to)}`)))),
  ];
}
