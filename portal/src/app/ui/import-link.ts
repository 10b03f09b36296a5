import { Component, computed, inject, input } from '@angular/core';
import { RouterLink } from '@angular/router';
import { formatPath, Path } from '../model/path';
import { Schema } from '../model/schema';
import { EXTENSIONS } from './extension';

/** The way to the page that imports files into a list; nothing where the model has none. */
@Component({
  selector: 'tt-import-link',
  imports: [RouterLink],
  template: `
    @for (importer of importers(); track importer.name) {
      <a class="button" [routerLink]="['/targets', target(), ...importer.route]" [queryParams]="query()">{{ importer.name }}</a>
    }
  `,
  styles: ':host { display: contents; }',
})
export class ImportLink {
  private readonly all = inject(EXTENSIONS).flatMap(extension => extension.importers ?? []);
  readonly target = input.required<string>();
  readonly path = input.required<Path>();
  /** The list itself; or for its guide the leaves that it asks for, which may be those of another list. */
  readonly list = input<Schema>();
  readonly leaves = input<Path[]>([]);

  protected readonly query = computed(() => ({ path: formatPath(this.path()) }));
  protected readonly importers = computed(() => {
    const names = (path: Path) => path.map(step => `/${step.name}`).join('');
    return this.all.filter(
      ({ at, needs }) =>
        (at === names(this.path()) && needs in (this.list()?.items?.properties ?? {})) ||
        this.leaves().some(leaf => names(leaf).startsWith(`${at}/${needs}/`)),
    );
  });
}
