// The disk use and the oplog window of each member or replica set, the index builds, and the certificate's expiry.
import { h } from '../lib/dom.js';
import { duration } from '../lib/format.js';
import { panel } from './parts.js';

export function vitalsPanel({ vitals, at }, noun) {
  const { rows = [], indexBuilds = [], certificateExpiry } = vitals ?? {};
  return (rows.length > 0 || certificateExpiry != null) && panel('vitals', 'Vital signs',
    certificateExpiry != null && h('span.muted', certificate(certificateExpiry - at)),
    rows.length > 0 && h('table.vitals',
      h('thead', h('tr', [noun, 'Disk use', 'Oplog window'].map(title => h('th', { scope: 'col' }, title)))),
      h('tbody', rows.map(row))),
    indexBuilds.map(text => h('p', text)));
}

const certificate = left => (left > 0 ? `The certificate expires in ${duration(left)}` : 'The certificate has expired');

const row = ({ name, disk, oplog }) => h('tr', { key: name }, h('th', { scope: 'row' }, name), h('td', disk || '–'), h('td', oplog || '–'));
