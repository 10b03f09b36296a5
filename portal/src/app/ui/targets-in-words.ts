import { computed, inject, resource, Signal } from '@angular/core';
import { Schemas } from '../api/schemas';
import { SYSTEM, Targets } from '../api/targets';
import { inSentence, pluralOf } from '../model/names';

/** So many names fit into one selector. */
const NAMES_MAX = 50;

/** Some targets as the object of a sentence: "leaf-1", "12 switches" or "3 targets". To be called while a page is constructed. */
export function targetsInWords(all: Signal<string[]>): Signal<string> {
  const [schemas, targets] = [inject(Schemas), inject(Targets)];
  const joined = computed(() => [...new Set(all())].join());
  const names = computed(() => joined().split(','));
  const noun = resource({
    params: () => (names().length > 1 && names().length <= NAMES_MAX && !names().includes(SYSTEM) ? joined() : undefined),
    loader: async ({ params }) => {
      const [first, ...others] = await targets.selectAll({ selector: `trimtab/name in (${params})` });
      const root = others.every(({ model }) => model === first.model) ? await schemas.get(first, '/') : undefined;
      return root?.title && inSentence(pluralOf('', root));
    },
  });
  return computed(() => {
    if (names().length > 1) return `${names().length.toLocaleString('en')} ${(noun.hasValue() && noun.value()) || 'targets'}`;
    return joined() === SYSTEM ? "the server's settings" : joined() || 'no target';
  });
}
