import { Component, computed, inject, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Attention } from '../../frame/attention';
import { Basket } from '../../api/basket';
import { Connection } from '../../api/connection';
import { Events } from '../../api/events';
import { Schemas } from '../../api/schemas';
import { Session } from '../../api/session';
import { Target, Targets } from '../../api/targets';
import { Transaction, Transactions } from '../../api/transactions';
import { causesOf, openCount, verdict } from '../../model/alarms';
import { nameOf } from '../../model/objects';
import { Ago } from '../../ui/ago';
import { Cards } from '../../ui/cards';
import { Empty } from '../../ui/empty';
import { latest } from '../../ui/latest';
import { ProblemNote } from '../../ui/problem-note';
import { renewal } from '../../ui/renewal';
import { Sync } from '../../ui/sync';
import { AlarmSection } from './alarm-section';
import { WaitingSection } from './waiting-section';
import { Welcome } from './welcome';

const TARGETS_MAX = 60;
const CHANGES_MAX = 5;

/** The first page: the alarms, what waits for the reader, what is under way, and then the targets. */
@Component({
  selector: 'tt-start',
  imports: [Ago, AlarmSection, Cards, Empty, ProblemNote, RouterLink, Sync, WaitingSection, Welcome],
  templateUrl: './start.html',
  styleUrl: './start.scss',
})
export class StartPage {
  private readonly targets = inject(Targets);
  private readonly schemas = inject(Schemas);
  private readonly transactions = inject(Transactions);
  private readonly attention = inject(Attention);
  private readonly connection = inject(Connection);
  private readonly session = inject(Session);
  private readonly basket = inject(Basket);

  protected readonly all = resource({ loader: ({ abortSignal }) => this.targets.page({ limit: TARGETS_MAX }, abortSignal) });
  protected readonly shown = latest(this.all);
  private readonly changes = resource({ loader: async ({ abortSignal }) => (await this.transactions.list({ limit: CHANGES_MAX }, abortSignal)).transactions });
  protected readonly lately = latest(this.changes);

  /** A server without targets shows its administrator the first steps, which make changes of their own. */
  protected readonly isNew = computed(() => this.shown()?.count === 0 && this.session.isAdministrator());
  protected readonly verdict = computed(() => {
    const { alarms, waiting, waitingCount } = this.attention;
    const own = this.basket.count() && !this.isNew() ? 1 : 0;
    return verdict({
      isConnected: this.connection.state() === 'connected',
      alarms: alarms.value(),
      waiting: waitingCount() === undefined ? undefined : waitingCount()! + own,
      hasFailed: !!(alarms.failure() ?? waiting.failure()),
    });
  });
  protected readonly causes = computed(() => {
    const alarms = this.attention.alarms.value();
    return alarms && this.connection.state() === 'connected' ? causesOf(alarms, this.attention.label()) : '';
  });
  protected readonly isWell = computed(() => this.verdict().isWell);
  protected readonly isQuiet = computed(() => {
    const alarms = this.attention.alarms.value();
    return this.connection.state() === 'connected' && !(alarms && openCount(alarms)) && !this.attention.waitingCount();
  });

  private readonly models = computed(() => [...new Map((this.shown()?.entries ?? []).map(target => [modelOf(target), target])).values()], { equal: haveSameModels });
  /** What targets of a model are called, such as "Enterprises". */
  private readonly names = resource({
    params: () => this.models(),
    loader: async ({ params }) => {
      const roots = params.map(target => this.schemas.get(target, '/').catch(() => undefined));
      return new Map((await Promise.all(roots)).map((root, index) => [modelOf(params[index]), root?.['x-hint']?.plural]));
    },
  });
  protected readonly kinds = computed(() => {
    const names = this.names.hasValue() ? this.names.value() : undefined;
    const kinds = Map.groupBy(this.shown()?.entries ?? [], target => names?.get(modelOf(target)) ?? `Targets with the model \u201c${target.model}\u201d`);
    return [...kinds].map(([name, targets]) => ({ name, targets }));
  });

  constructor() {
    inject(Events).on(
      ({ name }) => name === 'target' || name === 'target-gone',
      renewal(this.all),
    );
    inject(Events).on(
      ({ name }) => name === 'transaction',
      renewal(this.changes),
    );
    this.attention.show();
  }

  protected where({ targets }: Transaction): string {
    return targets.map(({ target }) => nameOf(target)).join(', ');
  }
}

function modelOf({ model, version }: Target): string {
  return `${model} ${version}`;
}

function haveSameModels(some: Target[], others: Target[]): boolean {
  return some.length === others.length && some.every(({ model, version }, index) => model === others[index].model && version === others[index].version);
}
