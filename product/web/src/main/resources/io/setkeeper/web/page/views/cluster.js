// One sharded cluster: the order of its panels, its routers and its config servers.
import { h } from '../lib/dom.js';
import { count, sentence } from '../lib/format.js';
import { icon } from '../lib/icons.js';
import { linkToSet } from '../lib/route.js';
import { performancePanels } from './advice.js';
import { backupsPanel } from './backups.js';
import { detailView, findingsPanels } from './detail.js';
import { historyPanel } from './history.js';
import { operationPanel } from './operation.js';
import { badge, panel } from './parts.js';
import { shardsPanel } from './shards.js';
import { vitalsPanel } from './vitals.js';

export const clusterView = state => detailView(state, 'cluster', ['sharded cluster'], panels);

function panels(state) {
  const { answer: { detail }, route, choices } = state;
  const link = ({ statefulSet }, text = statefulSet) => h('a.part', { href: linkToSet({ ...route.query, statefulSet }) }, text);
  const { urgent, other } = findingsPanels(detail);
  return [
    urgent,
    detail.operations.map(operationPanel),
    h('div.pair', routersPanel(detail), configPanel(detail, link)),
    shardsPanel(detail, link),
    historyPanel(detail.history, choices),
    backupsPanel(state, 'cluster'),
    performancePanels(state),
    vitalsPanel(detail, 'Replica set'),
    other,
  ];
}

const routersPanel = ({ routers, wantedRouters }) =>
  panel('routers', 'Routers',
    wantedRouters > 0 && h('span.muted', `${routers.filter(it => it.serves).length} of ${wantedRouters} serving`),
    cards(routers.map(routerCard), 'No router is running.'));

function routerCard({ pod, serves, ready, status, restarts, version, failure }) {
  const note = [version ?? status, restarts > 0 && count(restarts, 'restart')].filter(Boolean).join(' · ');
  if (serves) return card(pod, 'good', 'Serving', note);
  if (failure) return card(pod, 'unknown', 'Running', sentence(failure));
  return ready ? card(pod, 'unknown', 'No answer', note) : card(pod, 'away', 'Not ready', note);
}

const configPanel = ({ config, coordinator }, link) =>
  panel('config', 'Config servers', config && h('div.controls', link(config), badge(config.condition)),
    cards((config?.members ?? []).map(({ name, role }) => card(name, role, sentence(role), name === coordinator && 'coordinator')),
      'No config server is running.'));

const cards = (all, none) => (all.length > 0 ? h('div.cards', all) : h('p.muted', none));

const card = (name, role, label, note) =>
  h('article.member', { key: name, class: role, 'aria-label': name }, h('span.role', icon(role), label), h('h3', name), note && h('p', note));
