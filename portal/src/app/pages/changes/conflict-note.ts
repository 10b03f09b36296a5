import { Component, computed, inject, input, output, resource } from '@angular/core';
import { Conflict } from '../../api/problem';
import { Schemas } from '../../api/schemas';
import { Targets } from '../../api/targets';
import { Transactions } from '../../api/transactions';
import { named } from '../../model/objects';
import { objectAround, parsePath, schemaPath } from '../../model/path';
import { PlaceLink } from '../../ui/place-link';
import { Side } from '../../ui/side';

/** Somebody else has changed the same value: what it was, what it is now, and what it would become. */
@Component({
  selector: 'tt-conflict-note',
  imports: [PlaceLink, Side],
  template: `
    <p [title]="conflict().path"><tt-place-link [target]="conflict().target" [path]="place().object">{{ place().name }}</tt-place-link>@if (place().leaf) {<span>, {{ place().leaf }}</span>} was changed by {{ who() }}.</p>
    <dl>
      <dt>Before</dt><dd><tt-side [value]="conflict().before" [schema]="place().schema" /></dd>
      <dt>Now</dt><dd><tt-side [value]="conflict().now" [schema]="place().schema" isNew /></dd>
      <dt>Yours</dt><dd><tt-side [value]="conflict().mine" [schema]="place().schema" isNew /></dd>
    </dl>
    <div class="row">
      <button type="button" class="button" (click)="theirs.emit()">Leave it as it is now</button>
      <button type="button" class="button" (click)="mine.emit()">Take mine</button>
    </div>
  `,
  styles: `
    dl { display: grid; grid-template-columns: auto 1fr; gap: 4px 14px; margin: 8px 0; }
    dt { color: var(--soft); }
  `,
})
export class ConflictNote {
  private readonly targets = inject(Targets);
  private readonly schemas = inject(Schemas);
  private readonly transactions = inject(Transactions);
  readonly conflict = input.required<Conflict>();
  private readonly schema = resource({
    params: () => this.conflict(),
    loader: async ({ params: { target, path } }) => this.schemas.get(await this.targets.get(target), schemaPath(objectAround(parsePath(path)))),
  });
  private readonly author = resource({
    params: () => this.conflict(),
    loader: async ({ params: { target, path }, abortSignal }) => (await this.transactions.list({ target, path, limit: 1 }, abortSignal)).transactions[0]?.principal,
  });
  protected readonly who = computed(() => (this.author.hasValue() && this.author.value()) || 'somebody else');
  protected readonly place = computed(() => named(this.conflict().target, parsePath(this.conflict().path), this.schema.hasValue() ? this.schema.value() : undefined));
  readonly theirs = output();
  readonly mine = output();
}
