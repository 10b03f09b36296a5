import { Component, input, output } from '@angular/core';
import { Params, RouterLink } from '@angular/router';

/** Below a choice among what is committed: opens the page that adds one in another tab, so that the form stays as it is. */
@Component({
  selector: 'tt-add-elsewhere',
  imports: [RouterLink],
  template: `<a class="small" target="_blank" [routerLink]="link()" [queryParams]="query()" (click)="isAway = true"
    ><ng-content /> (opens a new tab)</a
  >`,
  host: { '(window:focus)': 'isAway && back.emit()' },
})
export class AddElsewhere {
  readonly link = input.required<string[]>();
  readonly query = input<Params>();
  /** Somebody has come back: the choices are to be read again. */
  readonly back = output();
  protected isAway = false;
}
