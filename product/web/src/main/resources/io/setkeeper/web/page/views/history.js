// The history: a lane for each member, the events as marks above them, and the same events as a list.
import { choose, h } from '../lib/dom.js';
import { count, duration, moment, sentence, zone } from '../lib/format.js';
import { icon } from '../lib/icons.js';
import { panel } from './parts.js';
import { axis, bars, legend, marks, overlaps, position } from './timeline.js';

const PERIODS = [['5 min', 300], ['1 h', 3600], ['24 h', 86_400], ['All', Infinity]];
const FIRST_EVENTS = 6;
const MANY_LANES = 9;
const LABELS = {
  primary: 'Primary', secondary: 'Secondary', arbiter: 'Arbiter', syncing: 'Syncing', away: 'Unavailable',
  unstable: 'Unstable', unknown: 'Unknown', outage: 'No primary',
};

export function historyPanel(history, choices) {
  const notes = history.notes.map(note => h('p.muted', note));
  if (history.lanes.length + history.marks.length === 0) return panel('history', 'History', null, notes);
  const period = choices.period ?? 86_400;
  const range = choices.zoom ?? { from: Math.max(history.from, history.to - period), to: history.to };
  const events = history.marks.filter(mark => overlaps({ from: mark.at, to: mark.last }, range));
  const zoomTo = group => choose(choices, { zoom: around(group, history) });
  return panel('history', 'History',
    h('div.controls',
      choices.zoom && h('button', { 'data-focus': 'period', onclick: () => choose(choices, { zoom: null }) }, 'Zoom out'),
      h('div.segments', { role: 'group', 'aria-label': 'Period' }, PERIODS.map(([label, seconds]) =>
        h('button', {
          'aria-pressed': !choices.zoom && seconds === period,
          'data-focus': !choices.zoom && seconds === period ? 'period' : null,
          onclick: () => choose(choices, { period: seconds, zoom: null }),
        }, label)))),
    notes,
    chart(history, events, range, zoomTo, choices),
    list(events, choices, zoomTo));
}

const headline = ({ member, what }) => `${member ? `${member} · ` : ''}${sentence(what)}`;

function around(group, history) {
  const [from, to] = [group[0].at, Math.max(...group.map(mark => mark.last))];
  const margin = Math.max(20, (to - from) / 5);
  return { from: Math.max(history.from, from - margin), to: Math.min(history.to, to + margin) };
}

function chart(history, events, range, zoomTo, choices) {
  const within = stretches => stretches.filter(it => overlaps(it, range));
  const lanes = history.lanes.filter(lane => within(lane.stretches).length > 0);
  const isQuiet = lane => lane.stretches.some(it => it.state === 'secondary' && it.from <= range.from && it.to >= range.to);
  const quiet = lanes.length > MANY_LANES ? lanes.filter(isQuiet) : [];
  const shown = quiet.length < 2 || choices.allLanes ? lanes : [
    ...lanes.filter(lane => !isQuiet(lane)),
    { member: `${quiet.length} others`, stretches: [{ state: 'secondary', ...range }] },
  ];
  const outages = within(history.withoutPrimary).map(it => ({ ...it, state: 'outage' }));
  const total = outages.reduce((sum, it) => sum + Math.min(it.to, range.to) - Math.max(it.from, range.from), 0);
  return [
    h('div.timeline', { class: shown.length > MANY_LANES && 'dense' },
      marks('Events', events, range, group => markButton(group, range, zoomTo)),
      shown.map(lane => bars(lane.member, lane.stretches, LABELS, range)),
      outages.length > 0 && bars('No primary', outages, LABELS, range),
      axis(range)),
    legend([...within(lanes.flatMap(lane => lane.stretches)), ...outages],
      { ...LABELS, outage: `No primary for ${duration(total)}` },
      quiet.length > 1 && h('button.link', { onclick: () => choose(choices, { allLanes: !choices.allLanes }) },
        choices.allLanes ? 'Collapse unchanged members' : 'Show every member'),
      h('span.end', `Times in ${zone}`)),
  ];
}

function markButton(group, range, zoomTo) {
  const chief = group.find(mark => mark.warning) ?? group.find(mark => mark.kind === 'election') ?? group[0];
  const title = `${moment(chief.at)}: ${headline(chief)}${group.length > 1 ? `, and ${group.length - 1} more` : ''}. Zoom in`;
  return h('button.mark', {
    key: group[0].at, class: chief.warning && 'bad', style: position(group[0].at, range),
    title, 'aria-label': title, onclick: () => zoomTo(group),
  }, icon(chief.kind), group.length > 1 && h('sup', group.length));
}

function list(events, choices, zoomTo) {
  const shown = events.toReversed().slice(0, choices.allEvents ? Infinity : FIRST_EVENTS);
  return h('footer',
    events.length === 0 ? h('p.muted', 'No event was recorded in this period.') : h('ol.events', shown.map(mark =>
      h('li', { key: `${mark.at} ${mark.what}`, class: mark.warning && 'bad' },
        h('button.link', { title: 'Zoom to this time', onclick: () => zoomTo([mark]) }, moment(mark.at)),
        icon(mark.kind),
        h('p',
          h('strong', mark.warning && h('span.tag', 'Warning'), headline(mark)),
          mark.count > 1 && ` ${mark.count} times until ${moment(mark.last)}`,
          mark.why && h('span.muted', ` ${sentence(mark.why)}`))))),
    events.length > FIRST_EVENTS && h('button', {
      'aria-expanded': Boolean(choices.allEvents), onclick: () => choose(choices, { allEvents: !choices.allEvents }),
    }, choices.allEvents ? 'Show the latest only' : `Show all ${count(events.length, 'event')}`));
}
