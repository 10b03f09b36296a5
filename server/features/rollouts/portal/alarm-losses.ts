import { Component, input } from '@angular/core';
import { Alarm } from '@portal/model/alarms';
import { Losses } from './losses';

/** Below the alarm of a lost neighbour: what is lost, and what has changed just before. A long list asks only for the alarms in view. */
@Component({
  selector: 'tt-alarm-losses',
  imports: [Losses],
  template: `
    @if (alarm().type === 'neighbour-lost') {
      @defer (on viewport) {
        <tt-losses [target]="alarm().target" />
      } @placeholder {
        <div></div>
      }
    }
  `,
})
export class AlarmLosses {
  readonly alarm = input.required<Alarm>();
}
