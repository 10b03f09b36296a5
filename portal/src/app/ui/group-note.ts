import { Component, computed, inject, input, resource, signal } from '@angular/core';
import { People } from '../api/people';
import { Session } from '../api/session';
import { approverRoles, reviewerRoles } from '../model/groups';
import { Attempt } from './attempt';
import { CopyButton } from './copy-button';
import { latest } from './latest';
import { ProblemNote } from './problem-note';

/** Warns where none of the groups that have to decide something has a member, and lets an administrator add one. */
@Component({
  selector: 'tt-group-note',
  imports: [CopyButton, ProblemNote],
  template: `
    @if (isEmpty()) {
      <div class="note">
        <p role="status">
          <b>No user is in {{ groups().join(' or ') }}.</b> Nobody could decide, unless your identity provider gives somebody this group.
        </p>
        @if (session.isAdministrator()) {
          <div class="row">
            <input
              #who
              class="input"
              aria-label="Name of a member"
              placeholder="A user, new or known"
              autocomplete="off"
              [value]="name()"
              (input)="name.set(who.value.trim())"
              (keydown.enter)="$event.preventDefault(); add()"
            />
            <select #choice class="input" aria-label="Role of the member" (change)="chosen.set(choice.value)">
              @for (one of roles(); track one.label) {
                <option [value]="one.label" [selected]="one === role()">{{ one.label }}</option>
              }
            </select>
            <button type="button" class="button" [disabled]="!name() || attempt.isBusy()" (click)="add()">Add to {{ groups()[0] }}</button>
          </div>
          <p class="soft">
            This takes effect at once. A member has to be able to read all of a change.
            @if (!commits()) {
              A change that touches the server's settings, such as an allow-list or this rule, needs a reader of all targets and settings.
            }
          </p>
        }
      </div>
    }
    @if (attempt.failure(); as error) {
      <tt-problem [error]="error" />
    }
    @if (added(); as one) {
      <div class="note row" role="status">
        {{ one.name }} is in {{ one.group }}.
        @if (one.password; as password) {
          <b>The password is shown only now:</b> <code>{{ password }}</code> <tt-copy-button [text]="password" />
        }
      </div>
    }
  `,
  styles: `
    :host {
      display: block;
      font-size: 13px;
      overflow-wrap: anywhere;
    }
    .note {
      margin-top: 8px;
      padding: 10px 12px;
      border: 1px solid var(--waiting);
      border-radius: var(--radius-small);
    }
    .note > .row {
      margin: 8px 0 4px;
    }
    .input {
      flex: 1 1 160px;
      width: 160px;
    }
    select.input {
      flex-basis: 320px;
    }
    .button {
      white-space: normal;
    }
  `,
})
export class GroupNote {
  private readonly people = inject(People);
  protected readonly session = inject(Session);
  readonly groups = input.required<string[]>();
  /** That a new member gets a role on. */
  readonly targets = input<string[]>([]);
  readonly isForAllTargets = input(false);
  /** Whether members commit the changes themselves. */
  readonly commits = input(false);

  protected readonly attempt = new Attempt();
  protected readonly name = signal('');
  protected readonly chosen = signal('');
  protected readonly roles = computed(() =>
    this.commits() ? reviewerRoles(this.targets()) : approverRoles(this.targets(), this.isForAllTargets()),
  );
  protected readonly role = computed(() => this.roles().find(({ label }) => label === this.chosen()) ?? this.roles()[0]);
  protected readonly added = signal<{ name: string; group: string; password?: string } | undefined>(undefined);
  private readonly read = resource({
    params: () => this.session.mayAudit() || undefined,
    loader: ({ abortSignal }) => this.people.list('users', abortSignal),
  });
  private readonly users = latest(this.read);
  protected readonly isEmpty = computed(
    () => this.groups().length > 0 && this.users()?.every(user => user.disabled || !user.groups.some(one => this.groups().includes(one))),
  );

  protected async add(): Promise<void> {
    const [name, group, role] = [this.name(), this.groups()[0], this.role()];
    if (!name) return;
    await this.attempt.run(async () => {
      const known = (await this.people.list('users')).find(user => user.name === name);
      const groups = [...new Set([...(known?.groups ?? []), group, ...role.groups])];
      if (known) await this.people.change('users', name, { groups, expected: { groups: known.groups } });
      this.added.set({ name, group, password: known ? undefined : await this.people.add('users', name, { groups }) });
      this.read.reload();
    });
  }
}
