import { Component, computed, inject, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Attention } from '../../frame/attention';
import { Basket } from '../../api/basket';
import { Connection } from '../../api/connection';
import { Events } from '../../api/events';
import { Overview } from '../../api/overview';
import { Session } from '../../api/session';
import { Transaction, Transactions } from '../../api/transactions';
import { causesOf, openCount, verdict } from '../../model/alarms';
import { nameOf } from '../../model/objects';
import { Ago } from '../../ui/ago';
import { Cards } from '../../ui/cards';
import { Empty } from '../../ui/empty';
import { latest } from '../../ui/latest';
import { ProblemNote } from '../../ui/problem-note';
import { renewal } from '../../ui/renewal';
import { refresh } from '../../ui/refresh';
import { ChangeTitle } from '../../ui/change-title';
import { AlarmSection } from './alarm-section';
import { DoctorSection } from './doctor-section';
import { NetworkSection } from './network-section';
import { WaitingSection } from './waiting-section';
import { Welcome } from './welcome';

/** No event tells of the state of a device. */
const PACE = 10_000;
const CHANGES_MAX = 5;

/** The first page: the alarms, what waits for the reader, what is under way, and then the network. */
@Component({
  selector: 'tt-start',
  imports: [Ago, AlarmSection, Cards, ChangeTitle, DoctorSection, Empty, NetworkSection, ProblemNote, RouterLink, WaitingSection, Welcome],
  templateUrl: './start.html',
  styleUrl: './start.scss',
})
export class StartPage {
  private readonly overview = inject(Overview);
  private readonly transactions = inject(Transactions);
  private readonly attention = inject(Attention);
  private readonly connection = inject(Connection);
  protected readonly session = inject(Session);
  private readonly basket = inject(Basket);

  protected readonly all = resource({ loader: ({ abortSignal }) => this.overview.kinds(undefined, abortSignal) });
  protected readonly shown = latest(this.all);
  private readonly changes = resource({ loader: async ({ abortSignal }) => (await this.transactions.list({ limit: CHANGES_MAX }, abortSignal)).transactions });
  protected readonly lately = latest(this.changes);

  /** A server without targets shows its administrator the first steps, which make changes of their own. */
  protected readonly isNew = computed(() => this.shown()?.length === 0 && this.session.isAdministrator());
  protected readonly verdict = computed(() => {
    const { alarms, waiting, waitingCount } = this.attention;
    const own = this.basket.count() && !this.isNew() ? 1 : 0;
    return verdict({
      isConnected: this.connection.state() === 'connected',
      alarms: alarms.value(),
      waiting: waitingCount() === undefined ? undefined : waitingCount()! + own,
      hasFailed: !!(alarms.failure() ?? waiting.failure() ?? this.all.error()),
      figures: this.shown()?.flatMap(({ figures }) => figures),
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

  constructor() {
    inject(Events).on(
      ({ name }) => name === 'target' || name === 'target-gone',
      renewal(this.all),
    );
    inject(Events).on(
      ({ name }) => name === 'transaction',
      renewal(this.changes),
    );
    refresh(() => this.all.reload(), PACE);
    this.attention.show();
  }

  protected where({ targets }: Transaction): string {
    return targets.map(({ target }) => nameOf(target)).join(', ');
  }
}
