import { Component, computed, inject, input, resource, signal } from '@angular/core';
import { People } from '@portal/api/people';
import { Session } from '@portal/api/session';
import { grantOf, groupOf } from '@portal/model/groups';
import { Attempt } from '@portal/ui/attempt';
import { CopyButton } from '@portal/ui/copy-button';
import { latest } from '@portal/ui/latest';
import { ProblemNote } from '@portal/ui/problem-note';
import { Loop } from './loops-api';

const TOKEN_DAYS = 90;
/** An operator only while the account's loop exists. */
const ROLE = 'loop-operator';
const endsWithLoop = (group: string) => grantOf(group).role === ROLE;

/** Offers an administrator the service account and the token that a loop lacks, and the removal of an account whose loop is gone. */
@Component({
  selector: 'tt-loop-accounts',
  imports: [CopyButton, ProblemNote],
  template: `
    @for (loop of missing(); track loop.name) {
      <div class="card row">
        <span class="grow">
          <b>{{ loop.name }} cannot sign in yet.</b> It needs a service account, as operator of {{ loop.target.join(', ') }}. These rights
          end when the loop is removed.
        </span>
        <button type="button" class="button main" [disabled]="attempt.isBusy()" (click)="create(loop)">Create account and token</button>
      </div>
    }
    @for (account of unused(); track account.name) {
      <div class="card row">
        <span class="grow">
          <b>The account {{ account.name }} has no loop.</b> A new loop with this name would give it its rights back.
        </span>
        <button type="button" class="button danger" [disabled]="attempt.isBusy()" (click)="remove(account.name)">
          Remove account and tokens
        </button>
      </div>
    }
    @for (account of lasting(); track account.name) {
      <p class="soft small">
        If you remove the loop {{ account.name }}, disable its account first: it stays in {{ account.groups.join(', ') }}, without guard
        rails.
      </p>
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
  styles: '.card, p, tt-problem { margin-top: 16px; border-color: var(--accent); overflow-wrap: anywhere; } span { min-width: 220px; }',
})
export class LoopAccounts {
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
  protected readonly unused = computed(() =>
    this.accounts()?.filter(({ name, groups }) => !this.hasLoop(name) && groups.length > 0 && groups.every(endsWithLoop)),
  );
  /** Accounts whose rights would outlast their loops. */
  protected readonly lasting = computed(() =>
    this.accounts()?.filter(({ name, groups, disabled }) => this.hasLoop(name) && !disabled && !groups.every(endsWithLoop)),
  );

  private hasLoop(account: string): boolean {
    return this.loops().some(({ name }) => name === account);
  }

  protected async remove(name: string): Promise<void> {
    await this.attempt.run(() => this.people.remove('service-accounts', name));
    this.read.reload();
  }

  protected async create({ name, target }: Loop): Promise<void> {
    await this.attempt.run(async () => {
      await this.people.add('service-accounts', name, { groups: target.map(one => groupOf({ role: ROLE, target: one })) });
      const token = await this.people.addToken(name, 'first', TOKEN_DAYS);
      this.tokens.update(all => [...all, { name, token }]);
    });
    this.read.reload();
  }
}
