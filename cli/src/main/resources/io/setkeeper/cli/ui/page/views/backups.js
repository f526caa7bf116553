// The time that can be restored, as a bar with its gaps, copies and proofs.
import { h } from '../lib/dom.js';
import { duration, moment } from '../lib/format.js';
import { icon } from '../lib/icons.js';
import { panel } from './parts.js';
import { axis, bars, legend, marks, position } from './timeline.js';

const LABELS = { restorable: 'Any second', gap: 'Gap' };

export function backupsPanel(backups, noun) {
  if (!backups) return panel('backups', 'Backups', h('span.muted', `Setkeeper makes no backups of this ${noun}`));
  return panel('backups', 'Backups', null,
    backups.lines.map(line => h('p', line)),
    backups.stretches.length > 0 && chart(backups));
}

function chart({ from, to, stretches, copies, proofs }) {
  const range = { from, to };
  const mark = (shape, noun) => group => {
    const hasFailed = group.some(it => it.failed);
    return h('span.mark', {
      class: hasFailed && 'bad', role: 'img', style: position(group[0].at, range),
      title: group.map(it => `${noun} of ${moment(it.at)}${it.failed ? ': failed' : ''}`).join('\n'),
    }, icon(hasFailed ? 'bad' : shape), group.length > 1 && h('sup', group.length));
  };
  const gaps = stretches.filter(it => it.state === 'gap');
  return [
    h('div.timeline',
      marks('Copies', copies, range, mark('copy', 'Copy')),
      bars('Restorable', stretches, LABELS, range),
      marks('Proofs', proofs, range, mark('proof', 'Proof')),
      axis(range)),
    legend(stretches, LABELS,
      h('span.labelled', icon('copy'), 'Copy'), h('span.labelled', icon('proof'), 'Proof passed'),
      proofs.some(it => it.failed) && h('span.labelled.bad', icon('bad'), 'Proof failed')),
    gaps.length > 0 && h('ul', gaps.map(gap =>
      h('li', h('strong', `Gap of ${duration(gap.to - gap.from)}`), h('span.muted', ` from ${moment(gap.from)} to ${moment(gap.to)}`)))),
  ];
}
