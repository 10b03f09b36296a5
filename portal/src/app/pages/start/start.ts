import { Component, computed, inject, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Events } from '../../api/events';
import { Rights } from '../../api/rights';
import { Schemas } from '../../api/schemas';
import { Session } from '../../api/session';
import { SYSTEM, Target, Targets } from '../../api/targets';
import { Transaction, Transactions } from '../../api/transactions';
import { INSTANCES, Instance, Workflows } from '../../api/workflows';
import { Basket } from '../../api/basket';
import { label, plural } from '../../model/names';
import { nameOf } from '../../model/objects';
import { Ago } from '../../ui/ago';
import { Empty } from '../../ui/empty';
import { latest } from '../../ui/latest';
import { Pill } from '../../ui/pill';
import { ProblemNote } from '../../ui/problem-note';
import { refresh } from '../../ui/refresh';
import { renewal } from '../../ui/renewal';
import { Sync } from '../../ui/sync';
import { StuckTarget } from './stuck-target';
import { Welcome } from './welcome';

const STUCK_MAX = 10;
const TARGETS_MAX = 60;
const CHANGES_MAX = 5;
const RUNNING_MAX = 1000;
/** Nothing tells of workflows: they are asked for again and again. */
const WORKFLOWS_PACE = 10_000;

/** The first page: what somebody has to look at now, then whether everything is in effect. */
@Component({
  selector: 'tt-start',
  imports: [Ago, Empty, Pill, ProblemNote, RouterLink, StuckTarget, Sync, Welcome],
  templateUrl: './start.html',
  styleUrl: './start.scss',
})
export class StartPage {
  private readonly targets = inject(Targets);
  private readonly schemas = inject(Schemas);
  private readonly transactions = inject(Transactions);
  private readonly workflows = inject(Workflows);
  private readonly rights = inject(Rights);
  protected readonly session = inject(Session);
  protected readonly basket = inject(Basket);

  protected readonly stuck = resource({ loader: ({ abortSignal }) => this.targets.stuck(STUCK_MAX, abortSignal) });
  private readonly partly = resource({ loader: ({ abortSignal }) => this.targets.page({ limit: 1, filter: 'state/partly-in-effect = true' }, abortSignal) });
  protected readonly all = resource({ loader: ({ abortSignal }) => this.targets.page({ limit: TARGETS_MAX }, abortSignal) });
  protected readonly shown = latest(this.all);
  private readonly changes = resource({ loader: async ({ abortSignal }) => (await this.transactions.list({ limit: CHANGES_MAX }, abortSignal)).transactions });
  protected readonly lately = latest(this.changes);
  private readonly shownStuck = latest(this.stuck);
  /** What is refused comes first: waiting helps the others. */
  protected readonly needy = computed(() => {
    const { entries, count } = this.shownStuck() ?? { entries: [], count: 0 };
    const isRefused = (target: Target) => target.state?.sync === 'refused';
    return { entries: [...entries.filter(isRefused), ...entries.filter(target => !isRefused(target))], count };
  });

  /** Workflows that ask this person, or that have failed and wait for somebody's decision. */
  private readonly waiting = resource({ loader: ({ abortSignal }) => this.waitingFor(abortSignal) });
  protected readonly workflowsInNeed = latest(this.waiting);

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
    const kinds = Map.groupBy(this.shown()?.entries ?? [], target => names?.get(modelOf(target)) ?? plural(target.model));
    return [...kinds].map(([name, targets]) => ({ name, targets }));
  });
  protected readonly heading = computed(() => {
    const count = this.needy().count + (this.workflowsInNeed()?.length ?? 0) + (this.basket.count() ? 1 : 0);
    if (count) return count === 1 ? 'One thing needs you' : `${count} things need you`;
    if (this.partly.hasValue() && this.partly.value().count) return 'Some values are not in effect';
    return this.shown()?.count ? 'Everything is in effect' : 'Welcome';
  });
  private readonly review = latest(this.basket.review, this.basket.id);
  /** As their page counts them. */
  protected readonly unfinished = computed(() => {
    const count = this.review()?.edits.length;
    return count === 1 ? 'Your change' : count ? `Your ${count} changes` : 'Your changes';
  });
  protected readonly changedTargets = computed(() => {
    const names = new Set(this.basket.changes().map(({ target }) => (nameOf(target))));
    return [...names].join(', ');
  });

  constructor() {
    inject(Events).on(
      ({ name }) => name === 'target' || name === 'target-gone',
      renewal(this.stuck, this.partly, this.all),
    );
    inject(Events).on(
      ({ name }) => name === 'transaction',
      renewal(this.changes),
    );
    refresh(() => this.waiting.reload(), WORKFLOWS_PACE);
  }

  private async waitingFor(signal: AbortSignal): Promise<Instance[]> {
    const groups = this.session.person()?.groups ?? [];
    const maySteer = (await this.rights.access('write', SYSTEM, INSTANCES)) === 'all';
    const [running, failed] = await Promise.all([
      this.workflows.instances({ status: 'running', limit: RUNNING_MAX }, signal),
      maySteer ? this.workflows.instances({ status: 'failed', limit: STUCK_MAX }, signal) : { instances: [] },
    ]);
    return [...running.instances.filter(({ waiting }) => waiting?.group && groups.includes(waiting.group)), ...failed.instances];
  }

  protected name({ workflow, key }: Instance): string {
    return key ? `${label(workflow)}, ${key}` : label(workflow);
  }

  protected where({ targets }: Transaction): string {
    return targets.map(({ target }) => nameOf(target)).join(', ');
  }

  protected reload(): void {
    this.stuck.reload();
    this.all.reload();
    this.partly.reload();
  }
}

function modelOf({ model, version }: Target): string {
  return `${model} ${version}`;
}

function haveSameModels(some: Target[], others: Target[]): boolean {
  return some.length === others.length && some.every(({ model, version }, index) => model === others[index].model && version === others[index].version);
}
