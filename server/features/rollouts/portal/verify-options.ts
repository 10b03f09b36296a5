import { Component, computed, input, model } from '@angular/core';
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
    @if (rows().length) {
      <table class="table" aria-label="Watched">
        <thead>
          <tr>
            <th>Watched</th>
            <th>Working now</th>
          </tr>
        </thead>
        <tbody>
          @for (row of rows(); track $index) {
            <tr [class.soft]="!row.isWatched">
              <td>{{ row.what }}</td>
              <td>{{ row.now }}</td>
            </tr>
          }
        </tbody>
      </table>
    }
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
  `,
  styles:
    'label { display: grid; gap: 4px; font-weight: 550; } .input { font-weight: 400; } details label { margin-top: 10px; } summary { cursor: pointer; } td { width: 50%; }',
})
export class VerifyOptions {
  readonly options = model.required<Verify>();
  readonly plan = input<{ watched?: string[]; unwatched?: string[] }>();

  protected readonly times = TIMES;
  /** The server's lines read "Ports up: 48", and "at leaf-1: the reason". */
  protected readonly rows = computed(() => {
    const split = (line: string) => line.split(/: (.*)/s);
    return [
      ...(this.plan()?.watched ?? []).map(split).map(([what, now = '']) => ({ what, now, isWatched: true })),
      ...(this.plan()?.unwatched ?? []).map(split).map(([where, now = '']) => ({ what: `Not watched ${where}`, now, isWatched: false })),
    ];
  });

  protected change(some: Verify): void {
    this.options.update(options => ({ ...options, ...some }));
  }

  protected expect(text: string): void {
    const lines = text.split('\n').map(line => line.trim());
    this.change({ 'expect-loss': lines.filter(Boolean) });
  }
}
