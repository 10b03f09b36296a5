import { Component, computed, inject, input, resource, signal } from '@angular/core';
import { RouterLink } from '@angular/router';
import { editsOf, Transaction, Transactions } from '../../api/transactions';
import { nameOf } from '../../model/objects';
import { contains, formatPath, parsePath, Path } from '../../model/path';
import { mayUndo } from '../../ui/access';
import { Ago } from '../../ui/ago';
import { EditsTable } from '../../ui/edits-table';
import { Outcome } from '../../ui/outcome';
import { ProblemNote } from '../../ui/problem-note';
import { ChangeTitle } from '../../ui/change-title';

/** One change in the history; what it changed is read when somebody wants to see it. */
@Component({
  selector: 'tt-history-entry',
  imports: [Ago, ChangeTitle, EditsTable, Outcome, ProblemNote, RouterLink],
  template: `
    <div class="row">
      <h2><a [routerLink]="['/history', transaction().transaction]"><tt-change-title [transaction]="transaction()" /></a></h2>
      <div class="grow"></div>
      <tt-outcome [transaction]="transaction()" />
    </div>
    <p class="soft">{{ transaction().principal }}, <tt-ago [time]="transaction().time" />. {{ where() }}</p>
    @if (edits.error(); as error) {
      <tt-problem [error]="error" canRetry (retry)="edits.reload()" />
    } @else if (edits.hasValue()) {
      <tt-edits-table [edits]="edits.value()" [canUndo]="false" />
    }
    <div class="row">
      <button type="button" class="link" [attr.aria-expanded]="isOpen()" (click)="isOpen.set(!isOpen())">{{ isOpen() ? 'Hide the difference' : 'Show the difference' }}</button>
      @if (revision(); as number) {
        <a [routerLink]="['/targets', target(), 'compare']" [queryParams]="{ from: number, path: path().length ? pathText() : null }">Compare with now</a>
      }
      @if (mayUndo()) { <a [routerLink]="['/history', transaction().transaction]" [queryParams]="{ undo: true }">Undo</a> }
    </div>
  `,
  styles: 'tt-edits-table { margin-top: 8px; } .row:last-child { margin-top: 6px; }',
})
export class HistoryEntry {
  private readonly api = inject(Transactions);
  readonly transaction = input.required<Transaction>();
  /** Only what changed there is shown. */
  readonly target = input<string>();
  readonly path = input.required<Path>();

  protected readonly isOpen = signal(false);
  private readonly targets = computed(() => this.transaction().targets.map(({ target }) => target));
  protected readonly where = computed(() => {
    const names = this.targets().map(nameOf);
    return names.length > 5 ? `${names.slice(0, 3).join(', ')} and ${names.length - 3} more` : names.join(', ');
  });
  protected readonly mayUndo = mayUndo(this.targets);
  /** Of the chosen target, after this change. */
  protected readonly revision = computed(() => this.transaction().targets.find(({ target }) => target === this.target())?.revision);
  protected readonly pathText = computed(() => formatPath(this.path()));
  protected readonly edits = resource({
    params: () => (this.isOpen() ? this.transaction().transaction : undefined),
    loader: async ({ params, abortSignal }) => editsOf((await this.api.get(params, abortSignal)).targets).filter(edit => this.isWanted(edit.target, parsePath(edit.path))),
  });

  private isWanted(target: string, path: Path): boolean {
    return !this.target() || (target === this.target() && (contains(this.path(), path) || contains(path, this.path())));
  }
}
