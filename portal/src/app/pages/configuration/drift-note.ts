import { Component, computed, inject, input } from '@angular/core';
import { RouterLink } from '@angular/router';
import { contains, Path } from '../../model/path';
import { EditsTable } from '../../ui/edits-table';
import { DeviceDrift } from './device-drift';

/** The values that a device has in place of its model's defaults. */
@Component({
  selector: 'tt-drift-note',
  imports: [EditsTable, RouterLink],
  template: `
    @if (edits().length) {
      <section class="card stack">
        <h2>The device does not use these defaults</h2>
        <tt-edits-table [edits]="edits()" [canUndo]="false" before="On the device" after="The model has" />
        <p><a [routerLink]="['/targets', target(), 'backend']">Correct or adopt the drift</a></p>
      </section>
    }
  `,
  styles: '.card { margin-top: 16px; border-color: var(--accent); }',
})
export class DriftNote {
  private readonly device = inject(DeviceDrift);
  readonly target = input.required<string>();
  readonly path = input.required<Path>();

  protected readonly edits = computed(() =>
    this.device.differences().filter(edit => edit.default !== undefined && contains(this.path(), edit.place)),
  );
}
