import { Component, computed, inject, input, linkedSignal, resource } from '@angular/core';
import { Router } from '@angular/router';
import { Events } from '../../api/events';
import { Transaction, Transactions } from '../../api/transactions';
import { Place } from '../../frame/place';
import { named } from '../../model/objects';
import { parsePath } from '../../model/path';
import { Ago } from '../../ui/ago';
import { Crumbs } from '../../ui/crumbs';
import { Empty } from '../../ui/empty';
import { PERIODS, sinceDays } from '../../ui/periods';
import { ProblemNote } from '../../ui/problem-note';
import { renewal } from '../../ui/renewal';
import { HistoryEntry } from './history-entry';

/** What was committed, the newest first: everything, or what concerns a target, an object, a person, a time. */
@Component({
  selector: 'tt-history',
  imports: [Ago, Crumbs, Empty, HistoryEntry, ProblemNote],
  templateUrl: './history.html',
  styleUrl: './history.scss',
})
export class HistoryPage {
  private readonly api = inject(Transactions);
  private readonly router = inject(Router);
  private readonly lastTarget = inject(Place).at()?.target;
  readonly target = input<string>();
  readonly path = input<string>();
  readonly principal = input<string>();
  readonly comment = input<string>();
  readonly days = input<string>();

  protected readonly periods = PERIODS;
  protected readonly place = computed(() => parsePath(this.path() ?? ''));
  protected readonly heading = computed(() => (this.place().length ? `History of ${named(this.target()!, this.place()).name}` : 'History'));
  private readonly filter = computed(() => ({
    target: this.target(),
    path: this.path(),
    principal: this.principal(),
    comment: this.comment(),
    since: sinceDays(this.days()),
  }));
  protected readonly before = linkedSignal<unknown, number | undefined>({ source: this.filter, computation: () => undefined });
  protected readonly page = resource({
    params: () => ({ limit: 30, before: this.before(), ...this.filter() }),
    loader: ({ params, abortSignal }) => this.api.list(params, abortSignal),
  });
  /** Older pages are added below those that are shown. */
  protected readonly shown = linkedSignal<Transaction[] | undefined, Transaction[]>({
    source: () => (this.page.hasValue() ? this.page.value().transactions : undefined),
    computation: (next, previous) => (this.before() === undefined ? (next ?? previous?.value ?? []) : [...(previous?.value ?? []), ...(next ?? [])]),
  });

  /** Whom and what one can choose: those that were seen here. */
  protected readonly known = linkedSignal<Transaction[], { people: string[]; targets: string[] }>({
    source: this.shown,
    computation: (shown, previous) => ({
      people: distinct([this.principal(), ...(previous?.value.people ?? []), ...shown.map(transaction => transaction.principal)]),
      targets: distinct([this.target(), this.lastTarget, ...(previous?.value.targets ?? []), ...shown.flatMap(({ targets }) => targets.map(({ target }) => target))]),
    }),
  });

  constructor() {
    const renew = renewal(this.page);
    inject(Events).on(
      event => event.name === 'transaction' || event.name === 'answer',
      () => this.before() === undefined && renew(),
    );
  }

  /** The choice is in the URL. Another target has other paths. */
  protected choose(name: 'target' | 'principal' | 'comment' | 'days', value: string): void {
    const path = name === 'target' ? { path: null } : {};
    void this.router.navigate([], { queryParams: { [name]: value || null, ...path }, queryParamsHandling: 'merge' });
  }
}

function distinct(names: (string | undefined)[]): string[] {
  return [...new Set(names.filter(name => name !== undefined))].sort();
}
