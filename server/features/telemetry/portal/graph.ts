import { Component, input } from '@angular/core';
import { Chart } from './chart';

/** Draws a chart with its axes. `--height` is the height of the plot. */
@Component({
  selector: 'tt-graph',
  template: `
    <div class="values" aria-hidden="true">
      @for (text of values(); track $index) {
        <span>{{ text }}</span>
      }
    </div>
    <svg viewBox="0 0 100 100" preserveAspectRatio="none" role="img" [attr.aria-label]="label()">
      <path class="area" [attr.d]="chart().area" />
      <path class="grid" d="M0 0H100M0 50H100" />
      @if (chart().limit !== undefined) {
        <path class="limit" [attr.d]="'M0 ' + chart().limit + 'H100'" />
      }
      <path [attr.d]="chart().line" />
    </svg>
    <div class="times" aria-hidden="true">
      @for (text of times(); track $index) {
        <span>{{ text }}</span>
      }
    </div>
  `,
  styles: `
    :host {
      display: grid;
      grid-template-columns: auto minmax(0, 1fr);
      gap: 4px 6px;
      margin-top: 12px;
      color: var(--soft);
      font-size: 11px;
      line-height: 12px;
      white-space: nowrap;
    }
    div {
      display: flex;
      justify-content: space-between;
    }
    .values {
      flex-direction: column;
      margin: -6px 0;
      text-align: right;
    }
    .times {
      grid-column: 2;
    }
    .times > :is(:first-child, :last-child) {
      flex: 1;
    }
    .times > :last-child {
      text-align: right;
    }
    svg {
      width: 100%;
      height: var(--height, 90px);
      overflow: visible;
      border: solid var(--line-strong);
      border-width: 0 0 1px 1px;
    }
    path {
      fill: none;
      stroke: var(--accent);
      stroke-width: 2;
      stroke-linecap: round;
      vector-effect: non-scaling-stroke;
    }
    .area {
      fill: var(--accent-soft);
      stroke: none;
    }
    .grid {
      stroke: var(--line);
      stroke-width: 1;
    }
    .limit {
      stroke: var(--bad);
      stroke-width: 1;
      stroke-dasharray: 4 4;
    }
  `,
})
export class Graph {
  readonly chart = input.required<Chart>();
  readonly label = input.required<string>();
  /** The labels of the axes, evenly spaced from the top and from the left. */
  readonly values = input.required<string[]>();
  readonly times = input.required<string[]>();
}
