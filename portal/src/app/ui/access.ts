// Rights as signals for pages. The last answer stays while they are read again, so that no open form is rebuilt.
import { computed, inject, Injectable, resource, signal, Signal } from '@angular/core';
import { Access, Action, Rights } from '../api/rights';
import { Targets } from '../api/targets';
import { formatPath, Path } from '../model/path';
import { latest } from './latest';

/** A page about one target provides this, and names the target if it is only observed. Nothing on that page then offers an edit of it. */
@Injectable()
export class Observed {
  readonly target = signal<string | undefined>(undefined);
}

/** How much of what a page shows may be changed; nothing until that is known. */
export function writeAccess(target: Signal<string>, path: Signal<Path>): () => Access {
  return accessFor('write', target, path);
}

/** How much of it may be edited in a draft, which is then committed or proposed. */
export function editAccess(target: Signal<string>, path: Signal<Path>): () => Access {
  const [access, observed] = [accessFor('propose', target, path), inject(Observed, { optional: true })];
  return () => (observed?.target() === target() ? 'none' : access());
}

/** How many of the actions at a place may be called. */
export function callAccess(target: Signal<string>, path: Signal<Path>): () => Access {
  return accessFor('call', target, path);
}

export function accessFor(action: Action, target: Signal<string>, path: Signal<Path>): () => Access {
  const rights = inject(Rights);
  const access = resource({
    params: () => ({ target: target(), path: path(), version: rights.version() }),
    loader: ({ params: { target, path } }) => rights.access(action, target, path),
  });
  const known = latest(access, () => target() + formatPath(path()));
  return () => known() ?? 'none';
}

/** Whether a change of these targets may be undone; not until that is known. */
export function mayUndo(targets: Signal<string[]>): () => boolean {
  const rights = inject(Rights);
  const access = resource({
    params: () => ({ targets: targets(), version: rights.version() }),
    loader: ({ params }) => Promise.all(params.targets.map(target => rights.access('rollback', target))),
  });
  const known = latest(access, () => targets().join());
  return () => targets().length > 0 && (known()?.every(one => one !== 'none') ?? false);
}

/** Those of some targets that Trimtab only observes, so that their changes cannot be undone. Undefined until that is known. */
export function observedAmong(targets: Signal<string[]>): Signal<string[] | undefined> {
  const api = inject(Targets);
  const names = computed(() => [...new Set(targets())].join());
  return latest(resource({ params: () => names() || undefined, loader: ({ params }) => api.observedAmong(params.split(',')) }));
}
