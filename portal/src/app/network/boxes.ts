import { inject, Injectable } from '@angular/core';
import { Configurations } from '../api/configurations';
import { Problem } from '../api/problem';
import { Schemas } from '../api/schemas';
import { Remark, State, SystemState, Targets } from '../api/targets';
import { valueAt } from '../model/fields';
import { Health, healthOf, NOT_KNOWN } from '../model/health';
import { entryTitle, pluralOf, titleOf } from '../model/names';
import { descend, entryOf, formatPath, parsePath, Path, schemaPath } from '../model/path';
import { filled, Thing } from '../model/picture';
import { HintIcon, keysOf, PicturePart, Schema } from '../model/schema';
import { shown } from '../model/values';
import { covers } from '../ui/accounting';
import { REMARK_WORDS } from '../ui/remarks-card';
import { syncWord, SYSTEM_WORDS } from '../ui/sync';

/** Of one list. More make no picture. */
const BOXES_MAX = 60;
const LINES_MAX = 500;

export interface Box extends Thing {
  id: string;
  title: string;
  /** What it is, such as "Small cell". */
  kind: string;
  icon?: HintIcon;
  detail: string;
  frame?: string;
  /** Nothing for what is only a plan. */
  health?: Health;
}

/** A list with more entries than the picture shows. */
export interface Cut {
  name: string;
  path: Path;
  count: number;
}

/** Reads the parts of a picture, each with its health. */
@Injectable({ providedIn: 'root' })
export class Boxes {
  private readonly api = inject(Configurations);
  private readonly targets = inject(Targets);
  private readonly schemas = inject(Schemas);

  async read(
    name: string,
    at: Path,
    parts: PicturePart[],
    remarks: Remark[] | undefined,
    signal: AbortSignal,
  ): Promise<{ boxes: Box[]; cuts: Cut[] }> {
    const target = await this.targets.get(name, signal);
    const cuts: Cut[] = [];
    const boxes = parts.map(async part => {
      const path = descend(at, part.path);
      const schema = await this.schemas.get(target, schemaPath(path));
      const { entries, count } = await this.entries(name, path, part, schema, signal).catch(noneIfHidden);
      if (count > entries.length) cuts.push({ name: pluralOf(path.at(-1)!.name, schema), path, count });
      return entries.map(value => {
        const place = entryOf(path, keysOf(schema), value);
        const box = boxOf({ part, value, path: place.slice(at.length) }, schema);
        return { ...box, health: part.shape === 'setting' ? effect(place, target.state, remarks) : health(box, schema, target.state) };
      });
    });
    return { boxes: (await Promise.all(boxes)).flat(), cuts };
  }

  private async entries(target: string, path: Path, part: PicturePart, schema: Schema, signal: AbortSignal) {
    const query = { content: 'all', defaults: true };
    if (schema['x-yang-kind'] === 'list') {
      const limit = part.shape === 'line' ? LINES_MAX : BOXES_MAX;
      return this.api.list<Thing['value']>(target, path, { ...query, limit, fields: leavesOf(part, schema).join() }, signal);
    }
    const value = await this.api.get<Thing['value']>(target, path, query, signal);
    return { entries: Object.keys(value).length ? [value] : [], count: 0 };
  }
}

function noneIfHidden(error: unknown): { entries: Thing['value'][]; count: number } {
  if (![403, 404].includes(Problem.from(error).status)) throw error;
  return { entries: [], count: 0 };
}

/** Those that the picture needs: an entry may have long lists in it. */
function leavesOf({ from = [], to = [], in: frame, unless, detail, system }: PicturePart, schema: Schema): string[] {
  const named = [...[...from, ...to, frame].join().matchAll(/\{([^}]+)\}/g)].map(([, leaf]) => leaf);
  const titles = ['display-name', 'name', 'title'].filter(name => schema.items?.properties?.[name]);
  const rules = schema['x-hint']?.health?.map(({ leaf }) => leaf) ?? [];
  return [...new Set([...keysOf(schema), ...titles, ...named, ...rules, unless, detail, system])].filter(leaf => leaf !== undefined);
}

function boxOf(thing: Thing, schema: Schema): Box {
  const { part, path, value } = thing;
  const { name, keys } = path.at(-1)!;
  const kind = titleOf(name, schema);
  const detail = part.detail ? shown(valueAt(value, part.detail), (schema.items ?? schema).properties?.[part.detail] ?? {}) : kind;
  const title = entryTitle(value, keys) || kind;
  const icon = part.variant?.find(one => one.detail === valueAt(value, part.detail ?? ''))?.icon ?? schema['x-hint']?.icon;
  return {
    ...thing,
    id: formatPath(path),
    title,
    kind,
    icon,
    detail: detail === title ? '' : detail,
    frame: part.in && filled(part.in, thing),
  };
}

/** A system that fails comes first, then what is measured. */
function health({ part, value }: Thing, schema: Schema, state?: State): Health | undefined {
  const rules = schema['x-hint']?.health;
  const address = part.system && String(valueAt(value, part.system) ?? '').replace(/\/+$/, '');
  const systems = [state, ...(state?.backend ?? [])].flatMap(backend => (backend?.['system'] ?? []) as SystemState[]);
  const words = systems.filter(({ name }) => name === address).map(({ status }) => SYSTEM_WORDS[status ?? 'waiting']);
  const worst = ['bad', 'waiting', 'neutral', 'good'].flatMap(tone => words.filter(word => word.tone === tone)).at(0);
  if (worst?.tone === 'bad') return worst;
  return healthOf(value, rules) ?? (rules ? NOT_KNOWN : (worst ?? (part.system ? NOT_KNOWN : undefined)));
}

/** Whether what is configured at a place is in effect, as its own page says. */
function effect(place: Path, state?: State, remarks?: Remark[]): Health {
  if (state?.sync !== 'in-sync' || !remarks) return syncWord(state?.sync === 'in-sync' ? undefined : state?.sync);
  const isNear = (path: Path) => formatPath(path.slice(0, place.length)) === formatPath(place.slice(0, path.length));
  const own = remarks.filter(remark => isNear(parsePath(remark.path)));
  const whole = own.find(remark => covers(remark, place));
  return whole ? REMARK_WORDS[whole.status] : syncWord(own.some(({ status }) => status !== 'not-needed') ? 'partly-in-effect' : 'in-sync');
}
