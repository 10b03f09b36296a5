import { inject, Injectable } from '@angular/core';
import { Operation } from '../api/change-sets';
import { Configurations, Pick } from '../api/configurations';
import { Rights } from '../api/rights';
import { Schemas } from '../api/schemas';
import { Basket } from '../api/basket';
import { columns } from '../model/columns';
import { quoted } from '../model/filter';
import { inSentence, titleOf } from '../model/names';
import { parsePath, Path, sourceList } from '../model/path';
import { Hint, isState, Schema } from '../model/schema';
import { CREDENTIALS, SYSTEM } from '../api/targets';
import { Hinted, Spot } from './hinted';

const ENTRIES_MAX = 50;
/** Entries in one request, where most may be taken. */
const PAGE_MAX = 1000;

/** A list in which somebody may make the entry that a picker lacks. */
export interface Source {
  target: string;
  list: Path;
  schema: Schema;
  /** What one entry is called, inside a sentence. */
  name: string;
  /** The leaf of an entry that is picked. */
  key: string;
  /** Of credentials: the files that new ones begin with. */
  files?: string[];
}

export interface Offer {
  values: Pick[];
  source?: Source;
}

/** What a picker offers, with the changes that are not committed. */
@Injectable({ providedIn: 'root' })
export class Offers {
  private readonly configurations = inject(Configurations);
  private readonly schemas = inject(Schemas);
  private readonly rights = inject(Rights);
  private readonly basket = inject(Basket);
  private readonly hinted = inject(Hinted);

  async ofLeaf(target: string, leaf: Path, prefix: string, typed: Operation[], signal: AbortSignal, taken?: string[]): Promise<Offer> {
    const { values, source } = await this.configurations.picks(target, leaf, prefix, this.basket.view(), signal, typed);
    const from = source && sourceList(parsePath(source.path));
    if (from && taken) return this.ofList(source.target, from.list, prefix, signal, taken);
    return { values, source: from && (await this.source(source.target, from.list, from.key)) };
  }

  async ofHint(hint: Hint, spot: Spot, text: string): Promise<Offer> {
    const values = await this.hinted.values(hint, spot, text);
    const source = hint.pick === 'credentials' ? await this.source(SYSTEM, CREDENTIALS, 'name') : undefined;
    return { values, source: source && { ...source, name: 'credentials', files: hint['credential-file'] ?? ['username', 'password'] } };
  }

  async ofList(target: string, list: Path, text: string, signal: AbortSignal, taken: string[] = []): Promise<Offer> {
    const { keys, title } = columns(await this.schemas.at(target, list));
    const names = title ? [keys[0], title] : [keys[0]];
    const filter = text ? names.map(name => `${name} contains ${quoted(text)}`).join(' or ') : undefined;
    const query = { limit: taken.length ? PAGE_MAX : ENTRIES_MAX, fields: names.join(','), filter, ...this.basket.view() };
    const used = new Set(taken);
    const entries: Record<string, string>[] = [];
    let cursor: string | undefined;
    do {
      const page = await this.configurations.list<Record<string, string>>(target, list, { ...query, cursor }, signal);
      entries.push(...page.entries.filter(entry => !used.has(String(entry[keys[0]]))));
      cursor = page.next;
    } while (cursor && entries.length < ENTRIES_MAX);
    return {
      values: entries.slice(0, ENTRIES_MAX).map(entry => ({ value: String(entry[keys[0]]), text: title && entry[title] })),
      source: await this.source(target, list, keys[0]),
    };
  }

  private async source(target: string, list: Path, key: string): Promise<Source | undefined> {
    const [schema, access] = await Promise.all([this.schemas.at(target, list), this.rights.access('propose', target, list)]);
    return access === 'all' && !isState(schema)
      ? { target, list, schema, key, name: inSentence(titleOf(list.at(-1)!.name, schema)) }
      : undefined;
  }
}
