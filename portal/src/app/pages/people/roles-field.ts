import { Component, computed, inject, input, linkedSignal, resource, signal } from '@angular/core';
import { Roles } from '../../api/roles';
import { SYSTEM, Targets } from '../../api/targets';
import { groupInWords, groupOf } from '../../model/groups';
import { AddElsewhere } from '../../ui/add-elsewhere';
import { Icon } from '../../ui/icon';
import { ProblemNote } from '../../ui/problem-note';

const OTHER = '*';

/** The roles that somebody has: everywhere, or on one target. Other groups, such as those that a workflow asks, can be typed. */
@Component({
  selector: 'tt-roles-field',
  imports: [AddElsewhere, Icon, ProblemNote],
  template: `
    <fieldset>
      <legend>Roles</legend>
      @for (group of chosen(); track group) {
        <span class="chosen">
          {{ inWords(group) }}
          <button type="button" class="link" [attr.aria-label]="'Take away ' + inWords(group)" (click)="remove(group)"><tt-icon name="close" /></button>
        </span>
      }
      <div class="row">
        <select class="input" aria-label="Role" [value]="role()" (change)="role.set($any($event.target).value)">
          <option value="">{{ chosen().length ? 'Another role' : 'Choose a role' }}</option>
          @for (one of roles.hasValue() ? roles.value() : []; track one.name) { <option [value]="one.name">{{ one.name }}</option> }
          <option [value]="other">a group with another name</option>
        </select>
        @if (role() === other) {
          <input class="input" aria-label="Name of the group" placeholder="Name of the group" autocomplete="off" spellcheck="false" [value]="name()" (input)="name.set($any($event.target).value)" />
        } @else if (role() && role() !== 'administrator') {
          <select class="input" aria-label="Where" (change)="target.set($any($event.target).value)">
            @if (isOpen()) { <option selected disabled>Choose where</option> }
            <option value="" [selected]="target() === ''">for all targets</option>
            @for (one of targets.hasValue() ? targets.value() : []; track one.name) { <option [value]="one.name" [selected]="target() === one.name">for {{ one.name }} only</option> }
          </select>
        }
        @if (picked() && !isOpen()) { <button type="button" class="button" (click)="add()">Add another</button> }
      </div>
      @if (isOpen() && isSent()) { <p class="wrong" role="alert">Choose the target that they administer.</p> }
      <p class="soft small">{{ about() }}</p>
      <tt-add-elsewhere [link]="['/roles']" (back)="roles.reload()">Define another role</tt-add-elsewhere>
      @if (roles.error() ?? targets.error(); as error) { <tt-problem [error]="error" canRetry (retry)="roles.reload(); targets.reload()" /> }
    </fieldset>
  `,
  styles: `
    fieldset { margin: 0; padding: 0; border: 0; }
    legend { margin-bottom: 4px; padding: 0; font-weight: 550; }
    select, input { width: auto; flex: 1 1 180px; }
    .chosen { display: inline-flex; align-items: center; gap: 4px; margin: 0 6px 8px 0; padding: 2px 6px 2px 10px; border-radius: 99px; background: var(--accent-soft); }
    .chosen button { display: inline-flex; padding: 2px; }
    p { margin-top: 4px; min-height: 1.5em; }
  `,
})
export class RolesField {
  private readonly api = inject(Roles);
  private readonly places = inject(Targets);
  /** Those that somebody has already. */
  readonly groups = input.required<string[]>();

  protected readonly other = OTHER;
  protected readonly inWords = groupInWords;
  protected readonly roles = resource({ loader: ({ abortSignal }) => this.api.list(abortSignal) });
  protected readonly targets = resource({ loader: async ({ abortSignal }) => (await this.places.list(abortSignal)).filter(({ name }) => name !== SYSTEM) });
  protected readonly chosen = linkedSignal(() => this.groups());
  protected readonly role = signal('');
  /** Empty for all. The administrator of an enterprise gets all of them only if somebody says so. */
  protected readonly target = linkedSignal<string, string | undefined>({
    source: this.role,
    computation: (role, previous) => (role && previous?.value) || (role === 'enterprise-administrator' ? undefined : ''),
  });
  protected readonly isOpen = computed(() => this.target() === undefined);
  protected readonly isSent = signal(false);
  protected readonly name = signal('');
  /** What the fields say now. */
  protected readonly picked = computed(() => (this.role() === OTHER ? this.name().trim() : this.role() && groupOf({ role: this.role(), target: this.role() === 'administrator' ? '' : (this.target() ?? '') })));
  protected readonly about = computed(() => (this.roles.hasValue() ? (this.roles.value().find(({ name }) => name === this.role())?.description ?? '') : ''));

  /** Says what is missing, if anything is. */
  isComplete(): boolean {
    this.isSent.set(true);
    return !this.isOpen();
  }

  /** With the one that is in the fields: who has chosen it means it. */
  all(): string[] {
    return [...new Set([...this.chosen(), this.picked()])].filter(Boolean);
  }

  protected add(): void {
    this.chosen.set(this.all());
    this.role.set('');
    this.name.set('');
  }

  protected remove(group: string): void {
    this.chosen.update(all => all.filter(one => one !== group));
  }
}
