// One set: the order of its panels, and the small ones among them.
import { h } from '../lib/dom.js';
import { sentence } from '../lib/format.js';
import { icon } from '../lib/icons.js';
import { backupsPanel } from './backups.js';
import { historyPanel } from './history.js';
import { membersPanel } from './members.js';
import { operationPanel } from './operation.js';
import { badge, blank, copyable, failureNotice, panel, remedy } from './parts.js';
import { playgroundPanel } from './playground.js';

export function setView(state) {
  const { detail, failure } = state.answer;
  const { place, namespace, name } = state.route.query;
  const facts = [place, `namespace ${namespace}`, detail && `replica set ${detail.set}`, detail?.mongodb];
  return [
    h('div.heading', h('div',
      h('div.title', h('h1', name), h('span', { role: 'status' }, badge(failure ? 'unknown' : detail?.condition ?? 'reading'))),
      h('p.muted', facts.filter(Boolean).map((fact, index) => [index > 0 && ' · ', h('span.word', fact)])))),
    failure && failureNotice(detail ? 'The set can’t be read. This is its last known state' : 'The set can’t be read', failure),
    detail ? h('div.stack', { class: failure && 'stale' }, panels(state)) : !failure && blank('waiting', 'Asking the members…'),
  ];
}

function panels(state) {
  const { detail, isSandbox } = state.answer;
  const members = membersPanel(detail, state.playground?.cutOff ?? [], state.choices);
  const news = [findingsPanel('problems', 'Needs attention', 'bad', detail.problems), detail.operations.map(operationPanel)];
  return [
    // Nothing appears above the playground, or its buttons would move under the pointer.
    isSandbox ? [h('div.stage', members, playgroundPanel(state)), news] : [news, members],
    historyPanel(detail.history, state.choices),
    backupsPanel(detail.backups),
    findingsPanel('warnings', 'Warnings', 'warning', detail.warnings),
    detail.connection.length > 0 && panel('connection', 'Connect', null, remedy(detail.connection)),
    annotationsPanel(Object.entries(detail.annotations)),
  ];
}

const findingsPanel = (id, title, tone, findings) =>
  findings.length > 0 && panel(id, title, null, h('ul.findings', findings.map(finding =>
    h('li', { class: tone }, icon(tone), h('div',
      h('strong', sentence(finding.cause)),
      finding.log.length > 0 && h('pre', finding.log.join('\n')),
      remedy(finding.remedy))))));

const annotationsPanel = annotations =>
  annotations.length > 0 && panel('annotations', 'Annotations', null,
    h('dl.annotations', annotations.map(([name, value]) => [h('dt', h('code', name)), h('dd', h('code', value))])));
