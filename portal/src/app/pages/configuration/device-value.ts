import { Component, computed, inject, input } from '@angular/core';
import { deviceValue } from '../../model/drift';
import { Path } from '../../model/path';
import { isState, Schema } from '../../model/schema';
import { shown } from '../../model/values';
import { DeviceDrift } from './device-drift';

/** Below a configured value: what the device has in its place. Nothing where they agree. */
@Component({
  selector: 'tt-device-value',
  template: '@if (text(); as text) {<div class="small">{{ text }}</div>}',
  styles:
    'div { width: fit-content; padding: 0 6px; border-radius: 4px; background: var(--waiting-soft); color: var(--waiting); font-weight: 550; }',
})
export class DeviceValue {
  private readonly device = inject(DeviceDrift);
  readonly path = input.required<Path>();
  readonly schema = input.required<Schema>();
  /** Another value that the device reports to be in use, as text. */
  readonly reported = input('');

  protected readonly text = computed(() => {
    const found = isState(this.schema()) ? undefined : deviceValue(this.device.differences(), this.path());
    if (found?.value !== undefined) return `On the device: ${shown(found.value, this.schema()) || 'empty'}`;
    if (this.reported()) return `On the device: ${this.reported()}`;
    return found ? 'Not set on the device' : '';
  });
}
