import { inject, resource, Signal, computed } from '@angular/core';
import { Events, isAbout } from '../api/events';
import { Remark, Targets } from '../api/targets';
import { formatPath, parsePath, Path } from '../model/path';
import { latest } from './latest';
import { renewal } from './renewal';

/** The adapter's remarks about a place, as they change; undefined while they are not known. Call it where `inject` works. */
export function remarksAbout(target: Signal<string>, path: Signal<Path>): Signal<Remark[] | undefined> {
  const api = inject(Targets);
  const place = computed(() => formatPath(path()));
  const present = resource({
    params: () => ({ name: target(), at: place() }),
    loader: ({ params, abortSignal }) => api.accounting(params.name, params.at, abortSignal).catch(() => undefined),
  });
  inject(Events).on(event => isAbout(target())(event), renewal(present));
  const shown = latest(present, () => target() + place());
  return computed(() => (shown()?.known ? shown()?.remarks : undefined));
}

/** Whether a remark about a place is about all of it, and not about something below it. */
export function covers(remark: Remark, path: Path): boolean {
  return parsePath(remark.path).length <= path.length;
}
