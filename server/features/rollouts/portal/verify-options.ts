import { Component, input, model } from '@angular/core';
import { Wanted } from './rollouts-api';

export type Verify = NonNullable<Wanted['verify']>;

const TIMES = [
  { seconds: 5, text: '5 seconds' },
  { seconds: 30, text: '30 seconds' },
  { seconds: 120, text: '2 minutes' },
  { seconds: 600, text: '10 minutes' },
];

/** The options of a verification, and what it would watch. */
@Component({
  selector: 'tt-verify-options',
  template: `
    <label>
      Let it settle for
      <select #settle class="input" (change)="change({ settle: +settle.value })">
        @for (one of times; track one.seconds) {
          <option [value]="one.seconds" [selected]="one.seconds === (options().settle ?? 30)">{{ one.text }}</option>
        }
      </select>
    </label>
    <details>
      <summary>Other targets, and expected losses</summary>
      <label
        >Also watch
        <input #watch class="input" maxlength="1024" placeholder="role=spine" (change)="change({ watch: watch.value.trim() || undefined })"
      /></label>
      <label>
        Expected losses, one on each line
        <textarea
          #losses
          class="input"
          rows="2"
          placeholder="A path, an alarm's type, a compliance rule, login, or write"
          (change)="expect(losses.value)"
        ></textarea>
      </label>
    </details>
    @if (plan(); as planned) {
      <ul aria-label="Watched">
        @for (line of planned.watched; track $index) {
          <li>{{ line }}</li>
        }
        @for (line of planned.unwatched; track $index) {
          <li class="soft">Not watched {{ line }}</li>
        }
      </ul>
    }
  `,
  styles: ':host, label { display: grid; gap: 6px; } details label { margin-top: 6px; } li { overflow-wrap: anywhere; }',
})
export class VerifyOptions {
  readonly options = model.required<Verify>();
  readonly plan = input<{ watched?: string[]; unwatched?: string[] }>();

  protected readonly times = TIMES;

  protected change(some: Verify): void {
    this.options.update(options => ({ ...options, ...some }));
  }

  protected expect(text: string): void {
    const lines = text.split('\n').map(line => line.trim());
    this.change({ 'expect-loss': lines.filter(Boolean) });
  }
}
