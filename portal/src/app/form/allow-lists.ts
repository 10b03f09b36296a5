import { inject, Injectable } from '@angular/core';
import { Basket } from '../api/basket';
import { Operation } from '../api/change-sets';
import { Configurations } from '../api/configurations';
import { Rights } from '../api/rights';
import { SYSTEM, TARGETS } from '../api/targets';
import { hostOf } from '../model/guide';
import { descend, entryOf, formatPath, near, parsePath, Path } from '../model/path';
import { Hint } from '../model/schema';

/** A value that an allow-list has to have. */
export interface Need {
  list: Path;
  value: string;
}

/** What must be allowed for the value of a field to work; nothing if no list is about it. */
export function needOf(target: string, hint: Hint | undefined, text: string, proxy?: string): Need | undefined {
  const entry = entryOf(TARGETS, ['name'], { name: target });
  if (text && hint?.pick === 'credentials' && target !== SYSTEM) return { list: descend(entry, 'adapter-access/credentials'), value: text };
  if (!text || !hint?.calls) return undefined;
  const named = hint.calls['allow-list'];
  if (!named && target === SYSTEM) return undefined;
  const list = named ? near(named, entry) : descend(entry, 'adapter-access/host');
  const value = list.at(-1)!.name === 'repository' || hint.calls['is-host'] ? text : hostOf(text);
  return value ? { list, value: proxy ? `via-${proxy}@${value}` : value } : undefined;
}

/** The lists of what the server and its adapters may call and use. */
@Injectable({ providedIn: 'root' })
export class AllowLists {
  private readonly configurations = inject(Configurations);
  private readonly rights = inject(Rights);
  private readonly basket = inject(Basket);

  /** What adds the values that the lists lack. It is empty for somebody who may not change them, and for a target without an adapter. */
  async adding(needs: Need[]): Promise<Operation[]> {
    const lists = [...Map.groupBy(needs, ({ list }) => formatPath(list))].map(async ([path, own]): Promise<Operation[]> => {
      const list = parsePath(path);
      if ((await this.rights.access('propose', SYSTEM, list)) !== 'all' || !(await this.isInUse(list))) return [];
      const allowed = ((await this.configurations.find(SYSTEM, list, this.basket.view())) ?? []) as string[];
      const value = [...new Set([...allowed, ...own.map(need => need.value)])];
      return value.length > allowed.length ? [{ operation: 'replace', target: SYSTEM, path, value }] : [];
    });
    return (await Promise.all(lists)).flat();
  }

  private async isInUse(list: Path): Promise<boolean> {
    if (list.at(-2)?.name !== 'adapter-access') return true;
    type Settings = { connection?: { adapter?: string }; backend?: { adapter?: string }[] };
    const query = { content: 'config', fields: 'connection,backend', ...this.basket.view() };
    const { connection, backend = [] } = await this.configurations.get<Settings>(SYSTEM, list.slice(0, -2), query);
    return [connection, ...backend].some(one => one?.adapter);
  }
}
