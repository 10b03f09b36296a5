import { Component, computed, inject, input, resource } from '@angular/core';
import { Configurations } from '../../api/configurations';
import { Basket } from '../../api/basket';
import { referrer } from '../../model/objects';
import { parsePath, Path } from '../../model/path';
import { PlaceLink } from '../../ui/place-link';

/** What refers to an entry, and so stands in the way when it is deleted. */
@Component({
  selector: 'tt-used-by',
  imports: [PlaceLink],
  template: `
    @if (users().length) {
      <section class="card">
        <h2>Used by</h2>
        <ul>
          @for (user of users(); track $index) {
            <li><tt-place-link [target]="user.target" [path]="user.object">{{ user.name }}</tt-place-link>{{ ' ' }}<span class="soft">{{ user.leaf }}{{ user.target === target() ? '' : ' in ' + user.target }}</span></li>
          }
        </ul>
      </section>
    }
  `,
  styles: `
    :host:not(:has(.card)) { display: none !important; }
    ul { display: grid; gap: 3px; margin-top: 8px; }
  `,
})
export class UsedBy {
  private readonly api = inject(Configurations);
  private readonly basket = inject(Basket);
  readonly target = input.required<string>();
  readonly path = input.required<Path>();
  private readonly references = resource({
    params: () => ({ target: this.target(), path: this.path(), view: this.basket.view() }),
    loader: ({ params: { target, path, view }, abortSignal }) => this.api.users(target, path, view, abortSignal),
  });
  protected readonly users = computed(() =>
    (this.references.hasValue() ? this.references.value() : []).map(reference => ({ target: reference.target, ...referrer(reference.target, parsePath(reference.path)) })),
  );
}
