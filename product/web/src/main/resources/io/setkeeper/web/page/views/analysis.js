// What the advice and the search for accidents share. The server runs each only when the user asks for it.
import { request } from '../lib/api.js';
import { choose, h } from '../lib/dom.js';
import { button, isLive } from './parts.js';

const FIRST_ROWS = 5;

/** Puts the latest answer into `choices[kind]`, after a new run if `since` is given. It stops when the user has left. */
export async function fetchAnalysis({ route, choices, signal }, kind, since) {
  const query = { ...route.query, of: route.view };
  const show = answer => choose(choices, { [kind]: answer });
  if (since) show({ ...choices[kind], since, isReading: true });
  try {
    let answer = await request('GET', kind, since ? { ...query, since } : query);
    while (answer.isReading && !signal.aborted) {
      show(answer);
      await new Promise(resume => setTimeout(resume, 500));
      answer = await request('GET', kind, query);
    }
    show(answer);
  } catch (failure) {
    if (since || choices[kind]) show({ failure, since });
  }
}

/** The periods and the button. Until the user chooses a period, that of the result is highlighted. */
export function analysisControls(state, { kind, periods, usual, name, verb, busy }) {
  const { choices } = state;
  const { since: ofResult, isReading } = choices[kind] ?? {};
  const since = choices[`${kind}Period`] ?? ofResult ?? usual;
  return h('div.controls',
    h('div.segments', { role: 'group', 'aria-label': name }, periods.map(([value, label]) =>
      h('button', { 'aria-pressed': value === since, onclick: () => choose(choices, { [`${kind}Period`]: value }) }, label))),
    button({ class: 'chief' }, !isReading && isLive(state), () => fetchAnalysis(state, kind, since), isReading ? busy : verb));
}

export const firstRows = (rows, all) => (all ? rows : rows.slice(0, FIRST_ROWS));

/** The button below the first rows. The command lists those that the server has left out. */
export const moreRows = (rows, total, choices, choice, command) => rows.length > FIRST_ROWS && h('p.caption',
  h('button.link', { 'aria-expanded': Boolean(choices[choice]), onclick: () => choose(choices, { [choice]: !choices[choice] }) },
    choices[choice] ? 'Show fewer' : `Show ${rows.length - FIRST_ROWS} more`),
  choices[choice] && total > rows.length && ` · ${command} has all ${total}`);
