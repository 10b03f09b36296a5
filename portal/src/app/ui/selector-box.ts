import { Component, model } from '@angular/core';

/** Takes a label selector. It counts when the field is left or Enter is pressed: half a selector is no selector. */
@Component({
  selector: 'tt-selector-box',
  template: `
    <input
      #box
      class="input"
      type="search"
      autocomplete="off"
      maxlength="4096"
      aria-label="Selector"
      placeholder="Labels, such as region=north,role!=spine"
      [value]="value()"
      (change)="value.set(box.value.trim())"
      (search)="value.set(box.value.trim())"
    />
  `,
  styles: ':host { display: block; }',
})
export class SelectorBox {
  readonly value = model('');
}
