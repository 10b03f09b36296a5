import { inject, Injectable } from '@angular/core';
import { withoutModule } from '../model/names';
import { Path, schemaPath } from '../model/path';
import { Schema } from '../model/schema';
import { Http } from './http';
import { Targets } from './targets';
import { AnswerOf, QueryOf, url } from './url';

export type FoundNode = AnswerOf<'/api/v1/models/{model}/{version}/nodes', 'get'>['nodes'][number];

export interface ModelId {
  model: string;
  version: string;
}

/** What a model says of its nodes, asked for node by node: a whole model may be too large for a browser. */
@Injectable({ providedIn: 'root' })
export class Schemas {
  private readonly http = inject(Http);
  private readonly targets = inject(Targets);
  /** A model in one version never changes. */
  private readonly known = new Map<string, Promise<Schema>>();
  /** A target may get another model, so only those who ask at the same time share an answer. */
  private readonly asked = new Map<string, Promise<ModelId>>();

  /** That of a place in a target. */
  async at(target: string, path: Path): Promise<Schema> {
    const model = this.asked.get(target) ?? this.targets.get(target).finally(() => this.asked.delete(target));
    this.asked.set(target, model);
    return this.get(await model, schemaPath(path));
  }

  /** @param path such as `/site/slice`; `/` is the whole target */
  get({ model, version }: ModelId, path: string): Promise<Schema> {
    const resource = url('/api/v1/models/{model}/{version}/schema', { model, version });
    const key = `${resource}?${path}`;
    let schema = this.known.get(key);
    if (!schema) {
      schema = this.http.get(resource, { path: path === '/' ? undefined : path }) as Promise<Schema>;
      this.known.set(key, schema);
      schema.catch(() => this.known.delete(key));
    }
    return schema;
  }

  /** The nodes with some words in their paths. */
  async nodes({ model, version }: ModelId, query: QueryOf<'/api/v1/models/{model}/{version}/nodes', 'get'>): Promise<FoundNode[]> {
    return (await this.http.get(url('/api/v1/models/{model}/{version}/nodes', { model, version }), query)).nodes;
  }

  /** A schema with the members of those lists in it that these values have entries of. */
  async withLists(model: ModelId, path: string, values: unknown[]): Promise<Schema> {
    const filled = async (schema: Schema, objects: Record<string, unknown>[]): Promise<Schema> => {
      const members = Object.entries((schema.items ?? schema).properties ?? {}).map(async ([name, member]) => {
        const inner = objects.flatMap(object => Object.entries(object).flatMap(([key, value]) => (key === name || withoutModule(key) === name ? value : []))).filter(isObject);
        if (!inner.length) return [name, member];
        return [name, await filled(member['x-yang-kind'] === 'list' ? await this.get(model, member['x-yang-path']!) : member, inner)];
      });
      const properties = Object.fromEntries(await Promise.all(members));
      return schema.items ? { ...schema, items: { ...schema.items, properties } } : { ...schema, properties };
    };
    return filled(await this.get(model, path), values.flat().filter(isObject));
  }
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
