import { Component, model } from '@angular/core';

/** Asks whether a commit is to be undone unless somebody confirms it. */
@Component({
  selector: 'tt-confirm-within',
  template: `
    <label for="confirm-within">Undo it unless it is confirmed <span class="soft small">its targets are locked meanwhile</span></label>
    <select id="confirm-within" class="input" (change)="seconds.set(+$any($event.target).value || undefined)">
      <option value="0">No, keep it</option>
      @for (minutes of choices; track minutes) {
        <option [value]="minutes * 60" [selected]="seconds() === minutes * 60">within {{ minutes }} minutes</option>
      }
    </select>
  `,
  styles: 'label { display: block; margin-bottom: 4px; font-weight: 550; }',
})
export class ConfirmWithin {
  /** Nothing for a plain commit. */
  readonly seconds = model<number | undefined>();
  protected readonly choices = [2, 5, 10, 30, 60];
}
