// The operation that is under way, with its steps.
import { h } from '../lib/dom.js';
import { sentence } from '../lib/format.js';
import { icon } from '../lib/icons.js';
import { panel, remedy } from './parts.js';

export const operationPanel = ({ title, steps, notes }) =>
  panel('operation', sentence(title), h('span.badge.busy', icon('operation'), 'Under way'),
    steps.length > 0 && h('ol.steps', steps.map((step, index) =>
      h('li', { 'aria-current': index === 0 ? 'step' : null }, h('span', sentence(step))))),
    remedy(notes));
