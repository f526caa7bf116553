// The graphs of load and latency, and the points that they have collected since the page was opened.
import { h } from '../lib/dom.js';
import { amount } from '../lib/format.js';
import { panel } from './parts.js';
import { drawSeries, SPAN } from './plot.js';

const KINDS = ['reads', 'writes'];

/** A hidden tab asks for nothing, and no line crosses that time. */
const GAP = 30;

export function withPoint(points, point) {
  const last = points.at(-1);
  if (!point || point.at <= last?.at) return points;
  const gap = point.at - last?.at > GAP ? [{ at: last.at + 1 }] : [];
  return [...points.filter(it => it.at >= point.at - SPAN), ...gap, point];
}

export const loadPanel = ({ load, answer: { detail } }) =>
  panel('load', 'Load and latency', h('span.muted', 'All members, since this page was opened'),
    load.length === 0 ? h('p.muted', 'Waiting for two samples from a member…') : [
      graph('Operations a second', load, detail, it => it.perSecond, amount),
      graph('Mean latency', load, detail, it => it.millis, millis => `${amount(millis)} ms`),
    ]);

function graph(title, points, detail, value, format) {
  const of = (point, kind) => (point?.[kind] ? value(point[kind]) : null);
  const data = [points.map(it => it.at - Math.max(detail.at, points.at(-1).at)), ...KINDS.map(kind => points.map(it => of(it, kind)))];
  const current = kind => (of(detail.load, kind) == null ? '–' : format(of(detail.load, kind)));
  return h('figure', { key: title },
    h('figcaption', h('strong', title), KINDS.map(kind => h('span.series', { class: kind }, `${kind} ${current(kind)}`))),
    h('div.plot', { role: 'img', 'aria-label': `${title} of reads and writes`, draw: element => drawSeries(element, data, format) }));
}
