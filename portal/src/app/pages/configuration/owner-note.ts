import { Component, inject, input, resource, signal } from '@angular/core';
import { Owners } from '../../api/owners';
import { Session } from '../../api/session';
import { formatPath, Path } from '../../model/path';
import { Attempt } from '../../ui/attempt';
import { ownership } from '../../ui/owner';
import { PlaceLink } from '../../ui/place-link';
import { ProblemNote } from '../../ui/problem-note';

/** Says of a node that Git or a service owns where it is changed, and lets an administrator override that for a time. */
@Component({
  selector: 'tt-owner-note',
  imports: [PlaceLink, ProblemNote],
  template: `
    @if (owned(); as owned) {
      @if (owned.override; as override) {
        <p class="card row">
          <span class="grow">The owner is overridden {{ deadline(override.until) }} by {{ override.by }}: {{ override.reason }}</span>
          @if (session.isAdministrator()) {
            <button type="button" class="button" (click)="end(override.path)">End the override</button>
          }
        </p>
      } @else if (owned.rule?.owner === 'git' || owned.services.length) {
        <div class="card stack">
          <p class="row">
            <span class="grow">
              @for (service of owned.services; track $index) {
                @if (service.instance; as instance) {
                  The service {{ service.name }} sets values here. Change them in
                  <tt-place-link [target]="instance.target" [path]="instance.path">{{ instance.keys }}</tt-place-link>.
                } @else {
                  A service instance that you may not see sets values here.
                }
              }
              @if (owned.rule?.owner === 'git' && !owned.isOnlyOfServices) {
                Git owns {{ owned.services.length ? 'the rest' : 'this' }}. Change it in
                @if (file.hasValue()) {
                  <code>{{ file.value() }}</code> of&ngsp;
                }
                <code>{{ owned.repository?.url }}</code>.
                @if (owned.repository?.proposes) {
                  A change that you commit here is proposed as a branch.
                }
              }
            </span>
            @if (session.isAdministrator() && !isAsking()) {
              <button type="button" class="button" (click)="isAsking.set(true)">Override</button>
            }
          </p>
          @if (isAsking()) {
            <form class="row" (submit)="$event.preventDefault(); begin(hours.value, reason.value)">
              <input #reason class="input grow" aria-label="Reason" placeholder="Why" required maxlength="1000" />
              <select #hours class="input short" aria-label="Time">
                <option value="1">for an hour</option>
                <option value="8">for 8 hours</option>
                <option value="24">for a day</option>
              </select>
              <button class="button main" [disabled]="attempt.isBusy()">Override</button>
            </form>
          }
        </div>
      }
    }
    @if (attempt.failure(); as error) {
      <tt-problem [error]="error" />
    }
  `,
  styles: `
    .card,
    tt-problem {
      margin-top: 16px;
    }
    span {
      overflow-wrap: anywhere;
    }
    .input {
      width: auto;
    }
  `,
})
export class OwnerNote {
  private readonly owners = inject(Owners);
  protected readonly session = inject(Session);
  readonly target = input.required<string>();
  readonly path = input.required<Path>();
  protected readonly owned = ownership(this.target, this.path, owners => owners.values(this.target(), this.path()));
  protected readonly isAsking = signal(false);
  protected readonly attempt = new Attempt();
  protected readonly file = resource({
    params: () =>
      this.owned()?.rule?.owner === 'git' && this.path().length ? { target: this.target(), path: formatPath(this.path()) } : undefined,
    loader: ({ params, abortSignal }) => this.owners.file(params.target, params.path, abortSignal),
  });

  /** The server writes "never" as a day in the year 9999. */
  protected deadline(until: string): string {
    return until.startsWith('9999-') ? 'with no deadline' : `until ${new Date(until).toLocaleString()}`;
  }

  protected async begin(hours: string, reason: string): Promise<void> {
    if (await this.attempt.run(() => this.owners.override(this.target(), formatPath(this.path()), Number(hours) * 3600, reason)))
      this.isAsking.set(false);
  }

  protected end(path: string): void {
    void this.attempt.run(() => this.owners.endOverride(this.target(), path));
  }
}
