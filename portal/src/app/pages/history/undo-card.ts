import { Component, computed, inject, input, output, resource, viewChild } from '@angular/core';
import { Router, RouterLink } from '@angular/router';
import { Problem } from '../../api/problem';
import { Transaction, Transactions } from '../../api/transactions';
import { named } from '../../model/objects';
import { parsePath } from '../../model/path';
import { AcceptEffects } from '../../ui/accept-effects';
import { Attempt } from '../../ui/attempt';
import { EditsTable } from '../../ui/edits-table';
import { EffectsNote } from '../../ui/effects-note';
import { OverwritesNote, overwritesOf } from '../../ui/overwrites-note';
import { ProblemNote } from '../../ui/problem-note';
import { WarningsNote } from '../../ui/warnings-note';

function isImport({ targets }: Transaction): boolean {
  return targets.every(({ imported }) => imported);
}

/** What a difference says of a value that goes. An import and its undo delete nothing at the device. */
export function absentIn(transaction: Transaction): string {
  return isImport(transaction) ? 'no longer managed' : 'deleted';
}

/** What undoing a change would do, before it is done: the values that come back, or what is in the way. */
@Component({
  selector: 'tt-undo-card',
  imports: [AcceptEffects, EditsTable, EffectsNote, OverwritesNote, ProblemNote, RouterLink, WarningsNote],
  templateUrl: './undo-card.html',
  styles: ':host { --above-note: 0; display: grid; gap: 12px; margin-top: 16px; border-color: var(--accent); } ul { display: grid; gap: 3px; }',
  host: { class: 'card' },
})
export class UndoCard {
  private readonly api = inject(Transactions);
  private readonly router = inject(Router);
  readonly transaction = input.required<Transaction>();
  readonly cancelled = output();

  protected readonly isImport = isImport;
  protected readonly absentIn = absentIn;
  protected readonly table = viewChild(EditsTable);
  protected readonly attempt = new Attempt();
  protected readonly preview = resource({
    params: () => this.transaction().transaction,
    loader: ({ params }) => this.api.previewUndo(params),
  });
  protected readonly undone = computed(() => (this.preview.hasValue() ? this.preview.value() : { edits: [], effects: [] }));
  protected readonly overwrites = computed(() => overwritesOf(this.preview.hasValue() ? this.preview.value().previews : []));
  /** Places that somebody has changed since: undoing would lose that. */
  protected readonly conflicts = computed(() =>
    (this.preview.error() ? Problem.from(this.preview.error()).conflicts : []).map(({ target, path }) => ({ target, path, ...named(target, parsePath(path)) })),
  );

  protected async undo(): Promise<void> {
    const { transaction: index, comment } = this.transaction();
    const isUndone = await this.attempt.run(async () => {
      const { transaction, approval } = await this.api.undo(index, comment ? `Undo: ${comment}` : `Undo transaction ${index}`);
      await this.router.navigate(approval ? ['/approvals', approval] : transaction ? ['/history', transaction] : ['/history']);
    });
    if (!isUndone) this.preview.reload();
  }
}
