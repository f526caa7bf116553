// One set: the order of its panels, and the small ones among them.
import { h } from '../lib/dom.js';
import { duration, moment } from '../lib/format.js';
import { performancePanels } from './advice.js';
import { backupsPanel } from './backups.js';
import { detailView, findingsPanels } from './detail.js';
import { historyPanel } from './history.js';
import { membersPanel } from './members.js';
import { operationPanel } from './operation.js';
import { panel, remedy } from './parts.js';
import { playgroundPanel } from './playground.js';
import { vitalsPanel } from './vitals.js';

export function setView(state) {
  const { detail } = state.answer;
  const facts = [detail && `replica set ${detail.set}`, detail?.cluster && `part of the sharded cluster ${detail.cluster}`, ...siteFacts(detail ?? {})];
  return detailView(state, 'set', facts, panels);
}

const siteFacts = ({ site, standby }) => [
  site,
  standby?.lagSeconds != null && `standby lag ${duration(standby.lagSeconds)}`,
  standby?.dataTime && `standby data up to ${moment(standby.dataTime)}`,
];

function panels(state) {
  const { detail, isSandbox } = state.answer;
  const members = membersPanel(detail, state.playground?.cutOff ?? [], state.choices);
  const { urgent, other } = findingsPanels(detail);
  const news = [urgent, detail.operations.map(operationPanel)];
  return [
    // Nothing appears above the playground, or its buttons would move under the pointer.
    isSandbox ? [h('div.stage', members, playgroundPanel(state)), news] : [news, members],
    historyPanel(detail.history, state.choices),
    performancePanels(state),
    vitalsPanel(detail, 'Member'),
    backupsPanel(detail.backups, 'set'),
    other,
    detail.connection.length > 0 && panel('connection', 'Connect', null, remedy(detail.connection)),
    annotationsPanel(Object.entries(detail.annotations)),
  ];
}

const annotationsPanel = annotations =>
  annotations.length > 0 && panel('annotations', 'Annotations', null,
    h('dl.annotations', annotations.map(([name, value]) => [h('dt', h('code', name)), h('dd', h('code', value))])));
