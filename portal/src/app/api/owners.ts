import { inject, Injectable, signal } from '@angular/core';
import type { components } from '@api';
import { formatPath, parsePath, Path } from '../model/path';
import { Http } from './http';
import { url } from './url';

export type Authority = components['schemas']['Authority'];
export type OwnedValue = components['schemas']['OwnedValue'];

/** How long an answer is believed. */
const FRESH_MS = 5000;
const VALUES_MAX = 2000;

/** The same text for each order of the keys. */
function idOf(path: Path): string {
  return JSON.stringify(path.map(({ name, keys }) => [name.split(':').at(-1), Object.entries(keys).sort()]));
}

/** Who owns which value. All values of a page share their requests. */
@Injectable({ providedIn: 'root' })
export class Owners {
  private readonly http = inject(Http);
  private readonly known = new Map<string, Promise<Authority & { byPath: Map<string, OwnedValue> }>>();
  private readonly forgotten = signal(0);
  /** Another value when an override has begun or ended here, so that pages ask again. */
  readonly version = this.forgotten.asReadonly();

  /** The rules and overrides of a target. */
  authority(target: string): Promise<Authority> {
    return this.ask(target, { limit: 0 });
  }

  /** The leaves directly in an object. */
  async values(target: string, object: Path): Promise<OwnedValue[]> {
    return (await this.ask(target, { path: formatPath(object), depth: 1, limit: VALUES_MAX })).values;
  }

  /** One leaf, asked for with all of its depth in `scope`. */
  async value(target: string, leaf: Path, scope: Path = leaf.slice(0, -1)): Promise<OwnedValue | undefined> {
    const { byPath, more } = await this.ask(target, { path: formatPath(scope), depth: leaf.length - scope.length, limit: VALUES_MAX });
    return byPath.get(idOf(leaf)) ?? (more && idOf(scope) !== idOf(leaf.slice(0, -1)) ? this.value(target, leaf) : undefined);
  }

  private ask(target: string, query: { path?: string; depth?: number; limit: number }) {
    const key = JSON.stringify([target, query]);
    let answer = this.known.get(key);
    if (!answer) {
      answer = this.http
        .get(url('/api/v1/targets/{target}/authority', { target }), query)
        .then(found => ({ ...found, byPath: new Map(found.values.map(value => [idOf(parsePath(value.path)), value])) }));
      this.known.set(key, answer);
      setTimeout(() => this.known.delete(key), FRESH_MS);
    }
    return answer;
  }

  /** The file that has the values of a place. */
  async file(target: string, path: string, signal?: AbortSignal): Promise<string | undefined> {
    return (await this.http.get(url('/api/v1/targets/{target}/authority', { target }), { path, limit: 1 }, signal)).values.at(0)?.file;
  }

  async override(target: string, path: string, seconds: number, reason: string): Promise<void> {
    await this.http.post(url('/api/v1/targets/{target}/overrides', { target }), { path, seconds, reason });
    this.forget();
  }

  async endOverride(target: string, path: string): Promise<void> {
    await this.http.send('DELETE', url('/api/v1/targets/{target}/overrides', { target }), { query: { path } });
    this.forget();
  }

  private forget(): void {
    this.known.clear();
    this.forgotten.update(times => times + 1);
  }
}
