import { Component, computed, inject, input, resource } from '@angular/core';
import { editsOf, Transaction, Transactions } from '../api/transactions';
import { named, nameOf } from '../model/objects';
import { parsePath } from '../model/path';

/** What people call a transaction: its comment, else what it has changed. */
@Component({ selector: 'tt-change-title', template: '{{ text() }}' })
export class ChangeTitle {
  private readonly api = inject(Transactions);
  readonly transaction = input.required<Transaction>();

  /** A list of transactions has no edits. */
  private readonly lacking = computed(() => {
    const { comment, targets, transaction } = this.transaction();
    return comment || editsOf(targets).length ? undefined : transaction;
  });
  private readonly whole = resource({
    params: this.lacking,
    loader: ({ params, abortSignal }) => this.api.getIfSmall(params, abortSignal),
  });
  protected readonly text = computed(() => {
    const { comment, targets } = this.whole.hasValue() ? this.whole.value() : this.transaction();
    const objects = editsOf(targets).map(({ target, path }) => (path === '/' ? nameOf(target) : named(target, parsePath(path)).name));
    const [first, ...others] = new Set(objects.length ? objects : targets.map(({ target }) => nameOf(target)));
    return (
      comment || `${first ?? 'Settings'}${others.length ? ` and ${others.length > 1 ? `${others.length} more` : others[0]}` : ''} changed`
    );
  });
}
