import { Component, computed, inject, input, resource } from '@angular/core';
import { Telemetry } from './telemetry-api';
import { Schemas } from '@portal/api/schemas';
import { layout } from '@portal/model/fields';
import { titleOf } from '@portal/model/names';
import { formatPath, keyBelow, parsePath, Path } from '@portal/model/path';
import { latest } from '@portal/ui/latest';
import { refresh } from '@portal/ui/refresh';
import { DialCard } from './dial-card';
import { NodeLinks } from './node-links';

const PACE = 5000;

/** The measurements of one object, and which of those that its hints name are missing. An object without measurements still has its links. */
@Component({
  selector: 'tt-dial-cards',
  imports: [DialCard, NodeLinks],
  template: `
    @for (one of measured(); track one.dial.path) {
      <tt-dial-card class="card" [target]="target()" [dial]="one.dial" [name]="one.name" />
    }
    @if (unmeasured(); as names) {
      <p class="card soft">{{ names }}: not measured. The server's administrator can add a dial, which reads the value from Prometheus.</p>
    }
    @if (measured()?.length === 0) {
      <tt-node-links [target]="target()" [path]="place()" />
    }
  `,
  styles: `
    :host {
      display: grid;
      grid-template-columns: repeat(auto-fit, minmax(min(300px, 100%), 1fr));
      column-gap: 14px;
    }
    .card {
      margin-top: 18px;
    }
    tt-node-links {
      grid-column: 1 / -1;
    }
  `,
})
export class DialCards {
  private readonly api = inject(Telemetry);
  private readonly schemas = inject(Schemas);
  readonly target = input.required<string>();
  readonly path = input.required<Path>();

  protected readonly place = computed(() => formatPath(this.path()));
  private readonly dials = resource({
    params: () => ({ target: this.target(), path: this.place() }),
    loader: ({ params: { target, path }, abortSignal }) => this.api.dials(target, path, abortSignal),
  });
  private readonly shown = latest(this.dials, () => this.target() + this.place());
  private readonly schema = resource({
    params: () => ({ target: this.target(), path: this.path() }),
    loader: ({ params: { target, path } }) => this.schemas.at(target, path),
  });
  private readonly fields = computed(() => (this.schema.hasValue() ? layout(this.schema.value()).parts.flatMap(part => part.fields) : []));
  protected readonly measured = computed(() =>
    this.shown()
      ?.map(dial => {
        const path = parsePath(dial.path);
        const field = this.fields().find(({ key }) => key === keyBelow(this.path(), path));
        return { dial, field, name: titleOf(path.at(-1)!.name, field?.schema) };
      })
      .filter(({ field }) => field?.schema['x-hint']?.graph !== false),
  );
  protected readonly unmeasured = computed(() =>
    this.fields()
      .filter(field => field.schema['x-hint']?.graph && this.measured()?.every(one => one.field !== field))
      .map(({ name, schema }) => titleOf(name, schema))
      .join(', '),
  );

  constructor() {
    refresh(() => (this.shown()?.length || this.unmeasured()) && this.dials.reload(), PACE);
  }
}
