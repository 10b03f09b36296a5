import { inject, Injectable } from '@angular/core';
import { Violation } from '../api/problem';
import { Schemas } from '../api/schemas';
import { layout, writable } from '../model/fields';
import { placesIn, sameAs } from '../model/mending';
import { inSentence, label, titleOf } from '../model/names';
import { named } from '../model/objects';
import { contains, descend, formatPath, isEntry, keyBelow, objectAround, parsePath, Path } from '../model/path';
import { keysOf, Schema } from '../model/schema';

/** A field, section or choice of a form, in which a violation can be mended. */
export interface Mend {
  /** Whose form it is. */
  object: Path;
  key: string;
  label: string;
}

const MENDS_MAX = 4;

/** Finds in the model where violations can be mended. */
@Injectable({ providedIn: 'root' })
export class Mends {
  private readonly schemas = inject(Schemas);

  /** @param schema of the entry around the violation */
  async of(violation: Violation, target: string, schema: Schema): Promise<Mend[]> {
    const path = parsePath(violation.path);
    const object = objectAround(path);
    if (violation['error-app-tag'] === 'missing-choice') {
      const choice = violation.message.match(/'(.+?)'/)?.[1] ?? '';
      return [{ object, key: [keyBelow(object, path), `?${choice}`].filter(Boolean).join('/'), label: label(choice) }];
    }
    const same = sameAs(violation)?.keys.map(key => descend(path, key));
    const read = violation.rule === 'must' ? this.readBy(violation, path, named(target, path, schema).schema) : [];
    const isContainer = named(target, path, schema).schema?.['x-yang-kind'] === 'container';
    const places = new Map([...(same ?? (isContainer && read.length ? [] : [path])), ...read].map(place => [formatPath(place), place]));
    const found = await Promise.all([...places.values()].map(place => this.at(target, place, object).catch(() => undefined)));
    return found.filter(mend => mend !== undefined).slice(0, MENDS_MAX);
  }

  /** What the broken `must` reads, as far as it is known in which entries. */
  private readBy({ message, 'error-app-tag': tag }: Violation, path: Path, node?: Schema): Path[] {
    const all = [...(node?.['x-yang-must'] ?? []), ...(node?.items?.['x-yang-must'] ?? [])];
    const broken =
      all.find(must => must.message === message || message.includes(must.expression)) ??
      all.find(must => tag && must['error-app-tag'] === tag);
    const isKnown = (entry: Path) => entry.every((step, index) => isEntry([step]) || contains(entry.slice(0, index + 1), path));
    return broken ? placesIn(broken.expression, path).filter(place => isKnown(objectAround(place))) : [];
  }

  private async at(target: string, place: Path, own: Path): Promise<Mend | undefined> {
    const object = objectAround(place);
    const key = keyBelow(object, place);
    const schema = await this.schemas.at(target, object);
    const { parts } = writable(layout(schema, keysOf(schema)));
    const node = parts
      .flatMap(part => [...(part.key ? [part] : []), ...part.fields.filter(field => !field.isKey && !field.repeats)])
      .find(one => one.key === key);
    const whose =
      formatPath(object) === formatPath(own) ? '' : ` of ${object.length ? inSentence(named(target, object, schema).name) : target}`;
    return node && { object, key, label: titleOf(node.name, node.schema) + whose };
  }
}
