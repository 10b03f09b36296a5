import { Component, computed, inject, input, resource, signal } from '@angular/core';
import { Router } from '@angular/router';
import { Basket } from '@portal/api/basket';
import { Configurations } from '@portal/api/configurations';
import { SYSTEM } from '@portal/api/targets';
import { INSTANCES } from '@portal/api/workflows';
import { someNames } from '@portal/model/names';
import { parsePath } from '@portal/model/path';
import { writeAccess } from '@portal/ui/access';
import { Attempt } from '@portal/ui/attempt';
import { ProblemNote } from '@portal/ui/problem-note';
import { Rollouts } from './rollouts-api';
import { linkOf } from './words';
import { MASK } from '@portal/model/values';

const POLICIES = parsePath('/system/rollouts/policy');
/** By the sizes that the server takes. */
const WAVES = [
  { sizes: '1', text: 'One target, then the rest' },
  { sizes: '1,25%', text: 'One target, 25 %, then the rest' },
  { sizes: '50%', text: 'Two halves' },
  { sizes: '25%,25%,25%', text: 'Four quarters' },
  { sizes: Array(9).fill('10%').join(), text: 'Ten tenths' },
];

/** Sends the basket to its targets in waves, after a preview of the waves. */
@Component({
  selector: 'tt-start-rollout',
  imports: [ProblemNote],
  templateUrl: './start-rollout.html',
  styles: ':host { display: contents; } .row { justify-content: flex-end; } li, p { overflow-wrap: anywhere; }',
})
export class StartRollout {
  private readonly api = inject(Rollouts);
  private readonly basket = inject(Basket);
  private readonly configurations = inject(Configurations);
  private readonly router = inject(Router);
  readonly comment = input.required<string>();
  readonly isReady = input.required<boolean>();
  readonly attempt = input.required<Attempt>();

  protected readonly someNames = someNames;
  private readonly write = writeAccess(signal(SYSTEM), signal(INSTANCES));
  private readonly operations = computed(() =>
    this.basket.changes().map(({ operation, target, path, value }) => ({ operation, target, path, ...(operation === 'move' ? (value as object) : { value }) })),
  );
  protected readonly isOffered = computed(() => {
    const targets = new Set(this.operations().map(({ target }) => target));
    return this.write() === 'all' && targets.size > 1 && !targets.has(SYSTEM);
  });
  /** The server masks the secrets of a change set, so they cannot be sent on. */
  protected readonly hasSecret = computed(() => JSON.stringify(this.operations()).includes(MASK));
  protected readonly isOpen = signal(false);
  protected readonly policy = signal<string | undefined>(undefined);
  protected readonly choices = WAVES;
  protected readonly waves = signal<string | undefined>(undefined);
  private readonly pace = computed(() => ({ policy: this.policy(), waves: this.waves() }));
  protected readonly policies = resource({
    params: () => this.isOpen() || undefined,
    loader: async () => (await this.configurations.list<{ name: string }>(SYSTEM, POLICIES, { fields: 'name' })).entries,
  });
  protected readonly plan = resource({
    params: () =>
      this.isOpen() && this.isOffered() && !this.hasSecret() ? { operations: this.operations(), pace: this.pace() } : undefined,
    loader: ({ params }) => this.api.previewChange(params.operations, params.pace),
  });

  protected async start(): Promise<void> {
    await this.attempt().run(async () => {
      const rollout = await this.api.startChange(this.operations(), this.comment(), this.pace());
      await this.basket.discard().finally(() => this.router.navigate(linkOf(rollout)));
    });
  }
}
