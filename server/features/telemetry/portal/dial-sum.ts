import { Component, computed, inject, input, resource } from '@angular/core';
import { Problem } from '@portal/api/problem';
import { shown } from '@portal/model/values';
import { refresh } from '@portal/ui/refresh';
import { chart, PERIODS } from './chart';
import { Telemetry } from './telemetry-api';
import { Graph } from './graph';

const PACE = 30_000;

/** A figure: the sum of a dial in a target, and its last hour. */
@Component({
  selector: 'tt-dial-sum',
  imports: [Graph],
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
      <tt-graph
        [chart]="drawn.plot"
        [values]="drawn.values"
        [times]="['1 h ago', 'now']"
        [label]="title() + ' in the last hour, at most ' + drawn.peak"
      />
    } @else if (history.hasValue() || history.error()) {
      <p class="soft">Not known</p>
      <p class="soft small">{{ reason() }}</p>
    }
  `,
  styles: 'tt-graph { --height: 28px; margin-top: 8px; }',
  host: { class: 'figure', role: 'group', '[attr.aria-label]': 'title()' },
})
export class DialSum {
  private readonly api = inject(Telemetry);
  readonly target = input.required<string>();
  readonly title = input.required<string>();
  /** This is the path of a leaf, without keys. */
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
    const plot = chart(points, undefined, PERIODS[0].minutes, time);
    const [top, , bottom] = plot.ticks;
    return {
      plot,
      values: [top, bottom].map(text),
      peak: text(plot.peak),
      now: time - Date.parse(last.time) < 3 * PACE ? text(last.value) : '',
    };
  });
  protected readonly reason = computed(() => {
    const error = this.history.error();
    if (!error) return 'Prometheus has no data.';
    return Problem.from(error).status === 404 ? 'Measuring is not set up.' : 'It cannot be read now.';
  });

  constructor() {
    refresh(() => this.history.reload(), PACE);
  }
}
