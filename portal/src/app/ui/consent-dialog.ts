import { Component, inject, Injector } from '@angular/core';
import { MAT_DIALOG_DATA, MatDialog, MatDialogRef } from '@angular/material/dialog';
import { firstValueFrom } from 'rxjs';
import type { Effect } from '../api/change-sets';
import { EffectsNote } from './effects-note';

/** Answers whether the person accepts the effects. */
export async function askConsent(injector: Injector, effects: Effect[]): Promise<boolean> {
  const look = { width: '560px', maxWidth: 'calc(100vw - 16px)', ariaLabel: 'Accept the effects' };
  const dialog = injector.get(MatDialog).open<ConsentDialog, Effect[], boolean>(ConsentDialog, { data: effects, ...look });
  return !!(await firstValueFrom(dialog.afterClosed()));
}

@Component({
  selector: 'tt-consent-dialog',
  imports: [EffectsNote],
  template: `
    <h2>Nothing has changed yet</h2>
    <tt-effects [effects]="effects" />
    <div class="row">
      <button type="button" class="button" cdkFocusInitial (click)="dialog.close(false)">Cancel</button>
      <button type="button" class="button main" (click)="dialog.close(true)">Accept and go on</button>
    </div>
  `,
  styles: '.row { padding-bottom: 20px; }',
  host: { class: 'dialog' },
})
export class ConsentDialog {
  protected readonly effects = inject<Effect[]>(MAT_DIALOG_DATA);
  protected readonly dialog = inject<MatDialogRef<ConsentDialog, boolean>>(MatDialogRef);
}
