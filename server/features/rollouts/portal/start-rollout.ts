import { Component, computed, inject, input, resource, signal } from '@angular/core';
import { Router } from '@angular/router';
import { Basket } from '@portal/api/basket';
import { Configurations } from '@portal/api/configurations';
import { SYSTEM } from '@portal/api/targets';
import { INSTANCES } from '@portal/api/workflows';
import { requestOf } from '@portal/model/commands';
import { someNames } from '@portal/model/names';
import { parsePath } from '@portal/model/path';
import { writeAccess } from '@portal/ui/access';
import { Attempt } from '@portal/ui/attempt';
import { ProblemNote } from '@portal/ui/problem-note';
import { Rollouts } from './rollouts-api';
import { Verify, VerifyOptions } from './verify-options';
import { Problem } from '@portal/api/problem';
import { MessagePipe } from '@portal/ui/message-pipe';
import { linkOf } from './words';
import { MASK } from '@portal/model/values';

const POLICIES = parsePath('/system/rollouts/policy');
const UNVERIFIABLE = 'cannot be verified';
/** Each choice has the sizes as the server takes them. */
const WAVES = [
  { sizes: '1', text: 'One target, then the rest' },
  { sizes: '1,25%', text: 'One target, 25 %, then the rest' },
  { sizes: '50%', text: 'Two halves' },
  { sizes: '25%,25%,25%', text: 'Four quarters' },
  { sizes: Array(9).fill('10%').join(), text: 'Ten tenths' },
];

/** Sends the basket to its targets with a verification or in waves, after a preview. */
@Component({
  selector: 'tt-start-rollout',
  imports: [MessagePipe, ProblemNote, VerifyOptions],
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
  private readonly operations = computed(() => this.basket.changes().map(requestOf));
  private readonly targets = computed(() => new Set(this.operations().map(({ target }) => target)));
  protected readonly isOffered = computed(() => this.targets().size > 0 && !this.targets().has(SYSTEM));
  protected readonly offersWaves = computed(() => this.write() === 'all' && this.targets().size > 1);
  /** The server masks the secrets of a change set, so they cannot be sent on. */
  protected readonly hasSecret = computed(() => JSON.stringify(this.operations()).includes(MASK));
  protected readonly way = signal<'verify' | 'waves' | undefined>(undefined);
  protected readonly policy = signal<string | undefined>(undefined);
  protected readonly choices = WAVES;
  protected readonly waves = signal<string | undefined>(undefined);
  protected readonly verifiesWaves = signal(true);
  protected readonly options = signal<Verify>({});
  /** Why the waves cannot be verified; they can still go out without that. */
  protected readonly obstacle = signal('');
  private readonly pace = computed(() => ({ policy: this.policy(), waves: this.waves() }));
  private readonly wanted = computed(() => ({
    operations: this.operations(),
    verify: this.way() === 'verify' || this.verifiesWaves() ? this.options() : undefined,
  }));
  protected readonly policies = resource({
    params: () => this.way() === 'waves' || undefined,
    loader: async () => (await this.configurations.list<{ name: string }>(SYSTEM, POLICIES, { fields: 'name' })).entries,
  });
  protected readonly plan = resource({
    params: () =>
      this.way() && this.isOffered() && !this.hasSecret() ? { way: this.way(), wanted: this.wanted(), pace: this.pace() } : undefined,
    loader: async ({ params: { way, wanted, pace } }) => {
      if (way === 'verify') {
        const { changed, watched, unwatched, warnings } = await this.api.verify(wanted, '', true);
        return { waves: [], isEmpty: !changed, watched, unwatched, warnings };
      }
      try {
        const planned = await this.api.previewChange(wanted, pace);
        return { ...planned, isEmpty: !planned.waves.length };
      } catch (error) {
        const { message } = Problem.from(error);
        if (!wanted.verify || !message.includes(UNVERIFIABLE)) throw error;
        this.obstacle.set(message);
        this.verifiesWaves.set(false);
        return undefined;
      }
    },
  });

  protected toggle(way: 'verify' | 'waves'): void {
    this.way.update(open => (open === way ? undefined : way));
  }

  protected async start(): Promise<void> {
    await this.attempt().run(async () => {
      const id =
        this.way() === 'verify'
          ? (await this.api.verify(this.wanted(), this.comment(), false)).rollout
          : (await this.api.startChange(this.wanted(), this.comment(), this.pace())).id;
      await this.basket.discard().finally(() => id && this.router.navigate(linkOf({ target: SYSTEM, id })));
    });
  }
}
