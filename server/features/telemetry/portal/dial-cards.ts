import { Component, computed, inject, input, resource } from '@angular/core';
import { Telemetry } from './telemetry-api';
import { formatPath, Path } from '@portal/model/path';
import { latest } from '@portal/ui/latest';
import { refresh } from '@portal/ui/refresh';
import { DialCard } from './dial-card';

const PACE = 5000;

/** The measurements of one object; nothing where it has none. */
@Component({
  selector: 'tt-dial-cards',
  imports: [DialCard],
  template: '@for (dial of shown(); track dial.path) { <tt-dial-card class="card" [target]="target()" [dial]="dial" /> }',
  styles: `
    :host {
      display: grid;
      grid-template-columns: repeat(auto-fit, minmax(min(300px, 100%), 1fr));
      column-gap: 14px;
    }
    .card {
      margin-top: 18px;
    }
  `,
})
export class DialCards {
  private readonly api = inject(Telemetry);
  readonly target = input.required<string>();
  readonly path = input.required<Path>();

  private readonly place = computed(() => formatPath(this.path()));
  private readonly dials = resource({
    params: () => ({ target: this.target(), path: this.place() }),
    loader: ({ params: { target, path }, abortSignal }) => this.api.dials(target, path, abortSignal),
  });
  protected readonly shown = latest(this.dials, () => this.target() + this.place());

  constructor() {
    refresh(() => this.shown()?.length && this.dials.reload(), PACE);
  }
}
