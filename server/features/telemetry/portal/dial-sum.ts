import { Component, computed, inject, input, resource } from '@angular/core';
import { Problem } from '@portal/api/problem';
import { shown } from '@portal/model/values';
import { refresh } from '@portal/ui/refresh';
import { chart, PERIODS } from './chart';
import { Telemetry } from './telemetry-api';

const PACE = 30_000;

/** A figure: the sum of a dial in a target, and its last hour. */
@Component({
  selector: 'tt-dial-sum',
  template: `
    <p class="soft small">{{ title() }}</p>
    @if (drawn(); as drawn) {
      <p>
        @if (drawn.now) {
          <strong>{{ drawn.now }}</strong>
        } @else {
          <span class="soft">Not known now</span>
        }
      </p>
      <svg
        viewBox="0 0 100 100"
        preserveAspectRatio="none"
        role="img"
        [attr.aria-label]="title() + ' in the last hour, at most ' + drawn.peak"
      >
        <path class="area" [attr.d]="drawn.area" />
        <path [attr.d]="drawn.line" />
      </svg>
    } @else if (history.hasValue() || history.error()) {
      <p class="soft">Not known</p>
      <p class="soft small">{{ reason() }}</p>
    }
  `,
  styles: `
    svg {
      display: block;
      width: 100%;
      height: 34px;
      margin-top: 2px;
      overflow: visible;
    }
    path {
      fill: none;
      stroke: var(--accent);
      stroke-width: 1.5;
      stroke-linecap: round;
      vector-effect: non-scaling-stroke;
    }
    .area {
      fill: var(--accent-soft);
      stroke: none;
    }
  `,
  host: { class: 'figure', role: 'group', '[attr.aria-label]': 'title()' },
})
export class DialSum {
  private readonly api = inject(Telemetry);
  readonly target = input.required<string>();
  readonly title = input.required<string>();
  /** Of a leaf, without keys. */
  readonly path = input.required<string>();

  protected readonly history = resource({
    params: () => ({ target: this.target(), path: this.path() }),
    loader: ({ params: { target, path }, abortSignal }) => this.api.history(target, { path, sum: true }, abortSignal),
  });
  protected readonly drawn = computed(() => {
    const { points = [], units, time = 0 } = this.history.hasValue() ? this.history.value() : {};
    const last = points.at(-1);
    if (!last) return undefined;
    const text = (value: number) => shown(Math.round(value), { 'x-yang-units': units, readOnly: true });
    const { line, area, peak } = chart(points, undefined, PERIODS[0].minutes, time);
    return { line, area, peak: text(peak), now: time - Date.parse(last.time) < 3 * PACE ? text(last.value) : '' };
  });
  protected readonly reason = computed(() => {
    const error = this.history.error();
    if (!error) return 'Prometheus has no data.';
    return Problem.from(error).status === 404 ? 'No dial measures it.' : 'It cannot be read now.';
  });

  constructor() {
    refresh(() => this.history.reload(), PACE);
  }
}
