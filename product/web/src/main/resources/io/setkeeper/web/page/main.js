// Follows the address, asks the server for what it names, and draws the answers.
import { poll } from './lib/api.js';
import { mount, redraw } from './lib/dom.js';
import { currentRoute, linkToEntry } from './lib/route.js';
import { fetchAnalysis } from './views/analysis.js';
import { clusterView } from './views/cluster.js';
import { frame } from './views/frame.js';
import { withPoint } from './views/load.js';
import { isLive } from './views/parts.js';
import { setView } from './views/set.js';
import { isRead, setsView } from './views/sets.js';

/** The route, the server's last answers, and the user's choices. Each route begins a new one. */
let state;
let polls;

function follow() {
  polls?.abort();
  polls = new AbortController();
  state = { route: currentRoute(), connection: 'live', choices: {}, load: [], signal: polls.signal };
  const { view, query } = state.route;
  poll(view, query, 700, polls.signal, { sets: receiveSets, set: receiveSet, cluster: receive }[view], lose);
  if (view !== 'sets') ['advice', 'accidents'].forEach(kind => fetchAnalysis(state, kind));
  redraw();
}

/** The printed address has no route. It leads to the only set, as soon as the first complete list has just one. */
function receiveSets(answer) {
  const isFirstList = !location.hash && (!state.answer?.places.every(isRead) || state.answer.sets.length === 0);
  if (isFirstList && answer.sets.length === 1 && answer.places.every(isRead)) {
    location.replace(linkToEntry(answer.sets[0]));
  } else {
    receive(answer);
  }
}

function receiveSet(answer) {
  if (answer.isSandbox && !state.answer) {
    poll('playground', state.route.query, 300, polls.signal, playground => update({ playground }), () => {});
  }
  receive(answer);
}

const receive = answer => update({ answer, load: withPoint(state.load, answer.detail?.load), connection: 'live', failure: null });

function lose(failure) {
  const connection = { 0: 'lost', 403: 'refused' }[failure.status];
  update(connection ? { connection } : { connection: 'live', failure });
}

function update(changes) {
  const wasLive = isLive(state);
  Object.assign(state, changes);
  if (isLive(state) !== wasLive) delete state.choices.outcome; // it was about the sandbox as it was before
  redraw();
}

mount(document.getElementById('page'), () => frame(state, { sets: setsView, set: setView, cluster: clusterView }[state.route.view]));
addEventListener('resize', redraw);
addEventListener('hashchange', event => {
  follow();
  if (currentRoute(new URL(event.oldURL)).view !== state.route.view) {
    scrollTo(0, 0);
    document.querySelector('main').focus({ preventScroll: true });
  }
});
follow();
