import { Component, computed, inject, input, resource } from '@angular/core';
import { Transactions } from '../api/transactions';
import { formatPath, Path } from '../model/path';
import { Schema } from '../model/schema';
import { Side } from '../ui/side';
import { Contested } from './merge';
import { NodeDocument } from './node-document';

/** Says that somebody else has changed what one is changing, and lets one choose. */
@Component({
  selector: 'tt-contested-note',
  imports: [Side],
  template: `
    <p>{{ name() }} was changed by {{ who() }} while you were editing. It is now <tt-side [value]="theirs()" [schema]="isSet() ? schema() : undefined" isNew /></p>
    <div class="row">
      <button type="button" class="button" (click)="document().decide(contested(), 'theirs')">Take theirs</button>
      <button type="button" class="button" (click)="document().decide(contested(), 'mine')">Keep mine</button>
    </div>
  `,
  styles: `
    :host { display: grid; gap: 8px; margin-top: 6px; padding: 10px 12px; border: 1px solid var(--waiting); border-radius: var(--radius-small); background: var(--waiting-soft); color: var(--ink); }
    tt-side { display: inline-block; }
  `,
  host: { role: 'alert' },
})
export class ContestedNote {
  private readonly transactions = inject(Transactions);
  readonly document = input.required<NodeDocument>();
  readonly contested = input.required<Contested>();
  readonly name = input.required<string>();
  readonly target = input.required<string>();
  readonly path = input.required<Path>();
  readonly schema = input<Schema>();
  private readonly value = computed(() => this.document().base()[this.contested().group][this.contested().key]);
  protected readonly isSet = computed(() => !!this.value());
  protected readonly theirs = computed(() => this.value() || 'not set');
  private readonly place = computed(() => formatPath(this.path()));
  private readonly author = resource({
    params: () => ({ target: this.target(), path: this.place(), value: this.value() }),
    loader: async ({ params: { target, path }, abortSignal }) => (await this.transactions.list({ target, path, limit: 1 }, abortSignal)).transactions[0]?.principal,
  });
  protected readonly who = computed(() => (this.author.hasValue() && this.author.value()) || 'somebody else');
}
