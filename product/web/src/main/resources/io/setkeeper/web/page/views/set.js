// One set: the order of its panels, and the small ones among them.
import { h } from '../lib/dom.js';
import { duration, zoned } from '../lib/format.js';
import { performancePanels } from './advice.js';
import { backupsPanel } from './backups.js';
import { detailView, findingsPanels } from './detail.js';
import { historyPanel } from './history.js';
import { membersPanel, withCutOff } from './members.js';
import { operationPanel } from './operation.js';
import { panel } from './parts.js';
import { playgroundPanel } from './playground.js';
import { vitalsPanel } from './vitals.js';

export function setView(state) {
  const { detail } = state.answer;
  const facts = [detail && `replica set ${detail.set}`, detail?.cluster && `part of the sharded cluster ${detail.cluster}`, ...siteFacts(detail ?? {})];
  return detailView(state, 'set', facts, panels, detail && condition(detail, membersOf(state)));
}

const membersOf = ({ answer, playground }) => withCutOff(answer.detail.members, playground?.cutOff ?? []);

/** A member that does not answer may be the primary, and so may one of the other site. */
function condition(detail, members) {
  const lacksPrimary = members.length > 0 && !detail.standby && !members.some(it => ['primary', 'unknown'].includes(it.role));
  if (lacksPrimary) return 'no-primary';
  return members.some(it => it.state === 'cut off') ? 'unhealthy' : detail.condition;
}

const siteFacts = ({ site, standby }) => [
  site,
  standby?.lagSeconds != null && `standby lag ${duration(standby.lagSeconds)}`,
  standby?.dataTime && `standby data up to ${zoned(standby.dataTime)}`,
];

function panels(state) {
  const { detail, isSandbox } = state.answer;
  const members = membersPanel(membersOf(state), detail, state.choices);
  const { urgent, other } = findingsPanels(detail);
  const news = [urgent, detail.operations.map(operationPanel)];
  return [
    // Nothing appears above the playground, or its buttons would move under the pointer.
    isSandbox ? [h('div.stage', members, playgroundPanel(state)), news] : [news, members],
    historyPanel(detail.history, state.choices),
    backupsPanel(state, 'set'),
    performancePanels(state),
    vitalsPanel(detail, 'Member'),
    other,
    annotationsPanel(Object.entries(detail.annotations)),
  ];
}

const annotationsPanel = annotations =>
  annotations.length > 0 && panel('annotations', 'Annotations', null,
    h('dl.annotations', annotations.map(([name, value]) => [h('dt', h('code', name)), h('dd', h('code', value))])));
