import { computed, DestroyRef, inject, Injectable } from '@angular/core';
import { AlarmList } from '../model/alarms';
import { Approval } from './approvals';
import { Http, Query } from './http';
import { PendingCommit } from './pending-commits';
import { Poll } from './poll';
import { Session } from './session';
import { url } from './url';
import { Instance } from './workflows';

const ALARMS_MAX = 200;
const RUNNING_MAX = 1000;
const PATIENCE = 8000;

/** What waits for this person. */
export interface Waiting {
  /** Requests of others to approve, and their own ones that are approved and not committed. */
  approvals: Approval[];
  /** Of control loops. */
  proposals: Approval[];
  confirmations: PendingCommit[];
  /** Workflows that ask one of their groups. */
  questions: Instance[];
}

/** All that needs somebody, for the first page and for the counts of the menu. */
@Injectable({ providedIn: 'root' })
export class Attention {
  private readonly http = inject(Http);
  private readonly session = inject(Session);
  /** Other pages need only the counts, and not as soon. */
  private isShown = false;

  readonly alarms = new Poll(
    signal => this.list(false, signal),
    () => (this.isShown ? 2000 : 5000),
    PATIENCE,
  );
  readonly waiting = new Poll(
    signal => this.waitingFor(signal),
    () => (this.isShown ? 4000 : 10_000),
    PATIENCE,
  );
  readonly waitingCount = computed(() => this.waiting.value() && Object.values(this.waiting.value()!).flat().length);

  /** To be called while the page that shows all of it is constructed. What was read for the menu is too old for that. */
  show(): void {
    this.isShown = true;
    inject(DestroyRef).onDestroy(() => (this.isShown = false));
    this.alarms.value.set(undefined);
    this.waiting.value.set(undefined);
    this.renew();
  }

  renew(): void {
    void this.alarms.now();
    void this.waiting.now();
  }

  list(shelved: boolean, signal: AbortSignal): Promise<AlarmList> {
    return this.get(url('/api/v1/alarms'), signal, { limit: this.isShown ? ALARMS_MAX : 1, shelved: shelved || undefined });
  }

  private async waitingFor(signal: AbortSignal): Promise<Waiting> {
    const { name, groups = [] } = this.session.person() ?? {};
    const [{ changeRequests }, { commits }, { instances }] = await Promise.all([
      this.get<{ changeRequests: Approval[] }>(url('/api/v1/change-requests'), signal),
      this.get<{ commits: PendingCommit[] }>(url('/api/v1/pending-commits'), signal),
      this.get<{ instances: Instance[] }>(url('/api/v1/workflow-instances'), signal, { status: 'running', limit: RUNNING_MAX }),
    ]);
    const mine = changeRequests.filter(
      one => (one.status === 'waiting' && one.mayDecide) || (one.status === 'approved' && one.author === name && one.changeSet),
    );
    return {
      approvals: mine.filter(one => one.committer !== 'reviewer'),
      proposals: mine.filter(one => one.committer === 'reviewer'),
      confirmations: commits.filter(one => one['may-decide']),
      questions: instances.filter(({ waiting }) => waiting?.group && groups.includes(waiting.group)),
    };
  }

  private async get<T>(address: string, signal: AbortSignal, query?: Query): Promise<T> {
    return (await this.http.send<T>('GET', address, { query, signal, isBackground: true })).body;
  }
}
