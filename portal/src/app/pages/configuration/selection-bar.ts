import { Component, computed, inject, input, output, resource, signal } from '@angular/core';
import { Router } from '@angular/router';
import { Schemas } from '../../api/schemas';
import { Membership, membershipsOf } from '../../model/memberships';
import { inSentence, label, titleOf } from '../../model/names';
import { formatPath, parsePath, Path } from '../../model/path';
import { keysOf, Schema } from '../../model/schema';
import { sheetFields } from '../../model/sheet';
import { Cards } from '../../ui/cards';
import { Icon } from '../../ui/icon';
import { AddToGroup } from './add-to-group';
import { EditTogether } from '../../form/edit-together';
import { InsertEntry } from '../../form/insert-entry';

/** What can be done with the selected entries of a list. All of it goes to the changes. */
@Component({
  selector: 'tt-selection-bar',
  imports: [AddToGroup, Cards, EditTogether, Icon, InsertEntry],
  template: `
    <div class="row">
      <b role="status">{{ entries().length }} selected</b>
      <ng-content />
      <div class="grow"></div>
      @if (fields().length) {
        <button type="button" class="button" [attr.aria-pressed]="task() === 'edit'" (click)="task.set('edit')">
          <tt-icon name="edit" />Edit
        </button>
      }
      @if (schema()['x-yang-ordered-by'] === 'user' && entries().length === 1) {
        <button type="button" class="button" [attr.aria-pressed]="task() === 'insert'" (click)="task.set('insert')">
          <tt-icon name="plus" />Insert beside it
        </button>
      }
      @for (one of memberships(); track $index) {
        <button type="button" class="button" [attr.aria-pressed]="group() === one" (click)="task.set(one)">Add to {{ nameOf(one) }}</button>
      }
      <button type="button" class="button danger" (click)="delete()"><tt-icon name="bin" />Delete</button>
    </div>
    <tt-cards name="selection" [at]="list()" [inputs]="{ target: target(), entries: entries() }" />
    @if (task() === 'edit') {
      <tt-edit-together [entries]="places()" [fields]="fields()" (done)="done.emit()" (cancelled)="task.set(undefined)" />
    } @else if (task() === 'insert') {
      <tt-insert-entry [entries]="places()" [schema]="schema()" (done)="done.emit()" (cancelled)="task.set(undefined)" />
    } @else if (group(); as one) {
      <tt-add-to-group
        [target]="target()"
        [entries]="entries()"
        [membership]="one"
        (done)="done.emit()"
        (cancelled)="task.set(undefined)"
      />
    }
  `,
  styles: `
    :host {
      position: sticky;
      bottom: 12px;
      z-index: 2;
      display: grid;
      gap: 14px;
      max-height: 80vh;
      margin-top: 12px;
      padding-block: 10px;
      overflow: auto;
      border-color: var(--accent);
      box-shadow: var(--shadow-high);
    }
    [aria-pressed='true'] {
      border-color: var(--accent);
      background: var(--accent-soft);
    }
  `,
  host: { class: 'card', role: 'region', 'aria-label': 'Selection' },
})
export class SelectionBar {
  private readonly schemas = inject(Schemas);
  private readonly router = inject(Router);
  readonly target = input.required<string>();
  readonly list = input.required<Path>();
  readonly schema = input.required<Schema>();
  readonly entries = input.required<Path[]>();
  readonly done = output();

  protected readonly task = signal<'edit' | 'insert' | Membership | undefined>(undefined);
  protected readonly group = computed(() => (typeof this.task() === 'string' ? undefined : (this.task() as Membership | undefined)));
  protected readonly places = computed(() => this.entries().map(path => ({ target: this.target(), path })));
  protected readonly fields = computed(() => sheetFields(this.schema()).filter(field => !field.isKey));
  private readonly found = resource({
    params: () => (keysOf(this.schema()).length === 1 ? { target: this.target(), list: this.list() } : undefined),
    loader: ({ params: { target, list } }) => membershipsOf(list, path => this.schemas.at(target, parsePath(path))),
  });
  protected readonly memberships = computed(() => (this.found.hasValue() ? this.found.value() : []));

  protected nameOf(one: Membership): string {
    const isTwice = this.memberships().some(other => other !== one && other.groups === one.groups);
    return inSentence(titleOf(one.groups.at(-1)!.name, one.schema)) + (isTwice ? ` (${inSentence(label(one.members))})` : '');
  }

  /** The selected entries are too many for a URL; the browser keeps the state over a reload. */
  protected delete(): void {
    void this.router.navigate(['/targets', this.target(), 'delete'], {
      queryParams: { path: formatPath(this.list()) },
      state: { entries: this.entries().map(formatPath) },
    });
  }
}
