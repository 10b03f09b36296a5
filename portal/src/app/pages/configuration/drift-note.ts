import { Component, computed, inject, input, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Events, isAbout } from '../../api/events';
import { Drift, Targets } from '../../api/targets';
import { editsOf } from '../../api/transactions';
import { contains, parsePath, Path } from '../../model/path';
import { EditsTable } from '../../ui/edits-table';
import { latest } from '../../ui/latest';
import { renewal } from '../../ui/renewal';

/** The values that a device has in place of the defaults that a page shows. Only a device that has drifted is read. */
@Component({
  selector: 'tt-drift-note',
  imports: [EditsTable, RouterLink],
  template: `
    @if (edits().length) {
      <section class="card stack">
        <h2>The device does not use these defaults</h2>
        <tt-edits-table [edits]="edits()" [canUndo]="false" before="On the device" after="Shown here" />
        <p><a [routerLink]="['/targets', target(), 'backend']">Correct the device, or take its values over</a></p>
      </section>
    }
  `,
  styles: '.card { margin-top: 16px; border-color: var(--accent); }',
})
export class DriftNote {
  private readonly api = inject(Targets);
  readonly target = input.required<string>();
  readonly path = input.required<Path>();

  private readonly drift = resource({
    params: () => this.target(),
    loader: ({ params, abortSignal }) => this.read(params, abortSignal).catch(() => undefined),
  });
  private readonly shown = latest(this.drift, this.target);
  protected readonly edits = computed(() =>
    editsOf([{ target: this.target(), edits: this.shown()?.edits }]).filter(
      edit => edit.default !== undefined && contains(this.path(), parsePath(edit.path)),
    ),
  );

  constructor() {
    inject(Events).on(event => event.name === 'transaction' && isAbout(this.target())(event), renewal(this.drift));
  }

  private async read(target: string, signal: AbortSignal): Promise<Drift | undefined> {
    const { state } = await this.api.get(target, signal);
    return state?.drift?.differences && !state.system?.length ? this.api.drift(target, signal) : undefined;
  }
}
