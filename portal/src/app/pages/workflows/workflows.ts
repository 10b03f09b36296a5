import { Component, computed, inject, input, resource, signal } from '@angular/core';
import { Router, RouterLink } from '@angular/router';
import { SYSTEM } from '../../api/targets';
import { Included, Instance, INSTANCES, WORKFLOWS, Workflows } from '../../api/workflows';
import { Basket } from '../../api/basket';
import { label } from '../../model/names';
import { formatPath } from '../../model/path';
import { writeAccess } from '../../ui/access';
import { Ago } from '../../ui/ago';
import { Attempt } from '../../ui/attempt';
import { Empty } from '../../ui/empty';
import { Icon } from '../../ui/icon';
import { latest } from '../../ui/latest';
import { ProblemNote } from '../../ui/problem-note';
import { refresh } from '../../ui/refresh';
import { WorkflowStatus } from './status';
import { standing } from './words';
import { AddSetting } from '../../ui/add-setting';

/** What can be started, what runs, and what could be added. */
@Component({
  selector: 'tt-workflows',
  imports: [AddSetting, Ago, Empty, Icon, ProblemNote, RouterLink, WorkflowStatus],
  templateUrl: './workflows.html',
  styles: `
    :host > .card, tt-problem { margin-top: 16px; }
    h2 { margin-top: 0; }
    :host > h2, :host > .row { margin-top: 28px; }
    .row select { width: auto; }
    .more { margin-top: 20px; }
  `,
})
export class WorkflowsPage {
  private readonly api = inject(Workflows);
  private readonly router = inject(Router);
  private readonly basket = inject(Basket);
  protected readonly attempt = new Attempt();
  protected readonly standing = standing;
  protected readonly definitions = { path: formatPath(WORKFLOWS) };
  /** Only instances that are so. */
  readonly status = input<Instance['status']>();

  protected readonly states = [
    { value: '', text: 'All' },
    { value: 'running', text: 'Running' },
    { value: 'failed', text: 'Failed' },
    { value: 'completed', text: 'Done' },
    { value: 'compensated', text: 'Undone' },
    { value: 'cancelled', text: 'Stopped' },
  ];
  private readonly steer = writeAccess(signal(SYSTEM), signal(INSTANCES));
  protected readonly maySteer = computed(() => this.steer() === 'all');
  private readonly define = writeAccess(signal(SYSTEM), signal(WORKFLOWS));
  protected readonly mayDefine = computed(() => this.define() === 'all');

  protected readonly all = resource({ loader: ({ abortSignal }) => this.api.list(abortSignal) });
  protected readonly instances = resource({ params: () => ({ status: this.status() }), loader: ({ params, abortSignal }) => this.api.instances(params, abortSignal) });
  protected readonly shown = latest(this.instances, this.status);
  private readonly included = resource({ loader: () => this.api.included() });
  protected readonly missing = computed(() => {
    if (!this.mayDefine() || !this.all.hasValue() || !this.included.hasValue()) return [];
    const known = new Set(this.all.value().map(({ name }) => name));
    return this.included.value().filter(({ name, add }) => !known.has(name) && !this.basket.changes().some(({ path }) => path === add.path));
  });

  constructor() {
    refresh(() => this.instances.reload());
  }

  protected title({ workflow }: Instance): string {
    return (this.all.hasValue() && this.all.value().find(({ name }) => name === workflow)?.title) || label(workflow);
  }

  /** The choice is in the URL. */
  protected choose(status: string): void {
    void this.router.navigate([], { queryParams: { status: status || null } });
  }

  protected add({ add }: Included): Promise<boolean> {
    return this.attempt.run(async () => {
      await this.basket.add([add]);
      await this.router.navigate(['/changes']);
    });
  }
}
