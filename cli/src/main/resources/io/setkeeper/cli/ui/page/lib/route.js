// The addresses within the page: #/sets?place=… and #/set?place=…&namespace=…&name=…

export function currentRoute(url = location) {
  const [path, query] = url.hash.split('?');
  return { view: path === '#/set' ? 'set' : 'sets', query: Object.fromEntries(new URLSearchParams(query)) };
}

export const linkToSets = query => `#/sets?${new URLSearchParams(query)}`;

export const linkToSet = ({ place, namespace, statefulSet }) =>
  `#/set?${new URLSearchParams({ place, namespace, name: statefulSet })}`;
