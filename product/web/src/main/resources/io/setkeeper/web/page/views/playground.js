// The sandbox's playground: faults and scaling, and a writer that shows what a client notices of them.
import { request } from '../lib/api.js';
import { choose, h } from '../lib/dom.js';
import { count, latency } from '../lib/format.js';
import { icon } from '../lib/icons.js';
import { button, isLive, panel } from './parts.js';
import { drawLatency } from './plot.js';

const FAULTS = [
  { action: 'kill', shape: 'bolt', label: 'Kill', title: 'Kills mongod immediately, like a crash' },
  { action: 'cut-off', shape: 'pause', label: 'Cut off', title: 'Freezes the pod’s processes, so that they stop responding' },
  { action: 'delete', shape: 'trash', label: 'Delete pod', title: 'Terminates the pod gracefully, like a node drain' },
];

export function playgroundPanel(state) {
  const { answer: { detail }, playground, choices, route } = state;
  const { writer, cutOff = [], collection } = playground ?? {};
  const pods = detail.members.filter(member => member.hasPod).map(member => member.name);
  const chosen = pods.includes(choices.target) ? choices.target : '';
  const pod = chosen || detail.primary;
  const isReady = Boolean(playground) && isLive(state);
  const act = (query, { isUsable = true, ...attributes }, ...content) =>
    button(attributes, isReady && isUsable && !choices.isActing, () => send({ ...route.query, ...query }, choices), content);
  const scale = (action, isUsable, label, sign) =>
    button({ 'aria-label': label }, isReady && isUsable, () => send({ ...route.query, action }, choices), sign);
  const hint = detail.cluster ? 'This set has no writer: it would bypass the routers.' : 'Start the writer, then kill the primary.';
  return panel('playground', 'Playground',
    h('div.stepper',
      scale('remove-pod', detail.replicas > 1, 'Remove a pod', '−'), count(detail.replicas, 'pod'), scale('add-pod', true, 'Add a pod', '+')),
    h('div.controls',
      h('select', { 'aria-label': 'Member', value: chosen, onchange: event => choose(choices, { target: event.target.value }) },
        h('option', { value: '' }, 'Primary'), pods.map(name => h('option', { key: name, value: name }, name))),
      FAULTS.map(({ action, shape, label, title }) => act({ action, pod }, { title, isUsable: Boolean(pod) }, icon(shape), label)),
      cutOff.map(name => act({ action: 'reconnect', pod: name }, { key: name, class: 'chief' }, `Reconnect ${name}`))),
    h('p.outcome', { role: 'status' }, choices.outcome ?? (writer ? 'The writer is running.' : hint)),
    writer
      ? h('div.writer', figures(writer), h('div.plot', {
        role: 'img', 'aria-label': 'The latency of each write in the last minute', draw: element => drawLatency(element, writer),
      }))
      : !detail.cluster && h('div.writer.idle', act({ action: 'start-writer' }, { class: 'chief', 'data-focus': 'writer' }, icon('play'), 'Start the writer')),
    collection && !detail.cluster && h('p.caption',
      'The writer updates one document in ', h('code', collection), ' up to ten times a second, with ', h('code.word', 'w: majority'), '. ',
      writer && act({ action: 'stop-writer' }, { class: 'link', 'data-focus': 'writer' }, 'Stop it')),
    writer?.error && h('p.caption', writer.error));
}

let lastAction = Promise.resolve();

/** Actions run one after the other, so each click on + or − counts from the result of the one before. */
async function send(query, choices) {
  const action = lastAction
    .then(() => request('POST', 'playground', query))
    .then(answer => answer.outcome, failure => failure.cause);
  lastAction = action;
  choose(choices, { isActing: true });
  const outcome = await action;
  choose(choices, { isActing: lastAction !== action, outcome });
}

function figures({ millis, waitingMillis, acknowledged }) {
  const figure = (name, value, tone) => h('div', { class: tone }, h('dt.caption', name), h('dd', value));
  return h('dl.figures',
    waitingMillis > 500 ? figure('Waiting for', latency(waitingMillis), 'bad') : figure('Last write', latency(millis.at(-1) ?? 0)),
    figure('Slowest', latency(Math.max(0, ...millis))),
    figure('Acknowledged', acknowledged.toLocaleString('en')));
}
