import { Component, computed, inject, signal, viewChild } from '@angular/core';
import { Router, RouterLink } from '@angular/router';
import { Approvals, approvers } from '../../api/approvals';
import { Conflict } from '../../api/problem';
import { Basket } from '../../api/basket';
import { AcceptEffects } from '../../ui/accept-effects';
import { Attempt } from '../../ui/attempt';
import { CommandCard } from '../../ui/command-card';
import { ConfirmWithin } from '../../ui/confirm-within';
import { EditsTable } from '../../ui/edits-table';
import { EffectsNote } from '../../ui/effects-note';
import { Empty } from '../../ui/empty';
import { latest } from '../../ui/latest';
import { Pill } from '../../ui/pill';
import { ProblemNote } from '../../ui/problem-note';
import { ViolationNote } from '../../ui/violation-note';
import { ConflictNote } from './conflict-note';

/** The basket: what was changed, whether it can be committed, and the commit. */
@Component({
  selector: 'tt-changes',
  imports: [AcceptEffects, CommandCard, ConfirmWithin, ConflictNote, EditsTable, EffectsNote, Empty, Pill, ProblemNote, RouterLink, ViolationNote],
  templateUrl: './changes.html',
  styleUrl: './changes.scss',
})
export class ChangesPage {
  private readonly router = inject(Router);
  private readonly approvals = inject(Approvals);
  protected readonly basket = inject(Basket);

  protected readonly comment = signal('');
  protected readonly confirmWithin = signal<number | undefined>(undefined);
  protected readonly attempt = new Attempt();
  /** Whether somebody wants to discard everything, until they have said so again. */
  protected readonly isDiscarding = signal(false);
  protected readonly review = this.basket.review;
  /** The page stays as it is while the changes are checked again. */
  protected readonly shown = latest(this.review, this.basket.id);
  protected readonly edits = computed(() => this.shown()?.edits ?? []);
  private readonly table = viewChild(EditsTable);
  /** What the history says where nobody says why. */
  protected readonly summary = computed(() => {
    const [first, ...others] = this.table()?.rows() ?? [];
    if (!first) return '';
    const verb = first.edit.before === undefined ? 'Set' : first.edit.after === undefined ? 'Remove' : 'Change';
    const what = [first.name, first.leaf].filter(Boolean).join(', ');
    return `${first.leaf || verb !== 'Set' ? verb : 'Add'} ${what}${others.length ? ` and ${others.length} more` : ''}`;
  });
  protected readonly heading = computed(() => `${this.edits().length} change${this.edits().length === 1 ? '' : 's'}, not committed yet`);

  /** Who has to approve it; empty if nobody has to. */
  protected readonly approvers = computed(() => approvers(this.shown()?.approvalRules ?? []));

  constructor() {
    this.review.reload(); // others may have changed the same places since
  }

  protected undo(place: { target: string; path: string }): Promise<void> {
    return this.run(() => this.basket.undo(place.target, place.path));
  }

  /** Makes the same change again, on what stands there now. */
  protected keepMine({ target, path, mine }: Conflict): Promise<void> {
    return this.run(() => this.basket.add([mine === undefined ? { operation: 'delete', target, path } : { operation: 'replace', target, path, value: mine }]));
  }

  protected discard(): Promise<void> {
    this.isDiscarding.set(false);
    return this.run(() => this.basket.discard());
  }

  protected commit(): Promise<void> {
    return this.run(async () => {
      const { transaction } = await this.basket.commit(this.comment().trim() || this.summary(), this.confirmWithin());
      await this.router.navigate(transaction ? ['/history', transaction] : ['/']);
    });
  }

  protected requestApproval(): Promise<void> {
    return this.run(async () => {
      const { id } = await this.approvals.request(this.basket.id()!, this.comment().trim() || this.summary());
      await this.router.navigate(['/approvals', id]);
      await this.basket.load();
    });
  }

  private async run(action: () => Promise<unknown>): Promise<void> {
    if (!(await this.attempt.run(action))) this.review.reload();
  }
}
