import { Component, computed, inject, input, resource, signal } from '@angular/core';
import { People } from '../../api/people';
import { Session } from '../../api/session';
import { Loop } from '../../api/telemetry';
import { groupOf } from '../../model/groups';
import { Attempt } from '../../ui/attempt';
import { CopyButton } from '../../ui/copy-button';
import { latest } from '../../ui/latest';
import { ProblemNote } from '../../ui/problem-note';

const TOKEN_DAYS = 90;

/** Offers an administrator the service account and the token that a loop lacks. Its guard rails are in effect by then. */
@Component({
  selector: 'tt-missing-accounts',
  imports: [CopyButton, ProblemNote],
  template: `
    @for (loop of missing(); track loop.name) {
      <div class="card row">
        <span class="grow">
          <b>{{ loop.name }} cannot sign in yet.</b> It needs a service account, as operator of {{ loop.target.join(', ') }}.
        </span>
        <button type="button" class="button main" [disabled]="attempt.isBusy()" (click)="create(loop)">Create account and token</button>
      </div>
    }
    @if (attempt.failure(); as error) {
      <tt-problem [error]="error" />
    }
    @for (made of tokens(); track made.name) {
      <div class="card row" role="status">
        <span>The token of {{ made.name }}, good for {{ days }} days. <b>It is shown only now.</b></span>
        <code>{{ made.token }}</code>
        <tt-copy-button [text]="made.token" />
      </div>
    }
  `,
  styles: '.card, tt-problem { margin-top: 16px; border-color: var(--accent); overflow-wrap: anywhere; } span { min-width: 220px; }',
})
export class MissingAccounts {
  private readonly people = inject(People);
  private readonly session = inject(Session);
  readonly loops = input.required<Loop[]>();

  protected readonly days = TOKEN_DAYS;
  protected readonly attempt = new Attempt();
  protected readonly tokens = signal<{ name: string; token: string }[]>([]);
  private readonly read = resource({
    params: () => this.session.isAdministrator() || undefined,
    loader: ({ abortSignal }) => this.people.list('service-accounts', abortSignal),
  });
  private readonly accounts = latest(this.read);
  protected readonly missing = computed(() => this.loops().filter(loop => this.accounts()?.every(({ name }) => name !== loop.name)));

  protected async create({ name, target }: Loop): Promise<void> {
    await this.attempt.run(async () => {
      await this.people.add('service-accounts', name, { groups: target.map(one => groupOf({ role: 'operator', target: one })) });
      const token = await this.people.addToken(name, 'first', TOKEN_DAYS);
      this.tokens.update(all => [...all, { name, token }]);
    });
    this.read.reload();
  }
}
