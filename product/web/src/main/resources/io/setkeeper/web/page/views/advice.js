// What `setkeeper advise` says. The server reads the members' logs only when the user asks for it.
import { h } from '../lib/dom.js';
import { amount, count, duration, latency, sentence, zoned } from '../lib/format.js';
import { icon } from '../lib/icons.js';
import { analysisControls, firstRows, moreRows } from './analysis.js';
import { loadPanel } from './load.js';
import { copyable, failureNotice, notice, panel } from './parts.js';

const ANALYSIS = {
  kind: 'advice', periods: [['15m', '15 min'], ['1h', '1 h'], ['24h', '24 h']], usual: '1h',
  name: 'Period of the logs', verb: 'Analyze', busy: 'Analyzing…',
};
const COMMAND = 'setkeeper advise -o json';

export const performancePanels = state => [h('div.performance', loadPanel(state), advicePanel(state)), operationsPanel(state.choices)];

function advicePanel(state) {
  const { choices } = state;
  const { advice, failure, isReading } = choices.advice ?? {};
  return panel('advice', 'Advice', analysisControls(state, ANALYSIS),
    failure && failureNotice('The advice can’t be read', failure),
    advice ? h('div.stack', { class: isReading && 'stale' }, result(advice, choices)) : !failure && h('p.muted',
      'Find slow operations, missing indexes, the resource at its limit, and waste. This reads the members’ logs and counters, and changes nothing.'));
}

function result({ findings, findingCount, period, unread, notes }, choices) {
  const [from, to] = [period.from, period.to].map(it => Date.parse(it) / 1000);
  return [
    h('p.caption', { role: 'status' }, `${count(findingCount, 'finding')} at ${zoned(to)}. The logs cover ${duration(to - from)}, since ${zoned(from)}.`),
    findings.length + unread.length === 0 && notice('good', 'Nothing to improve', h('p', 'No missing index, no limit, no waste, no long operation.')),
    findings.length > 0 && h('ol.findings', firstRows(findings, choices.allFindings).map(finding)),
    moreRows(findings, findingCount, choices, 'allFindings', COMMAND),
    unread.map(it => notice('warning', 'Not everything could be read', h('p', sentence(it.cause)), h('p.muted', it.remedy))),
    notes.map(note => h('p.caption', sentence(note))),
  ];
}

const finding = ({ code, cause, remedy, commands }) =>
  h('li.warning', icon('warning'), h('div', h('strong', h('span.tag', code), cause), h('p.muted', remedy), commands.map(copyable)));

function operationsPanel(choices) {
  const { slowOperations = [], operationCount } = choices.advice?.advice ?? {};
  return slowOperations.length > 0 && panel('slow', 'Slow operations', h('span.muted', 'By total time'),
    h('table.vitals.slow',
      h('thead', h('tr', ['Operation', 'Time', 'Count', 'Examined', 'Returned'].map(title => h('th', { scope: 'col' }, title)))),
      h('tbody', firstRows(slowOperations, choices.allOperations).map(operation))),
    moreRows(slowOperations, operationCount, choices, 'allOperations', COMMAND));
}

const operation = it => h('tr',
  h('th', { scope: 'row' }, h('p', `${it.operation} ${it.namespace}`), h('code', it.shape),
    h('p.caption', [it.applications.join(', '), it.plan, it.members.join(', ')].filter(Boolean).join(' · '))),
  [latency(it.totalMillis), ...[it.count, Math.max(it.docsExamined, it.keysExamined), it.returned].map(amount)].map(text => h('td', text)));
