import { Component, input, output } from '@angular/core';
import { Ago } from '@portal/ui/ago';
import { Report } from './phones';

/** Asks before devices are resumed that their owners have reported lost. */
@Component({
  selector: 'tt-resume-question',
  imports: [Ago],
  template: `
    <div role="alert">
      @for (report of reports(); track $index) {
        <p>
          Has <b>{{ report.name }}</b> been found? Its owner {{ report.principal }} reported it lost <tt-ago [time]="report.time" />.
        </p>
      }
      <p>If you resume a lost device, whoever has it can use the network.</p>
    </div>
    <div class="row">
      <button type="button" class="button danger" (click)="answered.emit(true)">Resume anyway</button>
      <button type="button" class="button" (click)="answered.emit(false)">Cancel</button>
    </div>
  `,
  styles: ':host { display: grid; gap: 10px; overflow-wrap: anywhere; }',
})
export class ResumeQuestion {
  readonly reports = input.required<Report[]>();
  readonly answered = output<boolean>();
}
