import { Component, inject, Injector } from '@angular/core';
import { takeUntilDestroyed } from '@angular/core/rxjs-interop';
import { MAT_DIALOG_DATA, MatDialog, MatDialogRef } from '@angular/material/dialog';
import { NavigationStart, Router } from '@angular/router';
import { filter, firstValueFrom } from 'rxjs';
import { Problem, Violation } from '../api/problem';
import { Basket } from '../api/basket';
import { GuideForm } from './guide-form';
import { layout, putAt, valueAt, writable } from '../model/fields';
import { entryOf, formatPath, Path } from '../model/path';
import { keysOf } from '../model/schema';
import { toText } from '../model/values';
import { Attempt } from '../ui/attempt';
import { ProblemNote } from '../ui/problem-note';
import { objectOf } from '../form/draft';
import { Wish } from '../form/entry-dialog';
import { NodeDocument } from '../form/node-document';
import { NodeForm } from '../form/node-form';
import { OWN_FIELD_PREFIX } from '../form/surroundings';
import { CredentialsForm, Draft, entryOfCredentials, firstText } from './credentials-form';

/** Lets somebody make the entry that a picker lacks. Answers with the value for the picker, or with nothing if they give up. */
export function askForEntry(injector: Injector, data: Wish): Promise<string | undefined> {
  const look = { width: '680px', maxWidth: 'calc(100vw - 16px)', ariaLabel: `New ${data.source.name}` };
  // A click beside it would lose what was typed. The focus moves at once: after the animation, somebody may be typing already.
  return firstValueFrom(
    injector
      .get(MatDialog)
      .open<NewEntry, Wish, string>(NewEntry, { data, ...look, disableClose: true, restoreFocus: false, delayFocusTrap: false })
      .afterClosed(),
  );
}

/** The form of a new entry, above the form that needs it. */
@Component({
  selector: 'tt-new-entry',
  imports: [CredentialsForm, GuideForm, NodeForm, ProblemNote],
  providers: [OWN_FIELD_PREFIX],
  template: `
    <h2>New {{ source.name }}</h2>
    @if (attempt.failure(); as error) {
      <tt-problem [error]="error" />
    }
    @if (source.files) {
      <tt-credentials-form
        [first]="credentials"
        [isNew]="true"
        [isBusy]="attempt.isBusy()"
        action="Add and choose"
        (done)="store($event)"
        (cancelled)="dialog.close()"
      />
    } @else if (wish.isGuided && source.schema['x-hint']?.guide) {
      <tt-guide-form
        [target]="source.target"
        [list]="list"
        [name]="wish.text"
        action="Add and choose"
        canCancel
        (done)="made($event)"
        (cancelled)="dialog.close()"
      />
    } @else {
      <tt-node-form
        [document]="document"
        [target]="source.target"
        [path]="source.list"
        [isNew]="true"
        action="Add and choose"
        [save]="save"
        (cancelled)="dialog.close()"
      />
    }
  `,
  styles: 'tt-credentials-form { padding-bottom: 20px; }',
  host: { class: 'dialog', '(keydown.escape)': 'escape()' },
})
export class NewEntry {
  private readonly basket = inject(Basket);
  protected readonly wish = inject<Wish>(MAT_DIALOG_DATA);
  protected readonly dialog = inject<MatDialogRef<NewEntry, string>>(MatDialogRef);
  protected readonly source = this.wish.source;
  protected readonly list = formatPath(this.source.list);
  protected readonly attempt = new Attempt();
  protected readonly document = this.begin();
  protected readonly credentials: Draft = {
    name: this.wish.text,
    description: '',
    files: (this.source.files ?? []).map(name => ({ name, text: firstText(name) })),
  };

  constructor() {
    const leaving = inject(Router).events.pipe(filter(event => event instanceof NavigationStart));
    leaving.pipe(takeUntilDestroyed()).subscribe(() => this.dialog.close());
  }

  private begin(): NodeDocument {
    const { schema, key } = this.source;
    const all = writable(layout(schema, keysOf(schema)));
    const field = all.parts.flatMap(part => part.fields).find(one => one.key === key);
    const node = {};
    if (this.wish.text && field) putAt(node, field.repeats ?? key, this.wish.text);
    return new NodeDocument(all, node);
  }

  protected readonly save = async (): Promise<Violation[]> => {
    const { target, list, schema, key } = this.source;
    const value = objectOf('', this.document.layout, this.document.draft());
    const isSaved = await this.attempt.run(async () => {
      if (!this.wish.keeper?.keep(target, list, value)) {
        await this.basket.add([{ operation: 'create', target, path: formatPath(entryOf(list, keysOf(schema), value)), value }]);
      }
      this.dialog.close(toText(valueAt(value, key)));
    });
    return isSaved ? [] : Problem.from(this.attempt.failure()).violations;
  };

  protected async store(draft: Draft): Promise<void> {
    const path = formatPath(entryOf(this.source.list, ['name'], { name: draft.name }));
    await this.attempt.run(async () => {
      await this.basket.add([{ operation: 'create', target: this.source.target, path, value: entryOfCredentials(draft) }]);
      this.dialog.close(draft.name);
    });
  }

  protected made(entry: Path): void {
    this.dialog.close(entry.at(-1)!.keys[this.source.key]);
  }

  protected escape(): void {
    if (!this.source.files && !this.wish.isGuided && !this.document.isChanged()) this.dialog.close();
  }
}
