// The plots of the writer's latency, and of the members' load.
import uPlot from '../uplot.js';
import { latency } from '../lib/format.js';

/** The seconds that a graph of the load shows at most. */
export const SPAN = 900;

const plots = new Map();

/** The canvas takes its colours from the element's style, which follows the theme. */
function plotIn(element, describe) {
  for (const [other, plot] of plots) {
    if (!other.isConnected && plots.delete(other)) plot.destroy();
  }
  const size = { width: element.clientWidth, height: element.clientHeight };
  if (!plots.has(element)) {
    const style = getComputedStyle(element);
    const axis = { stroke: () => style.color, font: `11px ${style.fontFamily}`, ticks: { show: false } };
    const options = describe(style, { ...axis, size: 20, grid: { show: false } }, { ...axis, grid: { stroke: () => style.borderTopColor, width: 1 } });
    const common = { legend: { show: false }, cursor: { show: false }, padding: [8, 12, 0, 0] };
    plots.set(element, new uPlot({ ...size, ...common, ...options }, options.series.map(() => []), element));
  }
  const plot = plots.get(element);
  if (plot.width !== size.width) plot.setSize(size);
  return plot;
}

const ageText = age => (age ? `−${age % 60 ? `${-age} s` : `${-age / 60} min`}` : 'now');

/** Draws reads and writes. `data` has the negative ages in seconds, and then the values of each. */
export const drawSeries = (element, data, format) => plotIn(element, (style, x, y) => ({
  scales: {
    x: { time: false, range: plot => [-Math.min(SPAN, Math.max(1, Math.ceil(-plot.data[0][0] / 180) || 1) * 180), 0] },
    y: { range: (_, least, most) => [0, most > 0 ? most * 1.15 : 1] },
  },
  axes: [
    { ...x, splits: (_, index, least) => [least, least * 2 / 3, least / 3, 0], values: (_, splits) => splits.map(ageText) },
    { ...y, size: 58, values: (_, splits) => splits.map(format) },
  ],
  // A value between two gaps has no line, so each has a point.
  series: [{}, ...[['fill'], ['stroke', [5, 2]]].map(([colour, dash]) =>
    ({ stroke: () => style[colour], dash, width: 1.5, points: { show: true, size: 2, width: 1, fill: () => style[colour] } }))],
})).setData(data);

/** Its scale is logarithmic: a failover takes a thousand times as long as a write. */
export function drawLatency(element, { ages, millis, waitingMillis }) {
  const plot = plotIn(element, latencyOptions);
  const points = ages.map((age, index) => ({ end: -age, took: millis[index] }));
  if (waitingMillis > 100) points.push({ end: 0, took: waitingMillis });
  // Each step begins at the point before it, so the first one needs its own beginning.
  if (points.length > 0) points.unshift({ end: points[0].end - points[0].took / 1000, took: points[0].took });
  plot.setData([points.map(it => it.end), points.map(it => Math.max(1, it.took))]);
}

function latencyOptions(style, x, y) {
  return {
    scales: {
      x: { time: false, range: [-60, 0] },
      y: { distr: 3, range: (_, least, most) => [1, most > 10_000 ? 100_000 : 10_000] },
    },
    axes: [
      {
        ...x, splits: () => [-60, -45, -30, -15, 0],
        values: (_, splits) => splits.map(age => (age ? `−${-age} s` : 'now')),
      },
      {
        ...y, size: 46,
        splits: (_, index, least, most) => [1, 10, 100, 1000, 10_000, 100_000].filter(it => it <= most),
        filter: (_, splits) => splits, values: (_, splits) => splits.map(latency),
      },
    ],
    series: [{}, {
      stroke: () => style.stroke, fill: () => style.fill, width: 1.5, points: { show: false },
      paths: uPlot.paths.stepped({ align: -1 }),
    }],
  };
}
