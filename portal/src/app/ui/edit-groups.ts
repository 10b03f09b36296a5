import { Component, computed, input, output, signal } from '@angular/core';
import type { components } from '@api';
import { Edit } from '../api/change-sets';
import { naturalOrder } from '../model/natural-order';
import { EditsTable } from './edits-table';
import { Icon } from './icon';

/** A shorter difference begins with its rows shown. */
const UNFOLDED_MAX = 10;

/** A difference as one sentence for each group of equal edits, which opens to its rows. */
@Component({
  selector: 'tt-edit-groups',
  imports: [EditsTable, Icon],
  template: `
    @for (group of shown(); track group.key) {
      <button type="button" [attr.aria-expanded]="isOpen(group.key)" (click)="toggle(group.key)">
        <tt-icon name="fold" /><b>{{ group.summary }}</b>
        @if (group.edit.service) {
          <span class="soft">through a service</span>
        }
      </button>
      @if (isOpen(group.key)) {
        <tt-edits-table [edits]="group.edits" [canUndo]="canUndo()" (undo)="undo.emit($event)" />
      }
    }
  `,
  styles: `
    :host {
      display: block;
    }
    button {
      display: flex;
      align-items: center;
      gap: 8px;
      width: 100%;
      padding: 10px;
      border: 0;
      border-radius: var(--radius-small);
      background: none;
      color: inherit;
      font: inherit;
      text-align: left;
      cursor: pointer;
    }
    button:hover {
      background: var(--page);
    }
    [aria-expanded='true'] tt-icon {
      rotate: 90deg;
    }
    b {
      flex: 1;
      font-weight: 600;
      overflow-wrap: anywhere;
    }
    tt-edits-table {
      position: relative;
      max-height: 50vh;
      overflow-y: auto;
    }
  `,
})
export class EditGroups {
  readonly groups = input.required<components['schemas']['ApiEditGroup'][]>();
  /** These are the edits of all targets, in the server's order. */
  readonly edits = input.required<Edit[]>();
  readonly canUndo = input(false);
  readonly undo = output<Edit>();

  /** The key stays the same when a row is taken out, so that its group stays open. */
  protected readonly shown = computed(() =>
    this.groups().map(({ edit, summary, added, removed, rows = [] }) => ({
      key: JSON.stringify([edit.path.replace(/\[.*?\]/g, ''), edit.service, added ? [added, removed] : [edit.before, edit.after]]),
      edit,
      summary,
      edits: rows.map(row => this.edits()[row]).sort((a, b) => naturalOrder(a.target, b.target)),
    })),
  );
  private readonly chosen = signal<ReadonlyMap<string, boolean>>(new Map());

  protected isOpen(key: string): boolean {
    return this.chosen().get(key) ?? this.edits().length <= UNFOLDED_MAX;
  }

  protected toggle(key: string): void {
    this.chosen.update(chosen => new Map(chosen).set(key, !this.isOpen(key)));
  }
}
