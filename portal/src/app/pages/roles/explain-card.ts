import { Component, computed, inject, input, resource, signal } from '@angular/core';
import { Action, Rights } from '../../api/rights';
import { SYSTEM, Targets } from '../../api/targets';
import { Pill, Tone } from '../../ui/pill';
import { ProblemNote } from '../../ui/problem-note';

const WORDS: Record<Action, string> = {
  read: 'See it',
  reveal: 'See secrets in it',
  write: 'Change it',
  propose: 'Propose a change of it',
  subscribe: 'Follow it with gNMI',
  call: 'Call its actions',
  rollback: 'Undo changes',
  'take-over': 'Take over what others have made at its systems',
  'read-text': 'Read the archived text of its device, with all secrets',
  admin: 'Have it in a backup, which needs this on every target',
  audit: 'See who did what',
};
const ACCESS: Record<string, { tone: Tone; text: string }> = {
  all: { tone: 'good', text: 'yes' },
  some: { tone: 'waiting', text: 'a part of it' },
  none: { tone: 'neutral', text: 'no' },
};

/** What one person may do in one target, and which role says so. */
@Component({
  selector: 'tt-explain-card',
  imports: [Pill, ProblemNote],
  template: `
    <h2>What may somebody do?</h2>
    <div class="card">
      <div class="row">
        <select class="input" aria-label="Who" (change)="name.set($any($event.target).value)">
          <option value="">Choose who</option>
          @for (one of names(); track one) { <option [value]="one">{{ one }}</option> }
        </select>
        <select class="input" aria-label="Where" (change)="target.set($any($event.target).value)">
          <option value="">Choose where</option>
          @for (one of targets.hasValue() ? targets.value() : []; track one.name) { <option [value]="one.name">{{ one.name === system ? 'settings of the server' : one.name }}</option> }
        </select>
      </div>
      @if (targets.error() ?? answer.error(); as error) { <tt-problem [error]="error" canRetry (retry)="targets.reload(); answer.reload()" /> }
      @if (answer.hasValue()) {
        <table class="table folds">
          <thead><tr><th>May</th><th>Allowed</th><th>Because of</th></tr></thead>
          <tbody>
            @for (right of rights(); track right.action) {
              <tr>
                <td>{{ right.text }}</td>
                <td data-label="Allowed"><tt-pill [tone]="right.access.tone">{{ right.access.text }}</tt-pill></td>
                <td data-label="Because of">{{ right.why }}</td>
              </tr>
            }
          </tbody>
        </table>
      }
    </div>
  `,
  styles: 'h2 { margin: 26px 0 10px; } select { width: auto; } table { margin-top: 10px; } tt-problem { margin-top: 12px; }',
})
export class ExplainCard {
  private readonly api = inject(Rights);
  private readonly places = inject(Targets);
  /** Those that one can ask about. */
  readonly names = input.required<string[]>();
  protected readonly system = SYSTEM;
  protected readonly name = signal('');
  protected readonly target = signal('');
  protected readonly targets = resource({ loader: ({ abortSignal }) => this.places.list(abortSignal) });
  protected readonly answer = resource({
    params: () => (this.name() && this.target() ? { name: this.name(), target: this.target() } : undefined),
    loader: ({ params: { name, target } }) => this.api.explain(name, target, '/'),
  });
  protected readonly rights = computed(() =>
    (this.answer.hasValue() ? this.answer.value() : []).map(({ action, access, reasons }) => ({
      action,
      text: action === 'admin' && this.target() === SYSTEM ? 'Manage users' : WORDS[action],
      access: ACCESS[access],
      why: reasons.filter(reason => reason.access !== 'none').map(({ role, through }) => `role ${role}, through ${through}`).join('; '),
    })),
  );
}
