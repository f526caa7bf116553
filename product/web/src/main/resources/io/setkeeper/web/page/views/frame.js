// What surrounds each view: the bar at the top, and the state of the connection.
import { h } from '../lib/dom.js';
import { duration, zoned } from '../lib/format.js';
import { icon } from '../lib/icons.js';
import { linkToCluster, linkToSets } from '../lib/route.js';
import { isDark, switchTheme } from '../lib/theme.js';
import { blank, failureNotice, notice } from './parts.js';

/** A reading of this age, in seconds, is no longer called live. The list is read less often than an open set. */
const OLD = { set: 8, cluster: 20, sets: 40 };

export function frame(state, view) {
  const { answer, connection, failure, route } = state;
  const isLive = connection === 'live' && !failure;
  const cluster = answer?.detail?.cluster;
  const otherTheme = `Use the ${isDark() ? 'light' : 'dark'} theme`;
  document.title = `${route.query.name ?? 'Replica sets'} · Setkeeper`;
  return [
    h('header.bar', h('div',
      h('a.brand', { href: linkToSets({}) }, h('img', { src: 'styles/logo.svg', alt: '' }), 'Setkeeper'),
      route.view !== 'sets' && h('nav', { 'aria-label': 'Breadcrumb' },
        h('a', { href: linkToSets({ place: route.query.place }) }, 'All sets'),
        cluster && h('a', { href: linkToCluster({ ...route.query, cluster }) }, cluster),
        h('span', { 'aria-current': 'page' }, route.query.name)),
      freshness(isLive, answer, OLD[route.view]),
      h('button.quiet', { onclick: switchTheme, 'aria-label': otherTheme, title: otherTheme }, icon('theme')))),
    h('main', { tabindex: -1 },
      connection !== 'live' && disconnected(connection, answer),
      failure && failureNotice('This can’t be shown', failure),
      answer ? h('div.stack', { class: !isLive && 'stale' }, view(state)) : isLive && blank('waiting', 'Reading…')),
  ];
}

function freshness(isLive, answer, old) {
  const failures = answer?.places?.map(place => place.failure) ?? [answer?.failure];
  if (!isLive || failures.every(Boolean)) return h('span.freshness.bad', 'Not live');
  if (failures.some(Boolean)) return h('span.freshness.warning', 'Partly live');
  const readings = answer?.sets?.flatMap(it => it.sets ?? it) ?? [answer?.detail];
  const age = Math.max(0, ...readings.filter(it => it?.at).map(it => answer.now - it.at));
  return age > old ? h('span.freshness.warning', `Read ${duration(age)} ago`) : h('span.freshness.good', 'Live');
}

function disconnected(connection, answer) {
  return notice('bad',
    connection === 'lost' ? 'The connection to setkeeper ui is lost' : 'This address is no longer valid',
    h('p', answer && `This is the state as of ${zoned(answer.now)}. `,
      connection === 'lost'
        ? 'Trying to reconnect. If the command has exited, start it again and open the new address.'
        : 'setkeeper ui was restarted: open the address that it printed.'));
}
