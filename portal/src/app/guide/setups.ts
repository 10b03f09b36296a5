import { inject, Injectable } from '@angular/core';
import { Basket } from '../api/basket';
import { Models } from '../api/models';
import { ModelId, Schemas } from '../api/schemas';
import { SYSTEM, TARGETS } from '../api/targets';
import { inSentence, label } from '../model/names';
import { parsePath, schemaPath } from '../model/path';

/** A model whose hints lead from nothing to a target that works. */
export interface Setup extends ModelId {
  purpose: string;
  /** What its steps make. */
  steps: string[];
}

@Injectable({ providedIn: 'root' })
export class Setups {
  private readonly models = inject(Models);
  private readonly schemas = inject(Schemas);
  private readonly basket = inject(Basket);

  /** By the names of their models, each in the newest version that has one. */
  async all(signal?: AbortSignal): Promise<Setup[]> {
    const [models] = await Promise.all([this.models.list(signal), this.basket.loaded]);
    const found = models
      .filter(({ name }) => name !== SYSTEM)
      .map(async ({ name: model, version }): Promise<Setup[]> => {
        const root = await this.schemas.get({ model, version }, '/').catch(() => undefined); // it may still be loading
        const { setup, purpose = `Set up your ${inSentence(root?.title ?? model)}` } = root?.['x-hint'] ?? {};
        if (!setup) return [];
        const steps = [root?.title ?? 'Target', ...setup.map(path => label(parsePath(path).at(-1)!.name))].map(inSentence);
        return [{ model, version, purpose, steps }];
      });
    const newest = new Map((await Promise.all(found)).flat().map(setup => [setup.model, setup]));
    return [...newest.values()].sort((a, b) => a.model.localeCompare(b.model));
  }

  /** The target of this model that a first step has put into the changes; empty for none. */
  begun({ model, version }: ModelId): string {
    const made = this.basket.changes().find(({ target, path, value }) => {
      const own = value as Partial<ModelId> | undefined;
      return target === SYSTEM && schemaPath(parsePath(path)) === schemaPath(TARGETS) && own?.model === model && own.version === version;
    });
    return parsePath(made?.path).at(-1)?.keys['name'] ?? '';
  }
}
