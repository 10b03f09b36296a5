import { Component, computed, inject, Signal } from '@angular/core';
import { toSignal } from '@angular/core/rxjs-interop';
import { ActivatedRoute, RouterLink } from '@angular/router';
import { Query } from '../api/http';
import { Basket } from '../api/basket';

export interface View {
  /** Of the past; nothing for the present. */
  revision: Signal<number | undefined>;
  /** What a request for data needs to see the same. */
  query: Signal<Query>;
}

/**
 * Which configuration a page shows: as it was at the `revision` in its URL, else as it is now with the person's changes. To be called while a
 * component is constructed.
 */
export function viewOfPage(): View {
  const basket = inject(Basket);
  const url = toSignal(inject(ActivatedRoute).queryParamMap, { requireSync: true });
  const revision = computed(() => Number(url().get('revision')) || undefined);
  return { revision, query: computed(() => (revision() ? { revision: revision() } : basket.view())) };
}

/** A page of a device shows no defaults, since the device may have a value that Trimtab does not manage. */
export function defaultsAt(isDevice: boolean): { defaults?: false } {
  return isDevice ? { defaults: false } : {};
}

/** Says that a page shows the past, and leads back. */
@Component({
  selector: 'tt-past-note',
  imports: [RouterLink],
  template: `
    @if (view.revision(); as revision) {
      <p class="card" role="status">
        This is how it was at revision {{ revision }}. <a [routerLink]="[]" [queryParams]="{ revision: null }" queryParamsHandling="merge">Show it as it is now</a>
      </p>
    }
  `,
  styles: 'p { margin: 12px 0; border-color: var(--waiting); background: var(--waiting-soft); }',
})
export class PastNote {
  protected readonly view = viewOfPage();
}
