import { Component, computed, inject, input, resource } from '@angular/core';
import { Edit } from '../api/change-sets';
import { editsOf, Transaction, Transactions } from '../api/transactions';
import { asTitle } from '../model/comments';
import { named, nameOf } from '../model/objects';
import { isEntry, parsePath } from '../model/path';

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
    const parts = [...Map.groupBy(editsOf(targets), verb)].map(([done, edits]) => `${listed(edits.map(objectOf))} ${done}`);
    return asTitle(comment) || parts.join(', ') || `${listed(targets.map(({ target }) => nameOf(target)))} changed`;
  });
}

function objectOf({ target, path }: Edit): string {
  return path === '/' ? nameOf(target) : named(target, parsePath(path)).name;
}

function listed(names: string[]): string {
  const [first = 'Settings', ...others] = new Set(names);
  return others.length ? `${first} and ${others.length > 1 ? `${others.length} more` : others[0]}` : first;
}

function verb({ path, before, after }: Edit): string {
  if (!isEntry(parsePath(path))) return 'changed';
  return before === undefined ? 'added' : after === undefined ? 'deleted' : 'changed';
}
