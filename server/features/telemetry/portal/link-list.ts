import { Component, computed, input } from '@angular/core';
import { Links } from './telemetry-api';
import { named } from '@portal/model/objects';
import { parsePath } from '@portal/model/path';

/** Links to logs, each with the name of its object. They open in a new tab. */
@Component({
  selector: 'tt-link-list',
  template: `
    @if (rows().length) {
      <ul aria-label="Links to logs">
        @for (row of rows(); track $index) {
          <li>
            @if (row.url) {
              <a [href]="row.url" target="_blank" rel="noopener noreferrer">{{ row.title }}: {{ row.name }}</a>
            } @else {
              <span class="soft">{{ row.title }}: {{ row.name }} has no link, because {{ row.error }}.</span>
            }
          </li>
        }
        @if (links()?.more) {
          <li class="soft">and more</li>
        }
      </ul>
    }
  `,
  styles: `
    ul {
      display: flex;
      flex-wrap: wrap;
      gap: 4px 18px;
      margin: 8px 0 0;
      padding: 0;
      list-style: none;
      overflow-wrap: anywhere;
    }
    a {
      text-decoration: underline;
    }
  `,
})
export class LinkList {
  readonly links = input<Links>();
  /** Whether the objects can be anywhere, so that their names need the target and the entries above them. */
  readonly hasFullNames = input(false);

  protected readonly rows = computed(() =>
    (this.links()?.links ?? []).map(link => {
      const { above, name } = link.path === '/' ? { above: '', name: link.target } : named(link.target, parsePath(link.path));
      return { ...link, name: this.hasFullNames() ? above + name : name };
    }),
  );
}
