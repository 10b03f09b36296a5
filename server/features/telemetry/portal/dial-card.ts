import { Component, computed, inject, input, resource, signal } from '@angular/core';
import { Dial, Telemetry } from './telemetry-api';
import { chart, PERIODS } from './chart';
import { shown } from '@portal/model/values';
import { latest } from '@portal/ui/latest';
import { Pill } from '@portal/ui/pill';
import { refresh } from '@portal/ui/refresh';
import { Graph } from './graph';
import { NodeLinks } from './node-links';

const HISTORY_PACE = 30_000;

/** One measurement: its value against its setting, and its past. */
@Component({
  selector: 'tt-dial-card',
  imports: [Graph, NodeLinks, Pill],
  template: `
    <div class="row">
      <h2 class="grow">{{ name() }}</h2>
      @if (dial().status !== 'ok') {
        <tt-pill tone="bad">{{ dial().status === 'failed' ? 'its query fails' : 'Prometheus does not answer' }}</tt-pill>
      } @else {
        <select #choice class="soft small" [attr.aria-label]="'Period of ' + name()" (change)="period.set(periods[choice.selectedIndex])">
          @for (one of periods; track one.name) {
            <option>{{ one.name }}</option>
          }
        </select>
      }
    </div>
    <p>
      <strong>{{ dial().value === undefined ? 'No data' : text(dial().value) }}</strong>
      @if (dial().setting; as setting) {
        <span> of {{ exact(setting.value) }}</span>
      }
      @if (age(); as age) {
        <span class="soft"> · {{ age }} old</span>
      }
    </p>
    @if (drawn(); as drawn) {
      <tt-graph
        [chart]="drawn"
        [values]="axis(drawn.ticks)"
        [times]="period().ticks"
        [label]="name() + ' in the ' + period().name.toLowerCase() + ', at most ' + text(drawn.peak)"
      />
    }
    <tt-node-links [target]="target()" [path]="dial().path" [minutes]="period().minutes" />
  `,
  styles: `
    :host {
      display: block;
    }
    strong {
      font-size: 20px;
    }
    p {
      margin: 4px 0;
    }
    select {
      border: 0;
      background: var(--surface);
      font-family: inherit;
    }
  `,
})
export class DialCard {
  private readonly api = inject(Telemetry);
  readonly target = input.required<string>();
  readonly dial = input.required<Dial>();
  readonly name = input.required<string>();

  protected readonly periods = PERIODS;
  protected readonly period = signal(PERIODS[0]);
  private readonly path = computed(() => this.dial().path);
  private readonly isReadable = computed(() => this.dial().status === 'ok');
  private readonly history = resource({
    params: () => (this.isReadable() ? { target: this.target(), path: this.path(), minutes: this.period().minutes } : undefined),
    loader: ({ params: { target, ...query }, abortSignal }) => this.api.history(target, query, abortSignal),
  });
  private readonly past = latest(this.history, () => this.target() + this.path() + this.period().name);
  protected readonly drawn = computed(() => {
    const { points, time } = this.past() ?? {};
    const limit = Number(this.dial().setting?.value);
    return points?.length && this.isReadable()
      ? chart(points, Number.isFinite(limit) ? limit : undefined, this.period().minutes, time)
      : undefined;
  });
  protected readonly age = computed(() => {
    const { age } = this.dial();
    if (age === undefined) return '';
    return age < 120 ? `${Math.round(age)} s` : `${Math.round(age / 60)} min`;
  });

  constructor() {
    refresh(() => this.history.reload(), HISTORY_PACE);
  }

  protected axis([top, middle, bottom]: number[]): string[] {
    return (typeof this.dial().value === 'boolean' ? [top, bottom] : [top, middle, bottom]).map(value => this.text(value));
  }

  /** Three digits of a measurement are enough. */
  protected text(value: unknown): string {
    if (typeof this.dial().value === 'boolean') return shown(Boolean(value), {});
    return this.exact(Number(Number(value).toPrecision(3)));
  }

  protected exact(value: unknown): string {
    return shown(value, { 'x-yang-units': this.dial().units });
  }
}
