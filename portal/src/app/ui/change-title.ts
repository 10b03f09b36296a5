import { Component, computed, inject, input, resource } from '@angular/core';
import { Edit } from '../api/change-sets';
import { editsOf, Transaction, Transactions } from '../api/transactions';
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
    const edits = editsOf(targets);
    const objects = edits.map(({ target, path }) => (path === '/' ? nameOf(target) : named(target, parsePath(path)).name));
    const [first, ...others] = new Set(edits.length ? objects : targets.map(({ target }) => nameOf(target)));
    const more = others.length > 1 ? `${others.length} more` : others[0];
    return comment || `${first ?? 'Settings'}${more ? ` and ${more}` : ''} ${verb(edits)}`;
  });
}

function verb(edits: Edit[]): string {
  const areOfEntries = edits.length > 0 && edits.every(({ path }) => isEntry(parsePath(path)));
  if (areOfEntries && edits.every(({ before }) => before === undefined)) return 'added';
  return areOfEntries && edits.every(({ after }) => after === undefined) ? 'deleted' : 'changed';
}
