// What the views of a set and of a sharded cluster share.
import { h } from '../lib/dom.js';
import { sentence } from '../lib/format.js';
import { icon } from '../lib/icons.js';
import { badge, blank, failureNotice, panel, remedy } from './parts.js';

/** The heading, and below it the panels or the reason why there are none. */
export function detailView(state, noun, ownFacts, panels, condition = state.answer.detail?.condition) {
  const { detail, failure } = state.answer;
  const { place, namespace, name } = state.route.query;
  const facts = [place, `namespace ${namespace}`, ...ownFacts, detail?.mongodb];
  return [
    h('div.heading', h('div',
      h('div.title', h('h1', name), h('span', { role: 'status' }, badge(failure ? 'unknown' : condition ?? 'reading'))),
      h('p.muted', facts.filter(Boolean).map((fact, index) => [index > 0 && ' · ', h('span.word', fact)]))),
    detail && connection(detail.connection)),
    failure && failureNotice(`The ${noun} can’t be read${detail ? '. This is its last known state' : ''}`, failure),
    detail ? h('div.stack', { class: failure && 'stale' }, panels(state)) : !failure && blank('waiting', 'Querying the members…'),
  ];
}

/** The first way to connect has one line, whatever the number of members, so nothing below it moves. */
const connection = ([first, ...others]) =>
  h('section', { id: 'connection', 'aria-label': 'Connect', tabindex: -1 },
    h('div.first', { title: first?.command }, first ? remedy([first]) : h('p.muted', 'No address is known yet.')),
    others.length > 0 && h('details', h('summary', 'More ways to connect'), remedy(others)));

/** The warnings come first if they are why the badge is not green. */
export function findingsPanels({ condition, problems, warnings }) {
  const list = findingsPanel('warnings', 'Warnings', 'warning', warnings);
  return !['healthy', 'changing'].includes(condition) && problems.length === 0
    ? { urgent: list, other: false }
    : { urgent: findingsPanel('problems', 'Needs attention', 'bad', problems), other: list };
}

const findingsPanel = (id, title, tone, findings) =>
  findings.length > 0 && panel(id, title, null, h('ul.findings', findings.map(finding =>
    h('li', { class: tone }, icon(tone), h('div',
      h('strong', sentence(finding.cause)),
      finding.log.length > 0 && h('pre', finding.log.join('\n')),
      remedy(finding.remedy))))));
