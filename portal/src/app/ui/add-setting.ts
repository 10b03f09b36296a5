import { Component, computed, input, signal } from '@angular/core';
import { RouterLink } from '@angular/router';
import { SYSTEM } from '../api/targets';
import { parsePath } from '../model/path';
import { editAccess } from './access';
import { Icon } from './icon';

/** The button on the page of a feature that leads to the guide of its list in the server's settings, for those who may add to it. */
@Component({
  selector: 'tt-add-setting',
  imports: [Icon, RouterLink],
  template: `
    @if (write() === 'all') {
      <a class="button main" [routerLink]="['/targets/system', 'guide']" [queryParams]="{ path: list() }"
        ><tt-icon name="plus" />{{ label() }}</a
      >
    }
  `,
})
export class AddSetting {
  readonly list = input.required<string>();
  readonly label = input.required<string>();
  protected readonly write = editAccess(
    signal(SYSTEM),
    computed(() => parsePath(this.list())),
  );
}
