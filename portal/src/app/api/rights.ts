import { inject, Injectable, signal } from '@angular/core';
import type { components } from '@api';
import { formatPath, Path } from '../model/path';
import { Http } from './http';
import { url } from './url';

type Right = components['schemas']['Rights']['rights'][number];
export type Action = Right['action'];
/** How much of a place and what is below it. */
export type Access = Right['access'];

/** What the person who is signed in may do; pages offer nothing else. */
@Injectable({ providedIn: 'root' })
export class Rights {
  private readonly http = inject(Http);
  private readonly known = new Map<string, Promise<ReadonlyMap<Action, Access>>>();
  private readonly forgotten = signal(0);
  /** Another value when roles may have changed, so that pages ask again. */
  readonly version = this.forgotten.asReadonly();

  /** How much may be done there, by the name of each action. */
  at(target: string, path: Path = []): Promise<ReadonlyMap<Action, Access>> {
    const key = target + formatPath(path);
    let answer = this.known.get(key);
    if (!answer) {
      answer = this.ask(target, path);
      this.known.set(key, answer);
      answer.catch(() => this.known.delete(key));
    }
    return answer;
  }

  /** What holds for all of a place holds for what is in it: a page asks once, and its cards do not ask again. */
  async access(action: Action, target: string, path: Path = []): Promise<Access> {
    for (let length = 0; length < path.length; length++) {
      const above = path.slice(0, length);
      if (length && !this.known.has(target + formatPath(above))) continue;
      const access = (await this.at(target, above)).get(action) ?? 'none';
      if (access !== 'some') return access;
    }
    return (await this.at(target, path)).get(action) ?? 'none';
  }

  /** To be called when somebody else signs in, or roles have changed. */
  forget(): void {
    this.known.clear();
    this.forgotten.update(times => times + 1);
  }

  /** What somebody else may do there, and why. */
  async explain(user: string, target: string, path: string): Promise<Right[]> {
    return (await this.http.get(url('/api/v1/rights'), { target, path, user })).rights;
  }

  private async ask(target: string, path: Path): Promise<ReadonlyMap<Action, Access>> {
    const { rights } = await this.http.get(url('/api/v1/rights'), { target, path: formatPath(path) });
    return new Map(rights.map(({ action, access }) => [action, access]));
  }
}
