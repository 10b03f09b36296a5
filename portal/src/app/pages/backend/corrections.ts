import { Component, computed, inject, input, resource } from '@angular/core';
import { Audit } from '../../api/audit';
import { Session } from '../../api/session';
import { Ago } from '../../ui/ago';
import { latest } from '../../ui/latest';

const WEEK = 7 * 24 * 3_600_000;

/** A target's last corrections of drift, for readers of the audit log. */
@Component({
  selector: 'tt-corrections',
  imports: [Ago],
  template: `
    @if (rows().length) {
      <section class="card">
        <h2>Corrected in the last week</h2>
        <ul>
          @for (row of rows(); track $index) {
            <li>
              <code>{{ row.text }}</code> by {{ row.user }}, <tt-ago [time]="row.time" />
            </li>
          }
        </ul>
      </section>
    }
  `,
  styles: '.card { margin-top: 16px; } code { overflow-wrap: anywhere; }',
})
export class Corrections {
  private readonly audit = inject(Audit);
  private readonly session = inject(Session);
  readonly target = input.required<string>();
  /** The list is read again when this changes. */
  readonly differences = input<number>();

  private readonly prefix = computed(() => `correct ${this.target()} `);
  private readonly found = resource({
    params: () => (this.session.mayAudit() ? { text: `${this.prefix()}/`, differences: this.differences() } : undefined),
    loader: ({ params, abortSignal }) =>
      this.audit.list({ text: params.text, since: new Date(Date.now() - WEEK).toISOString(), limit: 10 }, abortSignal),
  });
  private readonly shown = latest(this.found, this.target);
  protected readonly rows = computed(() =>
    (this.shown()?.events ?? []).flatMap(({ what, user, time }) =>
      what.filter(line => line.startsWith(this.prefix())).map(line => ({ text: line.slice(this.prefix().length), user, time })),
    ),
  );
}
