import { computed, inject, resource, Signal } from '@angular/core';
import { Http } from '../api/http';
import { EXTENSIONS } from './extension';
import { latest } from './latest';

/** What the cables of some rows' targets lead to, if a feature of the server knows. To be called while a page is constructed. */
export function neighboursOf(rows: Signal<{ target: string }[]>): () => Map<string, string> | undefined {
  const http = inject(Http);
  const find = inject(EXTENSIONS).find(({ neighbours }) => neighbours)?.neighbours;
  const targets = computed(() => [...new Set(rows().map(({ target }) => target))].join());
  // The grid is of use without them.
  return latest(
    resource({
      params: () => targets() || undefined,
      loader: async ({ params }) => find?.(http, params.split(',')).catch(() => undefined),
    }),
  );
}
