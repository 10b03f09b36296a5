import { Component, computed, effect, inject, input, resource, signal } from '@angular/core';
import { Schemas } from '../../api/schemas';
import { isDevice, SYSTEM, Targets } from '../../api/targets';
import { PageTitle } from '../../frame/page-title';
import { label } from '../../model/names';
import { isEntry, parsePath, schemaPath } from '../../model/path';
import { Observed } from '../../ui/access';
import { ProblemNote } from '../../ui/problem-note';
import { viewOfPage } from '../../ui/view';
import { DeviceDrift } from './device-drift';
import { ListPage } from './list-page';
import { NodePage } from './node-page';

/** Any place of any target, drawn from its model: a list as a table, everything else as what is in it. */
@Component({
  selector: 'tt-configuration',
  imports: [ListPage, NodePage, ProblemNote],
  providers: [DeviceDrift, Observed],
  template: `
    @if (schema.error(); as error) {
      <tt-problem [error]="error" canRetry (retry)="schema.reload()" />
    } @else if (schema.hasValue()) {
      @if (isList()) {
        <tt-list-page [target]="target()" [path]="place()" [schema]="schema.value()" [isDevice]="isDevice()" />
      } @else {
        <tt-node-page [target]="target()" [path]="place()" [schema]="schema.value()" [isDevice]="isDevice()" [showsPorts]="!!showsPorts()" />
      }
    }
  `,
})
export class ConfigurationPage {
  private readonly targets = inject(Targets);
  private readonly schemas = inject(Schemas);
  private readonly title = inject(PageTitle);
  private readonly observed = inject(Observed);
  readonly target = input.required<string>();
  readonly path = input<string>();
  /** Set by the route of a device's tab Ports. */
  readonly showsPorts = input<boolean>();

  protected readonly isDevice = signal(false);
  protected readonly place = computed(() => parsePath(this.path() ?? ''));
  protected readonly schema = resource({
    params: () => ({ target: this.target(), place: this.place() }),
    loader: async ({ params: { target, place }, abortSignal }) => {
      this.title.set([...place.slice(-1).map(step => Object.values(step.keys).join(', ') || label(step.name)), target].join(', '));
      const found = await this.targets.get(target, abortSignal);
      this.isDevice.set(isDevice(found));
      this.observed.target.set(found.state?.['observe-only'] ? target : undefined);
      return this.schemas.get(found, schemaPath(place));
    },
  });
  protected readonly isList = computed(() => this.schema.value()?.['x-yang-kind'] === 'list' && !isEntry(this.place()));

  constructor() {
    const drift = inject(DeviceDrift);
    const view = viewOfPage();
    effect(() => drift.target.set(view.revision() || this.target() === SYSTEM ? undefined : this.target()));
  }
}
