import { Component, computed, inject, input, linkedSignal, resource } from '@angular/core';
import { Router, RouterLink } from '@angular/router';
import { Archive, GoBack } from '../../api/archive';
import { Edit } from '../../api/change-sets';
import { editsOf, Transactions } from '../../api/transactions';
import { Basket } from '../../api/basket';
import { named } from '../../model/objects';
import { contains, parsePath } from '../../model/path';
import { Ago } from '../../ui/ago';
import { Attempt } from '../../ui/attempt';
import { Crumbs } from '../../ui/crumbs';
import { EditsTable } from '../../ui/edits-table';
import { Empty } from '../../ui/empty';
import { ProblemNote } from '../../ui/problem-note';
import { RestoreCard } from '../device/restore-card';

const REVISIONS_MAX = 100;

/**
 * The difference between two revisions of a target, or of an object in it, and the way back to the older one. For a device with an archive, a
 * revision stands for all that the device had when it got that revision.
 */
@Component({
  selector: 'tt-compare',
  imports: [Ago, Crumbs, EditsTable, Empty, ProblemNote, RestoreCard, RouterLink],
  templateUrl: './compare.html',
  styleUrl: './compare.scss',
})
export class ComparePage {
  private readonly archive = inject(Archive);
  private readonly transactions = inject(Transactions);
  private readonly basket = inject(Basket);
  private readonly router = inject(Router);
  readonly target = input.required<string>();
  readonly path = input<string>();
  readonly from = input<string>();
  readonly to = input<string>();

  protected readonly place = computed(() => parsePath(this.path() ?? ''));
  protected readonly what = computed(() => (this.place().length ? named(this.target(), this.place()).name : this.target()));
  protected readonly attempt = new Attempt();
  /** The revisions that changed this, the newest first. */
  protected readonly revisions = resource({
    params: () => ({ target: this.target(), path: this.path(), limit: REVISIONS_MAX }),
    loader: async ({ params, abortSignal }) => {
      const { transactions } = await this.transactions.list(params, abortSignal);
      return transactions.map(change => {
        const part = change.targets.find(({ target }) => target === params.target)!;
        return { ...change, revision: part.revision, previous: part['previous-revision'] ?? part.revision - 1 };
      });
    },
  });
  /** Without a choice, what the last change did. */
  protected readonly sides = computed(() => {
    if (!this.revisions.hasValue()) return undefined;
    const newest = this.revisions.value()[0];
    return { from: Number(this.from()) || newest?.previous || newest?.revision || 1, to: Number(this.to()) || undefined };
  });
  protected readonly options = computed(() => {
    const known = this.revisions.hasValue() ? this.revisions.value() : [];
    const chosen = [this.sides()?.from, this.sides()?.to].filter(revision => revision !== undefined);
    const others = chosen.filter(revision => !known.some(change => change.revision === revision));
    return [
      ...known.map(change => ({ revision: change.revision, text: `${change.revision}: ${change.comment || change.principal}` })),
      ...others.map(revision => ({ revision, text: String(revision) })),
    ].sort((a, b) => b.revision - a.revision);
  });
  protected readonly difference = resource({
    params: () => this.sides(),
    loader: async ({ params: { from, to }, abortSignal }) => {
      const found = await this.archive.difference(this.target(), { from, to, device: true, read: true }, abortSignal);
      return { ...found, edits: this.here(editsOf([found])) };
    },
  });
  /** The time of the older side, if devices are compared. */
  protected readonly time = computed(() => (this.difference.hasValue() ? this.difference.value().from.time : undefined));
  protected readonly back = linkedSignal<unknown, GoBack | undefined>({ source: this.sides, computation: () => undefined });

  /** A change of something around the object counts too: it may have come or gone with it. */
  private here(edits: Edit[]): Edit[] {
    return edits.filter(edit => contains(this.place(), parsePath(edit.path)) || contains(parsePath(edit.path), this.place()));
  }

  protected choose(side: 'from' | 'to', revision: string): void {
    void this.router.navigate([], { queryParams: { [side]: revision || null }, queryParamsHandling: 'merge' });
  }

  /** The server finds what leads back to the older revision. That is reviewed like any other change. */
  protected async restore(): Promise<void> {
    if (this.time()) return this.back.set({ target: this.target(), revision: this.sides()!.from, path: this.path() });
    await this.attempt.run(async () => {
      await this.basket.goBack(this.target(), this.sides()!.from, this.path());
      await this.router.navigate(['/changes']);
    });
  }
}
