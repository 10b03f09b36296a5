import type { Hit } from './api-types';
import { label } from './names';
import { named, nameOf } from './objects';
import { parsePath, Path } from './path';

/** What was found, as people speak of it, and the page that shows it. */
export interface Found {
  target: string;
  path: Path;
  text: string;
  /** What it is, and where. */
  about: string;
}

export interface Group {
  target: string;
  /** What people call the target. */
  name: string;
  found: Found[];
}

/** The hits of each target together; the target with the best one first. */
export function grouped(hits: Hit[]): Group[] {
  const groups = new Map<string, Found[]>();
  for (const hit of hits) {
    const found = foundOf(hit);
    groups.set(hit.target, [...(groups.get(hit.target) ?? []), found]);
  }
  return [...groups].map(([target, found]) => ({ target, name: nameOf(target), found }));
}

function foundOf({ target, path, text, match }: Hit): Found {
  const place = parsePath(path);
  const below = target === 'system' && place.at(2)?.name === 'target' ? place.slice(3).map(({ name }) => name).join('/') : undefined;
  if (below === '' || below === 'connection/address') {
    const { name } = place[2].keys;
    return { target: name, path: [], text, about: below ? `Address of ${name}` : 'Target' };
  }
  const { above, name, leaf, object } = named(target, place);
  const what = match === 'identifier' ? label(place.at(-1)!.name) : name;
  const about = [what, leaf, ...above.split(' / ').slice(1, -1).reverse()].filter(Boolean).join(', ');
  return { target, path: object.length ? object : place, text, about };
}
