import { Component, inject, Injector } from '@angular/core';
import { MAT_DIALOG_DATA, MatDialog, MatDialogRef } from '@angular/material/dialog';
import { firstValueFrom } from 'rxjs';
import { Basket } from '../api/basket';
import { Operation } from '../api/change-sets';
import { Importable, Problem } from '../api/problem';

const LISTED_MAX = 8;

/** Adds operations to the changes. If they refer to what only the devices have, it asks whether to import that first. False for a no. */
export async function addImporting(injector: Injector, operations: Operation[]): Promise<boolean> {
  const basket = injector.get(Basket);
  try {
    await basket.add(operations);
  } catch (error) {
    const data = Problem.from(error).importable;
    if (!data.length) throw error;
    const look = { width: '560px', maxWidth: 'calc(100vw - 16px)', ariaLabel: 'Import first' };
    if (
      !(await firstValueFrom(
        injector
          .get(MatDialog)
          .open(ImportOffer, { data, ...look })
          .afterClosed(),
      ))
    )
      return false;
    await basket.add(operations.map(operation => ({ ...operation, import: true })));
  }
  return true;
}

@Component({
  selector: 'tt-import-offer',
  template: `
    <h2>Import first</h2>
    <p>The change refers to what the devices have and the configuration lacks. An import takes that now, and changes no device.</p>
    <p>Trimtab manages it from then on. With the drift policy <i>correct</i>, it reverts what others change in it.</p>
    <ul>
      @for (place of listed; track $index) {
        <li>
          <b>{{ place.target }}</b> <code>{{ place.path }}</code>
        </li>
      }
      @if (places.length > listed.length) {
        <li>and {{ places.length - listed.length }} more</li>
      }
    </ul>
    <div class="row">
      <button type="button" class="button main" (click)="dialog.close(true)">Import and go on</button>
      <button type="button" class="button" (click)="dialog.close(false)">Cancel</button>
    </div>
  `,
  styles: 'ul { margin: 12px 0 16px; padding-left: 18px; overflow-wrap: anywhere; }',
  host: { class: 'dialog' },
})
export class ImportOffer {
  protected readonly places = inject<Importable[]>(MAT_DIALOG_DATA);
  protected readonly listed = this.places.slice(0, LISTED_MAX);
  protected readonly dialog = inject<MatDialogRef<ImportOffer, boolean>>(MatDialogRef);
}
