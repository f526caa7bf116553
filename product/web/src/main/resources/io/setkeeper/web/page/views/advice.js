// What `setkeeper advise` says. The server reads the members' logs only when the user asks for it.
import { request } from '../lib/api.js';
import { choose, h } from '../lib/dom.js';
import { amount, count, duration, latency, moment, sentence } from '../lib/format.js';
import { icon } from '../lib/icons.js';
import { loadPanel } from './load.js';
import { button, copyable, failureNotice, notice, panel } from './parts.js';

const PERIODS = [['15m', '15 min'], ['1h', '1 h'], ['24h', '24 h']];
const FIRST_ROWS = 5;

export const performancePanels = state => [h('div.performance', loadPanel(state), advicePanel(state)), operationsPanel(state.choices)];

/** Asks for the latest result, after a new reading if `since` is given. It stops when the user has left. */
export async function fetchAdvice({ route, choices, signal }, since) {
  const query = { ...route.query, of: route.view };
  if (since) choose(choices, { advised: { ...choices.advised, isReading: true } });
  try {
    let advised = await request('GET', 'advice', since ? { ...query, since } : query);
    while (advised.isReading && !signal.aborted) {
      choose(choices, { advised });
      await new Promise(resume => setTimeout(resume, 500));
      advised = await request('GET', 'advice', query);
    }
    choose(choices, { advised });
  } catch (failure) {
    if (since || choices.advised) choose(choices, { advised: { failure } });
  }
}

function advicePanel(state) {
  const { choices } = state;
  const { since = '1h', advised: { advice, failure, isReading } = {} } = choices;
  return panel('advice', 'Advice',
    h('div.controls',
      h('div.segments', { role: 'group', 'aria-label': 'Period of the logs' }, PERIODS.map(([value, label]) =>
        h('button', { 'aria-pressed': value === since, onclick: () => choose(choices, { since: value }) }, label))),
      button({ class: 'chief' }, !isReading, () => fetchAdvice(state, since), isReading ? 'Analyzing…' : 'Analyze')),
    failure && failureNotice('The advice can’t be read', failure),
    advice ? h('div.stack', { class: isReading && 'stale' }, result(advice, choices)) : !failure && h('p.muted',
      'Find slow operations, missing indexes, the resource at its limit, and waste. This reads the members’ logs and counters, and changes nothing.'));
}

function result({ findings, findingCount, period, unread, notes }, choices) {
  const [from, to] = [period.from, period.to].map(it => Date.parse(it) / 1000);
  return [
    h('p.caption', { role: 'status' }, `${count(findingCount, 'finding')} at ${moment(to)}. The logs cover ${duration(to - from)}, since ${moment(from)}.`),
    findings.length + unread.length === 0 && notice('good', 'Nothing to improve', h('p', 'No missing index, no limit, no waste, no long operation.')),
    findings.length > 0 && h('ol.findings', shown(findings, choices.allFindings).map(finding)),
    more(findings, findingCount, choices, 'allFindings'),
    unread.map(it => notice('warning', 'Not everything could be read', h('p', sentence(it.cause)), h('p.muted', it.remedy))),
    notes.map(note => h('p.caption', sentence(note))),
  ];
}

const finding = ({ code, cause, remedy, commands }) =>
  h('li.warning', icon('warning'), h('div', h('strong', h('span.tag', code), cause), h('p.muted', remedy), commands.map(copyable)));

const shown = (rows, all) => (all ? rows : rows.slice(0, FIRST_ROWS));

const more = (rows, total, choices, choice) => rows.length > FIRST_ROWS && h('p.caption',
  h('button.link', { 'aria-expanded': Boolean(choices[choice]), onclick: () => choose(choices, { [choice]: !choices[choice] }) },
    choices[choice] ? 'Show fewer' : `Show ${rows.length - FIRST_ROWS} more`),
  choices[choice] && total > rows.length && ` · setkeeper advise -o json has all ${total}`);

function operationsPanel(choices) {
  const { slowOperations = [], operationCount } = choices.advised?.advice ?? {};
  return slowOperations.length > 0 && panel('slow', 'Slow operations', h('span.muted', 'By total time'),
    h('table.vitals.slow',
      h('thead', h('tr', ['Operation', 'Time', 'Count', 'Examined', 'Returned'].map(title => h('th', { scope: 'col' }, title)))),
      h('tbody', shown(slowOperations, choices.allOperations).map(operation))),
    more(slowOperations, operationCount, choices, 'allOperations'));
}

const operation = it => h('tr',
  h('th', { scope: 'row' }, h('p', `${it.operation} ${it.namespace}`), h('code', it.shape),
    h('p.caption', [it.applications.join(', '), it.plan, it.members.join(', ')].filter(Boolean).join(' · '))),
  [latency(it.totalMillis), ...[it.count, Math.max(it.docsExamined, it.keysExamined), it.returned].map(amount)].map(text => h('td', text)));
