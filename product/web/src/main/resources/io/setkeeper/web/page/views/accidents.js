// What `setkeeper backup log` finds: drops, renames, and bursts of deletes and updates, with the commands that undo them.
import { choose, h } from '../lib/dom.js';
import { count, moment, sentence, zoned } from '../lib/format.js';
import { icon } from '../lib/icons.js';
import { analysisControls, firstRows, moreRows } from './analysis.js';
import { copyable, failureNotice, notice } from './parts.js';

const ANALYSIS = {
  kind: 'accidents', periods: [['1h', '1 h'], ['24h', '24 h'], ['7d', '7 days']], usual: '24h',
  name: 'Period of the search', verb: 'Find accidents', busy: 'Searching…',
};

export function accidentsSection(state) {
  const { choices } = state;
  const { accidents, failure, isReading } = choices.accidents ?? {};
  return h('footer', { id: 'accidents', key: 'accidents' },
    h('header', h('h3', 'Undo an accident'), analysisControls(state, ANALYSIS)),
    failure && failureNotice('The oplog can’t be searched', failure),
    accidents ? h('div.stack', { class: isReading && 'stale' }, result(accidents, choices)) : !failure && h('p.muted',
      'Find drops, renames, and bursts of deletes or updates, with the command that undoes each. This reads the oplog, and changes nothing.'));
}

function result({ at, events, eventCount, omitted, searched, unread }, choices) {
  return [
    h('p.caption', { role: 'status' }, `The search of ${zoned(at)} found ${count(eventCount, 'event')}.`, eventCount > 1 && ' The newest comes first.'),
    unread.map(it => notice('warning', 'The search may be incomplete', h('p', sentence(it.cause)))),
    events.length + unread.length === 0 && searched.length > 0 && notice('good', 'No accident was found',
      h('p', 'No drop, no rename, no burst of deletes or updates.')),
    events.length > 0 && h('ol.findings', firstRows(events, choices.allAccidents).map(it => accident(it, choices))),
    moreRows(events, eventCount, choices, 'allAccidents', 'setkeeper backup log'),
    omitted > 0 && h('p.caption', `Routine bursts that are not listed, such as those of a TTL index: ${omitted}.`),
    h('p.caption', searched.length === 0 ? 'No oplog of this period was found.' : coverage(searched)),
  ];
}

const coverage = searched => [...Map.groupBy(searched, it => it.statefulSet)].map(([name, periods]) =>
  `Searched the oplog of ${name} ${periods.map(it => `from ${moment(it.from)} to ${moment(it.to)}`).join(', and ')}. `);

const accident = ({ time, collection, summary, command }, choices) =>
  h('li.warning', icon('warning'), h('div',
    h('p', h('strong', h('bdi', collection)), ' ', summary && h('bdi', summary)),
    h('p.caption', moment(time), command && [' · ', h('button.link', { onclick: () => restoreBefore(time, choices) }, 'Choose the second before it')]),
    command ? copyable(command) : h('p.muted', 'The backups don’t cover the time before it.')));

/** A target time includes its whole second. */
function restoreBefore(time, choices) {
  choose(choices, { restoreAt: time - 1, restoreText: null });
  document.querySelector('#restore input')?.focus();
}
