import { Component, computed, input } from '@angular/core';
import { Alarm, placeOf } from '@portal/model/alarms';
import { formatPath } from '@portal/model/path';
import { NodeLinks } from './node-links';

/** The links of an alarm's object, for the minutes before and after it was raised. A long list asks only for the alarms in view. */
@Component({
  selector: 'tt-alarm-links',
  imports: [NodeLinks],
  template: `
    @defer (on viewport) {
      <tt-node-links [target]="alarm().target" [path]="path()" [minutes]="2 * margin" [to]="to()" />
    } @placeholder {
      <div></div>
    }
  `,
})
export class AlarmLinks {
  readonly alarm = input.required<Alarm>();

  protected readonly margin = 15;
  protected readonly path = computed(() => formatPath(placeOf(this.alarm())));
  protected readonly to = computed(() => new Date(Date.parse(this.alarm().raised) + this.margin * 60_000).toISOString());
}
