import { Component, inject, input, resource } from '@angular/core';
import { Telemetry } from './telemetry-api';
import { latest } from '@portal/ui/latest';
import { refresh } from '@portal/ui/refresh';
import { LinkList } from './link-list';

const PACE = 30_000;

/** The links of a node and of the objects above it. */
@Component({
  selector: 'tt-node-links',
  imports: [LinkList],
  template: '<tt-link-list [links]="shown()" />',
})
export class NodeLinks {
  private readonly api = inject(Telemetry);
  readonly target = input.required<string>();
  readonly path = input.required<string>();
  readonly minutes = input(60);
  /** Without this end, the time range follows the server's clock. */
  readonly to = input<string>();

  private readonly links = resource({
    params: () => ({ target: this.target(), path: this.path(), minutes: this.minutes(), to: this.to() }),
    loader: ({ params: { target, ...query }, abortSignal }) => this.api.links(target, query, abortSignal),
  });
  protected readonly shown = latest(this.links, () => this.target() + this.path() + this.minutes());

  constructor() {
    refresh(() => !this.to() && this.shown()?.links.length && this.links.reload(), PACE);
  }
}
