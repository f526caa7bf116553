// The picture of the members, grouped by zone and node, and what the sidecar does next.
import { choose, h, render } from '../lib/dom.js';
import { count, duration, sentence } from '../lib/format.js';
import { icon } from '../lib/icons.js';
import { drawArrows } from './arrows.js';
import { panel, remedy } from './parts.js';

const CARD_WIDTH = 136;
const MOST_WITH_ARROWS = 7;

/** The members with what the playground knows, sooner than any mongod. */
export const withCutOff = (members, cutOff) => members.map(it => (cutOff.includes(it.name) ? { ...it, role: 'away', state: 'cut off' } : it));

export function membersPanel(members, { quorum, next }, choices) {
  // The quorum is one member's view, which is a few heartbeats old.
  const working = members.filter(it => it.votes > 0 && ['primary', 'secondary'].includes(it.role)).length;
  const draw = element => render(element, picture(members, element.clientWidth, choices));
  return next && panel('members', 'Members',
    quorum && h('span.muted', `${Math.min(working, quorum.healthy)} of ${count(quorum.voters, 'voter')} healthy · a majority is ${quorum.majority}`),
    members.length > 0 ? h('div.canvas', { draw }) : h('p.muted', 'The set has no pods.'),
    h('footer.next',
      h('span.caption', next.isPaused ? 'Paused. The sidecar’s next step would be' : 'The sidecar’s next step'),
      h('strong', sentence(next.what)),
      remedy(next.why),
      next.diff.length > 0 && h('pre', next.diff.join('\n'))));
}

/** Cards in one line leave room for arrows beside them. Many members become tiles, which point to their source on demand. */
function picture(members, width, choices) {
  const line = members.length * CARD_WIDTH <= width ? 'row' : 'column';
  const layout = members.length > MOST_WITH_ARROWS ? 'tiles' : line;
  const source = members.find(member => member.name === choices.pointedAt)?.syncSource;
  const cardOf = member => card(member, member.name === source, choices);
  const hasZones = members.some(member => member.zone);
  return h('div.picture', { class: layout },
    groups(members, 'zone', zone => hasZones && (zone ? `Zone ${zone}` : 'No known zone'), inZone =>
      groups(inZone, 'node', node => [icon('node'), h('span', { title: node }, node ? `Node ${node}` : 'No node')], onNode => onNode.map(cardOf))),
    layout !== 'tiles' && h('svg.arrows', { 'aria-hidden': true, draw: svg => drawArrows(svg, members, layout === 'row') }));
}

const groups = (members, field, labelOf, contentOf) =>
  [...Map.groupBy(members, member => member[field] ?? '')].map(([name, group]) =>
    h(`div.${field}`, { key: name, class: labelOf(name) && 'named', style: `--members: ${group.length}` },
      labelOf(name) && h('div.label', labelOf(name)),
      h('div.group', contentOf(group))));

function card(member, isSource, choices) {
  const { name, role, votes, lagSeconds, syncSource } = member;
  const facts = [votes === 0 ? 'no vote' : votes && count(votes, 'vote'), lagSeconds != null && `lag ${duration(lagSeconds)}`];
  return h('article.member', {
    key: name, class: isSource ? `${role} source` : role, 'data-name': name, 'aria-label': name,
    onpointerenter: () => choose(choices, { pointedAt: name }),
    onpointerleave: () => choose(choices, { pointedAt: null }),
  },
  h('span.role', icon(role), sentence(member.state)),
  h('h3', name),
  h('p', facts.filter(Boolean).join(' · ')),
  syncSource && h('p', h('span.long', 'syncs '), `from ${syncSource}`),
  member.notes.map(note => h('p', note)));
}
