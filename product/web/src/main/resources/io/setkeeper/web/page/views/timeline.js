// The parts of a chart over time, for the history and the backups. A range is {from, to}.
import { h, render } from '../lib/dom.js';
import { day, duration, minute, moment, second } from '../lib/format.js';

const DAY = 86_400;
const STEPS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10_800, 21_600, 43_200, DAY];
const TICK_WIDTH = 76;
const MARK_WIDTH = 30;

const share = (time, { from, to }) => Math.min(1, Math.max(0, (time - from) / Math.max(1, to - from)));
const percent = part => `${(100 * part).toFixed(2)}%`;

export const position = (time, range) => `left: ${percent(share(time, range))}`;
export const overlaps = (one, other) => one.to >= other.from && one.from <= other.to;

/** A row with a name. Its content is a function of its width. */
export const lane = (kind, name, contentOf, ofTrack) =>
  h(`div.lane.${kind}`, { key: name, role: 'group', 'aria-label': name || null },
    h('span.name', { title: name }, h('bdi', name)),
    h('div.track', { ...ofTrack, draw: track => render(track, contentOf(track.clientWidth)) }));

/** A row of stretches {state, from, to}. One that is wide enough shows its label. A picker {time, pick} takes its clicks. */
export const bars = (name, stretches, labels, range, picker) =>
  lane('bars', name, width => [stretches.filter(it => overlaps(it, range)).map(({ state, from, to }) => {
    const part = share(to, range) - share(from, range);
    const label = labels[state] ?? state;
    return h('span.stretch', {
      class: state, role: 'img', style: `${position(from, range)}; width: ${percent(part)}`,
      title: `${label} for ${duration(to - from)}: ${moment(from)} to ${moment(to)}`,
    }, part * width > 20 + 7 * label.length && h('span', label));
  }), picker?.time >= range.from && picker.time <= range.to && h('span.cursor', { style: position(picker.time, range) }),
  ], picker && { class: 'pickable', onclick: event => picker.pick(clickedTime(event, range)) });

function clickedTime({ clientX, currentTarget }, { from, to }) {
  const { left, width } = currentTarget.getBoundingClientRect();
  return Math.round(from + ((to - from) * (clientX - left)) / width);
}

/** A row of marks {at}, the oldest first. Those that would cover each other are drawn as one group. */
export const marks = (name, all, range, drawGroup) =>
  lane('marks', name, width => {
    const groups = [];
    for (const mark of all) {
      const last = groups.at(-1);
      if (last && (share(mark.at, range) - share(last[0].at, range)) * width < MARK_WIDTH) last.push(mark);
      else groups.push([mark]);
    }
    return groups.map(drawGroup);
  });

export const axis = range =>
  lane('axis', '', width => {
    const least = ((range.to - range.from) * TICK_WIDTH) / Math.max(TICK_WIDTH, width);
    const step = STEPS.find(it => it >= least) ?? Math.ceil(least / DAY) * DAY;
    const offset = new Date(range.to * 1000).getTimezoneOffset() * 60;
    const ticks = [];
    for (let time = Math.ceil((range.from - offset) / step) * step + offset; time <= range.to; time += step) {
      const clock = step < 60 ? second : minute;
      // Noon has the same date on both sides of a change to summer time.
      ticks.push(h('span', { style: position(time, range) }, (time - offset) % DAY === 0 ? day(time + DAY / 2) : clock(time)));
    }
    return ticks;
  });

/** Explains the states that these stretches have. */
export const legend = (stretches, labels, ...more) =>
  h('div.legend',
    Object.entries(labels)
      .filter(([state]) => stretches.some(it => it.state === state))
      .map(([state, label]) => h('span.labelled', h('span.stretch', { class: state }), label)),
    more);
